using FlowSim.Analysis.Causes;
using FlowSim.Analysis.Measures;

namespace FlowSim.Analysis.Metrics;

/// <summary>Keeps one record per client transaction, and gives its fate. The chain decides, whatever the client was
/// told.</summary>
/// <remarks>A lagging cluster member can publish a lost guarantee again, and a paused node can take a refused
/// transaction. So such a record stays open until it expires.</remarks>
/// <param name="expiry">The age of a reference block, in blocks, beyond which no block can include a transaction.
/// </param>
internal sealed class TransactionAccount(ulong expiry)
{
    /// <summary>For so long, a copy or a status may still be on its way to a node.</summary>
    public static readonly SimDuration InFlight = SimDuration.FromSeconds(10);

    /// <summary>For so long, a sealed transaction's record waits for its access node.</summary>
    public static readonly SimDuration LongestReport = SimDuration.FromSeconds(3_600);

    private const int MinToSweep = 16;

    private readonly List<TransactionRecord> open = [];
    private IdMap<TransactionRecord> byId = new();
    private IdMap<BlockMilestones> unsealedByHeight = new();
    private int sweepAt = MinToSweep;
    private ulong sealedHeight;
    private SimTime finalizedAt;

    /// <summary>Gets each record once: when nothing can change it, or at the end of the run.</summary>
    public event Action<TransactionRecord, SimTime>? Closed;

    public ClusterQuorums? Quorums { private get; set; }

    public ulong FinalizedHeight { get; private set; }

    /// <summary>Null for a closed record, and for the nodes' own transactions.</summary>
    public TransactionRecord? Find(TransactionId id) => byId.Find(id.Value);

    public BlockMilestones? UnsealedAt(Height height) => unsealedByHeight.Find(height.Value);

    public TransactionRecord Open(TransactionId id, SimTime at)
    {
        if (open.Count >= sweepAt) CloseSettled(at);
        TransactionRecord record = new(id, at) { LastCall = at };
        open.Add(record);
        return byId.At(id.Value) = record;
    }

    public void Executed(ExecutionResult result, SimTime at)
    {
        bool hasCollections = result.Chunks.Count > 1;
        if (hasCollections && result.Height.Value > sealedHeight) TimesAt(result.Height).Executed ??= at;
    }

    public void Finalized(Block block, SimTime at)
    {
        if (block.Height.Value <= FinalizedHeight || block.Payload is not Payload.Main payload) return;
        (FinalizedHeight, finalizedAt) = (block.Height.Value, at);
        foreach (Guarantee guarantee in payload.Guarantees.Items())
        {
            BlockMilestones times = TimesAt(block.Height);
            times.Finalized = at;
            foreach (Transaction transaction in guarantee.Collection.Transactions.Items())
                Find(transaction.Id)?.Block ??= times;
        }

        while (sealedHeight < payload.LastSeal.Height.Value) unsealedByHeight.Remove(++sealedHeight)?.Sealed = at;
    }

    public void End(SimTime at)
    {
        foreach (TransactionRecord record in open) Close(record, at);
        open.Clear();
    }

    public Fate FateAt(TransactionRecord record, SimTime now)
    {
        if (record.IsSealed) return Fate.Sealed;
        return WhyFailed(record, now) is { } reason ? Loss.FateFor(reason) : Fate.UnderWay;
    }

    /// <summary>Null if the transaction is sealed or under way.</summary>
    public LossReason? WhyFailed(TransactionRecord record, SimTime now)
    {
        if (record.Block is not null || record.IsSealed) return null;
        bool hasExpired = HasExpired(record);
        if (record.Copies is { End: null } && !hasExpired) return null;
        if (record.Refusal is { } refusal) return refusal;
        if (!record.IsCallOver) return record.IsGivenUp(now) ? LossReason.ClientGaveUp : null;
        if (record.Copies?.End is not { } end) return hasExpired ? WhyExpired(record) : null;
        if (hasExpired) return HasExpired(record, end.Height) ? WhyExpired(record) : end.Reason;

        // Paused or overloaded consensus nodes still have their messages, so only a live chain shows that none came.
        SimTime observedUntil = end.Reason is LossReason.GuaranteeNotReceived ? finalizedAt : now;
        return end.At + InFlight <= observedUntil ? end.Reason : null;
    }

    public bool HasExpired(TransactionRecord record) => HasExpired(record, FinalizedHeight);

    private LossReason WhyExpired(TransactionRecord record) =>
        record is { Cluster: { } cluster, Copies.IsGuarantee: false, Transaction.ReferenceHeight: var reference }
        && Quorums!.HeldUp(cluster, reference.Value) ? LossReason.LostClusterQuorum : LossReason.Expired;

    private bool HasExpired(TransactionRecord record, ulong height) =>
        record.Transaction?.ReferenceHeight.Value + expiry < height;

    private BlockMilestones TimesAt(Height height) => unsealedByHeight.At(height.Value) ??= new BlockMilestones();

    /// <remarks>The records grow by half between two sweeps, so a stall takes constant time per transaction.</remarks>
    private void CloseSettled(SimTime now)
    {
        int kept = 0;
        for (int i = 0; i < open.Count; i++)
        {
            if (IsSettled(open[i], now)) Close(open[i], now);
            else open[kept++] = open[i];
        }

        open.RemoveRange(kept, open.Count - kept);
        sweepAt = kept + kept / 2 + MinToSweep;
    }

    private bool IsSettled(TransactionRecord record, SimTime now)
    {
        if (!record.IsCounted) return false;
        if (record.IsSealed) return record.Seal is not null || record.At + LongestReport < now;
        return (record.Transaction is null || HasExpired(record)) && WhyFailed(record, now) is not null;
    }

    private void Close(TransactionRecord record, SimTime now)
    {
        byId.Remove(record.Id.Value);
        Closed?.Invoke(record, now);
    }
}
