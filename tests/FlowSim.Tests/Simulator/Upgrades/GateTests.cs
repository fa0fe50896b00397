namespace FlowSim.Tests.Upgrades;

/// <summary>What each gate notices of five execution nodes that are upgraded one at a time.</summary>
public sealed class GateTests
{
    private const string Events = "chance: 0.05, difference: events", State = "chance: 0.05";
    private const string CatchesUp = "wait-for: caught-up, ";

    /// <summary>In two minutes offline, a node misses 150 blocks, so it diverges while it catches up.</summary>
    [TestCase("own-result", Events, 1)]
    [TestCase("true", Events, 4, Description = "no receipt of a diverged node enters a block")]
    [TestCase("exit", State, 1)]
    [TestCase("false", State, 5)]
    [Long]
    public void A_gate_stops_at_the_first_divergence_that_it_can_see(string gate, string bug, int upgraded)
    {
        Measurement run = Run($"{CatchesUp}gate: {gate}", bug, downtime: "2m", soak: "90s", "duration: 20m");

        Assert.That(Upgraded(run), Is.EqualTo(upgraded));
        Assert.That(run["sealing-lost"] > 60, Is.EqualTo(upgraded > 3));
    }

    /// <summary>The bug strikes after the node has caught up, so its receipt shows the difference.</summary>
    [TestCase("true", 1), TestCase("exit", 2), Long]
    public void The_exit_gate_compares_no_results(string gate, int upgraded) => Assert.That(
        Upgraded(Run($"{CatchesUp}gate: {gate}", $"{Events}, from-height: 50", "2s", "90s", "duration: 3m")),
        Is.EqualTo(upgraded));

    [TestCase(Events, 1), TestCase($"{Events}, from-height: 740", 5), Long]
    public void The_comparison_waits_for_a_node_that_loads_its_state(string bug, int upgraded)
    {
        Measurement run = Run("gate: own-result", bug, "10s", "0s", "duration: 10m",
            "processing: { load-state: 80s }",
            "pipeline: { clusters: 1, workload: { rate: 0 }, switches: { ledger: in-process } }");

        Assert.That(Upgraded(run), Is.EqualTo(upgraded));
        Assert.That(run["sealing-lost"], Is.Zero);
    }

    [TestCase("gate: own-results", "'own-results' is not a gate; write true, false, shared, exit or own-result")]
    [TestCase("gate: own-result, of: { role: verification }", "this rollout has none; write 'gate: shared'")]
    [TestCase("after-previous: true", "needs a rollout without a procedure just before this one")]
    public void A_gate_or_order_that_cannot_work_is_refused(string keys, string message) => Assert.That(
        () => RunbookWorld.Script("upgrade: { images: [ { name: old, version: 0.41.0 }, { name: new, version: 0.41.1 "
            + $"}} ], rollouts: [ {{ image: new, from: 10s, waves: [ {{ rest: true }} ], {keys} }} ] }}"),
        Throws.TypeOf<ScenarioException>().With.Message.Contains(message));

    private static int Upgraded(Measurement run) =>
        run.Starts.Where(start => start.Image is "new").DistinctBy(start => start.Node).Count();

    private static Measurement Run(string rollout, string bug, string downtime, string soak, params string[] keys) =>
        new RunbookWorld(RunbookWorld.Script(
        [
            .. keys, "pipeline: { clusters: 1, workload: { rate: 0 }, switches: { ledger: service } }",
            "upgrade: { images: [ { name: old, version: 0.41.0 }, { name: new, version: 0.41.1, bugs: [ { name: bug, "
                + $"{bug} }} ] }} ], operators: {{ downtime: {downtime} }}, rollouts: [ {{ image: new, of: {{ role: "
                + $"execution }}, from: 10s, {rollout}, waves: [ &one {{ canaries: 1, soak: {soak} }}, *one, *one, "
                + "*one, *one ] } ] }",
        ])).Measured;
}
