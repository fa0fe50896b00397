using FlowSim.Tests.Divergence;

namespace FlowSim.Tests.Scenarios;

/// <summary>A recovered epoch has the members of the epoch that was extended.</summary>
public sealed class RecoveredMembersTests
{
    /// <summary>Epoch 0 is extended to view 599, so that the recovered one begins after 480 s.</summary>
    private static string Text(string absent, string members) => $$"""
        format: 2
        scenarios:
          - name: tiny
            question: Does the chain stay live?
            profile: mainnet-2025
            nodes: { consensus: 7, collection: 8, execution: 4, verification: 5, access: 2 }
            pipeline: { clusters: 2, workload: { rate: 0.5 }, switches: { ledger: service } }
            epoch: { views: 400, target-view-time: 800ms }
            protocol:
              staking-views: 50
              dkg-phase-views: 60
              safety-threshold: 30
              extension-views: 200
              members: [ { of: { nodes: [{{absent}}] }, joins: 1 }, {{members}} ]
              governance: [ { at: 350s, recover: { } } ]
            faults: [ { crash: { nodes: [{{absent}}] }, during: 0s.. } ]
            seeds: [1]
            duration: { time: 600s }
        """;

    [TestCase("consensus-005, consensus-006, consensus-007", "")]
    [TestCase("collection-005, collection-006, collection-007, collection-008", "")]
    [TestCase("consensus-005, consensus-006, consensus-007",
        "{ of: { nodes: [collection-001, execution-001, verification-001] }, joins: 1 }, "
        + "{ of: { nodes: [collection-002, execution-002, verification-002] }, leaves-after: 0 }")]
    public void Joiners_whose_absence_caused_the_fallback_do_not_halt_the_recovered_epoch(string absent, string members)
    {
        Recovered after = new();
        Measurement run = SmallUpgrade.Measured(Text(absent, members), after);
        using (Assert.EnterMultipleScope())
        {
            Assert.That(run["fallback-time"], Is.GreaterThan(0));
            Assert.That(after.Blocks, Is.GreaterThan(120));
            Assert.That(after.Seals, Is.GreaterThan(120));
            Assert.That(after.Clusters, Is.EquivalentTo(new[] { 2, 3 }), "both of its clusters make collections");
            Assert.That(run["late-joiners"], Is.Null.Or.Zero, "their epoch is still to come");
        }
    }

    /// <summary>What becomes final in epoch 1.</summary>
    private sealed class Recovered : IProbe
    {
        public int Blocks { get; private set; }

        public int Seals { get; private set; }

        public SortedSet<int> Clusters { get; } = [];

        private Height final;

        public void On(in TraceEvent entry)
        {
            if (entry.Notice is not Notice.Finalized { Block: { State.EpochCounter: 1 } block }
                || block.Height <= final)
                return;
            var payload = (Payload.Main)block.Payload!;
            (final, Blocks, Seals) = (block.Height, Blocks + 1, Seals + payload.Seals.Count);
            if (Blocks > 30) Clusters.UnionWith(payload.Guarantees.Select(guarantee => guarantee.Cluster.Index));
        }
    }
}
