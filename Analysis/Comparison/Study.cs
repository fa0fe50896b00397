using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Metrics;

namespace FlowSim.Analysis.Comparison;

/// <summary>One metric over all sets, the baseline first.</summary>
internal sealed record MetricComparison(MetricDefinition Metric, IReadOnlyList<SetEstimate> Sets);

/// <summary>The estimates for the parameter sets of one scenario; the first set is the baseline.</summary>
/// <param name="Sets">Names of the sets in the order given.</param>
/// <param name="Seeds">Distinct seeds.</param>
/// <param name="Metrics">Every metric of the catalogue, measured or not.</param>
internal sealed record Study(
    string Scenario, IReadOnlyList<string> Sets, int Seeds, IReadOnlyList<MetricComparison> Metrics)
{
    /// <summary>Estimates every metric for each set of one scenario.</summary>
    /// <exception cref="ArgumentException">No runs, several scenarios, or a run given twice.</exception>
    public static Study Of(IReadOnlyList<Measurement> runs)
    {
        SetSample[] sets = SetSample.Group(runs);
        // Only a run with window metrics has this list.
        bool isOfUpgrade = runs.Any(run => run.ZeroByConstruction is not null);
        MetricDefinition[] halted =
            runs.Any(run => run[WindowMetrics.Halted.Name] is not null) ? [WindowMetrics.Halted] : [];
        IEnumerable<MetricDefinition> metrics =
            (isOfUpgrade ? MetricCatalogue.Nameable : MetricCatalogue.All.Concat(halted))
            .Where(metric => !MetricCatalogue.IsOnRequest(metric.Name) || WasRequested(metric));
        return new Study(runs[0].Key.Scenario, [.. sets.Select(set => set.Name)],
            Seeds: runs.Select(run => run.Key.Seed).Distinct().Count(), [.. metrics.Select(EstimateForEachSet)]);

        bool WasRequested(MetricDefinition metric) => runs[0].Counts?.ContainsKey(metric.Name) is true;

        MetricComparison EstimateForEachSet(MetricDefinition metric) =>
            new(metric, [.. sets.Select(set => SetEstimate.Of(set, metric))]);
    }
}
