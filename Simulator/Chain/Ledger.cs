namespace FlowSim.Chain;

/// <summary>One node's finalized chain, which it can serve to peers. It survives restarts.</summary>
/// <remarks>
/// All ledgers share one archive of blocks. A ledger continues on a private branch if its node finalizes a conflicting
/// block, which requires more than one third of the weight to be Byzantine. Orphaned blocks are dropped at
/// finalization; flow-go keeps them, but no node requests them.
/// </remarks>
internal sealed class Ledger(Archive archive)
{
    /// <summary>The blocks from the first conflict with the archive on; null without a conflict.</summary>
    private List<Message.Proposal>? privateBranch;
    private Height branchStart;
    private bool isDiscarded;

    /// <summary>The ledger of a node that starts from a block which others have finalized.</summary>
    public Ledger(Archive archive, Height from)
        : this(archive)
    {
        archive.Admit(from);
        Height = from;
    }

    /// <summary>The node's finalized height.</summary>
    public Height Height { get; private set; } = archive.RootHeight;

    /// <summary>The lowest height in the node's own database, which begins with its root snapshot. The shared archive
    /// has lower blocks too.</summary>
    public Height Lowest { get; init; }

    /// <summary>The last height at which this ledger agrees with the shared archive.</summary>
    private Height LastSharedHeight => privateBranch is null ? Height : new Height(branchStart.Value - 1);

    /// <summary>Creates an independent copy of the ledger, for another disk.</summary>
    public Ledger Copy()
    {
        if (!isDiscarded) archive.Admit(LastSharedHeight);
        return new Ledger(archive)
        {
            Height = Height,
            Lowest = Lowest,
            privateBranch = privateBranch is null ? null : [.. privateBranch],
            branchStart = branchStart,
            isDiscarded = isDiscarded,
        };
    }

    /// <summary>Stops retaining blocks for this ledger: its disk is gone, or its node will never restart.</summary>
    public void Discard()
    {
        if (!isDiscarded) archive.Release(LastSharedHeight);
        isDiscarded = true;
    }

    /// <summary>Appends the next finalized block.</summary>
    public void Append(Message.Proposal proposal)
    {
        if (privateBranch is not null || !archive.TryAdvance(proposal))
        {
            if (privateBranch is null) branchStart = proposal.Block.Height;
            (privateBranch ??= []).Add(proposal);
        }

        Height = proposal.Block.Height;
    }

    /// <summary>The finalized block at a height; null if not yet finalized here, or pruned.</summary>
    public Message.Proposal? At(Height height)
    {
        if (height > Height) return null;
        return privateBranch is not null && height >= branchStart
            ? privateBranch[(int)(height.Value - branchStart.Value)]
            : archive.At(height);
    }

    /// <summary>A finalized block; null when the node has not finalized it.</summary>
    public Message.Proposal? Find(BlockId id)
    {
        Message.Proposal? found = archive.Find(id) ?? privateBranch?.Find(proposal => proposal.Block.Id == id);
        return found is not null && At(found.Block.Height)?.Block.Id == id ? found : null;
    }
}

/// <summary>What a new node starts from: the sealing segment of a finalized block (state/protocol/inmem).</summary>
/// <remarks>
/// flow-go's segment includes 600 more ancestors for expiry checks; here those blocks are in the archive. flow-go's
/// snapshot carries only the latest version beacon.
/// </remarks>
/// <param name="Segment">From the last sealed block up to the finalized head.</param>
/// <param name="Beacons">
/// The version beacons sealed as of the head, with their sealing heights. Normally only the latest; a run can be
/// configured to carry none or all.
/// </param>
public sealed record Snapshot(
    IReadOnlyList<Block> Segment, IReadOnlyList<(ServiceEvent.VersionBeacon Beacon, Height SealedAt)> Beacons)
{
    /// <summary>The finalized block that the snapshot is of.</summary>
    public Block Head => Segment[^1];

    /// <summary>
    /// The blocks between the segment's sealed block and a spork's root, both excluded; none if the segment has no
    /// spork root.
    /// </summary>
    internal IEnumerable<Block> BlocksBeforeSpork => Segment.Any(block => block.IsSporkRoot())
        ? Segment.Skip(1).TakeWhile(block => !block.IsSporkRoot())
        : [];
}

/// <summary>The protocol state that a block commits to, without its transition rules.</summary>
/// <remarks>The state includes the block's own effects. Absent in runs without a protocol state.</remarks>
public abstract record CommittedState
{
    /// <summary>The content hash, which the block commits to.</summary>
    public abstract ulong Id { get; }

    /// <summary>The number of the epoch that the block is in.</summary>
    public abstract ulong EpochCounter { get; }

    /// <summary>The current epoch's members of a role that have positive weight and are not ejected, ascending.
    /// </summary>
    public abstract IReadOnlyList<NodeId> Active(Role role);

    /// <summary>The collection nodes of each cluster of the current epoch, as it was set up.</summary>
    public abstract IReadOnlyList<IReadOnlyList<NodeId>> Clusters { get; }

    /// <summary>Whether a node was ejected from the current epoch.</summary>
    public abstract bool IsEjected(NodeId node);

    /// <summary>Whether a node is among the <see cref="Active"/> ones of a role.</summary>
    internal virtual bool IsActive(NodeId node, Role role) => Active(role).Items().Contains(node);
}

/// <summary>The system contracts' part of the execution state after a block, as an opaque value.</summary>
public abstract record ContractState;
