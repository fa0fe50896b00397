using FlowSim.Tests.Timeline;

namespace FlowSim.Tests.Analysis;

/// <summary>The nodes that a scenario singles out have the fate that their trace shows.</summary>
[Long]
public sealed class NodeFateTests
{
    private const string Epochs = """
        epoch: { views: 120, target-view-time: 800ms }
        protocol:
          staking-views: 10
          dkg-phase-views: 20
          safety-threshold: 10
          extension-views: 50
          join-poll-interval: 2s

        """;

    private const string Hcu = """
        protocol:
          governance:
            - { at: 0s, freeze-period: 10 }
            - { at: 2s, version-boundary: { height: 50, version: 0.43.0 } }
        processing: { load-state: 2s }
        upgrade:
          strategy: { name: hcu, verifiers: like-execution }
          images:
            - { name: v1, version: 0.42.0 }
            - { name: v2, version: 0.43.0, behaviours: [ { name: fees, sensitivity: 100% } ] }
          operators: { downtime: 2s, swap-delay: 3s }
          releases: [ { at: 5s, image: v2 } ]

        """;

    [TestCase("crash: { nodes: [access-001] }", "offline")]
    [TestCase("pause: { nodes: [verification-001] }", "offline")]
    [TestCase("crash: { nodes: [execution-001] }", "offline")]
    [TestCase("partition: [ { nodes: [execution-001] }, rest ]", "cut-off")]
    public void A_node_is_back_when_its_fault_ends_and_catches_up_when_its_lag_is_gone(string fault, string kind)
    {
        Measurement run = StalledRun.Simulate($"faults: [ {{ {fault}, during: 10s..50s }} ]", 110);

        NodeFate fate = run.Health!.NodeFates!.Single();
        TimelineEvent closed =
            RecordedTimeline.Of(run.PackedTimeline)!.Events.Last(entry => entry.Kind is TimelineEventKind.CaughtUp);
        Assert.That((Strings.NameOf(fate.Kind), fate.Ending, fate.BackAt?.TotalSeconds),
            Is.EqualTo((kind, FateEnding.CaughtUp, 50)));
        Assert.That(fate.EndedAt!.Value.TotalSeconds, Is.EqualTo(closed.At.TotalSeconds + 0.5).Within(0.501));
        Assert.That(run.Find("catch-up-time"), Is.EqualTo(new CensoredValue(fate.CatchUp!.Value.TotalSeconds)));
    }

    [Test]
    public void Nodes_that_a_stalled_chain_waited_for_have_nothing_to_catch_up()
    {
        Measurement run =
            StalledRun.Simulate("faults: [ { crash: { role: consensus, count: 2 }, during: 10s..40s } ]", 70);

        Assert.That(run["catch-up-time"], Is.Zero);
        Assert.That(Told(run), Does.Match("^nodes consensus.* were back at 40 s and caught up at once$"));
    }

    [Test]
    public void A_node_that_has_not_caught_up_or_stays_offline_gives_a_lower_bound()
    {
        Measurement behind = StalledRun.Simulate("""
            processing: { load-state: 5m }
            faults: [ { crash: { nodes: [execution-001] }, loses: everything, during: 10s..20s } ]
            """, 50);
        Measurement offline =
            StalledRun.Simulate("faults: [ { crash: { nodes: [execution-001] }, during: 10s.. } ]", 30);

        Assert.That(behind.Find("catch-up-time"), Is.EqualTo(new CensoredValue(30, CensoringKind.AtLeast)));
        Assert.That(Told(behind), Is.EqualTo("node execution-001 was back at 20 s and had not caught up by the end"));
        Assert.That(offline.Find("catch-up-time"), Is.EqualTo(new CensoredValue(0, CensoringKind.AtLeast)));
        Assert.That(Told(offline), Is.EqualTo("node execution-001 stayed offline"));
    }

    [TestCase("v2", true)]
    [TestCase("v1", false)]
    public void A_restored_node_that_diverges_has_not_caught_up(string image, bool diverges)
    {
        Measurement run = StalledRun.Simulate(Hcu + "  mistakes: [ { act: restore-backup, "
            + $"of: {{ nodes: [execution-003] }}, at: 70s, backup: 20s, image: {image} }} ]", 150);

        NodeFate fate = run.Health!.NodeFates!.Single();
        FateEnding ending = diverges ? FateEnding.Diverged : FateEnding.CaughtUp;
        Assert.That((fate.Node, fate.Kind, fate.Ending), Is.EqualTo(("execution-003", FateKind.Restored, ending)));
        Assert.That(run.Find("catch-up-time")!.Value.Censoring,
            Is.EqualTo(diverges ? CensoringKind.AtLeast : CensoringKind.None));
    }

    [Test]
    public void A_joiner_that_starts_after_the_dkg_joins_without_a_key()
    {
        Measurement run = StalledRun.Simulate(Epochs + """
              join-phase: committed
              members:
                - { of: { nodes: [consensus-004] }, joins: 1 }
                - { of: { nodes: [execution-003] }, leaves-after: 0 }
            """, 110);

        Assert.That(Told(run), Does.Match(@"^node consensus-004 bootstrapped at \d+ s, caught up .* joined at (9\d) s; "
            + @"node execution-003 left at \1 s$"));
        Assert.That(run.Health!.Keyless!.Members, Is.EqualTo([("consensus-004", KeyLack.MissedDkg)]));
    }

    [Test]
    public void An_ejected_node_is_told_as_such()
    {
        Measurement run =
            StalledRun.Simulate(Epochs + "  governance: [ { at: 2s, eject: { nodes: [execution-003] } } ]", 30);

        Assert.That(Told(run), Does.Match(@"^node execution-003 was ejected at 1?\d s$"));
    }

    [TestCase("keys", "5s..8s", 20, 1)]
    [TestCase("everything", "5s..8s", 20, 0)] // The bootstrap files have the first epoch's key.
    [TestCase("everything", "100s..103s", 115, 1)]
    public void A_lost_key_is_missing_although_the_node_runs(string what, string during, int seconds, int nodes)
    {
        Measurement run = StalledRun.Simulate(Epochs + "  require-beacon-key: false\n"
            + $"faults: [ {{ crash: {{ nodes: [consensus-001] }}, during: {during}, loses: {what} }} ]", seconds);

        Assert.That(run.Health!.Keyless?.Members ?? [],
            Is.EqualTo(Enumerable.Repeat(("consensus-001", KeyLack.LostKeys), nodes)));
    }

    [Test]
    public void A_node_that_cannot_start_without_its_key_is_stuck()
    {
        Measurement run = StalledRun.Simulate(
            Epochs + "faults: [ { crash: { nodes: [consensus-001] }, during: 5s..8s, loses: keys } ]", 70);

        Assert.That(Told(run), Is.EqualTo("node consensus-001 got stuck"));
    }

    [Test]
    public void A_record_without_fates_has_none_to_tell_and_denies_none()
    {
        Measurement run = StalledRun.Simulate("faults: [ { crash: { nodes: [access-001] }, during: 5s..8s } ]", 15);
        Measurement older = run with { Health = run.Health! with { NodeFates = null } };

        Assert.That(NodeFateResult.FindAll([run, older]), Is.Null);
        Assert.That(SampleHealth.Of(new ScopedRuns(new FindingScope("set", null), [run, older])).Nodes, Is.Null);
    }

    private static string Told(Measurement run) =>
        string.Join("; ", FateText.Find(NodeFateResult.FindAll([run])!).Select(group => group.Clause().Text));
}
