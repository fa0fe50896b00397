using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Statistics;

namespace FlowSim.Analysis.Metrics;

/// <summary>Counts the refused, lost, late and slow transactions of a whole run, by when they were submitted.</summary>
/// <remarks>A transaction has <em>failed</em> if it was refused or lost, and is <em>harmed</em> if it failed or is late
/// (see <see cref="IsLate"/>). It is <em>slow</em> if it failed, or its client waited longer than
/// <see cref="TransactionTimes.Horizon"/>, and <em>overdue</em> if it is that old and still under way.</remarks>
internal sealed class TransactionHarm(TransactionAccount account)
{
    public static readonly MetricDefinition Slow = new("tx-slow", "transactions",
        "Transactions whose time to seal was over 30 s, or that were refused or lost, over the whole run and also in a "
        + "planned pause. Unlike a quantile, it grows with the length of a harm, and no healthy time dilutes it.",
        Criterion.Absolute(PreferredDirection.Lower, 10, MarginReasons.Chosen), CensoringPolicy.UpToTheEnd, 0)
    { IsHiddenIfUnmeasured = true, Label = "slow transactions", Needs = Requirement.Transactions };

    private readonly TimedShares harmedShares = new(), refusedShares = new(), failedShares = new(), unsealedShares =
        new();
    private long harmed, sealedLate, slow, overdue;

    /// <summary>The number of transactions that are sealed or harmed.</summary>
    private long withOutcome;

    private SimDuration longestWait;
    private bool hasOpenSlowWait;
    private SampleLog? slowSamples, refusedSamples;

    /// <summary>The longest time to seal in about the last 30 s in which any transaction was sealed.</summary>
    private (SimTime At, SimDuration Took)? slowestRecentSeal;

    /// <summary>Returns how much of a period was a planned pause; null if no time is excused.</summary>
    public Func<SimTime, SimTime, SimDuration>? PlannedPauseWithin { get; set; }

    /// <summary>The share that was refused, lost or late; null if all are still in flight.</summary>
    public double? HarmedShare => withOutcome == 0 ? null : harmed / (double)withOutcome;

    /// <summary>The part of <see cref="HarmedShare"/> that was sealed by the end of the run.</summary>
    public double? LateShare => withOutcome == 0 ? null : sealedLate / (double)withOutcome;

    /// <summary>The transactions behind each metric that is a share of them.</summary>
    public IEnumerable<(MetricDefinition Metric, TimedShares Counts)> Shares =>
        [(PipelineMetrics.Unsealed, unsealedShares), (PipelineMetrics.Refused, refusedShares),
            (LossMetrics.Lost, failedShares)];

    public void SampleInto(PeriodSamples samples)
    {
        slowSamples = samples.Open(Slow, (log, period) => log.Sum(period));
        refusedSamples = samples.Open(PipelineMetrics.Refused);
        samples.Define(SymptomSigns.TransactionLoss, period => SymptomSigns.FindWorstLoss(harmedShares, period));
    }

    /// <summary>The share of all transactions of a period that were refused; null without any.</summary>
    public CensoredValue? RefusedShareIn(TimeSpans period) => refusedSamples!.Mean(period);

    public LossWindow FindWorstWindow(SimTime end) => LossWindows.FindWorst(harmedShares, end);

    public void OnSealed(TransactionId transaction, SimTime now)
    {
        if (account.Find(transaction)?.TimeToSeal is not { } took) return;
        if (slowestRecentSeal is not { } slowest || took >= slowest.Took || now - slowest.At > TransactionTimes.Horizon)
            slowestRecentSeal = (now, took);
    }

    /// <summary>Counts a record as it closes.</summary>
    public void Count(TransactionRecord record, SimTime now)
    {
        Fate fate = account.FateAt(record, now);
        SimDuration? sealedAfter = record.SealedAfter(now);
        SimDuration took = sealedAfter ?? now - record.SubmittedAt;
        bool isSealed = sealedAfter is not null;
        bool hasFailed = fate is Fate.Refused or Fate.Lost;
        bool isHarmed = hasFailed || IsLate(record.SubmittedAt, took, isSealed);
        SimDuration unsealedLimit = isSealed ? TransactionTimes.Limit : TransactionTimes.Horizon;

        harmedShares.Count(record.SubmittedAt, isHarmed);
        failedShares.Count(record.SubmittedAt, hasFailed);
        bool isRefused = record.Refusal is not null || fate is Fate.Refused;
        refusedShares.Count(record.SubmittedAt, isRefused);
        refusedSamples?.Add(
            record.ToSample(now, isRefused, isRefused || record.IsCallOver ? SampleState.Final : SampleState.MayRise));
        unsealedShares.Count(record.SubmittedAt, hasFailed || took > unsealedLimit);
        if (isHarmed || isSealed) withOutcome++;
        if (isHarmed) harmed++;
        if (isHarmed && isSealed) sealedLate++;
        bool isSlow = hasFailed || CountWait(record, now, isSealed);
        if (isSlow) slow++;
        slowSamples?.Add(
            record.ToSample(now, isSlow, isSlow && !hasFailed && !isSealed ? SampleState.Open : SampleState.Final));
    }

    /// <summary>Counts the time to seal that the latencies have: until the client's access node reports it.</summary>
    /// <returns>Whether the transaction is slow.</returns>
    private bool CountWait(TransactionRecord record, SimTime now, bool isSealed)
    {
        SimDuration waited = record.TimeToSeal ?? now - record.SubmittedAt;
        longestWait = SimDuration.Max(longestWait, waited);
        if (waited <= TransactionTimes.Horizon) return false;
        hasOpenSlowWait |= record.TimeToSeal is null;
        if (!isSealed) overdue++;
        return true;
    }

    /// <summary>The share of all transactions that were refused; null without any.</summary>
    public double? RefusedShare(SimTime end) =>
        refusedShares.ShareIn(new SecondRange(0, SecondRange.SecondOf(end) + 1));

    public CensoredValue CountSlow() => new(slow, overdue > 0 ? CensoringKind.AtLeast : CensoringKind.None);

    public LongestWaits? FindLongestWait() =>
        longestWait == SimDuration.Zero ? null : new(longestWait.TotalSeconds, overdue, hasOpenSlowWait);

    /// <summary>Whether a transaction took longer than <see cref="TransactionTimes.Limit"/>, not counting planned
    /// pauses.</summary>
    /// <remarks>The end of a run must not hide a stall. So a transaction that still waits is also late if it is 30 s
    /// behind those that were sealed last.</remarks>
    private bool IsLate(SimTime submitted, SimDuration took, bool isSealed)
    {
        SimDuration allowed = TransactionTimes.Limit;
        if (!isSealed && slowestRecentSeal is { Took: var recentTimeToSeal })
            allowed = SimDuration.Min(allowed, recentTimeToSeal + TransactionTimes.Horizon);
        if (took <= allowed) return false;
        SimDuration paused = PlannedPauseWithin?.Invoke(submitted, submitted + took) ?? SimDuration.Zero;
        return took - paused > allowed;
    }
}
