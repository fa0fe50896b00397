using FlowSim.Analysis.Comparison;
using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Metrics;
using FlowSim.Analysis.Statistics;

namespace FlowSim.Scenarios.Regression;

/// <summary>Derives the metric "this run had a divergence" (1 or 0). A baseline stores it only if the scenario names
/// it, but it follows from the stored shares of diverged execution and verification nodes.</summary>
internal static class DivergedRun
{
    private static readonly string Name = RateMetrics.DivergedRun.Name;

    /// <summary>Returns one side of a pair with the metric. Unless both sides store it, both infer it, so that they are
    /// comparable.</summary>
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
        if (executors.Value + ValueOf(WindowMetrics.Verifiers) > 0)
            return new RateCount(Events: 1, Total: 1, Censored: 0);

        // Nodes of other roles can diverge too, over leaders or script results. They are counted only over the whole
        // run, so it is unknown whether one did so in the divergence window.
        bool mayBeOfOtherRole = ValueOf(Analysis.Divergence.DivergenceMetrics.DivergedNodes) > 0
            && pair.Now?.Planned?.Spec is { MayDisputeLeaders: true } or { Pipeline.Workload.ScriptsPerMillion: > 0 };
        bool isCensored = mayBeOfOtherRole || CensoredValues.IsHalted(run.As(run.Key.Set));
        return new RateCount(Events: 0, Total: 1, Censored: isCensored ? 1 : 0);

        double ValueOf(MetricDefinition metric) => run.Figures.GetValueOrDefault(metric.Name).Value;
    }
}
