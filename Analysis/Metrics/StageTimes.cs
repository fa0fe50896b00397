using FlowSim.Analysis.Measures;
using FlowSim.Specs;

namespace FlowSim.Analysis.Metrics;

/// <summary>Splits the time to seal of the transactions that <see cref="TransactionTimes"/> counts into stages.
/// </summary>
/// <remarks>A transaction's record notes the stages up to its guarantee, and a <see cref="BlockPath"/> notes the stages
/// of its block. <see cref="Count"/> adds both to the sums when the record closes, and <see cref="ComputeBudget"/>
/// averages them. A block is forgotten at its seal, or after <see cref="MaxTimeToSeal"/>.</remarks>
internal sealed class StageTimes(RunSpec spec, TransactionAccount account) : IStageProbe
{
    private readonly int maxApprovals = spec.AllRequiredApprovals.DefaultIfEmpty().Max();
    private readonly NodeSettings settings = new(spec);
    private readonly Queue<BlockPath> unsealedPaths = new();

    /// <summary>For each stage, the sum over transactions of the nanoseconds from submission to its end.</summary>
    private readonly Int128[] nanosecondsToStageEnd = new Int128[LatencyBudget.StageCount];
    private IdMap<BlockPath> pathsByBlockId = new();
    private View newestFinalizedView;
    /// <summary>From when all blocks that are sealed so far could be sealed. A later block must wait for
    /// that.</summary>
    private SimTime sealableAt;

    /// <summary>How many transactions the latencies include, and how many could be split into stages.</summary>
    private long countedTransactions, splitTransactions;

    /// <summary>The longest time to seal that is still split into stages. This bounds the memory in a stall.</summary>
    public SimDuration MaxTimeToSeal { get; init; } = TransactionAccount.MaxSealReportDelay;

    public void On(in TraceEvent entry)
    {
        switch (entry.Notice)
        {
            case Notice.Finalized { Block: var block }:
                if (block.View > newestFinalizedView) OnFinalized(block, entry.At);
                break;
            case Notice.Pledged pledged:
                OnGuaranteed(pledged.Guarantee.Collection, entry.At);
                break;
            case Notice.Executed { Result: var result }:
                PathOf(result)?.OnExecuted(entry.At, entry.Node, result.Id);
                break;
            case Notice.Approved { Approval: var approval }:
                pathsByBlockId.Find(approval.BlockId.Value)?.Approved(entry.At, approval, maxApprovals);
                break;
            case Notice.Published published:
                Track(published.Block, SimTime.Min(published.Ready, entry.At), entry.At);
                break;
            case Notice.Runs or Notice.Stopped or Notice.ConfigSet:
                settings.On(entry.Node.Index, entry.Notice, entry.At);
                break;
        }
    }

    public void Ingested(SimTime at, ClusterId cluster, TransactionId transaction) =>
        account.Find(transaction)?.IngestedAt ??= at;

    /// <remarks>If a cluster block is orphaned, its transactions wait for another.</remarks>
    public void Collected(SimTime at, ClusterId cluster, Block clusterBlock)
    {
        if (clusterBlock.Payload is not Payload.OfCluster payload) return;
        foreach (Transaction transaction in payload.Collection.Transactions.Items())
        {
            if (account.Find(transaction.Id) is { GuaranteedAt: null } record) record.CollectedAt = at;
        }
    }

    public void BlockReached(SimTime at, NodeId executor, Block block, BlockStep step)
    {
        if (block.Payload is not Payload.Main payload || payload.Guarantees.Items().IsEmpty) return;
        if (step is BlockStep.Certified) pathsByBlockId.Find(block.Id.Value)?.OnCertified(at);
        else pathsByBlockId.Find(block.Id.Value)?.OnExecutionBegan(at, executor);
    }

    public void ChunkAssigned(SimTime at, NodeId verifier, ExecutionResult result, int chunk, BlockId within) =>
        PathOf(result)?.OnChunkAssigned(at, verifier, result.Id, chunk, within);

    public void ChunkReached(SimTime at, NodeId verifier, ExecutionResult result, int chunk, ChunkStep step) =>
        PathOf(result)?.OnChunkStep(at, verifier, result.Id, chunk, step);

    /// <summary>The mean length of each stage, in microseconds; null if no transaction counts.</summary>
    public LatencyBudget? ComputeBudget()
    {
        if (countedTransactions == 0) return null;
        if (splitTransactions == 0) return new LatencyBudget(countedTransactions, 0, []);

        // The stages' ends are rounded, not their lengths, so that they still add up.
        long[] meanEndMicroseconds =
            Array.ConvertAll(nanosecondsToStageEnd, sum => (long)(sum / splitTransactions / 1_000));
        return new LatencyBudget(countedTransactions, splitTransactions,
            [.. meanEndMicroseconds.Select((end, i) => i == 0 ? end : end - meanEndMicroseconds[i - 1])]);
    }

