using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Statistics;

namespace FlowSim.Analysis.Metrics;

/// <summary>Divides a disturbed run into the periods before, during, recovery and after, and measures the latencies in
/// each.</summary>
/// <remarks>The recovery lasts from the end of the last disturbance until the pipeline's queues and the epoch schedule
/// have settled. The log holds the waits in slices of time, each of which belongs to one period.</remarks>
internal sealed class PeriodDivision(Measurement run, WaitLog log, RecoveryTimes recoveries, SimTime end)
{
    /// <summary>The seconds that a run must last beyond its recovery.</summary>
    public const int ShortestAfterSeconds = 60;

    /// <summary>The recovery time to allow per second of schedule error. With flow-go's limits, an epoch that is one
    /// second ahead needs about eight to get back.</summary>
    private const int SecondsPerError = 10;

    /// <summary>The waits that end at each queue of the pipeline.</summary>
    private static readonly LatencyKind[] QueueLatencies =
        [LatencyKind.ToFinality, LatencyKind.ToSeal, LatencyKind.TxSeal];

    private readonly IReadOnlyList<Disturbance> disturbances = recoveries.Disturbances;
    private readonly SimTime lastDisturbanceEnd = recoveries.Disturbances.Max(disturbance => disturbance.Until);

    private bool IsHalted => run.Halted is not null || run.UnsealedSince is not null;

    private double SecondsSinceLastEnd => (end - lastDisturbanceEnd).TotalSeconds;

    /// <summary>When the last repaired halt of finalization ended. It is no disturbance, but delays the schedule.
    /// </summary>
    private SimTime? RepairedAt => run.Disruptions?
        .Where(disruption => disruption.Stage is StalledStage.Finalization)
        .Where(disruption => disruption.WasDiagnosed || disruption.Obstacle.Cause is StallCause.ExecutionFork)
        .Max(disruption => disruption.During.Until);

    public RunPeriods Divide()
    {
        SettledAt? settled = IsHalted || lastDisturbanceEnd >= end ? null : FindSettling();
        SimTime? afterFrom = settled is { } known ? StartOfAfter(known) : null;
        Settling settling = afterFrom is null ? Settling.TooShort : Settling.Settled;
        if (afterFrom is not null && settled is { IsSteady: false }) settling = Settling.Unsteady;
        if (IsHalted && lastDisturbanceEnd < end) settling = Settling.Halted;
        return new RunPeriods(disturbances, end, settling,
            [.. MeasureLatencies(afterFrom), .. MeasureRecovery(settled, settling)])
        {
            AfterFrom = afterFrom,
            SuggestedEnd = settling is Settling.TooShort ? EstimateNeededEnd() : null,
        };
    }

    /// <summary>For each period and kind of latency, the waits that never end because their transactions were refused
    /// or lost.</summary>
    public IEnumerable<EndlessLatency> CountEndlessWaits(SimTime? afterFrom) =>
        from slice in log.Slices.Prepend(log.BeforeFirstCut)
        group slice by slice == log.BeforeFirstCut ? Period.Before : PeriodAt(slice.From, afterFrom) into period
        from kind in Enum.GetValues<LatencyKind>()
        let waits = period.Select(slice => slice.Endless[(int)kind]).Aggregate((sum, more) => sum.Plus(more))
        select new EndlessLatency(kind, period.Key, waits);

    /// <summary>When the schedule and all queues have settled; null if one of them is still catching up.</summary>
    private SettledAt? FindSettling()
    {
        bool isLasting = disturbances.Any(disturbance => disturbance.From == lastDisturbanceEnd
            && disturbance.Kind is not DisturbanceKind.Activation);
        List<SettledAt?> settlings =
            [.. QueueLatencies.Select(kind => BacklogSettling.Compute(log, kind, lastDisturbanceEnd, isLasting))];
        Disturbance? lastOfConsensus =
            disturbances.Where(disturbance => disturbance.AffectsConsensus).MaxBy(disturbance => disturbance.Until);
        if (lastOfConsensus is { Until: var start })
        {
            ScheduleSettling schedule = new(run.Views, start);
            settlings.Add(schedule.Find(recoveries.RecoveredAt(start), recoveries.UnwoundAt(start)));
        }
        else if (RepairedAt is { } repaired)
        {
            settlings.Add(new ScheduleSettling(run.Views, repaired).FindFromViews());
        }

        if (settlings.Contains(null)) return null;
        return new SettledAt(settlings.Max(at => at!.Value.Seconds), settlings.TrueForAll(at => at!.Value.IsSteady))
        { Drifts = settlings.Exists(at => at!.Value.Drifts) };
    }

