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

    public static SimDuration Drawn(Quantiles cost, KeyedRandom.Purpose purpose, ulong randomKey) =>
        new(cost.IsConstant ? cost.Min : cost.Value(purpose.Draw(randomKey)));

    public SimDuration Execution(ProcessingSpec spec, Job.Execute job)
    {
        SimDuration time = Drawn(spec.ExecuteBlock, blocks, job.Block.Height.Value);
        Quantiles each = spec.ExecuteTransaction;
        if (each.IsConstant) return time + new SimDuration(each.Min).Times(job.Transactions);
        int drawn = 0;
        foreach (Guarantee guarantee in (job.Block.Payload as Payload.Main)?.Guarantees ?? [])
        {
            foreach (Transaction transaction in guarantee.Collection.Transactions.Items())
                time += Drawn(each, transactions, transaction.Id.Value);
            drawn += guarantee.Collection.Transactions.Count;
        }

        // A caller may count transactions that the block does not list.
        for (; drawn < job.Transactions; drawn++)
            time += Drawn(each, transactions, Chunk.ContentAt(job.Block.Height, drawn));
        return time;
    }

    public SimDuration Verification(ProcessingSpec spec, Job.Verify job) =>
        Drawn(spec.VerifyChunk, chunks, Chunk.ContentAt(job.Result.Height, job.Chunk));

    /// <summary>The time to validate a cluster proposal, without its signatures.</summary>
    public SimDuration Validation(ProcessingSpec spec, Message.OfCluster proposal) =>
        Drawn(spec.ValidateCollection, collections, proposal.RandomKey) + Scan(spec, proposal, isLeader: false);

    /// <summary>The time to scan a cluster proposal's fork for duplicates.</summary>
    public SimDuration Scan(ProcessingSpec spec, Message.OfCluster proposal, bool isLeader)
    {
        if (spec.DeduplicateTransaction is not { } each) return SimDuration.Zero;
        if (proposal.Inner is not Message.Proposal { Block.Payload: Payload.OfCluster payload })
            return SimDuration.Zero;
        long hashed = isLeader ? payload.HashedToBuild : payload.HashedToValidate;
        return Drawn(each, hashes, proposal.RandomKey).Times(hashed);
    }
}
