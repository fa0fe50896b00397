using FlowSim.Analysis.Comparison;
using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Metrics;
using FlowSim.Analysis.Statistics;

namespace FlowSim.Scenarios.Regression;

/// <summary>Tells whether a run of a check diverged. A baseline stores that only if its scenario names the metric, but
/// it follows from the shares of diverged nodes.</summary>
internal static class DivergedRun
{
    private static readonly string Name = RateMetrics.DivergedRun.Name;

    /// <summary>Adds the metric to one side of a comparison, measured in the same way on both.</summary>
    public static BaselineRun AddedTo(BaselineRun run, ComparedRun pair)
    {
        bool isStored = pair.Before?.CountOf(Name) is not null && pair.Now?.CountOf(Name) is not null;
        if (isStored || CountOf(run, pair) is not { } count) return run;
        Dictionary<string, CensoredValue> figures = new(run.Figures) { [Name] = count.Events };
        Dictionary<string, RateCount> counts = new(run.Counts?.AsEnumerable() ?? []) { [Name] = count };
        return run with { Figures = figures, Counts = counts };
    }

    private static RateCount? CountOf(BaselineRun run, ComparedRun pair)
    {
        if (!run.Figures.TryGetValue(WindowMetrics.Diverged.Name, out CensoredValue executors)) return null;
        if (executors.Value + ValueOf(WindowMetrics.Verifiers) > 0) return new RateCount(1, 1, 0);

        // The nodes of other roles are counted only over the whole run.
        bool mayBeOfOtherRole = ValueOf(Analysis.Divergence.DivergenceMetrics.DivergedNodes) > 0
            && pair.Now?.Planned?.Spec is { MayDisputeLeaders: true } or { Pipeline.Workload.ScriptsPerMillion: > 0 };
        bool isCensored = mayBeOfOtherRole || CensoredValues.IsHalted(run.As(run.Key.Set));
        return new RateCount(0, 1, isCensored ? 1 : 0);

        double ValueOf(MetricDefinition metric) => run.Figures.GetValueOrDefault(metric.Name).Value;
    }
}
