using FlowSim.Specs;
using FlowSim.Upgrades;

namespace FlowSim.Analysis.Divergence;

/// <summary>The version beacons that each node has stored, inferred from its notices.</summary>
/// <remarks>A version beacon is a service event that lists the heights from which versions are required. An upgrade
/// strategy may make a node's rules depend on the beacons that it knows.</remarks>
internal sealed class KnownBeacons
{
    private readonly BeaconKnowledge joinerKnowledge;
    private readonly SealedBeacons[] byNode;
    private readonly Dictionary<(int Node, int Backup), SealedBeacons> backups = [];

    /// <summary>The beacons that were sealed since the last spork.</summary>
    private SealedBeacons allBeacons = new();

    /// <summary>A cache of the service events sealed by the latest finalized blocks, by height.</summary>
    private readonly (Block? Block, List<ServiceEvent> Events)[] eventCache = new (Block?, List<ServiceEvent>)[4];

    /// <param name="run">A run with an upgrade.</param>
    public KnownBeacons(RunSpec run)
    {
        joinerKnowledge = run.Upgrade!.Strategy.Knowledge;
        byNode = new SealedBeacons[run.Nodes.Count];
        for (int node = 0; node < byNode.Length; node++) byNode[node] = new SealedBeacons();
    }

    public SealedBeacons Get(int node) => byNode[node];

    /// <summary>The beacons that a node learns from a root snapshot at a height.</summary>
    public IReadOnlyList<SealedBeacon> LearnedAt(Height head) => joinerKnowledge switch
    {
        BeaconKnowledge.MemoryOnly => [],
        BeaconKnowledge.Snapshot => [.. SealedUpTo(head, allBeacons).TakeLast(1)],
        BeaconKnowledge.ProtocolState => SealedUpTo(head, allBeacons),
        _ => throw new InvalidOperationException($"no node learns {joinerKnowledge}"),
    };

    public void On(int node, Notice notice)
    {
        switch (notice)
        {
            case Notice.Finalized { Block: var block }:
                ref (Block? Block, List<ServiceEvent> Events) cached =
                    ref eventCache[block.Height.Value % (ulong)eventCache.Length];
                if (!ReferenceEquals(cached.Block, block)) cached = (block, EventsOf(block));
                List<ServiceEvent> events = cached.Events;
                if (events.Count == 0) break;
                // Only a block's last beacon is stored.
                byNode[node].AddLastOf(block.Height, events);
                allBeacons.AddLastOf(block.Height, events);
                break;
            case Notice.Sporked:
                allBeacons = new SealedBeacons();
                break;
            case Notice.Bootstrapped { Head.Height: var head }:
                byNode[node] = ToIndex(LearnedAt(head));
                break;
            case Notice.BackedUp { Backup: var backup }:
                backups[(node, backup)] = ToIndex(byNode[node].ToList());
                break;
            case Notice.Restored { Backup: { } backup } when backups.Remove((node, backup), out SealedBeacons? saved):
                byNode[node] = saved;
                break;
            case Notice.Restored { Head: var head }:
                byNode[node] = ToIndex(SealedUpTo(head, byNode[node]));
                break;
            case Notice.Cloned { From: var from }:
                byNode[node] = ToIndex(byNode[from.Index].ToList());
                break;
        }
    }

    private static List<ServiceEvent> EventsOf(Block block)
    {
        List<ServiceEvent> events = [];
        if (block.Payload is not Payload.Main payload) return events;
        foreach (Seal seal in payload.Seals) events.AddRange(seal.Result.ServiceEvents);
        return events;
    }

    private static List<SealedBeacon> SealedUpTo(Height head, SealedBeacons beacons) =>
        [.. beacons.ToList().Where(beacon => beacon.SealHeight <= head)];

    private static SealedBeacons ToIndex(IEnumerable<SealedBeacon> beacons)
    {
        SealedBeacons indexed = new();
        foreach (SealedBeacon beacon in beacons) indexed.Add(beacon);
        return indexed;
    }
}
