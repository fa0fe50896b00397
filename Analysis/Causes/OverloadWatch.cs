using FlowSim.Analysis.Measures;
using FlowSim.Specs;

namespace FlowSim.Analysis.Causes;

/// <summary>Finds overloads: it tells each stage's <see cref="Backlog"/> what arrives and leaves, and whether the stage
/// is at its limit.</summary>
/// <remarks>Collection, inclusion and receipts report counts at each finalized block. Execution and verification report
/// block by block, for which it follows each block from its finalization to its seal.</remarks>
internal sealed class OverloadWatch(RunSpec spec, Sealing.SealingSpec limits) : IStageProbe
{
    /// <summary>A chunk that is taken up this long after its result's finalization has waited for a worker.</summary>
    private static readonly SimDuration MinQueueWait = SimDuration.FromSeconds(1);

    private readonly List<ClusterQueue> clusters = [];
    private readonly Backlog inclusion = new(LoadedStage.Inclusion, WorkUnit.Collections);
    private readonly Backlog receipts = new(LoadedStage.Receipts, WorkUnit.Receipts);
    private readonly Backlog verification = new(LoadedStage.Verification, WorkUnit.Chunks);
    private readonly Backlog execution = new(LoadedStage.Execution, WorkUnit.Transactions)
    {
        SecondsPerBlock = MedianNanoseconds(spec.Processing.ExecuteBlock) / SimDuration.NanosecondsPerSecond,
        SecondsPerWork = MedianNanoseconds(spec.Processing.ExecuteTransaction) / SimDuration.NanosecondsPerSecond,
    };

    private readonly Dictionary<ulong, UnsealedBlock> unsealed = [];

    /// <summary>When each node began to execute a block. It is kept by the parity of the height, as a node begins the
    /// next block before it reports the last.</summary>
    private readonly SimTime[,] executingSince = new SimTime[spec.Nodes.Count, 2];

    /// <summary>The chunks that had to wait for a worker, and now hold one.</summary>
    private readonly Dictionary<(int Node, ResultId Result, int Chunk), ChunkInWork> queuedChunksInWork = [];

    /// <summary>What was produced since the last finalized block.</summary>
    private int newCollections, newReceipts;

    /// <summary>The last heights that were reported to the backlogs of execution and verification.</summary>
    private ulong executedHeight, sealedHeight;

    /// <summary>Every growth of a backlog in the finished run, however small, and also after a stall.</summary>
    public BacklogGrowth[] End() =>
    [
        .. clusters.SelectMany(queue => queue.End()),
        .. inclusion.End(), .. execution.End(), .. receipts.End(), .. verification.End(),
    ];

    public void Ingested(SimTime at, ClusterId cluster, TransactionId transaction) => QueueOf(cluster).Ingested();

    public void Collected(SimTime at, ClusterId cluster, Block clusterBlock)
    {
        if (clusterBlock.Payload is not Payload.OfCluster payload) return;
        QueueOf(cluster).Collected(payload);
        if (payload.Collection.Transactions.Count > 0) newCollections++;
    }

    public void BlockReached(SimTime at, NodeId executor, Block block, BlockStep step)
    {
        if (step is BlockStep.ExecutionBegan) executingSince[executor.Index, block.Height.Value % 2] = at;
    }

    public void ChunkReached(SimTime at, NodeId verifier, ExecutionResult result, int chunk, ChunkStep step)
    {
        if (step is ChunkStep.TakenUp)
        {
            if (unsealed.TryGetValue(result.Height.Value, out UnsealedBlock? block)
                && at - block.AssignedAt > MinQueueWait)
                queuedChunksInWork[(verifier.Index, result.Id, chunk)] = new ChunkInWork(block, at);
            return;
        }

        if (queuedChunksInWork.Count == 0
            || !queuedChunksInWork.TryGetValue((verifier.Index, result.Id, chunk), out ChunkInWork? job)) return;
        if (step is ChunkStep.Requested) job.RequestedAt = at;
        else if (step is ChunkStep.Received) job.ReceivedAt = at;
    }

    public void OnApproved(int node, ResultApproval approval, SimTime at)
    {
        if (queuedChunksInWork.Count == 0
            || !queuedChunksInWork.Remove((node, approval.ResultId, approval.Chunk), out ChunkInWork? job))
            return;
        job.Block.QueuedChunks++;
        job.Block.WorkerTime = job.Block.WorkerTime.Plus(job.TimeUntil(at));
    }

    /// <summary>Handles a block's execution. The second node's counts, as a seal needs two receipts.</summary>
    public void OnExecuted(int node, Height height, SimTime at)
    {
        if (height.Value > sealedHeight) newReceipts++;
        if (height.Value <= executedHeight) return;
        UnsealedBlock block = GetOrAddBlock(height);
        block.FirstExecutor ??= node;
        if (block.FirstExecutor == node || block.ExecutedAt is not null) return;
        (block.ExecutedAt, block.ExecutionTime) = (at, at - executingSince[node, height.Value % 2]);
        ReportExecutedBlocks();
    }

    /// <summary>Handles the first finalization of a height.</summary>
    public void OnFinalized(Height height, Payload.Main payload, SimTime at)
    {
        UnsealedBlock block = GetOrAddBlock(height);
        (block.FinalizedAt, block.Chunks) = (at, payload.Guarantees.Count + 1);
        foreach (Guarantee guarantee in payload.Guarantees.Items())
            block.Transactions += guarantee.Collection.Transactions.Count;
        foreach (ExecutionReceipt receipt in payload.Receipts.Items()) OnReceiptIncluded(receipt.Result.Height, at);
        ReportCounts(payload, at);
        ReportExecutedBlocks();
        ReportSealedBlocks(payload.LastSeal.Height.Value, at);
    }

