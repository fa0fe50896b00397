using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Statistics;

namespace FlowSim.Analysis.Metrics;

/// <summary>Adds to a disturbed run's periods the metrics of its worst two-minute window, and the shares after its
/// recovery. A run that never recovers (settles) gets the metrics of its last window instead of the latter.</summary>
/// <param name="transactions">Null without clients.</param>
internal sealed class WindowPeriods(Measurement run, RunPeriods periods, WaitLog log, TransactionHarm? transactions)
{
    private readonly Dictionary<int, SecondRange[]> disturbedWindowsByEnd = [];

    private readonly int firstSecond = FirstSecondOf(periods);

    /// <summary>The end of the recovery; null if the run does not settle.</summary>
    private readonly SimTime? settledAt = periods.Settling is Settling.Settled ? periods.AfterFrom : null;

    private int EndSecond => SecondRange.SecondOf(periods.End);

    /// <summary>The second at which the windows begin. If the first disturbance changes parameters or rules, that may
    /// be an improvement, so the time before it does not count. Otherwise all of the run counts, so that a harmless
    /// fault cannot hide an earlier random outage.</summary>
    public static int FirstSecondOf(RunPeriods periods) =>
        periods.Disturbances is [var first, ..] && ChangesParametersOrRules(first) ? SecondRange.SecondOf(first.From)
            : 0;

    public IEnumerable<EndlessLatency> CountEndless() =>
        from kind in Enum.GetValues<LatencyKind>()
        let waits = log.WindowsOf(kind)
        select new EndlessLatency(kind, Period.Worst, waits.CountEndless(ListDisturbedWindows(waits.UntilSecond)));

    public RunPeriods WithWindowValues() => periods with
    {
        Values =
        [
            .. periods.Values, .. MeasureLatencies(Period.Worst, ListDisturbedWindows),
            .. MeasureLongWaits(Period.Worst, ListDisturbedWindows), .. MeasureWorstLosses(),
            .. MeasureShares(ListTimeAfterRecovery),
        ],
        LastWindow = periods.Settling is Settling.Settled ? []
            : [.. MeasureLatencies(Period.After, ListLastWindow), .. MeasureShares(ListLastWindow)],
    };

    private static bool ChangesParametersOrRules(Disturbance disturbance) =>
        disturbance is { IsTemporary: false, Kind: DisturbanceKind.LiveChange or DisturbanceKind.Activation };

    private SecondRange[] ListLastWindow(int until)
    {
        int from = Math.Max(firstSecond, until - SecondRange.WindowSeconds);
        return [new(Math.Min(until, from), until)];
    }

    private SecondRange[] ListTimeAfterRecovery(int until) =>
        periods.AfterFrom is { } from ? [new(SecondRange.SecondOf(from), until)] : [];

    /// <summary>The windows that begin before the end of the recovery.</summary>
    private SecondRange[] ListDisturbedWindows(int until)
    {
        if (disturbedWindowsByEnd.TryGetValue(until, out SecondRange[]? cached)) return cached;
        return disturbedWindowsByEnd[until] = [.. SecondRange.ListWindows(until, firstSecond)
            .TakeWhile(window => settledAt is null || window.During.From < settledAt)];
    }

    /// <summary>Each latency quantile of a period, in the window where it is highest.</summary>
    /// <param name="listWindows">Lists the candidate windows, given the last measured second.</param>
    private IEnumerable<MetricValue> MeasureLatencies(Period period, Func<int, SecondRange[]> listWindows)
    {
        foreach (PeriodMetric quantile in PeriodMetrics.Quantiles.Where(quantile => quantile.Period == period))
        {
            WaitWindows waits = log.WindowsOf(quantile.Kind);
            if (waits.FindHighestQuantile(quantile.Level, listWindows(waits.UntilSecond)) is not { } value) continue;
            // A halted chain has no blocks to time, so its latencies are lower bounds.
            if (run.Halted is not null) value = value with { Censoring = CensoringKind.AtLeast };
            yield return quantile.ValueOf(value);
        }
    }

    /// <summary>The shares of long waits, and of refused, lost and unsealed transactions, named as values of
    /// <see cref="Period.After"/>.</summary>
    private MetricValue[] MeasureShares(Func<int, SecondRange[]> listWindows) =>
    [
        .. MeasureLongWaits(Period.After, listWindows),
        .. (transactions?.Shares ?? []).SelectMany(share =>
            ToMetricValues(share.Metric, Period.After, share.Counts.FindHighest(listWindows(EndSecond))?.Share)),
    ];

    private MetricValue[] MeasureLongWaits(Period period, Func<int, SecondRange[]> listWindows)
    {
        WaitWindows waits = log.WindowsOf(LatencyKind.ToFinality);
        TimedShares longWaits = waits.SharesLongerThan(ArrivalObserver.LongWait.TotalSeconds);
        return ToMetricValues(ArrivalObserver.LongWaits, period,
            longWaits.FindHighest(listWindows(waits.UntilSecond))?.Share);
    }

    /// <summary>The worst shares of refused, lost and unsealed transactions.</summary>
    /// <remarks>Any loss is abnormal, so all windows count, not only the disturbed ones. The whole run's share is a
    /// candidate too: it leaves out the youngest transactions, which dilute the only window of a short run.</remarks>
    private IEnumerable<MetricValue> MeasureWorstLosses()
    {
        SecondRange[] windows = [.. SecondRange.ListWindows(EndSecond)];
        return (transactions?.Shares ?? []).SelectMany(share => ToMetricValues(share.Metric, Period.Worst,
            Math.Max(share.Counts.FindHighest(windows)?.Share ?? 0, run[share.Metric.Name] ?? 0)));
    }

    /// <summary>A period's share as one metric value, censored like the whole run's; empty if either is
    /// missing.</summary>
    private MetricValue[] ToMetricValues(MetricDefinition metric, Period period, double? share) =>
        share is { } value && run.Find(metric.Name) is { } wholeRun
            ? [new MetricValue(PeriodMetrics.In(metric.Name, period).Name, value, wholeRun.Censoring)]
            : [];
}
