using FlowSim.Tests.Scenarios.Studies;

namespace FlowSim.Tests.Upgrades;

/// <summary>A rollback loads the state, wherever the ledger runs.</summary>
public sealed class ReloadTests
{
    private const string Steps =
        "[ { when: no-seal, for: 30s, diagnosis: 1s, steps: [ { act: install, image: old }, { act: roll-back } ] } ]";

    [Test, Long]
    public void A_ledger_service_saves_nothing_but_keeps_loading_while_its_node_restarts()
    {
        const string Crash = "faults: [ { crash: { nodes: [execution-001] }, during: 100s..105s } ]";
        RunbookWorld service = new(Diverged(Steps, "service", Crash)), world = new(Diverged(Steps, "in-process"));
        Assert.That(world.Measured["sealing-lost"], Is.InRange(120, 190));
        Assert.That(service.Measured["sealing-lost"], Is.EqualTo(world.Measured["sealing-lost"]).Within(5));
        Assert.That(service.Measured["noticed-incidents"], Is.EqualTo(1));
    }

    [Test, Long]
    public void Operators_wait_for_the_loading_instead_of_repairing_again()
    {
        RunbookWorld world = new(Diverged("{ for: 30s, diagnosis: 1s }", "service"));
        world.AssertRecovered();
        Assert.That(world.Causes.Count(), Is.EqualTo(1));
        Assert.That(world.Measured["sealing-lost"], Is.GreaterThan(120));
    }

    [TestCase(Steps, 0), TestCase("runbook", 0)]
    [TestCase("[ { when: no-seal, steps: [ { act: install, image: old } ] } ]", 1)]
    public void The_loading_time_matters_with_a_rollback(string recovery, int warnings) => Assert.That(
        SomeStudy.Warnings([Diverged(recovery, "service")]), Has.Exactly(warnings).Contains("load no state"));

    [Test]
    public void A_run_that_ends_during_the_loading_is_too_short() => Assert.That(
        SomeStudy.Warnings([Diverged(Steps, "service", "duration: 2m")]), Has.One.Contains("incident after 2m16s")
            .And.One.Contains("shorter times"));

    private static PlannedRun Diverged(string recovery, string ledger, params string[] keys) => RunbookWorld.Script(
    [
        .. keys, "duration: 220s", "processing: { load-state: 100s }",
        "nodes: { consensus: 3, collection: 1, execution: 2, verification: 3, access: 1 }",
        $"pipeline: {{ workload: {{ rate: 0 }}, switches: {{ ledger: {ledger} }} }}",
        "upgrade: { images: [ { name: old, version: 0.49.0 }, "
            + "{ name: new, version: 0.50.0, behaviours: [ { name: fees, sensitivity: 1 } ] } ], "
            + "rollouts: [ { image: new, of: { nodes: [execution-001] }, from: 1s, window: 1s } ], "
            + $"operators: {{ swap-delay: 0s, downtime: 5s }}, recovery: {recovery} }}",
    ]);
}
