using FlowSim.HotStuff;

namespace FlowSim.Clusters;

/// <summary>What a member makes of its cluster's chain: blocks out of what waits, guarantees out of what is final.
/// </summary>
/// <remarks>module/finalizer/collection/finalizer.go, engine/collection/pusher.</remarks>
public sealed class ClusterChain : IChainListener
{
    private readonly ClusterId cluster;
    private readonly Committee committee;
    private readonly CollectionStore store;
    private readonly Mempool mempool;
    private readonly ClusterTree tree = new();

    /// <param name="cluster">Which one.</param>
    /// <param name="commons">What all collection nodes share.</param>
    /// <param name="main">The main chain as the node knows it.</param>
    /// <param name="store">Which collections the node has.</param>
    /// <param name="disk">What the node has of this chain.</param>
    public ClusterChain(
        ClusterId cluster, ClusterCommons commons, MainChain main, CollectionStore store, SeatDisk disk)
    {
        this.cluster = cluster;
        this.store = store;
        committee = commons.Plan.CommitteeOf(cluster);
        mempool = new Mempool(commons.Spec.MempoolLimit);
        History = disk.History;
        Payloads = new CollectionPayloads(
            commons.Spec, commons.Plan.EpochOf(cluster), main, mempool, tree, History);
        foreach (Message.Proposal proposal in disk.Chain.Proposals) tree.Add(proposal.Block);
    }

    /// <summary>What is in finalized blocks.</summary>
    public ClusterHistory History { get; }

    public IPayloads Payloads { get; }

    /// <summary>Whether a transaction waits or is in a finalized block.</summary>
    public bool Knows(TransactionId id) => mempool.Contains(id) || History.Contains(id);

    /// <summary>Lets a transaction wait for a collection.</summary>
    public void Take(Transaction transaction)
    {
        if (!History.Contains(transaction.Id)) mempool.Add(transaction);
    }

    public void Incorporated(SimTime now, Block block, Effects into) => tree.Add(block);

    public void Finalized(SimTime now, Block block, Effects into)
    {
        store.Add(cluster, block.Height);
        if (block.Payload is Payload.OfCluster { Collection: var collection }
            && !collection.Transactions.Items().IsEmpty)
        {
            foreach (Transaction transaction in collection.Transactions.Items()) mempool.Remove(transaction.Id);
            History.Add(collection);
            Pledge(block, collection, into);
        }

        tree.PruneUpTo(block.View);
    }

    private void Pledge(Block block, Collection collection, Effects into)
    {
        var guarantee = new Guarantee(
            collection, cluster, block.Height, SignersOf(tree.CertificateOf(block.Id)));
        into.Report(new Notice.Pledged(guarantee));
        into.Multicast(Audience.Of(Role.Consensus), new Message.Pipeline.Pledge(guarantee));
    }

    private List<NodeId> SignersOf(QuorumCertificate? qc)
    {
        var signers = new List<NodeId>(committee.Size);
        for (int member = 0; qc is not null && member < committee.Size; member++)
        {
            if (qc.Signers.Contains(member)) signers.Add(committee.Members[member]);
        }

        return signers;
    }
}

/// <summary>The blocks of a cluster above its last final one. There are few, so they are looked through.</summary>
public sealed class ClusterTree
{
    private readonly List<Block> blocks = new(4);

    public void Add(Block block) => blocks.Add(block);

    /// <summary>Finality has passed a view.</summary>
    public void PruneUpTo(View view) => blocks.RemoveUpTo(view);

    /// <summary>The certificate of a block, out of its first child; null when it has none here.</summary>
    public QuorumCertificate? CertificateOf(BlockId id)
    {
        foreach (Block block in blocks.Items())
        {
            if (block.ParentId == id) return block.Qc;
        }

        return null;
    }

    /// <summary>The transactions of a block and its ancestors that are not final.</summary>
    public void CollectAncestry(BlockId newest, HashSet<TransactionId> into)
    {
        into.Clear();
        for (Block? at = Find(newest); at is not null; at = Find(at.ParentId))
        {
            if (at.Payload is not Payload.OfCluster { Collection: var collection }) continue;
            foreach (Transaction transaction in collection.Transactions.Items()) into.Add(transaction.Id);
        }
    }

    private Block? Find(BlockId id)
    {
        foreach (Block block in blocks.Items())
        {
            if (block.Id == id) return block;
        }

        return null;
    }
}

/// <summary>The transactions of a cluster's finalized blocks, as long as one might be included again.</summary>
/// <remarks>state/cluster/badger/mutator.go looks them up on disk, so they survive the process.</remarks>
public sealed class ClusterHistory
{
    private readonly PriorityQueue<Transaction, ulong> byReference = new();
    private IdMap<bool> included = new();

    public int Count => included.Count;

    public bool Contains(TransactionId id) => included.Contains(id.Value);

    /// <summary>A block became final.</summary>
    public void Add(Collection collection)
    {
        foreach (Transaction transaction in collection.Transactions.Items())
        {
            if (included.TryAdd(transaction.Id.Value, true))
                byReference.Enqueue(transaction, transaction.ReferenceHeight.Value);
        }
    }

    /// <summary>Forgets what refers to a block below a height: it has expired.</summary>
    public void PruneBelow(Height height)
    {
        while (byReference.TryPeek(out Transaction? oldest, out ulong reference) && reference < height.Value)
        {
            byReference.Dequeue();
            included.Remove(oldest.Id.Value);
        }
    }
}

