namespace FlowSim.Network;

/// <summary>Draws the processing times that depend on the content, so that a heavy block is heavy on every node.
/// </summary>
/// <remarks>
/// A transaction is keyed by its ID, a block by its height, a chunk by its height and index, and a cluster block by its
/// cluster and view. So forks, competing results and parameter sets with one seed meet the same work. Images with
/// different distributions draw the same quantile.
/// </remarks>
internal sealed class ContentWork(KeyedRandom random)
{
    private readonly KeyedRandom.Purpose blocks = random.For("work in a block");
    private readonly KeyedRandom.Purpose transactions = random.For("work in a transaction");
    private readonly KeyedRandom.Purpose chunks = random.For("work in a chunk");
    private readonly KeyedRandom.Purpose collections = random.For("work in a collection");
    private readonly KeyedRandom.Purpose hashes = random.For("work in a scan for duplicates");

    public static SimDuration Draw(Quantiles cost, KeyedRandom.Purpose purpose, ulong randomKey) =>
        new(cost.IsConstant ? cost.Min : cost.Value(purpose.Draw(randomKey)));

    public SimDuration ExecutionTime(ProcessingSpec spec, Job.Execute job)
    {
        SimDuration time = Draw(spec.ExecuteBlock, blocks, job.Block.Height.Value);
        Quantiles perTransaction = spec.ExecuteTransaction;
        if (perTransaction.IsConstant) return time + new SimDuration(perTransaction.Min).Times(job.Transactions);
        int transactionsDrawn = 0;
        foreach (Guarantee guarantee in (job.Block.Payload as Payload.Main)?.Guarantees ?? [])
        {
            foreach (Transaction transaction in guarantee.Collection.Transactions.Items())
                time += Draw(perTransaction, transactions, transaction.Id.Value);
            transactionsDrawn += guarantee.Collection.Transactions.Count;
        }

        // A caller may count transactions that the block does not list.
        for (; transactionsDrawn < job.Transactions; transactionsDrawn++)
            time += Draw(perTransaction, transactions, Chunk.ContentAt(job.Block.Height, transactionsDrawn));
        return time;
    }

    public SimDuration VerificationTime(ProcessingSpec spec, Job.Verify job) =>
        Draw(spec.VerifyChunk, chunks, Chunk.ContentAt(job.Result.Height, job.Chunk));

    /// <summary>The time to validate a cluster proposal, without its signatures.</summary>
    public SimDuration ValidationTime(ProcessingSpec spec, Message.OfCluster proposal) =>
        Draw(spec.ValidateCollection, collections, proposal.RandomKey)
            + DuplicateScanTime(spec, proposal, isLeader: false);

    /// <summary>The time to scan a cluster proposal's fork for duplicates.</summary>
    public SimDuration DuplicateScanTime(ProcessingSpec spec, Message.OfCluster proposal, bool isLeader)
    {
        if (spec.DeduplicateTransaction is not { } perTransaction) return SimDuration.Zero;
        if (proposal.Inner is not Message.Proposal { Block.Payload: Payload.OfCluster payload })
            return SimDuration.Zero;
        long hashed = isLeader ? payload.HashedToBuild : payload.HashedToValidate;
        return Draw(perTransaction, hashes, proposal.RandomKey).Times(hashed);
    }
}
