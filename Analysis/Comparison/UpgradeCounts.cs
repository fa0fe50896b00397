using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Metrics;
using FlowSim.Analysis.Statistics;

namespace FlowSim.Analysis.Comparison;

/// <summary>Measures and estimates the <see cref="ExposureMetrics.Counts"/>.</summary>
internal static class UpgradeCounts
{
    /// <summary>A run's count; null if it has no meaning under the run's plan.</summary>
    /// <param name="nodes">The number of execution nodes.</param>
    /// <param name="isZero">Whether the plan rules out that any of them diverges.</param>
    public static Bounded? Of(CountedRun run, MetricDefinition metric, int nodes, bool isZero)
    {
        if (nodes == 0 || (metric == ExposureMetrics.Starts && !run.Rule.EndsByItself)) return null;
        int count = metric == ExposureMetrics.Starts
            ? run.Count(ExposureMetrics.Risk).Total
            : run.DivergedNodes(Role.Execution);
        bool isFinal = isZero || (metric == ExposureMetrics.Diverged && count == nodes);
        return new Bounded(count, run.IsCutShort && !isFinal ? Bound.AtLeast : Bound.None);
    }

    /// <summary>The mean count with its 95% confidence interval; null without runs.</summary>
    /// <remarks>The interval of diverged nodes is that of their share, so the two never disagree. In its upper end,
    /// every node counts in the runs that were cut short.</remarks>
    public static Estimate? Mean(IReadOnlyList<Bounded> runs, MetricDefinition metric, int nodes, bool isZero)
    {
        if (runs.Count == 0) return null;
        if (isZero) return new Estimate(0, 0, 0, metric.Unit, runs.Count) { IsRange = true };
        double[] observed = [.. runs.Select(run => run.Value)];
        double[] worst = [.. runs.Select(run => run.Bound is Bound.None ? run.Value : Math.Max(run.Value, nodes))];
        int censored = runs.Count(run => run.Bound is not Bound.None);
        Estimate mean = Interval(observed, metric, nodes);
        return censored == 0 ? mean : mean with
        {
            High = Math.Max(mean.High, Interval(worst, metric, nodes).High),
            Span = (mean.Value, worst.Average()),
            Unfinished = censored,
        };
    }

    private static Estimate Interval(double[] counts, MetricDefinition metric, int nodes)
    {
        if (metric == ExposureMetrics.Starts)
            return BoundedMean.Of(counts, 0, counts.Append(nodes).Max(), metric.Unit)!;
        Estimate share = ClusteredRate.OfShares(counts.Select(count => count / nodes))!;
        return new Estimate(counts.Average(), nodes * share.Low, nodes * share.High, metric.Unit, counts.Length)
        { IsRange = true };
    }
}
