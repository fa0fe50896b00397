using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Metrics;
using FlowSim.Analysis.Statistics;

namespace FlowSim.Analysis.Comparison;

/// <summary>Measures and estimates the counts per upgrade: the execution nodes that diverged, and their starts under
/// the wrong rules (exposed starts).</summary>
internal static class UpgradeCounts
{
    /// <summary>A run's count, and what it could have risen to if a halt or the run's end hid nodes. Null without
    /// execution nodes, or for exposed starts where exposure never ends.</summary>
    /// <param name="nodes">The number of execution nodes.</param>
    /// <param name="isZeroByConstruction">Whether the plan rules out that any of them diverges.</param>
    public static (CensoredValue Value, double Worst)? Count(CountedRun run,
        MetricDefinition metric, int nodes, bool isZeroByConstruction)
    {
        if (nodes == 0 || (metric == ExposureMetrics.ExposedStarts && !run.Rule.EndsByItself)) return null;
        int count = metric == ExposureMetrics.ExposedStarts ? run.ExposedStarts : run.DivergedNodes(Role.Execution);
        int unobserved = run.UnobservedOf(Role.Execution);
        bool cannotRise = isZeroByConstruction || (metric == ExposureMetrics.DivergedPerUpgrade && count == nodes);
        if (cannotRise || (!run.IsCutShort && unobserved == 0)) return (count, count);
        return (new CensoredValue(count, CensoringKind.AtLeast),
            run.IsCutShort ? Math.Max(count, nodes) : count + unobserved);
    }

    /// <summary>The mean count with its 95% confidence interval; null without runs.</summary>
    /// <remarks>For diverged nodes, the interval is derived from the diverged share's interval, so the two never
    /// disagree. The upper end takes the worst case of each censored run.</remarks>
    /// <param name="nodes">The execution nodes that can diverge in a run.</param>
    public static Estimate? Mean(
        IReadOnlyList<(CensoredValue Value, double Worst)> runs, MetricDefinition metric, int nodes,
        bool isZeroByConstruction)
    {
        if (runs.Count == 0) return null;
        if (isZeroByConstruction)
            return new Estimate(Value: 0, Low: 0, High: 0, metric.Unit, runs.Count) { IsAsymmetric = true };
        double[] observed = [.. runs.Select(run => run.Value.Value)], worst = [.. runs.Select(run => run.Worst)];
        int censored = runs.Count(run => run.Value.Censoring is not CensoringKind.None);
        Estimate mean = Interval(observed, metric, nodes);
        return censored == 0 ? mean : mean with
        {
            High = Math.Max(mean.High, Interval(worst, metric, nodes).High),
            PossibleMeans = (mean.Value, worst.Average()),
            CensoredRuns = censored,
        };
    }

    private static Estimate Interval(double[] counts, MetricDefinition metric, int nodes)
    {
        if (metric == ExposureMetrics.ExposedStarts)
            return CensoredMean.Compute(counts, 0, counts.Append(nodes).Max(), metric.Unit)!;
        Estimate share = ClusteredRate.OfShares(counts.Select(count => count / nodes))!;
        return new Estimate(counts.Average(), nodes * share.Low, nodes * share.High, metric.Unit, counts.Length)
        { IsAsymmetric = true };
    }
}
