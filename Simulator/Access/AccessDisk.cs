namespace FlowSim.Access;

/// <summary>An access node's persisted state, apart from its chain.</summary>
/// <param name="Missing">The collections of finalized blocks that it lacks, lowest first. It has all others.</param>
/// <param name="Executed">The unsealed blocks for which it has a receipt.</param>
internal sealed record AccessDisk(IReadOnlyList<MissingCollection> Missing, IReadOnlyList<FirstReceipt> Executed)
{
    /// <summary>The state at a root block. After a spork, flow-go looks up earlier transactions at an access node of
    /// the old chain, so no earlier collection counts as missing.</summary>
    public static readonly AccessDisk Bootstrapped = new([], []);
}

/// <summary>A collection that a finalized block guarantees, and that the access node has not received.</summary>
/// <param name="Block">The finalized block with the guarantee.</param>
/// <param name="ExecutedAt">When the node heard that this block is executed; null if it has not.</param>
internal readonly record struct MissingCollection(Guarantee Guarantee, Block Block, SimTime? ExecutedAt);

/// <summary>When an access node first had a receipt for a block.</summary>
internal readonly record struct FirstReceipt(BlockId Block, Height Height, SimTime At);
