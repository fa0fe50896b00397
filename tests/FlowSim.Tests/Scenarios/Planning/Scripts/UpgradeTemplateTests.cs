namespace FlowSim.Tests.Scenarios.Scripts;

/// <summary>What the guide says of the template <c>upgrade</c>.</summary>
public sealed class UpgradeTemplateTests
{
    [Test]
    public void It_counts_both_harms_and_has_too_few_canaries_for_an_execution_fork()
    {
        string path = Path.Combine(SchemaTests.Repository(), "Scenarios/Templates/upgrade.yaml");
        PlannedRun run = Plan.Of(ScenarioFile.Load(path))[0];
        Assert.That(run.Scenario.Criteria.Decides, Does.Contain("halt-or-incorrect-seal"));
        Assert.That(SomeScript.Members(run.Spec.Upgrade!.Rollouts[0].Nodes), Has.One.Items);
    }
}
