using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Metrics;
using FlowSim.Analysis.Statistics;

namespace FlowSim.Analysis.Comparison;

/// <summary>Keeps a set from winning a comparison because its disturbance is longer. A longer disturbance may include
/// more healthy time, which lowers its latency quantiles. So two such sets are compared by their worst two minutes
/// instead. Likewise, a longer run dilutes the same harm in a value that covers the whole run.</summary>
internal static class UnequalDisturbances
{
    /// <summary>The share by which two lengths may differ and count as equal. The same rollout varies by less between
    /// parameter sets.</summary>
    private const double LengthTolerance = 0.1;

    private static readonly MetricDefinition[] Means =
        [ViewTimes.Mean, FinalityTimes.FirstMean, FinalityLag.P50, PublicationDelays.Mean, PipelineMetrics.SealingLag];

    /// <summary>The metric that replaces one that a longer disturbance dilutes; null for any other.</summary>
    public static MetricDefinition? FindReplacement(MetricDefinition metric) =>
        PeriodMetrics.Find(metric.Name) is { Period: Period.During or Period.Recovery } periodMetric
            ? PeriodMetrics.In(periodMetric.Latency.Name, Period.Worst)
            : null;

    /// <summary>Whether two sets cannot be compared in a metric.</summary>
    public static bool AreIncomparable(MetricDefinition metric, SetSample set, SetSample other) =>
        FindReplacement(metric) is not null || IsDilutedByDisturbance(metric) ? DifferInLength(set, other)
            : IsDilutedByLength(metric) && AreUnequal(TypicalLength(set), TypicalLength(other));

    public static bool DifferInLength(SetSample set, SetSample other) => DifferInLength(set.Disturbed, other.Disturbed);

    /// <summary>Whether both sets have temporary disturbances, and one set is disturbed for longer.</summary>
    public static bool DifferInLength(DisturbedTime? time, DisturbedTime? otherTime)
    {
        if (time is not { } ownTime || otherTime is not { } other) return false;
        // A further fault may be harmless, so even a brief one would make its set look better.
        double tolerance = ownTime.Faults == other.Faults ? LengthTolerance : 0;
        return Math.Max(ownTime.Seconds, other.Seconds) > (1 + tolerance) * Math.Min(ownTime.Seconds, other.Seconds);
    }

    /// <summary>Whether a metric is a percentile, a rate or a share of a whole run, or of all of it from some time
    /// on.</summary>
    private static bool IsDilutedByLength(MetricDefinition metric) => IsDiluted(metric)
        && (!RunPeriods.IsMetricByPeriod(metric.Name) || MetricPeriod.Of(metric.Name)?.Times?.Until == SimTime.Never);

    private static bool IsDilutedByDisturbance(MetricDefinition metric) =>
        MetricPeriod.Of(metric.Name)?.Named is Period.During or Period.Recovery && IsDiluted(metric);

    /// <summary>Whether healthy time improves a metric.</summary>
    private static bool IsDiluted(MetricDefinition metric) => !metric.IsWindowMetric && !metric.IsExtreme
        && (metric.Percentile is not null || metric.Unit is "share" or "1/s" or "per 1000"
            || (RequestedPeriods.Contains(metric.Name) && Means.Contains(RequestedPeriods.WholeRunOf(metric.Name))));

    /// <summary>The median seconds of the runs that ended by themselves. A run with a halt is left out, as its length
    /// is the harm itself.</summary>
    private static double? TypicalLength(SetSample set) => Median.Compute([.. set.Runs
        .Where(run => run.OwnEnd is not null && !RunStalls.HasHalt(run))
        .Select(run => run.OwnEnd!.Value.TotalSeconds)], "s")?.Value;

    private static bool AreUnequal(double? seconds, double? other) =>
        seconds > (1 + LengthTolerance) * other || other > (1 + LengthTolerance) * seconds;
}

/// <summary>For how long a set's typical run has a temporary disturbance, and how many faults it has.</summary>
internal readonly record struct DisturbedTime(double Seconds, int Faults)
{
    /// <summary>The disturbed time of some runs; null without temporary disturbances, or if their records lack the
    /// worst two minutes to compare instead.</summary>
    public static DisturbedTime? Of(IEnumerable<Measurement> runs)
    {
        RunPeriods[] disturbed = [.. runs.Where(run => !run.Lacks(NotStored.WorstPeriod))
            .Select(run => run.Periods).OfType<RunPeriods>().Where(run => run.HasTemporaryDisturbance)];
        if (Median.Compute([.. disturbed.Select(run => run.DisturbedSeconds)], "s") is not { } typical) return null;
        return new DisturbedTime(typical.Value,
            disturbed.Max(run => run.Disturbances.Count(disturbance => disturbance.Kind is DisturbanceKind.Fault)));
    }
}