    private static double MedianNanoseconds(Quantiles time) => Math.Max(1, time.Value(ulong.MaxValue / 2));

    private UnsealedBlock GetOrAddBlock(Height height) => unsealed
        .TryGetValue(height.Value, out UnsealedBlock? existing)
        ? existing
        : unsealed[height.Value] = new UnsealedBlock(height.Value);

    private ClusterQueue QueueOf(ClusterId cluster)
    {
        while (clusters.Count <= cluster.Index) clusters.Add(new ClusterQueue(spec.Pipeline!.Clusters.Count));
        return clusters[cluster.Index];
    }

    private void OnReceiptIncluded(Height executedBlock, SimTime at)
    {
        if (!unsealed.TryGetValue(executedBlock.Value, out UnsealedBlock? block)) return;
        block.AssignedAt ??= at;
        if (++block.Receipts == limits.RequiredExecutors) block.CommittedAt = at;
    }

    private void ReportCounts(Payload.Main payload, SimTime at)
    {
        inclusion.AddCounts(at, newCollections, payload.Guarantees.Count,
            payload.Guarantees.Count >= limits.MaxGuarantees ? StallCause.GuaranteeLimit : null);
        receipts.AddCounts(at, newReceipts, payload.Receipts.Count,
            payload.Receipts.Count >= limits.MaxReceipts ? StallCause.ReceiptLimit : null);
        (newCollections, newReceipts) = (0, 0);
        foreach (ClusterQueue cluster in clusters) cluster.ReportCounts(at);
    }

    private void ReportExecutedBlocks()
    {
        while (unsealed.GetValueOrDefault(executedHeight
            + 1) is { FinalizedAt: { } finalizedAt, ExecutedAt: { } executedAt } block)
        {
            executedHeight++;
            // A node that spent most of the time waiting for something else was not at its limit.
            bool wasBusy = executedAt > finalizedAt
                && 2 * block.ExecutionTime.TotalSeconds >= execution.SecondsSinceDeparture(executedAt);
            execution.AddItem(finalizedAt, SimTime.Max(finalizedAt, executedAt), block.Transactions,
                wasBusy ? StallCause.SlowExecution : null);
        }
    }

    private void ReportSealedBlocks(ulong height, SimTime at)
    {
        if (height <= sealedHeight) return;
        while (sealedHeight < height)
        {
            if (!unsealed.Remove(++sealedHeight, out UnsealedBlock? block)) continue;
            WorkerTime perChunk = block.WorkerTime.DividedBy(block.QueuedChunks);
            // A node that spent most of the time waiting for something else was not at its limit.
            bool wasBusy = block.QueuedChunks > 0
                && verification.SecondsSinceDeparture(at) < Backlog.IdleSeconds + block.Chunks * perChunk.Total;
            verification.AddItem(block.CommittedAt ?? at, at, block.Chunks, wasBusy ? perChunk.Cause : null, perChunk);
        }

        executedHeight = Math.Max(executedHeight, sealedHeight);
        foreach (var (key, job) in queuedChunksInWork)
        {
            if (job.Block.Height <= sealedHeight) queuedChunksInWork.Remove(key);
        }
    }

    /// <summary>The transactions that wait for one cluster. No other cluster can take them.</summary>
    private sealed class ClusterQueue(int clusterCount)
    {
        private readonly Backlog backlog =
            new(LoadedStage.Collection, WorkUnit.Transactions) { QueueCount = clusterCount };
        private CollectionTally proposed;
        private int newTransactions;

        public void Ingested() => newTransactions++;

        public void Collected(Payload.OfCluster payload) => proposed.Add(payload);

        public void ReportCounts(SimTime at)
        {
            if (proposed.Blocks == 0) return;
            backlog.AddCounts(at, newTransactions, proposed.Transactions, proposed.LimitingCause);
            (newTransactions, proposed) = (0, default);
        }

        public IReadOnlyList<BacklogGrowth> End() => backlog.End();
    }

    private sealed class UnsealedBlock(ulong height)
    {
        public ulong Height => height;

        public int Transactions { get; set; }

        public int Chunks { get; set; }

        public SimTime? FinalizedAt { get; set; }

        public int? FirstExecutor { get; set; }

        public SimTime? ExecutedAt { get; set; }

        public SimDuration ExecutionTime { get; set; }

        public int Receipts { get; set; }

        /// <summary>When its first receipt was finalized.</summary>
        public SimTime? AssignedAt { get; set; }

        /// <summary>When enough receipts for a seal were finalized.</summary>
        public SimTime? CommittedAt { get; set; }

        /// <summary>The approvals of chunks that had waited for a worker.</summary>
        public int QueuedChunks { get; set; }

        /// <summary>The total over those chunks.</summary>
        public WorkerTime WorkerTime { get; set; }
    }

    private sealed record ChunkInWork(UnsealedBlock Block, SimTime TakenUpAt)
    {
        public SimTime RequestedAt { get; set; } = TakenUpAt;

        public SimTime ReceivedAt { get; set; } = TakenUpAt;

        public WorkerTime TimeUntil(SimTime approved) => new((RequestedAt - TakenUpAt).TotalSeconds,
            (ReceivedAt - RequestedAt).TotalSeconds, (approved - ReceivedAt).TotalSeconds);
    }
}
