using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Statistics;

namespace FlowSim.Analysis.Metrics;

/// <summary>Measures a disturbed run in windows of two minutes: its worst, and its last.</summary>
/// <param name="transactions">Null without clients.</param>
internal sealed class WindowPeriods(Measurement run, RunPeriods periods, WaitLog log, TransactionHarm? transactions)
{
    private readonly Dictionary<int, SecondRange[]> disturbedByEnd = [];

    /// <summary>The second at which the windows begin. If the first disturbance changes parameters or rules, that may
    /// be an improvement, so the time before it does not count. Otherwise all of the run counts, so that a harmless
    /// fault cannot hide an earlier random outage.</summary>
    private readonly int firstSecond = periods.Disturbances[0] is
    { IsTemporary: false, Kind: DisturbanceKind.LiveChange or DisturbanceKind.Activation, From: var from }
        ? SecondRange.SecondOf(from)
        : 0;

    /// <summary>The end of the recovery; null if the run does not settle.</summary>
    private readonly SimTime? settledAt = periods.Settling is Settling.Settled ? periods.AfterFrom : null;

    private int EndSecond => SecondRange.SecondOf(periods.End);

    public IEnumerable<EndlessLatency> CountEndless() =>
        from kind in Enum.GetValues<LatencyKind>()
        let waits = log.WindowsOf(kind)
        select new EndlessLatency(kind, Period.Worst, waits.CountEndless(ListDisturbed(waits.Until)));

    public RunPeriods Complete() => periods with
    {
        Values =
        [
            .. periods.Values, .. MeasureLatencies(Period.Worst, ListDisturbed),
            .. MeasureLongWaits(Period.Worst, ListDisturbed), .. MeasureWorstLosses(), .. MeasureShares(ListAfter),
        ],
        LastWindow = periods.Settling is Settling.Settled ? []
            : [.. MeasureLatencies(Period.After, ListLast), .. MeasureShares(ListLast)],
    };

    private SecondRange[] ListLast(int until) =>
        [new(Math.Min(until, Math.Max(firstSecond, until - SecondRange.WindowLength)), until)];

    private SecondRange[] ListAfter(int until) =>
        periods.AfterFrom is { } from ? [new(SecondRange.SecondOf(from), until)] : [];

    private SecondRange[] ListDisturbed(int until)
    {
        if (disturbedByEnd.TryGetValue(until, out SecondRange[]? known)) return known;
        return disturbedByEnd[until] = [.. SecondRange.ListWindows(until, firstSecond)
            .TakeWhile(window => settledAt is null || window.During.From < settledAt)];
    }

    /// <param name="listWindows">The windows among which the highest counts, given the last measured second.</param>
    private IEnumerable<MetricValue> MeasureLatencies(Period period, Func<int, SecondRange[]> listWindows)
    {
        foreach (PeriodMetric quantile in PeriodMetrics.Quantiles.Where(quantile => quantile.Period == period))
        {
            WaitWindows waits = log.WindowsOf(quantile.Kind);
            if (waits.FindHighest(quantile.Level, listWindows(waits.Until)) is not { } value) continue;
            // A halted chain has no blocks to time.
            yield return quantile.ValueOf(run.Halted is null
                ? value : value with { Censoring = CensoringKind.AtLeast });
        }
    }

    private MetricValue[] MeasureShares(Func<int, SecondRange[]> listWindows) =>
    [
        .. MeasureLongWaits(Period.After, listWindows),
        .. (transactions?.Shares ?? []).SelectMany(share =>
            Describe(share.Metric, Period.After, share.Counts.FindHighest(listWindows(EndSecond))?.Share)),
    ];

    private MetricValue[] MeasureLongWaits(Period period, Func<int, SecondRange[]> listWindows)
    {
        WaitWindows waits = log.WindowsOf(LatencyKind.ToFinality);
        TimedShares beyond = waits.ShareBeyond(ArrivalObserver.LongWait.TotalSeconds);
        return Describe(ArrivalObserver.LongWaits, period, beyond.FindHighest(listWindows(waits.Until))?.Share);
    }

    /// <summary>The worst shares of refused, lost and unfinished transactions. Any loss is abnormal, so all windows
    /// count, as they do for the symptom. So does the whole run's share, as it leaves out the youngest transactions,
    /// which dilute the only window of a short run.</summary>
    private IEnumerable<MetricValue> MeasureWorstLosses()
    {
        SecondRange[] windows = [.. SecondRange.ListWindows(EndSecond)];
        return (transactions?.Shares ?? []).SelectMany(share => Describe(share.Metric, Period.Worst,
            Math.Max(share.Counts.FindHighest(windows)?.Share ?? 0, run[share.Metric.Name] ?? 0)));
    }

    /// <summary>A share in a period is a lower bound if that of the whole run is one.</summary>
    private MetricValue[] Describe(MetricDefinition metric, Period period, double? share) =>
        share is { } value && run.Find(metric.Name) is { } whole
            ? [new MetricValue(PeriodMetrics.In(metric.Name, period).Name, value, whole.Censoring)]
            : [];
}
