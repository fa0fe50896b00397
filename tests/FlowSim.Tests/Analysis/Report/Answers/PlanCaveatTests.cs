using FlowSim.Tests.Architecture;
using FlowSim.Tests.Scenarios.Studies;

namespace FlowSim.Tests.Answers;

/// <summary>Notes that change the meaning of an answer are findings.</summary>
public sealed class PlanCaveatTests
{
    private const string OfConsensus = "strategies: rolling, rollout: { waves: 1, over: 1m, roles: [consensus], ";

    [Test]
    public void Nobody_is_late_is_in_the_result_and_fails_nothing()
    {
        ScenarioResult result =
            Simulate.Yaml(SomeStudy.Text(OfConsensus + "late: { share: 15%, by: 10s } }")).Scenarios[0];
        ResultFinding finding = result.Findings.Single(resultFinding => resultFinding.Code is "plan-caveat");
        Assert.That(finding.Message, Does.Contain("nobody is late"));
        Assert.That((finding.Evidence.Cause, result.Status), Is.EqualTo(("late-operators", ResultStatus.Ok)));
    }

    [TestCase(OfConsensus + "late: { share: 20%, by: 10s } }", "seeds: [1]", null)]
    [TestCase("strategies: hcu, change: { bug: { chunks-affected: 0.01% } }", "seeds: [1]", "few-affected-chunks")]
    [TestCase("strategies: hcu, restarts: { returns-with: image-on-disk }", "seeds: [1]", "time-offline")]
    [TestCase("strategies: hcu", "divergence-window: 0s..100s", "short-window")]
    [TestCase("strategies: hcu", "expect: [ { metric: halted, max: 20 } ]", "cannot-fail")]
    public void Each_has_its_cause(string study, string key, string? cause) => Assert.That(
        PlanCaveats.FindAll([SomeStudy.Runs(study, key)]).Select(caveat => caveat.Cause).SingleOrDefault(),
        Is.EqualTo(cause));

    [Test]
    public void One_of_a_condition_names_it()
    {
        IReadOnlyList<PlannedRun> runs = SomeStudy.Runs(OfConsensus + "late: { share: 20%, by: 10s } }",
            "conditions: [ { name: few, upgrade-study: { rollout: { late: { share: 5% } } } } ]");
        Assert.That(PlanCaveats.FindAll(runs.GroupBy(run => run.Scenario)).Single().Condition, Is.EqualTo("few"));
    }

    [Test]
    public void The_manual_lists_the_cause_of_every_rule()
    {
        string[] causes = [.. PlanRules.All.OfType<WarningRule<PlannedRun>>().Select(rule => rule.Caveat)
            .Concat(PlanRules.All.OfType<WarningRule<PlannedRun[]>>().Select(rule => rule.Caveat)).OfType<string>()];
        Assert.That(causes, Is.Not.Empty);
        foreach (string cause in causes)
            Assert.That(Repository.Text("docs/reference/causes.md"), Does.Contain($"`{cause}`"));
    }
}
