using FlowSim.Analysis.Comparison;
using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Metrics;
using FlowSim.Analysis.Statistics;

namespace FlowSim.Analysis.Result;

/// <summary>An arm's <see cref="ArmExposure"/> as result.json has it. A node's start is <em>exposed</em> if it leads
/// the node to execute blocks by the wrong rules, so that it may diverge.</summary>
/// <param name="GrowsWithWindow">Whether a longer window would count more divergences.</param>
/// <param name="ExposedStartsPerUpgrade">Null unless exposure ends by itself.</param>
/// <param name="RiskPerExposedStart">Null without an exposed start.</param>
internal sealed record ExposureResult(ExposureSource Source, bool GrowsWithWindow, IntervalEstimate DivergedPerUpgrade,
    IntervalEstimate? ExposedStartsPerUpgrade, RateResult? RiskPerExposedStart, IReadOnlyList<StartRisk> Kinds)
{
    public static ExposureResult? Of(ArmExposure? arm)
    {
        if (arm is null) return null;
        return new(arm.Source, arm.GrowsWithWindow,
            DivergedPerUpgrade: IntervalEstimate.Of(arm.DivergedPerUpgrade, ExposureMetrics.DivergedPerUpgrade)!,
            ExposedStartsPerUpgrade: IntervalEstimate.Of(arm.StartsPerUpgrade, ExposureMetrics.ExposedStarts),
            RiskPerExposedStart: RateResult.Of(arm.Risk),
            [.. arm.Kinds.Select(kind => new StartRisk(kind.Kind, RateResult.Of(kind.Risk)!, kind.DivergedNodes))]);
    }
}

/// <summary>The risk of divergence that the formula gives, averaged over the cases behind a rate, such as rejoins. It
/// is shown beside the observed rate, and ranks no set.</summary>
internal sealed record CalculatedRisk(string Metric, double Value, CensoringKind Censoring)
{
    /// <summary>An arm's risks; none with a bug, or where exposure does not end.</summary>
    public static CalculatedRisk[] Compute(DivergenceArm arm) =>
    [
        .. from rate in RateMetrics.OfExecutionNodes.Append(RateMetrics.ExposedStart)
           let risk = arm.CalculatedRisk(rate)
           where risk is not null
           select new CalculatedRisk(rate.Metric.Name, risk.Value.Value, risk.Value.Censoring),
    ];
}

/// <summary>The risk of one kind of exposed start, and the nodes whose first divergence followed such a
/// start.</summary>
internal sealed record StartRisk(CaseKind Kind, RateResult Risk, int DivergedNodes);
