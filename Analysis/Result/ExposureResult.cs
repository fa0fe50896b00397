using FlowSim.Analysis.Comparison;
using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Metrics;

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
        [.. arm.Kinds.Select(one => new StartRisk(one.Kind, RateResult.Of(one.Risk)!, one.DivergedNodes))]);
}

/// <inheritdoc cref="KindExposure"/>
internal sealed record StartRisk(CaseKind Kind, RateResult Risk, int DivergedNodes);
