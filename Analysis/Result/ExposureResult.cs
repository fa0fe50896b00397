using FlowSim.Analysis.Comparison;
using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Metrics;
using FlowSim.Analysis.Statistics;

namespace FlowSim.Analysis.Result;

/// <summary>An arm's <see cref="ArmExposure"/> in result.json.</summary>
/// <param name="GrowsWithWindow">Whether a longer window would count more divergences.</param>
/// <param name="ExposedStartsPerUpgrade">Null unless exposure ends by itself.</param>
/// <param name="RiskPerExposedStart">Null without an exposed start.</param>
internal sealed record ExposureResult(ExposureSource Source, bool GrowsWithWindow, IntervalEstimate DivergedPerUpgrade,
    IntervalEstimate? ExposedStartsPerUpgrade, RateResult? RiskPerExposedStart, IReadOnlyList<StartRisk> Kinds)
{
    public static ExposureResult? Of(ArmExposure? arm) => arm is null ? null : new(arm.Source, arm.GrowsWithWindow,
        IntervalEstimate.Of(arm.Diverged, ExposureMetrics.Diverged)!,
        IntervalEstimate.Of(arm.Starts, ExposureMetrics.Starts), RateResult.Of(arm.Risk),
        [.. arm.Kinds.Select(
            exposure => new StartRisk(exposure.Kind, RateResult.Of(exposure.Risk)!, exposure.DivergedNodes))]);
}

/// <summary>The mean calculated risk of the cases behind a rate. It ranks nothing.</summary>
internal sealed record CalculatedRisk(string Metric, double Value, CensoringKind Censoring)
{
    /// <summary>An arm's risks; none with a bug, or where exposure does not end.</summary>
    public static CalculatedRisk[] Compute(DivergenceArm arm) =>
    [
        .. from rate in RateMetrics.PerCase.Append(RateMetrics.ExposedStart)
           let risk = arm.CalculatedRisk(rate)
           where risk is not null
           select new CalculatedRisk(rate.Metric.Name, risk.Value.Value, risk.Value.Censoring),
    ];
}

/// <inheritdoc cref="KindExposure"/>
internal sealed record StartRisk(CaseKind Kind, RateResult Risk, int DivergedNodes);
