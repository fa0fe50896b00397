using FlowSim.Analysis.Divergence;
using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Metrics;
using FlowSim.Analysis.Statistics;

namespace FlowSim.Analysis.Comparison;

/// <summary>Which values of an upgrade run a halt cut short, and how large they could have become.</summary>
/// <remarks>It is derived from a run's metrics, so it also applies to baseline files, which store plain values.
/// </remarks>
internal static class HaltCensoring
{
    private static readonly Dictionary<string, MetricDefinition> OfWindow = WindowMetrics.All
        .Where(metric => metric != WindowMetrics.Halted).ToDictionary(metric => metric.Name, StringComparer.Ordinal);

    /// <summary>Metrics of the whole run that only grow as an upgrade proceeds.</summary>
    private static readonly HashSet<string> OfRun = new(
        MetricCatalogue.All.Where(metric => metric is { IsTrouble: true, Criterion.Good: Good.Lower })
            .Append(ExecutionPauses.Pause).Select(metric => metric.Name), StringComparer.Ordinal);

    /// <summary>Whether the run was halted when its divergence window closed.</summary>
    public static bool IsHalted(Measurement run) => run[WindowMetrics.Halted.Name] > 0;

    /// <summary>A run's values, with those that its halt cut short as lower bounds.</summary>
    public static IEnumerable<MetricValue> ValuesOf(Measurement run)
    {
        if (!IsHalted(run)) return run.Values;
        bool isHaltedAtEnd = run.Find(DivergenceMetrics.SealingLost.Name)?.Bound is Bound.AtLeast;
        return run.Values.Select(value =>
            value.Bound is Bound.None && IsCutShort(value) ? value with { Bound = Bound.AtLeast } : value);

        bool IsCutShort(MetricValue value) => OfWindow.TryGetValue(value.Name, out MetricDefinition? metric)
            ? run.RuledOut?.Contains(value.Name, StringComparer.Ordinal) != true
                && (metric.Unit is not "share" || value.Value < 1)
            : isHaltedAtEnd && OfRun.Contains(value.Name);
    }

    /// <summary>A window metric at its worst: every node is affected, or execution pauses for the whole window.
    /// </summary>
    public static double AtWorst(Measurement run, string metric, Bounded value) =>
        value.Bound is Bound.None || !OfWindow.TryGetValue(metric, out MetricDefinition? known) ? value.Value
        : known.Unit is "share" ? 1
        : Math.Max(value.Value, (known.Unit is "s" ? run.Extent?.Seconds : run.Extent?.Nodes) ?? value.High);
}
