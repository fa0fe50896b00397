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

    /// <summary>A spork prepares every disk, and a collection node's needs the blocks since its last one.</summary>
    [Test]
    [Long]
    public void A_spork_still_finds_the_blocks_of_a_node_that_never_returns()
    {
        RunSpec spec = Plan.Of(ScenarioFile.Of("s.yaml", """
            format: 2
            scenarios:
              - name: gone-collector
                question: Does a spork work while a collection node is offline for good?
                profile: mainnet-2026
                nodes: { consensus: 3, collection: 4, execution: 2, verification: 3, access: 1 }
                pipeline: { clusters: 1, workload: { rate: 0.01 } }
                epoch: { views: 100000, target-view-time: 800ms }
                protocol: { staking-views: 90000, dkg-phase-views: 1000, safety-threshold: 100, extension-views: 1000 }
                seeds: 1
                duration: { time: 6900s }
                may-halt: true
                faults: [ { crash: { role: collection, count: 1 }, during: 30s.. } ]
                upgrade:
                  images: [ { name: old, version: 0.41.0 }, { name: new, version: 0.42.0 } ]
                  strategy: { name: spork, image: new, at: 6800s }
                  operators: { downtime: 5s, swap-delay: 5s }
            """))[0].Spec;
        Assert.That(Simulation.Run(spec, []).EndedAt, Is.GreaterThan(SimTime.FromSeconds(6_800)));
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
