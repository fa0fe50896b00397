using FlowSim.Analysis.Divergence;
using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Statistics;

namespace FlowSim.Analysis.Comparison;

/// <summary>The number of runs with at least one failure.</summary>
/// <remarks>
/// Failures are rare and come in bursts, so a t interval for their mean covers far less than its nominal level. The
/// Clopper-Pearson interval for this share is valid for any distribution of the counts.
/// </remarks>
/// <param name="Affected">Runs with a count above zero.</param>
/// <param name="Censored">Runs that ended early with a count of zero, and might still have failed.</param>
/// <param name="Runs">Runs that were measured.</param>
internal readonly record struct RunsWithAny(int Affected, int Censored, int Runs)
{
    /// <summary>The share of affected runs with its 95 % CI. The upper end counts censored runs as affected.</summary>
    public Estimate Share => Proportion.Exact(Affected, Runs) with
    {
        High = Proportion.Exact(Affected + Censored, Runs).High,
    };

    /// <summary>Counts the affected and censored runs; null without runs.</summary>
    public static RunsWithAny? Of(IReadOnlyList<CensoredValue> counts)
    {
        if (counts.Count == 0) return null;
        return new RunsWithAny(Affected: counts.Count(count => count.Value != 0),
            Censored: counts.Count(count => count is { Value: 0, High: > 0 }), counts.Count);
    }
}

/// <summary>
/// How long undetected divergences were observed: from the first incorrect block to the end of the run. A longer run
/// may detect them.
/// </summary>
internal readonly record struct FollowUp(double ShortestSeconds, double LongestSeconds)
{
    /// <summary>Whether a metric counts process starts whose divergence was undetected at the end of the run.</summary>
    public static bool CountsUndetected(
        MetricDefinition metric) => metric.Name == DivergenceMetrics.UndetectedStarts.Name
        || DivergenceMetrics.MetricsByStartClass.Any(ofClass => ofClass.UndetectedStarts.Name == metric.Name);

    /// <summary>
    /// How long the undetected divergences that a metric counts were observed; null if it counts none.
    /// </summary>
    public static FollowUp? Of(IEnumerable<Measurement> runs, MetricDefinition metric) => !CountsUndetected(metric)
        ? null
        : Of(runs, start => metric == DivergenceMetrics.UndetectedStarts
            || metric.Name == $"{ClassMetrics.NameOf(start.Class)}-undetected");

    /// <summary>
    /// How long the selected processes' undetected divergences were observed; null without any, or if a run's end is
    /// unknown.
    /// </summary>
    public static FollowUp? Of(IEnumerable<Measurement> runs, Func<ProcessStart, bool> isCounted)
    {
        double[] seconds = [.. runs.SelectMany(run => run.Starts.Where(start => start.IsUndetected && isCounted(start))
            .Select(start => (run.Upgrade?.End.TotalSeconds ?? double.NaN) - start.DivergedAtSeconds))];
        return seconds.Length == 0 || seconds.Any(double.IsNaN) ? null : new(seconds.Min(), seconds.Max());
    }
}