    /// <summary>When the period after the recovery begins; null if too little of the run remains. In a network that
    /// never settles, it begins no earlier than halfway through the remaining time.</summary>
    /// <remarks>The first slice after a disturbance holds the waits that were in progress during it, so it always
    /// belongs to the recovery.</remarks>
    private SimTime? StartOfAfter(SettledAt settled)
    {
        double from = settled.Seconds;
        if (!settled.IsSteady) from = Math.Max(from, lastDisturbanceEnd.TotalSeconds + SecondsSinceLastEnd / 2);
        SimTime? first =
            log.Slices.FirstOrDefault(slice => slice.From > lastDisturbanceEnd
                && slice.From.TotalSeconds >= from)?.From;
        return (end - first)?.TotalSeconds >= ShortestAfterSeconds ? first : null;
    }

    private MetricValue[] MeasureRecovery(SettledAt? settled, Settling settling)
    {
        if (lastDisturbanceEnd >= end) return [];
        double seconds = (settled?.Seconds ?? end.TotalSeconds) - lastDisturbanceEnd.TotalSeconds;
        // A schedule that drifts has settled, but must not pass for one that recovered quickly.
        bool hasRecovered = settling is Settling.Settled && settled is { Drifts: false };
        return [new(RunPeriods.RecoveryLength, seconds, hasRecovered ? CensoringKind.None : CensoringKind.AtLeast)];
    }

    private IEnumerable<MetricValue> MeasureLatencies(SimTime? afterFrom)
    {
        WaitSlice[] periods = [.. RunPeriods.ConsecutivePeriods.Select(_ => new WaitSlice(default))];
        periods[(int)Period.Before].Add(log.BeforeFirstCut);
        foreach (WaitSlice slice in log.Slices) periods[(int)PeriodAt(slice.From, afterFrom)].Add(slice);
        foreach (PeriodMetric metric in PeriodMetrics.Quantiles.Where(metric => metric.Period is not Period.Worst))
        {
            if (periods[(int)metric.Period][metric.Kind]?.Quantile(metric.Level) is not { } value) continue;
            yield return metric.ValueOf(value with { Censoring = CensoringOf(metric.Period, value) });
        }
    }

    /// <summary>The period that a time falls in. The time between two disturbances belongs to the recovery.</summary>
    private Period PeriodAt(SimTime time, SimTime? afterFrom)
    {
        if (time < disturbances[0].From) return Period.Before;
        if (time >= afterFrom) return Period.After;
        return disturbances.Any(disturbance => disturbance.From <= time && time < disturbance.Until)
            ? Period.During : Period.Recovery;
    }

    /// <summary>A period's latency is only a lower bound if the chain halted, as it then has no blocks to time, or if a
    /// rollout is unfinished, as restarts are still to come.</summary>
    private CensoringKind CensoringOf(Period period, CensoredValue value)
    {
        bool hasUnfinishedRollout = lastDisturbanceEnd == SimTime.Never;
        if (period is Period.During && hasUnfinishedRollout) return CensoringKind.AtLeast;
        if (run.Halted is not { Since: var since } || period is Period.Before) return value.Censoring;
        return period is Period.During && lastDisturbanceEnd < since ? value.Censoring : CensoringKind.AtLeast;
    }

    /// <summary>Estimates how long the run would have to last to include a period after its recovery.</summary>
    private SimTime EstimateNeededEnd()
    {
        const int MinExtraSeconds = 5 * ShortestAfterSeconds;
        double baseSeconds = lastDisturbanceEnd == SimTime.Never ? 2 * end.TotalSeconds
            : SimTime.Max(lastDisturbanceEnd, end).TotalSeconds;
        double error = run.Views.Rows.Select(row => Math.Abs(row.ScheduleErrorSeconds)).LastOrDefault(double.IsFinite);
        double extraSeconds =
            Math.Max(MinExtraSeconds, lastDisturbanceEnd < end ? SecondsSinceLastEnd : 0) + SecondsPerError * error;
        return new SimTime(
            (long)Math.Min(long.MaxValue / 2.0, (baseSeconds + extraSeconds) * SimDuration.NanosecondsPerSecond));
    }
}
