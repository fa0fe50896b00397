using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Metrics;

namespace FlowSim.Analysis.Report.Html;

/// <summary>Reads one quantity over time from runs, for the <see cref="ChangeChart"/>.</summary>
/// <param name="Read">A run's points, and the seconds that each covers; null if it has none.</param>
internal sealed record LatencyTimeline(string Axis, Func<Measurement, (int Seconds, TimelinePoint[] Points)?> Read)
{
    public bool IsInSeconds { get; private init; } = true;

    /// <summary>Whether a point is the longest of its waits. It then stays the longest when points are joined.
    /// </summary>
    private bool IsPeak { get; init; }

    /// <summary>The timeline of a latency quantile. One point has too few samples for a quantile, so the mean stands
    /// for a median, and the maximum for a high quantile.</summary>
    public static LatencyTimeline Of(string latency)
    {
        PeriodMetric metric = PeriodMetrics.Find(PeriodMetrics.In(latency, Period.After).Name)!;
        bool isHighQuantile = metric.Level > 0.5;
        string label = metric.Latency.Percentile!.Quantity.Label;
        return new($"{(isHighQuantile ? "peak" : "mean")} {label} (s)", ReadRun) { IsPeak = isHighQuantile };

        (int Seconds, TimelinePoint[] Points)? ReadRun(Measurement run)
        {
            if (WaitCurve.Of(run.Periods!.PackedCurves, metric.Kind) is not { } curve) return null;
            return (curve.SecondsPerPoint, [.. curve.Points.Select((point, i) =>
                ToPoint(isHighQuantile ? point.Longest : point.Mean, curve.UnfinishedShares?.ElementAtOrDefault(i)))]);
        }

        static TimelinePoint ToPoint(double seconds, double? unfinished)
        {
            if (!double.IsNaN(seconds)) return new(seconds, unfinished);
            return new(Value: null, unfinished > 0 ? unfinished : null);
        }
    }

    /// <summary>The timeline of a measure's mean around an upgrade or live change. It serves runs whose waits are not
    /// stored, as in shard files.</summary>
    public static LatencyTimeline Of(ChangeMeasure measure) => new(AxisOf(measure), run =>
        run.Change?.Curves.FirstOrDefault(measureCurve => measureCurve.Measure == measure) is { } curve
            ? (run.Change.SecondsPerPoint, [.. curve.Thousandths.Select(point => new TimelinePoint(point / 1e3, null))])
            : null)
    { IsInSeconds = measure is not ChangeMeasure.SealingLag };

    /// <summary>The mean or peak over runs, at the coarsest of their resolutions; null if no run has a point.</summary>
    public (int Seconds, TimelinePoint[] Points)? Combine(IEnumerable<Measurement> runs)
    {
        (Measurement Run, int Seconds, TimelinePoint[] Points)[] curves =
        [
            .. from run in runs
               let curve = Read(run)
               where curve is not null
               select (run, curve.Value.Seconds, curve.Value.Points),
        ];
        if (curves.All(curve => curve.Points.All(point => point == default))) return null;
        int secondsPerPoint = curves.Max(curve => curve.Seconds);
        (Measurement Run, TimelinePoint[] Points)[] widened = Array.ConvertAll(
            curves, curve => (curve.Run, curve.Points.Chunk(secondsPerPoint / curve.Seconds).Select(Join).ToArray()));
        return (secondsPerPoint, [.. Enumerable.Range(0, widened.Max(curve => curve.Points.Length))
            .Select(index =>
                Join([.. widened.Select(curve => PointOfRun(curve.Run, curve.Points, index, secondsPerPoint))]))]);
    }

    /// <summary>One run's point. It counts the run as dropped if that halted or ended, but not if it had nothing to
    /// measure.</summary>
    private static TimelinePoint PointOfRun(Measurement run, TimelinePoint[] points, int index, int secondsPerPoint)
    {
        TimelinePoint point = points.ElementAtOrDefault(index);
        if (points.Skip(index).Any(later => later.Value is not null)) return point;

        // A halted chain has no blocks to time, and its run may be given up early.
        bool endsWithUnfinishedWaits = points is [.., { Unfinished: > 0 }];
        bool isHalted = (run.Halted?.Since
            ?? (endsWithUnfinishedWaits ? run.UnsealedSince : null))?.TotalSeconds <= index * secondsPerPoint;
        if (isHalted && endsWithUnfinishedWaits) point = point with { Unfinished = 1 };
        bool hasEnded = run.Periods?.End.TotalSeconds <= index * secondsPerPoint;
        return point with { DroppedRuns = isHalted || endsWithUnfinishedWaits || hasEnded ? 1 : 0 };
    }

    private TimelinePoint Join(TimelinePoint[] points) => new(
        IsPeak ? points.Max(point => point.Value) : points.Average(point => point.Value),
        points.Average(point => point.Unfinished), points.Sum(point => point.DroppedRuns));

    private static string AxisOf(ChangeMeasure measure) => measure switch
    {
        ChangeMeasure.TransactionFinality => "time to finality (s)",
        ChangeMeasure.TransactionSeal => "time to seal (s)",
        ChangeMeasure.BlockFinality => "finalization time (s)",
        ChangeMeasure.SealingLag => "sealing lag (blocks)",
        ChangeMeasure.BlockInterval => "block interval (s)",
        _ => "schedule error (s), late is positive",
    };
}

/// <summary>The waits that began in one interval.</summary>
/// <param name="Value">The mean or maximum of the waits that finished; null if none did.</param>
/// <param name="Unfinished">The share of the waits that did not finish; null without waits, or if it was not
/// stored.</param>
/// <param name="DroppedRuns">The runs that have halted or ended, or finish no wait from here on.</param>
internal readonly record struct TimelinePoint(double? Value, double? Unfinished, int DroppedRuns = 0);
