using FlowSim.Tests.Architecture;

namespace FlowSim.Tests.Shrinking;

/// <summary>Shrinking begins with the very run that failed.</summary>
public sealed class BeginningTests
{
    [TestCase("tests/FlowSim.Tests/Edges/worlds.yaml")]
    [TestCase("docs/examples/verifiers-off.yaml")]
    [TestCase("docs/examples/shorter-views.yaml")]
    public void A_run_is_the_same_as_a_scenario_of_its_own(string path)
    {
        var file = ScenarioFile.Of("s.yaml", Repository.Text(path));
        PlannedRun[] runs =
        [
            .. Plan.Of(file).Where(run => run.Scenario is { Map: null, Grid: null })
                .DistinctBy(run => (run.Scenario, run.Set)),
        ];
        Assert.That(runs, Is.Not.Empty);
        foreach (PlannedRun run in runs)
        {
            string alone = LoneScenario.TextOf(ShrinkInput.Build(file.Files.Root, run, "Why?"));
            Assert.That(Plan.Of(ScenarioFile.Of("alone.yaml", alone)).Single().Id, Is.EqualTo(run.Id), alone);
        }
    }
}
