namespace FlowSim.Chain;

/// <summary>One node's finalized chain, which it can serve to peers. It survives restarts.</summary>
/// <remarks>
/// All ledgers share one archive of blocks. A ledger continues on a private branch if its node finalizes a conflicting
/// block, which requires more than one third of the weight to be Byzantine. Orphaned blocks are dropped at
/// finalization; flow-go keeps them, but no node requests them.
/// </remarks>
public sealed class Ledger(Archive archive)
{
    private List<Message.Proposal>? branch;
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
    public Height Height { get; private set; } = archive.Root;

    /// <summary>The last height at which this ledger agrees with the shared archive.</summary>
    private Height Common => branch is null ? Height : new Height(branchStart.Value - 1);

    /// <summary>Creates an independent copy of the ledger, for another disk.</summary>
    public Ledger Copy()
    {
        if (!isDiscarded) archive.Admit(Common);
        return new Ledger(archive)
        {
            Height = Height,
            branch = branch is null ? null : [.. branch],
            branchStart = branchStart,
            isDiscarded = isDiscarded,
        };
    }

    /// <summary>Stops retaining blocks for this ledger: its disk is gone, or its node will never restart.</summary>
    public void Discard()
    {
        if (!isDiscarded) archive.Release(Common);
        isDiscarded = true;
    }

    /// <summary>Appends the next finalized block.</summary>
    public void Append(Message.Proposal proposal)
    {
        if (branch is not null || !archive.TryAdvance(proposal))
        {
            if (branch is null) branchStart = proposal.Block.Height;
            (branch ??= []).Add(proposal);
        }

        Height = proposal.Block.Height;
    }

    /// <summary>The finalized block at a height; null if not yet finalized here, or pruned.</summary>
    public Message.Proposal? At(Height height)
    {
        if (height > Height) return null;
        return branch is not null && height >= branchStart
            ? branch[(int)(height.Value - branchStart.Value)]
            : archive.At(height);
    }

    /// <summary>A finalized block; null when the node has not finalized it.</summary>
    public Message.Proposal? Find(BlockId id)
    {
        Message.Proposal? found = archive.Find(id) ?? branch?.Find(own => own.Block.Id == id);
        return found is not null && At(found.Block.Height)?.Block.Id == id ? found : null;
    }
}

/// <summary>The finalized blocks of a run, kept once for all nodes.</summary>
/// <remarks>
/// In flow-go every node stores the blocks. Here they are content-addressed, immutable and appended by the first node
/// to finalize them. A node reads them only through its <see cref="Ledger"/>, which hides blocks that it has not
/// finalized. Blocks are pruned far below the sealed height of the slowest node that may run again.
/// </remarks>
public sealed class Archive
{
    /// <summary>The number of extra blocks kept below those that the slowest node needs, so that in-flight requests
    /// still find their blocks.</summary>
    private const int Margin = 1 << 12;

    private readonly List<Message.Proposal> proposals = [];
    private readonly List<int> readers = [];
    private readonly Dictionary<BlockId, Message.Proposal> byId = [];
    private ulong lowest;
    private int slowest;

    /// <param name="root">The root block, trusted and final at every node.</param>
    /// <param name="ledgers">How many ledgers begin at the root.</param>
    public Archive(Block root, int ledgers)
    {
        lowest = root.Height.Value;
        Root = root.Height;
        Add(new Message.Proposal(root, null));
        readers[0] = ledgers;
    }

    internal Height Root { get; }

    /// <summary>Registers a ledger that starts at any height.</summary>
    internal void Admit(Height height)
    {
        int place = (int)(height.Value - lowest);
        readers[place]++;
        slowest = int.Min(slowest, place);
    }

    public int Count => proposals.Count;

    /// <summary>Records that a ledger has finalized its next block, and stores the block if it is new.</summary>
    /// <returns>False if a different block is finalized at that height: a safety violation.</returns>
    internal bool TryAdvance(Message.Proposal proposal)
    {
        int place = (int)(proposal.Block.Height.Value - lowest);
        if (place == proposals.Count) Add(proposal);
        else if (proposals[place].Block.Id != proposal.Block.Id) return false;
        readers[place - 1]--;
        readers[place]++;
        Forget();
        return true;
    }

    /// <summary>Unregisters a ledger at a height.</summary>
    internal void Release(Height height) => readers[(int)(height.Value - lowest)]--;

    internal Message.Proposal? At(Height height) =>
        height.Value < lowest || height.Value - lowest >= (ulong)proposals.Count
            ? null
            : proposals[(int)(height.Value - lowest)];

    internal Message.Proposal? Find(BlockId id) => byId.GetValueOrDefault(id);

    private void Add(Message.Proposal proposal)
    {
        proposals.Add(proposal);
        readers.Add(0);
        byId.Add(proposal.Block.Id, proposal);
    }

    private void Forget()
    {
        while (readers[slowest] == 0) slowest++;
        if (slowest < 2 * Margin) return;

        // Keep the blocks from the last sealed one on: snapshots and sporks read them.
        ulong needed = (proposals[slowest].Block.Payload as Payload.Main)?.LastSeal.Height.Value
            ?? lowest + (ulong)slowest;
        if (needed < lowest + (2 * Margin)) return;
        int count = (int)(needed - lowest) - Margin;
        for (int i = 0; i < count; i++) byId.Remove(proposals[i].Block.Id);
        proposals.RemoveRange(0, count);
        readers.RemoveRange(0, count);
        lowest += (ulong)count;
        slowest -= count;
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
    internal IEnumerable<Block> BeforeSpork => Segment.Any(block => block.IsSporkRoot())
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
