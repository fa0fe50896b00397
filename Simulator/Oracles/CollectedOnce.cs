namespace FlowSim.Oracles;

/// <summary>
/// Checks for duplicate collections and transactions. Like flow-go, it looks back over the transaction expiry window;
/// entries twice as old are pruned. Transactions are checked per cluster: clusters of two epochs may both accept one,
/// and its reference block decides which is responsible.
/// </summary>
internal sealed class CollectedOnce(CheckedNodes checkedNodes) : Oracle(
    "No fork includes a collection twice, and no cluster finalizes a transaction twice.", checkedNodes)
{
    private readonly ulong keptHeights = 2 * checkedNodes.Spec.Pipeline!.Clusters.TransactionExpiry;
    private readonly Dictionary<CollectionId, List<Block>> blocksByCollection = [];
    private readonly Dictionary<BlockId, Block> blocks = [];
    private readonly Queue<Block> byAge = new();
    private readonly Dictionary<int, ClusterTransactions> clusters = [];
    private Height highestHeight;

    public override IReadOnlyList<Type> ObservedNotices { get; } =
        [typeof(Notice.Incorporated), typeof(Notice.OfCluster)];

    public override bool ObservesRepeats => false;

    public override void On(in TraceEvent entry)
    {
        switch (entry.Notice)
        {
            case Notice.Incorporated { Block: var block }:
                if (blocks.TryAdd(block.Id, block)) AddBlock(entry, block);
                break;
            case Notice.OfCluster { Cluster: var cluster, Inner: Notice.Finalized { Block: var block } }:
                if (!clusters.TryGetValue(cluster.Index, out ClusterTransactions? collected))
                    clusters.Add(cluster.Index, collected = new ClusterTransactions());
                if (block.Height > collected.Height) AddBlock(entry, collected, block);
                break;
        }
    }

    private void AddBlock(in TraceEvent entry, Block block)
    {
        byAge.Enqueue(block);
        if (block.Height > highestHeight) highestHeight = block.Height;
        if (block.Payload is Payload.Main payload)
        {
            foreach (Guarantee guarantee in payload.Guarantees) Judge(entry, block, guarantee.CollectionId);
        }

        while (byAge.Peek().Height.Value + keptHeights < highestHeight.Value) Forget(byAge.Dequeue());
    }

    private void Judge(in TraceEvent entry, Block block, CollectionId collection)
    {
        if (!blocksByCollection.TryGetValue(collection, out List<Block>? earlier))
            blocksByCollection.Add(collection, earlier = []);
        foreach (Block other in earlier)
        {
            if (IsAncestor(other, block))
                throw Violation(entry, block.View, $"the block includes collection {collection.Value:x16}",
                    $"so does block {other.Id.Value:x16} of view {other.View} on the same fork");
        }

        earlier.Add(block);
    }

    /// <summary>Whether a block is another's ancestor, or the same.</summary>
    private bool IsAncestor(Block block, Block descendant)
    {
        Block? current = descendant;
        while (current is not null && current.Height > block.Height)
            current = blocks.GetValueOrDefault(current.ParentId);
        return current?.Id == block.Id;
    }

    private void Forget(Block old)
    {
        blocks.Remove(old.Id);
        if (old.Payload is not Payload.Main payload) return;
        foreach (Guarantee guarantee in payload.Guarantees)
        {
            if (!blocksByCollection.TryGetValue(guarantee.CollectionId, out List<Block>? includingBlocks)) continue;
            includingBlocks.Remove(old);
            if (includingBlocks.Count == 0) blocksByCollection.Remove(guarantee.CollectionId);
        }
    }

    private void AddBlock(in TraceEvent entry, ClusterTransactions collected, Block block)
    {
        collected.Height = block.Height;
        if (block.Payload is not Payload.OfCluster { Collection: var collection }) return;
        foreach (Transaction transaction in collection.Transactions)
        {
            if (!collected.Included.Add(transaction.Id))
                throw Violation(entry, block.View,
                    $"the cluster's block contains transaction {transaction.Id.Value:x16}",
                    "an earlier block of its chain does");
            collected.ByReference.Enqueue(transaction.Id, transaction.ReferenceHeight.Value);
        }

        while (collected.ByReference.TryPeek(out TransactionId oldest, out ulong reference)
            && reference + keptHeights < highestHeight.Value)
        {
            collected.ByReference.Dequeue();
            collected.Included.Remove(oldest);
        }
    }

    /// <summary>What one cluster has finalized.</summary>
    private sealed class ClusterTransactions
    {
        public HashSet<TransactionId> Included { get; } = [];

        public PriorityQueue<TransactionId, ulong> ByReference { get; } = new();

        public Height Height { get; set; }
    }
}
