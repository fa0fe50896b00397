namespace FlowSim.Tests.Scenarios;

/// <summary>An upgrade takes nodes down at a planned time, which warm-up and notes go by.</summary>
public sealed class UpgradeEventTests
{
    private const string Crash = "mistakes: [ { act: crash, of: { role: consensus }, at: 15s } ]";

    private const string Boundary = "      governance: [ { at: 1s, freeze-period: 5 }, { at: 2s, version-boundary: "
        + "{ height: 18, version: 0.42.0 } } ]\n";

    /// <summary>A tenth of 300 views, or half of the 18 that fit before.</summary>
    [TestCase(Crash, "", 9)]
    [TestCase("mistakes: [ { act: stage, of: { role: consensus }, at: 15s, image: new } ]", "", 30)]
    [TestCase("rollouts: [ { image: new, of: { role: consensus }, from: 15s } ]", "", 9)]
    [TestCase("strategy: { name: spork, image: new, at: 15s, preparation: 5s }", "", 9)]
    [TestCase("strategy: { name: hcu }", Boundary, 9)]
    public void The_warm_up_ends_long_before(string upgrade, string governance, int views) =>
        Assert.That(Written.Load(Of(upgrade, governance)).Scenarios[0].WarmupViews, Is.EqualTo(views));

    [TestCase(Crash, "    warmup-views: 19\n", "the crash in line 17 begins at 15s, in the first 19 views, which are "
        + "warm-up and excluded from means; write 'warmup-views: 9', or a later crash")]
    [TestCase(Crash, "    warmup-views: 18\n", null)]
    [TestCase("strategy: { name: spork, image: new, at: 50s, preparation: 180s }", "",
        "the spork stops all nodes at 50s and they are typically back at 4m0s, but the run ends at 4m0s; write a "
        + "longer 'duration', or a shorter 'preparation'")]
    [TestCase("strategy: { name: spork, image: new, at: 50s, preparation: 179s }", "", null)]
    public void Plans_that_show_nothing_have_a_note(string upgrade, string more, string? note)
    {
        using StringWriter plan = new();
        PlanText.Write(plan, Plan.Of(Written.Load(Of(upgrade, "") + more)));
        string[] notes = [.. plan.ToString().Split('\n').Where(line => line.Contains("note: ", StringComparison.Ordinal)
            && !line.Contains("to observe all steps", StringComparison.Ordinal)
            && !line.Contains("no node gets image", StringComparison.Ordinal))];
        Assert.That(notes, Is.EqualTo(note is null ? [] : new[] { $"  note: {note}" }).NoClip);
    }

    private static string Of(string upgrade, string governance) => $$"""
        format: 2
        scenarios:
          - name: tiny
            question: Does it show?
            profile: mainnet-2025
            nodes: { consensus: 7, collection: 4, execution: 2, verification: 3, access: 1 }
            pipeline: { clusters: 1, workload: { rate: 0.5 }, switches: { ledger: service } }
            epoch: { views: 1000, target-view-time: 800ms }
            protocol:
              staking-views: 900
              dkg-phase-views: 20
              safety-threshold: 20
              extension-views: 100
        {{governance}}    upgrade:
              images: [ { name: old, version: 0.41.0 }, { name: new, version: 0.42.0 } ]
              operators: { downtime: 5s, swap-delay: 10s }
              {{upgrade}}
            seeds: 1
            duration: { time: 240s }
            sets: [ { name: base } ]

        """;
}
