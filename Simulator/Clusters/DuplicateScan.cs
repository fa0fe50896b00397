namespace FlowSim.Clusters;

/// <summary>Counts the transactions that flow-go hashes to find duplicates in a cluster block.</summary>
/// <remarks>
/// flow-go caches no transaction IDs. Its builder hashes every collection that could share a transaction with any valid
/// new one, which with the defaults spans 1,185 reference heights (module/builder/collection/builder.go). A validator
/// hashes those that could share one with the proposed collection, and none for an empty one
/// (state/cluster/badger/mutator.go). The counts depend on the fork, so the leader determines both.
/// </remarks>
/// <param name="earlierPerMillionBlocks">The cluster's transactions before the run, per million main-chain
/// blocks.</param>
internal sealed class DuplicateScan(ClusterSpec spec, ClusterHistory history, long earlierPerMillionBlocks)
{
    private const long Million = 1_000_000;

    /// <summary>The transactions per million blocks that a workload gives each cluster.</summary>
    /// <param name="perThousandSeconds">The transactions of all clusters.</param>
    public static long PerMillionBlocks(long perThousandSeconds, EpochTiming epoch, int clusters) =>
        long.CreateSaturating(
            (Int128)perThousandSeconds * (Million / 1_000) * epoch.TargetDurationSeconds / epoch.Views / clusters);

    public void OnFinalized(Collection collection) =>
        history.RecentCollections.Enqueue(((long)collection.ReferenceHeight.Value, collection.Transactions.Count));

    /// <summary>Makes the payload of a new collection, with its counts.</summary>
    /// <param name="unfinalized">The transactions in its unfinalized ancestors.</param>
    /// <param name="finalized">The main chain's finalized height.</param>
    public Payload.OfCluster PayloadOf(Collection collection, int unfinalized, Height finalized)
    {
        long expiry = (long)spec.TransactionExpiry;
        long oldestUsableReference = (long)finalized.Value - (expiry - (long)spec.BuilderExpiryBuffer);
        long oldestScanned = oldestUsableReference - expiry + 1;
        while (history.RecentCollections.TryPeek(out (long Reference, int) first) && first.Reference < oldestScanned)
            history.RecentCollections.Dequeue();
        long recent = unfinalized + collection.Transactions.Count;
        long newestReference = 0;
        foreach (Transaction transaction in collection.Transactions.Items())
            newestReference = long.Max(newestReference, (long)transaction.ReferenceHeight.Value);
        return new Payload.OfCluster(collection)
        {
            HashedToBuild = recent + CountWithReferenceIn(oldestScanned, long.MaxValue),
            HashedToValidate = collection.Transactions.Count == 0
                ? 0
                : recent + CountWithReferenceIn((long)collection.ReferenceHeight.Value - expiry + 1, newestReference),
        };
    }

    /// <summary>The transactions of the finalized collections with a reference height in a range. Negative heights
    /// precede the run.</summary>
    private long CountWithReferenceIn(long lowest, long highest)
    {
        long count = long.CreateSaturating((Int128)long.Max(0, -lowest) * earlierPerMillionBlocks / Million);
        foreach ((long reference, int transactions) in history.RecentCollections)
        {
            if (reference >= lowest && reference <= highest) count += transactions;
        }

        return count;
    }
}