/// <summary>Fills a cluster's blocks with waiting transactions, and judges those of others.</summary>
/// <remarks>
/// module/builder/collection/builder.go and state/cluster/badger/mutator.go. The limits of a collection bind honest
/// builders only. Others' blocks are held against what is final here, so that a node whose main chain lags drops blocks
/// of its cluster that refer beyond it, and asks for them again later.
/// </remarks>
/// <param name="spec">The limits.</param>
/// <param name="epoch">The epoch that the cluster works for.</param>
/// <param name="main">The main chain as the node knows it.</param>
/// <param name="mempool">What waits.</param>
/// <param name="tree">The cluster's blocks that are not final.</param>
/// <param name="history">What its final blocks contain.</param>
public sealed class CollectionPayloads(
    ClusterSpec spec, int epoch, MainChain main, Mempool mempool, ClusterTree tree, ClusterHistory history) : IPayloads
{
    private readonly HashSet<TransactionId> ancestry = [];
    private readonly HashSet<TransactionId> seen = [];

    /// <summary>The highest block that a collection of this cluster may refer to.</summary>
    private Height Newest => main.LastHeight(epoch) ?? main.Finalized.Height;

    private Height First => main.FirstHeight(epoch) ?? default;

    public Payload? Build(View view, Block parent, Effects into)
    {
        tree.CollectAncestry(parent.Id, ancestry);
        List<Transaction> chosen = [];
        Choose(spec.Throttle.Limit(main.SealingLag, spec.MaxCollectionSize), chosen);
        Block lowest = main.At(Newest) ?? main.Finalized;
        foreach (Transaction transaction in chosen)
        {
            if (transaction.ReferenceHeight < lowest.Height) lowest = main.At(transaction.ReferenceHeight)!;
        }

        return new Payload.OfCluster(Collection.Of(chosen, lowest.Id, lowest.Height));
    }

    public bool IsValid(Block block)
    {
        if (block.Payload is not Payload.OfCluster { Collection: var collection }) return false;
        if (!IsInReach(collection.ReferenceId, collection.ReferenceHeight)) return false;
        if (collection.Transactions.Items().IsEmpty) return true;
        tree.CollectAncestry(block.ParentId, ancestry);
        seen.Clear();
        Height lowest = collection.Transactions[0].ReferenceHeight;
        foreach (Transaction transaction in collection.Transactions.Items())
        {
            if (!IsInReach(transaction.ReferenceId, transaction.ReferenceHeight)) return false;
            if (!seen.Add(transaction.Id) || IsIncluded(transaction.Id)) return false;
            if (transaction.ReferenceHeight < lowest) lowest = transaction.ReferenceHeight;
        }

        return lowest == collection.ReferenceHeight;
    }

    private bool IsIncluded(TransactionId id) => ancestry.Contains(id) || history.Contains(id);

    private bool IsInReach(BlockId id, Height height) =>
        height >= First && height <= Newest && main.IsFinal(id, height);

    /// <summary>Takes from the oldest on until one does not fit, and throws out what never will be taken.</summary>
    private void Choose(int most, List<Transaction> chosen)
    {
        Height oldest = Oldest();
        (long bytes, long gas) = (0, 0);
        LinkedListNode<Transaction>? next = mempool.First;
        while (next is not null && chosen.Count < most)
        {
            Transaction transaction = next.Value;
            next = next.Next;
            if (IsLost(transaction, oldest))
            {
                mempool.Remove(transaction.Id);
                continue;
            }

            if (transaction.ReferenceHeight > Newest || ancestry.Contains(transaction.Id)) continue;
            if (bytes + transaction.Bytes > spec.MaxCollectionBytes || gas + transaction.Gas > spec.MaxCollectionGas)
                return;
            bytes += transaction.Bytes;
            gas += transaction.Gas;
            chosen.Add(transaction);
        }
    }

    /// <summary>Whether a transaction has expired, is final already, or refers to a block that lost.</summary>
    private bool IsLost(Transaction transaction, Height oldest) =>
        transaction.ReferenceHeight < oldest || history.Contains(transaction.Id)
        || (transaction.ReferenceHeight <= main.Finalized.Height
            && !main.IsFinal(transaction.ReferenceId, transaction.ReferenceHeight));

    /// <summary>The lowest block that a transaction may refer to and still be included in time.</summary>
    private Height Oldest()
    {
        ulong life = spec.TransactionExpiry - spec.BuilderExpiryBuffer;
        ulong final = main.Finalized.Height.Value;
        var oldest = new Height(final > life ? final - life : 0);
        return oldest > First ? oldest : First;
    }
}

/// <summary>Transactions that wait for a collection, in order of arrival; a full one drops the oldest.</summary>
/// <remarks>module/mempool/herocache/transactions.go. It does not survive the process.</remarks>
/// <param name="limit">How many may wait.</param>
public sealed class Mempool(int limit)
{
    private readonly LinkedList<Transaction> order = [];
    private IdMap<LinkedListNode<Transaction>> places = new();

    public int Count => order.Count;

    /// <summary>The transaction that has waited longest; the others follow it.</summary>
    public LinkedListNode<Transaction>? First => order.First;

    public bool Contains(TransactionId id) => places.Contains(id.Value);

    /// <summary>Lets a transaction wait that does not yet.</summary>
    public void Add(Transaction transaction)
    {
        if (Contains(transaction.Id)) return;
        places.At(transaction.Id.Value) = order.AddLast(transaction);
        if (order.Count > limit) Remove(order.First!.Value.Id);
    }

    public void Remove(TransactionId id)
    {
        if (places.Remove(id.Value) is { } place) order.Remove(place);
    }
}
