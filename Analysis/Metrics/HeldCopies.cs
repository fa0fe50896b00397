using FlowSim.Analysis.Measures;
using FlowSim.Specs;

namespace FlowSim.Analysis.Metrics;

/// <summary>Why and when a pool lost its copy of a transaction or guarantee.</summary>
/// <param name="Height">The finalized height at that time.</param>
internal readonly record struct CopyLoss(LossReason Reason, SimTime At, ulong Height);

/// <summary>Tracks where copies of one transaction or guarantee exist: in nodes' pools, and in unfinalized blocks. It
/// is lost once there are none.</summary>
/// <param name="pools">The number of nodes that have such a pool.</param>
/// <param name="lossIfNeverPooled">The loss to report if no pool ever takes a copy.</param>
internal sealed class HeldCopies(int pools, CopyLoss lossIfNeverPooled)
{
    private const int PoolsPerWord = 64;

    /// <summary>One bit per pool, set while that holds a copy.</summary>
    private readonly ulong[] holders = new ulong[pools / PoolsPerWord + 1];
    private CopyLoss lastLoss = lossIfNeverPooled;

    public bool IsGuarantee { get; init; }

    /// <summary>How many proposed blocks contain a copy, and may still be finalized. They survive restarts.</summary>
    public int Proposals { get; set; }

    public bool IsPooled => holders.AsSpan().ContainsAnyExcept(0UL);

    /// <summary>How the last copy was lost; null while a copy exists.</summary>
    public CopyLoss? LastLoss => Proposals > 0 || IsPooled ? null : lastLoss;

    public void Add(int pool) => holders[pool / PoolsPerWord] |= Bit(pool);

    public void Remove(int pool, CopyLoss loss)
    {
        if ((holders[pool / PoolsPerWord] & Bit(pool)) == 0) return;
        holders[pool / PoolsPerWord] &= ~Bit(pool);

        // Guarantees are delivered in batches, so an earlier eviction may be reported later.
        if (loss.At >= lastLoss.At) lastLoss = loss;
    }

    private static ulong Bit(int pool) => 1UL << (pool % PoolsPerWord);
}

/// <summary>The pools of one role's nodes. A stopped node's pool is gone.</summary>
internal sealed class RolePools
{
    private readonly int?[] poolOfNode;
    private readonly HashSet<NodeId> stopped = [];

    /// <summary>Everything that any pool holds. The pools' limits bound its size, and so the work per stop.</summary>
    private readonly HashSet<HeldCopies> pooled = [];

    public RolePools(RunSpec spec, Role role)
    {
        poolOfNode = new int?[spec.Nodes.Count];
        for (int node = 0; node < poolOfNode.Length; node++)
        {
            if (spec.Nodes[node].Role == role) poolOfNode[node] = Count++;
        }
    }

    public int Count { get; }

    public bool AreAllStopped => stopped.Count == Count;

    public bool Contains(NodeId node) => poolOfNode[node.Index] is not null;

    public void Add(NodeId node, HeldCopies copies)
    {
        if (!copies.IsPooled) pooled.Add(copies);
        copies.Add(poolOfNode[node.Index]!.Value);
    }

    public void Evict(NodeId node, HeldCopies copies, CopyLoss loss)
    {
        copies.Remove(poolOfNode[node.Index]!.Value, loss);
        if (!copies.IsPooled) Forget(copies);
    }

    public void Forget(HeldCopies copies) => pooled.Remove(copies);

    public void Start(NodeId node) => stopped.Remove(node);

    public void Stop(NodeId node, CopyLoss loss)
    {
        if (poolOfNode[node.Index] is not { } pool) return;
        stopped.Add(node);
        foreach (HeldCopies copies in pooled) copies.Remove(pool, loss);
        pooled.RemoveWhere(copies => !copies.IsPooled);
    }
}

/// <summary>Counts the copies in one chain's proposed blocks as held, until the chain has reached a given
/// height.</summary>
internal sealed class ProposedCopies
{
    private readonly PriorityQueue<HeldCopies, ulong> byReleaseHeight = new();

    public void Hold(HeldCopies? copies, ulong untilHeight)
    {
        if (copies is null) return;
        copies.Proposals++;
        byReleaseHeight.Enqueue(copies, untilHeight);
    }

    public void ReleaseUpTo(ulong height)
    {
        while (byReleaseHeight.TryPeek(out _, out ulong until) && until <= height)
            byReleaseHeight.Dequeue().Proposals--;
    }
}
