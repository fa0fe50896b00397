using System.Text.Json.Serialization;
using FlowSim.Analysis.Comparison;

namespace FlowSim.Analysis.Result;

/// <summary>
/// A release's performance before and after its rollout; the result form of <see cref="RolloutImpact"/>.
/// </summary>
/// <param name="BeforeSeconds">Start and end of the period before the rollout, in simulated time.</param>
/// <param name="AfterSeconds">Start and end of the period after the rollout.</param>
/// <param name="Measures">Finalization time, sealing lag and block interval, where measured.</param>
/// <param name="HaltedRuns">Runs that are left out because the chain was halted after the rollout.</param>
/// <param name="ShortRuns">Runs that are left out because they lack one of the periods.</param>
/// <param name="DivergedRuns">Compared runs in which a node diverged.</param>
/// <param name="LagTrend">Blocks per minute by which the sealing lag was still changing; null if it was steady.</param>
public sealed record ImpactResult(IReadOnlyList<double> BeforeSeconds, IReadOnlyList<double> AfterSeconds,
    IReadOnlyList<ImpactEstimate> Measures, int HaltedRuns, int ShortRuns, int DivergedRuns, double? LagTrend)
{
    internal static ImpactResult? Of(RolloutImpact? impact)
    {
        if (impact is not { Periods: var periods }) return null;
        return new([periods.BeforeFrom.TotalSeconds, periods.BeforeUntil.TotalSeconds],
            [periods.AfterFrom.TotalSeconds, periods.AfterUntil.TotalSeconds], [.. impact.Measures.Select(ToEstimate)],
            impact.HaltedRuns, impact.ShortRuns, impact.DivergedRuns, impact.LagTrend);
    }

    private static ImpactEstimate ToEstimate(MeasureImpact measure) =>
        new(measure.Name, measure.Before.Unit, IntervalEstimate.OfMedian(measure.Before),
            IntervalEstimate.OfMedian(measure.After), IntervalEstimate.OfMedian(measure.Change))
        { Peak = measure.Peak is { } peak ? IntervalEstimate.OfMedian(peak) : null };
}

/// <summary>One measure before and after a rollout.</summary>
/// <param name="Name"><c>finalization-time</c>, <c>sealing-lag</c>, <c>block-interval</c>,
/// <c>tx-time-to-finality</c> or <c>tx-time-to-seal</c>.</param>
/// <param name="Change">After minus before, paired by run.</param>
public sealed record ImpactEstimate(
    string Name, string Unit, IntervalEstimate Before, IntervalEstimate After, IntervalEstimate Change)
{
    /// <summary>A transaction time's highest mean over 30 s between the two periods; otherwise null.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public IntervalEstimate? Peak { get; init; }
}
