using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Statistics;

namespace FlowSim.Analysis.Metrics;

/// <summary>Counts how many transactions were sealed, are under way, or were refused or lost, and why.</summary>
internal sealed class LossMetrics(TransactionAccount account)
{
    public static readonly MetricDefinition Expired = new("tx-expired", "transactions",
        "Transactions that expired before they reached a finalized block, or were refused because their reference "
        + "block was too old, over the whole run. One that a full pool dropped counts only once it has expired.",
        Criterion.Absolute(PreferredDirection.Lower, 1, "one transaction"), CensoringPolicy.UpToTheEnd, 0)
    {
        IsHiddenIfUnmeasured = true,
        IsTrouble = true,
        Headline = "expired transactions",
        Needs = Requirement.Transactions
    };

    public static readonly MetricDefinition Dropped = new("tx-dropped", "transactions",
        "Transactions that [full pools dropped](../load.md#lost-transactions) (`tx-limit` or `guarantee-limit`), and "
        + "that reached no finalized block, over the whole run.",
        Criterion.Absolute(PreferredDirection.Lower, 1, "one transaction"), CensoringPolicy.UpToTheEnd, 0)
    { IsHiddenIfUnmeasured = true, IsTrouble = true, Label = "dropped transactions", Needs = Requirement.Transactions };

    public static readonly MetricDefinition Lost = new("tx-lost", "share",
        "Share of all transactions of the run that were [refused or lost](../load.md#lost-transactions). A lost one is "
        + "in no finalized block, and has expired, or no node holds a copy.",
        Criterion.Absolute(PreferredDirection.Lower, 0.001, "one transaction in a thousand"),
        CensoringPolicy.UpToTheEnd, 4)
    { IsHiddenIfUnmeasured = true, Label = "refused or lost share", Needs = Requirement.Transactions };

    private readonly long[] failuresByReason = new long[Enum.GetValues<LossReason>().Length];
    private long sealedCount, underWay, expired;
    private SampleLog? expiredSamples, droppedSamples, lostSamples;

    /// <summary>Whether transactions under way may still raise each count, which is then a lower bound.</summary>
    private bool mayExpire, mayDrop, mayLose;

    /// <summary>The transactions whose call an access node took.</summary>
    public long TakenByAccessNodes { get; private set; }

    /// <summary>Whether a metric counts refused or lost transactions.</summary>
    public static bool CountsFailures(MetricDefinition metric) => metric == Expired || metric == Dropped
        || metric == Lost || metric == PipelineMetrics.Refused || metric == PipelineMetrics.Unsealed;

    public TransactionFates Fates() => new(sealedCount, underWay,
    [
        .. failuresByReason.Select((count, reason) => new Loss((LossReason)reason, count))
            .Where(loss => loss.Count > 0).OrderByDescending(loss => loss.Count),
    ]);

    public void SampleInto(PeriodSamples samples)
    {
        expiredSamples = samples.Open(Expired, (log, period) => log.Sum(period));
        droppedSamples = samples.Open(Dropped, (log, period) => log.Sum(period));
        lostSamples = samples.Open(Lost, (log, period) => log.Mean(period));
    }

    /// <summary>Counts a transaction whose record is closed, at the latest when the run ends.</summary>
    public void CountClosed(TransactionRecord record, SimTime now)
    {
        LossReason? failure = record.IsSealed ? null : account.WhyFailed(record, now);
        if (record.IsSealed) sealedCount++;
        else if (failure is { } reason) failuresByReason[(int)reason]++;
        else underWay++;

        bool mayFail = !record.IsSealed && failure is null && record.Block is null;
        LossReason? lastLoss = mayFail ? record.Copies?.LastLoss?.Reason : null;
        bool isNearDrop = IsPoolDrop(lastLoss);
        bool isNearLoss = mayFail && (IsHeldUp(record, now) || lastLoss is LossReason.AccessNodeStopped
            or LossReason.CollectionNodesStopped or LossReason.ConsensusNodesStopped);
        (mayDrop, mayLose) = (mayDrop || isNearDrop, mayLose || isNearLoss);
        droppedSamples?.Add(record.ToSample(now, IsPoolDrop(failure), StateOf(isNearDrop, mayFail)));
        lostSamples?.Add(record.ToSample(now, failure is not null, StateOf(isNearDrop || isNearLoss, mayFail)));
        if (record.Transaction is not null) TakenByAccessNodes++;
        CountExpiry(record, now);
    }

    public void Report(MetricSheet sheet, SimTime end, bool endsWithBacklog)
    {
        if (endsWithBacklog) expiredSamples?.Add(new TimedSample(end, end, Weight: 0, State: SampleState.Open));
        TransactionFates fates = Fates();
        if (TakenByAccessNodes == 0 && fates.Failed == 0) return;
        Put(Expired, expired, mayExpire || endsWithBacklog);
        Put(Dropped, fates.PoolDrops()?.Count ?? 0, mayDrop);
        Put(Lost, fates.FailedShare, mayLose || mayDrop);

        void Put(MetricDefinition metric, double value, bool mayGrow) =>
            sheet.Put(metric, new CensoredValue(value, mayGrow ? CensoringKind.AtLeast : CensoringKind.None));
    }

    /// <summary>Whether the client's last call is so long ago that a healthy network would have sealed the
    /// transaction.</summary>
    private static bool IsHeldUp(TransactionRecord record, SimTime now) =>
        now - record.LastCallAt > TransactionTimes.Horizon;

    private static bool IsPoolDrop(LossReason? reason) =>
        reason is LossReason.FullTransactionPool or LossReason.FullGuaranteePool;

    /// <param name="isNear">Whether a transaction shows signs of failing in some way.</param>
    /// <param name="isPossible">Whether it still could at all.</param>
    private static SampleState StateOf(bool isNear, bool isPossible)
    {
        if (isNear) return SampleState.Open;
        return isPossible ? SampleState.MayRise : SampleState.Final;
    }

    private void CountExpiry(TransactionRecord record, SimTime now)
    {
        // It must have reached an access node, be in no finalized block, and not be refused for another reason.
        bool canExpire = record is { Transaction: not null, Block: null, Refusal: null or LossReason.OldReference };
        bool hasExpired = canExpire && (record.Refusal is LossReason.OldReference || account.HasExpired(record));
        bool isNear = canExpire && !hasExpired && IsHeldUp(record, now);
        if (hasExpired) expired++;
        mayExpire |= isNear;
        expiredSamples?.Add(record.ToSample(now, hasExpired, StateOf(isNear, canExpire && !hasExpired)));
    }
}
