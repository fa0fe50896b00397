using FlowSim.Analysis.Comparison;
using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Metrics;
using FlowSim.Analysis.Statistics;

namespace FlowSim.Scenarios.Regression;

/// <summary>Derives the metric "this run had a divergence" (1 or 0). A baseline stores it only if the scenario names
/// it, but it follows from the stored shares of diverged execution and verification nodes.</summary>
internal static class DivergedRun
{
    private static readonly string MetricName = RateMetrics.DivergedRun.Name;

    /// <summary>Returns one side of a pair with the metric. Unless both sides store it, both infer it, so that they are
    /// comparable.</summary>
    public static BaselineRun AddMetricTo(BaselineRun run, ComparedRun pair)
    {
        bool isStoredOnBothSides =
            pair.Before?.CountOf(MetricName) is not null && pair.Now?.CountOf(MetricName) is not null;
        if (isStoredOnBothSides || InferCount(run, pair) is not { } count) return run;
        Dictionary<string, CensoredValue> figures = new(run.MetricValues) { [MetricName] = count.Events };
        Dictionary<string, RateCount> counts = new(run.Counts?.AsEnumerable() ?? []) { [MetricName] = count };
        return run with { MetricValues = figures, Counts = counts };
    }

    private static RateCount? InferCount(BaselineRun run, ComparedRun pair)
    {
        if (!run.MetricValues.TryGetValue(WindowMetrics.DivergedExecutionShare.Name,
            out CensoredValue divergedExecutorShare)) return null;
        if (divergedExecutorShare.Value + ValueOf(WindowMetrics.DivergedVerificationShare) > 0)
            return new RateCount(Events: 1, Total: 1, Censored: 0);

        // Nodes of other roles can diverge too, over leaders or script results. They are counted only over the whole
        // run, so it is unknown whether one did so in the divergence window.
        bool mayBeOfOtherRole = ValueOf(Analysis.Divergence.DivergenceMetrics.DivergedNodes) > 0
            && pair.Now?.Planned?.Spec is { MayDisputeLeaders: true } or { Pipeline.Workload.ScriptsPerMillion: > 0 };
        bool isCensored = mayBeOfOtherRole || CensoredValues.IsHalted(run.ToMeasurement(run.Key.Set));
        return new RateCount(Events: 0, Total: 1, Censored: isCensored ? 1 : 0);

        double ValueOf(MetricDefinition metric) => run.MetricValues.GetValueOrDefault(metric.Name).Value;
    }
}
