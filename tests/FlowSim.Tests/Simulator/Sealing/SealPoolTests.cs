using static FlowSim.Tests.Upgrades.SmallUpgrade;

namespace FlowSim.Tests.Sealing;

/// <summary>A stall whose later results are approved fills the pool of candidate seals.</summary>
internal sealed class SealPoolTests
{
    [TestCase(30, HaltKind.SealPoolOverflow)]
    [TestCase(44_200, HaltKind.Sealing)]
    public void The_halt_names_a_full_pool(int limit, HaltKind kind)
    {
        PlannedRun run = Planned(Text("initial: [ { image: bad, of: { role: execution } } ], images: [ "
            + "{ name: good, version: 0.41.0 }, { name: bad, version: 0.41.0, "
            + "bugs: [ { name: slip, chance: 1, from-height: 10, below-height: 11 } ] } ]", 200));
        PipelineSpec pipeline = run.Spec.Pipeline!;
        pipeline = pipeline with { Sealing = pipeline.Sealing with { SealPool = limit } };
        Measurement measured = Run(run with { Spec = run.Spec with { Pipeline = pipeline } }).Measured;
        Assert.That(RunHalt.Of(measured, PlannedWindow.Compute([run]))?.Kind, Is.EqualTo(kind));
        Assert.That(measured["seal-pool-crashes"], Is.EqualTo(kind is HaltKind.Sealing ? 0 : 4));
    }
}
