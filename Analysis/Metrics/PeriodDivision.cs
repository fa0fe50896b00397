using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Statistics;

namespace FlowSim.Analysis.Metrics;

/// <summary>Divides a disturbed run into its periods, and measures the latencies in each.</summary>
internal sealed class PeriodDivision(Measurement run, WaitLog log, RecoveryTimes recoveries, SimTime end)
{
    /// <summary>The seconds that a run must last beyond its recovery.</summary>
    public const int ShortestAfter = 60;

    /// <summary>With flow-go's limits, an epoch that is a second ahead needs about eight to get back.</summary>
    private const int SecondsPerError = 10;

    /// <summary>The waits that end at each queue of the pipeline.</summary>
    private static readonly LatencyKind[] Queued = [LatencyKind.ToFinality, LatencyKind.ToSeal, LatencyKind.TxSeal];

    private readonly IReadOnlyList<Disturbance> disturbances = recoveries.Disturbances;
    private readonly SimTime lastEnd = recoveries.Disturbances.Max(disturbance => disturbance.Until);

    private bool IsHalted => run.Halted is not null || run.UnsealedSince is not null;

    private double Remaining => (end - lastEnd).TotalSeconds;

    /// <summary>When the last repaired halt of finalization ended. It is no disturbance, but delays the schedule.
    /// </summary>
    private SimTime? RepairedAt => run.Disruptions?
        .Where(disruption => disruption.Stage is StalledStage.Finalization)
        .Where(disruption => disruption.WasDiagnosed || disruption.Obstacle.Cause is StallCause.ExecutionFork)
        .Max(disruption => disruption.During.Until);

    public RunPeriods Periods()
    {
        SettledAt? settled = IsHalted || lastEnd >= end ? null : Settled();
        SimTime? after = settled is { } known ? AfterFrom(known) : null;
        Settling settling = after is null ? Settling.TooShort : Settling.Settled;
        if (after is not null && settled is { IsSteady: false }) settling = Settling.Unsteady;
        if (IsHalted && lastEnd < end) settling = Settling.Halted;
        return new RunPeriods(disturbances, end, settling, [.. Latencies(after), .. Length(settled, settling)])
        {
            AfterFrom = after,
            NeededEnd = settling is Settling.TooShort ? NeededEnd() : null,
        };
    }

    public IEnumerable<EndlessLatency> Endless(SimTime? after) =>
        from slice in log.Slices.Prepend(log.Before)
        group slice by slice == log.Before ? Period.Before : PeriodAt(slice.From, after) into period
        from kind in Enum.GetValues<LatencyKind>()
        let waits = period.Select(slice => slice.Endless[(int)kind]).Aggregate((sum, more) => sum.Plus(more))
        select new EndlessLatency(kind, period.Key, waits);

    /// <summary>When the schedule and all queues have settled; null if one of them is still catching up.</summary>
    private SettledAt? Settled()
    {
        bool isLasting = disturbances.Any(disturbance => disturbance.From == lastEnd
            && disturbance.Kind is not DisturbanceKind.Activation);
        List<SettledAt?> parts = [.. Queued.Select(kind => BacklogSettling.Compute(log, kind, lastEnd, isLasting))];
        if (disturbances.Where(disturbance => disturbance.AffectsConsensus)
            .MaxBy(disturbance => disturbance.Until) is { Until: var start })
            parts.Add(new ScheduleSettling(run.Views, start).Find(
                recoveries.RecoveredAt(start), recoveries.UnwoundAt(start)));
        else if (RepairedAt is { } repaired)
            parts.Add(new ScheduleSettling(run.Views, repaired).FindFromViews());
        if (parts.Contains(null)) return null;
        return new SettledAt(parts.Max(at => at!.Value.Seconds), parts.TrueForAll(at => at!.Value.IsSteady))
        { Drifts = parts.Exists(at => at!.Value.Drifts) };
    }

    /// <remarks>The first slice has the waits that the change caught in flight, so it is always of the recovery.
    /// </remarks>
    private SimTime? AfterFrom(SettledAt settled)
    {
        double from = settled.Seconds;
        if (!settled.IsSteady) from = Math.Max(from, lastEnd.TotalSeconds + Remaining / 2);
        SimTime? first =
            log.Slices.FirstOrDefault(slice => slice.From > lastEnd && slice.From.TotalSeconds >= from)?.From;
        return (end - first)?.TotalSeconds >= ShortestAfter ? first : null;
    }

    private MetricValue[] Length(SettledAt? settled, Settling settling)
    {
        if (lastEnd >= end) return [];
        double seconds = (settled?.Seconds ?? end.TotalSeconds) - lastEnd.TotalSeconds;
        // A schedule that drifts has settled, but must not pass for one that recovered quickly.
        bool isOver = settling is Settling.Settled && settled is { Drifts: false };
        return [new(RunPeriods.RecoveryLength, seconds, isOver ? CensoringKind.None : CensoringKind.AtLeast)];
    }

    private IEnumerable<MetricValue> Latencies(SimTime? after)
    {
        WaitSlice[] periods = [.. RunPeriods.Parts.Select(_ => new WaitSlice(default))];
        periods[(int)Period.Before].Add(log.Before);
        foreach (WaitSlice slice in log.Slices) periods[(int)PeriodAt(slice.From, after)].Add(slice);
        foreach (PeriodMetric metric in PeriodMetrics.Quantiles.Where(metric => metric.Period is not Period.Worst))
        {
            if (periods[(int)metric.Period][metric.Kind]?.Quantile(metric.Level) is not { } value) continue;
            yield return metric.ValueOf(value with { Censoring = BoundOf(metric.Period, value) });
        }
    }

    /// <summary>The time between two disturbances belongs to the recovery.</summary>
    private Period PeriodAt(SimTime time, SimTime? after)
    {
        if (time < disturbances[0].From) return Period.Before;
        if (time >= after) return Period.After;
        return disturbances.Any(disturbance => disturbance.From <= time && time < disturbance.Until)
            ? Period.During : Period.Recovery;
    }

    /// <summary>A halted chain has no blocks to time, and an unfinished rollout has restarts to come.</summary>
    private CensoringKind BoundOf(Period period, CensoredValue value)
    {
        if (period is Period.During && lastEnd == SimTime.Never) return CensoringKind.AtLeast;
        if (run.Halted is not { Since: var since } || period is Period.Before) return value.Censoring;
        return period is Period.During && lastEnd < since ? value.Censoring : CensoringKind.AtLeast;
    }

    private SimTime NeededEnd()
    {
        const int Ample = 5 * ShortestAfter;
        double over = lastEnd == SimTime.Never ? 2 * end.TotalSeconds : SimTime.Max(lastEnd, end).TotalSeconds;
        double error = run.Views.Rows.Select(row => Math.Abs(row.ScheduleErrorSeconds)).LastOrDefault(double.IsFinite);
        double more = Math.Max(Ample, lastEnd < end ? Remaining : 0) + SecondsPerError * error;
        return new SimTime((long)Math.Min(long.MaxValue / 2.0, (over + more) * SimDuration.NanosecondsPerSecond));
    }
}
