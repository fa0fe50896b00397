using FlowSim.Analysis.Causes;
using FlowSim.Analysis.Measures;

namespace FlowSim.Analysis.Metrics;

/// <summary>Keeps one record per client transaction, and decides its fate: sealed, refused, lost or under way. That
/// depends on the chain, not on what the client was told.</summary>
/// <remarks>The record of a lost or refused transaction stays open until it expires, as a lagging cluster member can
/// publish a lost guarantee again, and a paused node can still take a refused transaction.</remarks>
/// <param name="expiryBlocks">The age of a reference block, in blocks, beyond which no block can include a transaction.
/// </param>
internal sealed class TransactionAccount(ulong expiryBlocks)
{
    /// <summary>How long a copy of a transaction, or a report of its status, may take to reach a node.</summary>
    public static readonly SimDuration MaxTimeInFlight = SimDuration.FromSeconds(10);

    /// <summary>How long a sealed transaction's record waits for its access node to report the seal.</summary>
    public static readonly SimDuration MaxSealReportDelay = SimDuration.FromSeconds(3_600);

    private const int MinRecordsToSweep = 16;

    private readonly List<TransactionRecord> openRecords = [];
    private IdMap<TransactionRecord> byId = new();
    private IdMap<BlockMilestones> unsealedByHeight = new();
    private int sweepThreshold = MinRecordsToSweep;
    private ulong sealedHeight;
    private SimTime lastFinalizedAt;

    /// <summary>Raised once for each record: when nothing can change it, or at the end of the run.</summary>
    public event Action<TransactionRecord, SimTime>? Closed;

    /// <summary>When each cluster lacked its quorum, which explains why a transaction expired.</summary>
    public ClusterQuorums? Quorums { private get; set; }

    public ulong FinalizedHeight { get; private set; }

    /// <summary>Null for a closed record, and for the nodes' own transactions.</summary>
    public TransactionRecord? Find(TransactionId id) => byId.Find(id.Value);

    public BlockMilestones? UnsealedAt(Height height) => unsealedByHeight.Find(height.Value);

    public TransactionRecord Open(TransactionId id, SimTime at)
    {
        if (openRecords.Count >= sweepThreshold) CloseSettled(at);
        TransactionRecord record = new(id, at) { LastCallAt = at };
        openRecords.Add(record);
        return byId.GetOrAdd(id.Value) = record;
    }

    public void OnExecuted(ExecutionResult result, SimTime at)
    {
        bool hasCollections = result.Chunks.Count > 1;
        if (hasCollections && result.Height.Value > sealedHeight) MilestonesAt(result.Height).ExecutedAt ??= at;
    }

    public void OnFinalized(Block block, SimTime at)
    {
        if (block.Height.Value <= FinalizedHeight || block.Payload is not Payload.Main payload) return;
        (FinalizedHeight, lastFinalizedAt) = (block.Height.Value, at);
        foreach (Guarantee guarantee in payload.Guarantees.Items())
        {
            BlockMilestones milestones = MilestonesAt(block.Height);
            milestones.FinalizedAt = at;
            foreach (Transaction transaction in guarantee.Collection.Transactions.Items())
                Find(transaction.Id)?.Block ??= milestones;
        }

        while (sealedHeight < payload.LastSeal.Height.Value) unsealedByHeight.Remove(++sealedHeight)?.SealedAt = at;
    }

    public void End(SimTime at)
    {
        foreach (TransactionRecord record in openRecords) Close(record, at);
        openRecords.Clear();
    }

    public Fate FateAt(TransactionRecord record, SimTime now)
    {
        if (record.IsSealed) return Fate.Sealed;
        return WhyFailed(record, now) is { } reason ? Loss.FateFor(reason) : Fate.UnderWay;
    }

    /// <summary>Why a transaction was refused or lost; null if it is sealed or under way.</summary>
    public LossReason? WhyFailed(TransactionRecord record, SimTime now)
    {
        if (record.Block is not null || record.IsSealed) return null;
        bool hasExpired = HasExpired(record);
        bool isStillInSomePool = record.Copies is { LastLoss: null };
        if (isStillInSomePool && !hasExpired) return null;
        if (record.Refusal is { } refusal) return refusal;
        if (!record.IsCallOver) return record.HasClientGivenUp(now) ? LossReason.ClientGaveUp : null;
        if (record.Copies?.LastLoss is not { } lastCopyLoss) return hasExpired ? WhyExpired(record) : null;

        // No pool holds a copy any more. Whichever came first, the expiry or the loss of the last copy, is the reason.
        if (hasExpired) return HasExpired(record, lastCopyLoss.Height) ? WhyExpired(record) : lastCopyLoss.Reason;

        // A guarantee may still be queued at paused or overloaded consensus nodes. So it counts as not received only if
        // the chain has since finalized blocks without it.
        SimTime observedUntil = lastCopyLoss.Reason is LossReason.GuaranteeNotReceived ? lastFinalizedAt : now;
        return lastCopyLoss.At + MaxTimeInFlight <= observedUntil ? lastCopyLoss.Reason : null;
    }

    public bool HasExpired(TransactionRecord record) => HasExpired(record, FinalizedHeight);

    private LossReason WhyExpired(TransactionRecord record)
    {
        bool wasStuckInCluster = record is { Cluster: { } cluster, Copies.IsGuarantee: false, Transaction: { } sent }
            && Quorums!.LackedQuorumForMostOf(cluster, sent.ReferenceHeight.Value);
        return wasStuckInCluster ? LossReason.LostClusterQuorum : LossReason.Expired;
    }

    private bool HasExpired(TransactionRecord record, ulong height) =>
        record.Transaction?.ReferenceHeight.Value + expiryBlocks < height;

    private BlockMilestones MilestonesAt(Height height) =>
        unsealedByHeight.GetOrAdd(height.Value) ??= new BlockMilestones();

    /// <remarks>The records grow by half between two sweeps, so a stall takes constant time per transaction.</remarks>
    private void CloseSettled(SimTime now)
    {
        int kept = 0;
        for (int i = 0; i < openRecords.Count; i++)
        {
            if (IsSettled(openRecords[i], now)) Close(openRecords[i], now);
            else openRecords[kept++] = openRecords[i];
        }

        openRecords.RemoveRange(kept, openRecords.Count - kept);
        sweepThreshold = kept + kept / 2 + MinRecordsToSweep;
    }

    /// <summary>Whether nothing can change a record any more, so that it can be closed.</summary>
    private bool IsSettled(TransactionRecord record, SimTime now)
    {
        if (!record.IsCounted) return false;
        if (record.IsSealed) return record.TimeToSeal is not null || record.SubmittedAt + MaxSealReportDelay < now;
        return (record.Transaction is null || HasExpired(record)) && WhyFailed(record, now) is not null;
    }

    private void Close(TransactionRecord record, SimTime now)
    {
        byId.Remove(record.Id.Value);
        Closed?.Invoke(record, now);
    }
}
