using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Metrics;

namespace FlowSim.Analysis.Report.Page;

/// <summary>Reads one quantity over time from runs, for the <see cref="ChangeChart"/>.</summary>
/// <param name="Read">A run's points, and the seconds that each covers; null if it has none.</param>
internal sealed record LatencyCourse(string Axis, Func<Measurement, (int Seconds, double?[] Points)?> Read)
{
    /// <summary>A point has too few waits for a quantile. So the mean stands for a median, and the longest wait for a
    /// high quantile.</summary>
    public static LatencyCourse Of(string latency)
    {
        PeriodMetric metric = PeriodMetrics.Find(PeriodMetrics.In(latency, Period.After).Name)!;
        bool isTail = metric.Level > 0.5;
        string name = metric.Latency.Called.Split(' ', 2)[1];
        return new($"{(isTail ? "peak" : "mean")} {name} (s)", run =>
            WaitCurve.Of(run.Periods!.Curves, metric.Kind) is { } curve
                ? (curve.Seconds, [.. curve.Points.Select(one => Known(isTail ? one.Longest : one.Mean))])
                : null);

        static double? Known(double value) => double.IsNaN(value) ? null : value;
    }

    /// <summary>Shard files, and records of releases before 0.9.0, have only these means, for runs with a change.
    /// </summary>
    public static LatencyCourse Of(ChangeMeasure measure) => new(AxisOf(measure), run =>
        run.Change?.Curves.FirstOrDefault(one => one.Measure == measure) is { } curve
            ? (run.Change.Seconds, [.. curve.Thousandths.Select(point => point / 1e3)])
            : null);

    /// <summary>The mean over runs, at the coarsest of their resolutions; null if no run has a point.</summary>
    public (int Seconds, double?[] Points)? MeanOf(IEnumerable<Measurement> runs)
    {
        (int Seconds, double?[] Points)[] curves = [.. runs.Select(Read).OfType<(int, double?[])>()];
        if (curves.All(curve => curve.Points.All(point => point is null))) return null;
        int width = curves.Max(curve => curve.Seconds);
        ILookup<int, double?> points = curves
            .SelectMany(curve => curve.Points.Select((value, i) => (At: i * curve.Seconds / width, Value: value)))
            .ToLookup(point => point.At, point => point.Value);
        return (width, [.. Enumerable.Range(0, points.Count)
            .Select(at => points[at].Average() is { } mean ? Math.Round(mean, 3) : (double?)null)]);
    }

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
