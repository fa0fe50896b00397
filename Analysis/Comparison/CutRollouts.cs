using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Metrics;
using FlowSim.Analysis.Statistics;

namespace FlowSim.Analysis.Comparison;

/// <summary>Keeps a verdict from favouring a script whose run ended before its restarts.</summary>
internal static class CutRollouts
{
    /// <summary>Whether the end of any run, and not a halt, left a set's rollout unfinished.</summary>
    public static bool AreIn(SetOfRuns set, Criteria criteria) => criteria.IsScripted && set.Runs.Any(run =>
        run.Periods is { } periods && periods.Disturbances.Any(IsUnfinished) && !CensoredValues.EndsHalted(run));

    /// <summary>Withholds a verdict that the remaining restarts could reverse.</summary>
    public static Claim Reserved(Claim claim, MetricDefinition metric, bool isSetCut, bool isReferenceCut)
    {
        bool favoursCut = (claim is Claim.Better && isSetCut) || (claim is Claim.Worse && isReferenceCut);
        return favoursCut && PeriodMetrics.Find(metric.Name)?.Period is not Period.Before ? Claim.Incomplete : claim;
    }

    private static bool IsUnfinished(Disturbance one) =>
        one.Kind is DisturbanceKind.Rollout or DisturbanceKind.Restart && one.Until == SimTime.Never;
}
