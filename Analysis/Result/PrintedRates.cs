using FlowSim.Analysis.Comparison;
using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Metrics;
using FlowSim.Analysis.Statistics;

namespace FlowSim.Analysis.Result;

/// <summary>Gives the divergence rates that reports print the form of metric estimates, so that they can be looked up
/// like any metric even if the scenario does not name them.</summary>
internal static class PrintedRates
{
    private static readonly ListIndex<DivergenceArm, (string, string)> ArmsByScenarioAndSet =
        new(arm => (arm.Scenario, arm.Set));

    /// <summary>A set's rates under a condition; null if it has none.</summary>
    /// <param name="condition">Null for the base case.</param>
    public static DivergenceArm? ArmOf(ScenarioResult result, string set, string? condition)
    {
        bool isBaseCase = condition is null || condition == result.Conditions[0];
        string scenario = isBaseCase ? result.Scenario : $"{result.Scenario}@{condition}";
        return result.Divergence is { Arms: var arms } ? ArmsByScenarioAndSet.Find(arms, (scenario, set))
            .FirstOrDefault() : null;
    }

    /// <summary>The estimate of a metric that runs record only if the scenario names it; null for other metrics, or if
    /// nothing was counted.</summary>
    public static MetricEstimate? Find(ScenarioResult result, string metric, string set, string? condition)
    {
        if (!MetricCatalogue.IsOnRequest(metric) || ArmOf(result, set, condition) is not { } arm) return null;
        MetricDefinition definition = MetricCatalogue.Named(metric);
        var estimate = IntervalEstimate.Of(EstimateOf(arm, definition), definition);
        return estimate is null ? null
            : new MetricEstimate(metric, definition.Unit, set, condition ?? result.Conditions[0], estimate);
    }

    /// <summary>The counts behind a metric; null unless it is a share of cases, nodes or runs.</summary>
    public static Frequency? CountOf(DivergenceArm arm, string metric)
    {
        if (RateMetrics.Find(metric) is { } rate)
            return arm.Find(rate) is { } cases ? cases.Diverged with { Censored = cases.Censored } : null;
        if (RateMetrics.RoleOfShare(metric) is { } role) return arm.Find(role)?.Nodes;
        (MetricDefinition Metric, Frequency? Count)[] shares =
        [
            (WindowMetrics.DivergedExecutionShare, arm.Find(Role.Execution)?.Nodes),
            (WindowMetrics.DivergedVerificationShare, arm.Find(Role.Verification)?.Nodes),
            (WindowMetrics.Halted, arm.RunsHalted),
            (WindowMetrics.IncorrectSeal, arm.RunsWithWrongSeal), (RateMetrics.DivergedRun, arm.RunsWithDivergence),
            (RateMetrics.FallbackRun, arm.RunsInFallback),
        ];
        return Array.Find(shares, share => share.Metric.Name == metric).Count;
    }

    private static Estimate? EstimateOf(DivergenceArm arm, MetricDefinition metric)
    {
        if (metric == ExposureMetrics.DivergedPerUpgrade) return arm.Exposure?.DivergedPerUpgrade;
        if (metric == ExposureMetrics.ExposedStarts) return arm.Exposure?.StartsPerUpgrade;
        return RateMetrics.Find(metric.Name) is { } rate
            ? RatioOfSums.Compute(arm.Find(rate)) : ShareOf(arm, metric.Name);
    }

    private static Estimate? ShareOf(DivergenceArm arm, string metric)
    {
        if (CountOf(arm, metric) is not { } count) return null;
        bool isZeroByConstruction =
            RateMetrics.RoleOfShare(metric) is { } role && arm.Find(role)!.ByConstruction is not null;
        return RatioOfSums.Compute(count, isZeroByConstruction);
    }
}
