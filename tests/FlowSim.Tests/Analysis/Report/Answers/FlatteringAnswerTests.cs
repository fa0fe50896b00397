using static FlowSim.Tests.Scenarios.Inputs.SomeInputs;

namespace FlowSim.Tests.Answers;

/// <summary>Studies in which the values alone would make a set look better than it is.</summary>
[Long]
public sealed class FlatteringAnswerTests
{
    private const string Median = "decides: [wait-to-finality-p50]";

    private const string Canary = """
        nodes: { consensus: 3, collection: 1, execution: 3, verification: 3, access: 1 },
        pipeline: { workload: { rate: 0 }, switches: { ledger: service } },
        upgrade: { operators: { downtime: 2s },
        images: [{ name: old, version: 0.42.0 }, { name: new, version: 0.42.1, bugs: [{ name: m, chance: 0.5 }] }],
        rollouts: [{ image: new, from: 5s, of: { group: g, role: execution, count: 1 } }] }
        """;

    [Test]
    public void A_slower_network_that_alone_meets_a_limit_is_called_slower() => Assert.That(
        Run(Median, "seeds: 1..6, duration: 2m, limits: [{ metric: wait-to-finality-p50, max: 2.6s }]",
            "sets: [{ name: fast }, { name: slow, faults: [{ slow-link: { extra: 120ms }, during: 0s.. }] }]").Answer,
        Does.StartWith("Only slow qualifies, but its latency is lower because it is the slower network."));

    [Test]
    public void Free_relays_make_no_set_best()
    {
        ScenarioResult result = Run(Median, "duration: 2m, network: { uplink: 2Mbit/s, sizes: { proposal: 100kB } }",
            "sets: [{ name: gossip }, { name: direct, network: { broadcast: direct } }]");
        Assert.That(result.Sets.Where(result.MayBeBest), Is.EqualTo(["direct"]));
        Assert.That(result.Answer, Does.Contain("gossip was overloaded").IgnoreCase);
    }

    [Test]
    public void A_curve_tells_a_dip_between_its_ends() => Assert.That(
        Run(Median, $"duration: 2m, faults: [{SlowLink}], sweep: {{ slow-link.extra: [0ms, 300ms, 450ms] }}").Answer,
        Does.Match(@"s at 450ms \(lowest: \S+ s at 300ms\)"));

    [Test]
    public void An_unfinished_rollout_is_not_called_safe() => Assert.That(
        Run(Canary, "sets: [{ name: prompt }, { name: slow, rollouts.window: 10h }]").Answer,
        Does.Contain("the run ended before the rollout did"));

    [Test]
    public void A_set_that_skips_its_upgrade_is_not_best() => Assert.That(
        Run(Canary, "seeds: 1..10, decides: [diverged-nodes]",
            "sets: [{ name: up }, { name: down, faults: [{ crash: { group: g }, during: 1s.. }] }]").Answer,
        Does.StartWith("down leads, but did not complete its plan"));

    [Test]
    public void A_fault_from_which_no_run_recovers_leaves_no_latency_to_compare()
    {
        ScenarioResult result = Run(Median, "duration: 1m",
            "sets: [{ name: safe }, { name: risky, faults: [{ crash: { count: 2 }, during: 35s.. }] }]");
        Assert.That(result.Screen().Rows.Where(row => row.Kind is RowKind.Asked).Select(row => row.Cells[1].Text),
            Is.Not.Empty.And.All.EqualTo("halted"));
        Assert.That(result.Screen().RowOf("gap:finalization").Cells[1].Value!.Value, Is.AtLeast(10));
    }

    private static ScenarioResult Run(params string[] keys) => Simulate.Yaml(Text(keys)).Scenarios.Single();
}
