namespace FlowSim.Chain;

/// <summary>One node's finalized chain: what it may serve to others. It survives the process.</summary>
/// <remarks>
/// All ledgers share one archive. Should a node finalize a block that contradicts the archive, which takes more than a
/// third of liars, its ledger goes on with a branch of its own. Blocks off the finalized chain are forgotten at
/// finality; flow-go keeps them, but nobody asks for them.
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

    /// <summary>The last height on the common chain.</summary>
    private Height Common => branch is null ? Height : new Height(branchStart.Value - 1);

    /// <summary>The same chain for another disk, which goes on by itself.</summary>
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

    /// <summary>The node has lost it or will never start again: nothing is kept on its account any longer.</summary>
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

    /// <summary>The finalized block of a height; null above the node's own, or when it is forgotten.</summary>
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
/// Every node of flow-go stores them; here they are content-addressed, immutable and appended by whoever finalizes
/// first, and a node reads them through its <see cref="Ledger"/> only, which shows it nothing that it has not finalized
/// itself. What lies far below the slowest node that may run again, and below its sealed height, is forgotten.
/// </remarks>
public sealed class Archive
{
    /// <summary>Heights kept below the slowest node: requests under way still find their blocks.</summary>
    private const int Margin = 1 << 12;

    private readonly List<Message.Proposal> proposals = [];
    private readonly List<int> readers = [];
    private readonly Dictionary<BlockId, Message.Proposal> byId = [];
    private ulong lowest;
    private int slowest;

    /// <param name="root">Trusted and final at every node.</param>
    /// <param name="ledgers">How many ledgers begin at the root.</param>
    public Archive(Block root, int ledgers)
    {
        lowest = root.Height.Value;
        Root = root.Height;
        Add(new Message.Proposal(root, null));
        readers[0] = ledgers;
    }

    internal Height Root { get; }

    /// <summary>A ledger begins at a height that need not be the root's.</summary>
    internal void Admit(Height height)
    {
        int place = (int)(height.Value - lowest);
        readers[place]++;
        slowest = int.Min(slowest, place);
    }

    /// <summary>How many blocks are kept.</summary>
    public int Count => proposals.Count;

    /// <summary>Moves a ledger up by one block.</summary>
    /// <returns>False if another block is final at that height: agreement is broken.</returns>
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

    /// <summary>A reader less at a height.</summary>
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

        // Snapshots and sporks read the chain from the last sealed block on.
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
/// flow-go's reaches 600 blocks further down, so that a node can tell what expired; those blocks are in the archive
/// here. flow-go's carries the newest version beacon, and no older ones.
/// </remarks>
/// <param name="Segment">From the last sealed block up to the head, which is final.</param>
/// <param name="Beacons">Version beacons that were sealed as of the head, with the sealing heights; the newest one, or
/// none or all where that is a run's question.</param>
public sealed record Snapshot(
    IReadOnlyList<Block> Segment, IReadOnlyList<(ServiceEvent.VersionBeacon Beacon, Height SealedAt)> Beacons)
{
    /// <summary>The finalized block that the snapshot is of.</summary>
    public Block Head => Segment[^1];

    /// <summary>The blocks of the segment that a spork found unsealed; none if the segment has no spork root.</summary>
    internal IEnumerable<Block> BeforeSpork => Segment.Any(block => block.IsSporkRoot())
        ? Segment.Skip(1).TakeWhile(block => !block.IsSporkRoot())
        : [];
}

/// <summary>The protocol state that a block commits to, as seen by whoever need not know how it evolves.</summary>
/// <remarks>Only worlds with a protocol state have one. It is as of a block, its own effects included.</remarks>
public abstract record CommittedState
{
    /// <summary>The key of the content: what the block commits to.</summary>
    public abstract ulong Id { get; }

    /// <summary>The number of the epoch that the block is in.</summary>
    public abstract ulong EpochCounter { get; }

    /// <summary>The members of the current epoch with a role and with weight, without the ejected ones, ascending.
    /// </summary>
    public abstract IReadOnlyList<NodeId> Active(Role role);

    /// <summary>The collection nodes of each cluster of the current epoch, as it was set up.</summary>
    public abstract IReadOnlyList<IReadOnlyList<NodeId>> Clusters { get; }

    /// <summary>Whether a node was ejected from the current epoch.</summary>
    public abstract bool IsEjected(NodeId node);

    /// <summary>Whether a node is among the <see cref="Active"/> ones of a role.</summary>
    internal virtual bool IsActive(NodeId node, Role role) => Active(role).Items().Contains(node);
}

/// <summary>The system contracts' part of the execution state after a block, for whoever only passes it on.</summary>
public abstract record ContractState;
