namespace FlowSim.Tests.Upgrades;

/// <summary>flow-go's stop-height flag, with three verifiers that each get every chunk.</summary>
public sealed class VerifierFlagTests
{
    private const ulong StopHeight = 30;

    [Test]
    public void The_chunks_behind_the_one_that_ends_a_verifier_are_verified_by_the_release()
    {
        List<TraceEvent> run = Run("faults: []");
        Block interrupted = run.At<Notice.Finalized>(0).Select(final => final.Block)
            .First(block => HeightsIn(block).Contains(StopHeight));

        Assert.That(HeightsIn(interrupted).Max(), Is.GreaterThan(StopHeight), "the block has later results too");
        Assert.That(run.Who<Notice.StoppedAtBoundary>(), Is.SupersetOf(Verifiers()));
        Assert.That(run.Reached().Sealed, Is.GreaterThan(HeightsIn(interrupted).Max()));
    }

    /// <summary>Execution pauses from about 24 s to 40 s, so the stop height is final long before its result.</summary>
    [Test]
    public void A_verifier_that_restarts_after_the_stop_height_is_final_stays_up_and_skips_its_chunks()
    {
        RunSpec spec = Spec("faults: [ { crash: { role: verification }, during: 32s..34s } ]");
        RunObserver observer = new(default, spec, 0);
        List<TraceEvent> run = StrategyWorld.Run(spec, observer);

        Assert.That(run.Who<Notice.StoppedAtBoundary>().Intersect(Verifiers()), Is.Empty);
        Assert.That(run.Reached().Sealed, Is.EqualTo(StopHeight - 1));
        Assert.That(observer.Measure().Disruptions!.Last(stall => stall.Stage is StalledStage.Sealing).Obstacle.Nodes
            .Select(node => node.How), Is.Not.Empty.And.All.EqualTo(NodeStallState.Outdated));
    }

    [Test]
    public void A_restart_before_the_stop_height_keeps_the_exit()
    {
        List<TraceEvent> run = Run("faults: [ { crash: { role: verification }, during: 10s..12s } ]");

        Assert.That(run.Who<Notice.StoppedAtBoundary>(), Is.SupersetOf(Verifiers()));
    }

    private static List<TraceEvent> Run(string faults) => StrategyWorld.Run(Spec(faults));

    private static IEnumerable<int> Verifiers() => Spec("faults: []").Nodes.Index()
        .Where(node => node.Item.Role is Role.Verification).Select(node => node.Index);

    private static IEnumerable<ulong> HeightsIn(Block block) =>
        ((Payload.Main)block.Payload!).Receipts.Select(receipt => receipt.Result.Height.Value);

    private static RunSpec Spec(string faults) => RunbookWorld.Script(
        faults, "duration: 75s", "nodes: { consensus: 4, collection: 1, execution: 2, verification: 3, access: 1 }",
        $"pipeline: {{ workload: {{ rate: 0.5 }}, switches: {{ {Scenarios.Written.ApprovalRequired} }} }}",
        "protocol: { governance: [ { at: 0s, freeze-period: 5 }, "
            + "{ at: 3s, version-boundary: { height: 30, version: 0.43.0 } } ] }",
        "upgrade: { strategy: { name: hcu, verifiers: flag, stop-height: 30 }, releases: [ { at: 5s, image: new } ], "
            + "images: [ { name: old, version: 0.42.0 }, { name: new, version: 0.43.0 } ], "
            + "operators: { downtime: 5s, swap-delay: 5s } }").Spec;
}
