namespace FlowSim.Tests.Sync;

/// <summary>Old blocks stay in memory only while an offline node may still ask for them.</summary>
public sealed class OfflineArchiveTests
{
    [TestCase(0, null, false)]
    [TestCase(30, null, false)]
    [TestCase(30, 1_000_000, true)]
    public void A_node_that_never_returns_keeps_no_blocks_alive(int from, int? until, bool isKept)
    {
        var offline = new Window(
            SimTime.FromSeconds(from), until is { } end ? SimTime.FromSeconds(end) : SimTime.Never);
        RunSpec spec = Some.World(10, 1, 13_000) with
        {
            Sync = SyncConfig.FlowGo,
            NodeFaults = [new NodeFault.Crash(offline, new NodeSet(10, [3]))],
        };
        var block = new EarlyBlock();
        Simulation.Run(spec, [block]);
        Assert.That(block.IsAliveAtEnd, Is.EqualTo(isKept));
    }

    private sealed class EarlyBlock : IProbe
    {
        private WeakReference? seen;

        public bool? IsAliveAtEnd { get; private set; }

        public void On(in TraceEvent entry)
        {
            if (entry.Notice is Notice.Finalized { Block: { Height.Value: 500 } block })
                seen ??= new WeakReference(block);
        }

        public void End(SimTime at)
        {
            GC.Collect();
            IsAliveAtEnd = seen?.IsAlive;
        }
    }
}
