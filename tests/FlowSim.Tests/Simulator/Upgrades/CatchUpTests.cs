namespace FlowSim.Tests.Upgrades;

/// <summary>Rollouts of three execution nodes that need minutes to load their state. A seal needs two of them.
/// </summary>
public sealed class CatchUpTests
{
    private const string Limit = "max-offline: 34%", Waits = ", wait-for: caught-up", Hurries = ", wait-for: started";
    private const string Gate = "gate: true, waves: [ { canaries: 1 }, { canaries: 1 }, { rest: true } ]";

    [TestCase(Limit), TestCase(Gate), Long]
    public void Sealing_stalls_unless_the_rollout_waits_for_each_node(string keys)
    {
        Assert.That(Runs(keys + Hurries).Select(run => run["sealing-lost"]), Has.All.GreaterThan(60));
        Measurement[] waiting = Runs(keys);
        Assert.That(waiting.Select(run => run["sealing-lost"]), Has.All.Zero);
        Assert.That(waiting.Select(run => run.Starts.Count(start => start.Image is "new")), Has.All.EqualTo(3));
    }

    [TestCase(Limit), TestCase(Gate), Long]
    public void A_node_that_never_returns_holds_back_the_others(string keys) => Assert.That(
        Runs(keys, "faults: [ { crash: { role: execution }, during: 90s.. } ]")
            .Select(run => run["skipped-operator-actions"]), Has.All.EqualTo(2));

    [TestCase(Limit, true)]
    [TestCase(Gate, true)]
    [TestCase(Limit + Hurries, false)]
    [TestCase(Gate + Hurries, false)]
    [TestCase("window: 1m", false)]
    public void A_limit_or_a_gate_waits_by_default(string keys, bool waits) => Assert.That(
        Plan.Of(ScenarioFile.Of("s.yaml", Text(keys)))[0].Spec.Upgrade!.Rollouts.Single().WaitsForCatchUp,
        Is.EqualTo(waits));

    [Test]
    public void Waiting_needs_a_limit_or_a_gate() => Assert.That(
        () => ScenarioFile.Of("s.yaml", Text("window: 1m" + Waits)), Throws.Exception.Message.Contains("add one of"));

    private static Measurement[] Runs(string keys, string more = "") =>
        [.. Simulate.Yaml(Text(keys, more)).Scenarios.Single().Samples.Single().Runs];

    private static string Text(string keys, string more = "") => $$"""
        format: 2
        scenarios:
          - name: one-at-a-time
            question: Does sealing stall?
            profile: mainnet-2025
            nodes: { consensus: 4, collection: 1, execution: 3, verification: 3, access: 1 }
            pipeline: { clusters: 1, workload: { rate: 0.2 } }
            processing: { load-state: { lognormal: { median: 2m, sigma: 0.3 } } }
            epoch: { views: 20000, target-view-time: 800ms }
            upgrade:
              images: [ { name: old, version: 0.50.0 }, { name: new, version: 0.50.1 } ]
              operators: { downtime: 20s }
              rollouts: [ { image: new, of: { role: execution }, from: 60s, {{keys}} } ]
            seeds: 1..{{Sizes.Of("1", full: "3")}}
            duration: 15m
            may-halt: true
            {{more}}
        """;
}