    /// <summary>The path of a result's block; null if that is sealed, or has only the system chunk.</summary>
    private BlockPath? PathOf(ExecutionResult result) =>
        result.Chunks.Items().Length > 1 ? pathsByBlockId.Find(result.BlockId.Value) : null;

    private BlockPath Track(Block block, SimTime built, SimTime published)
    {
        if (pathsByBlockId.Find(block.Id.Value) is { } known) return known;
        while (unsealedPaths.TryPeek(out BlockPath? oldest) && oldest.Published + MaxTimeToSeal < published)
            ForgetOldestBlock();
        var path = new BlockPath(block, built, published);
        unsealedPaths.Enqueue(path);
        return pathsByBlockId.GetOrAdd(block.Id.Value) = path;
    }

    private void ForgetOldestBlock() => pathsByBlockId.Remove(unsealedPaths.Dequeue().Id.Value);

    private void OnGuaranteed(Collection collection, SimTime at)
    {
        foreach (Transaction transaction in collection.Transactions.Items())
        {
            if (account.Find(transaction.Id) is not { } record) continue;

            // Every member of the cluster guarantees the collection.
            if (record.GuaranteedAt is not null) return;
            record.GuaranteedAt = at;
        }
    }

    private void OnFinalized(Block block, SimTime at)
    {
        newestFinalizedView = block.View;
        if (block.Payload is not Payload.Main payload) return;
        BlockPath path = pathsByBlockId.Find(block.Id.Value) ?? TrackUnannounced(block, at);

        // If no execution node has the block by now, it is waiting for them, and not for consensus.
        path.OnCertified(at);
        foreach (ExecutionReceipt receipt in payload.Receipts.Items())
            PathOf(receipt.Result)?.AddCarrier(path, receipt.Result.Id);
        foreach (Seal seal in payload.Seals.Items())
        {
            if (block.IsSporkRoot() || pathsByBlockId.Find(seal.BlockId.Value) is not { } sealedPath) continue;
            Sealing.SealingSpec rules = RulesFor(seal, sealedPath, block.Proposer.Index);
            sealableAt = sealedPath.OnSealed(seal, sealingBlock: path, rules, earlierSealableAt: sealableAt);
            account.UnsealedAt(seal.Height)?.StageEnds = sealedPath.StageEnds;
        }

        while (unsealedPaths.TryPeek(out BlockPath? oldest) && oldest.Height <= payload.LastSeal.Height)
            ForgetOldestBlock();
    }

    /// <summary>The rules by which a leader made a seal. The number of required approvals is the one that applied when
    /// the result first entered a block.</summary>
    private Sealing.SealingSpec RulesFor(Seal seal, BlockPath sealedPath, int leader)
    {
        Sealing.SealingSpec rules = settings.PipelineSettingsOf(leader).Sealing;
        if (spec.LiveChanges.Count == 0) return rules;
        int required = Math.Max(1, settings.ApprovalsAt(leader, sealedPath.CarriedAt(seal.Result.Id)));
        return rules with { RequiredApprovals = seal.NeedsNoApprovals ? 0 : required };
    }

    /// <summary>Tracks a block whose publication no node reported. An equivocating leader sends it with the block
    /// that it does report.</summary>
    private BlockPath TrackUnannounced(Block block, SimTime at) =>
        unsealedPaths.LastOrDefault(other => other.Height == block.Height) is { } sibling
            ? Track(block, sibling.Built, sibling.Published)
            : Track(block, at, at);

    /// <summary>Adds the stages of a transaction whose record has closed. A stage that ended before the previous one
    /// did takes no time.</summary>
    public void Count(TransactionRecord record)
    {
        if (!record.IsAfterWarmUp || !record.IsCounted) return;
        countedTransactions++;
        if (record is not { Block.StageEnds: { } blockEnds, TimeToSeal: { } timeToSeal } || timeToSeal > MaxTimeToSeal)
            return;
        SimTime sealSeenAt = record.SubmittedAt + timeToSeal;
        splitTransactions++;
        SimTime stageEnd = record.SubmittedAt;
        for (int stage = 0; stage < nanosecondsToStageEnd.Length; stage++)
        {
            SimTime observedEnd = (LatencyStage)stage switch
            {
                LatencyStage.ToCollectionNode => record.IngestedAt ?? stageEnd,
                LatencyStage.WaitForClusterBlock => record.CollectedAt,
                LatencyStage.ClusterConsensus => record.GuaranteedAt ?? stageEnd,
                LatencyStage.SealFinalized => sealSeenAt,
                _ => blockEnds[stage],
            };
            stageEnd = SimTime.Min(sealSeenAt, SimTime.Max(stageEnd, observedEnd));
            nanosecondsToStageEnd[stage] += (stageEnd - record.SubmittedAt).Nanoseconds;
        }
    }
}
