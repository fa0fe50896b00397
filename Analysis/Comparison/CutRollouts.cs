using FlowSim.Analysis.Divergence;
using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Metrics;
using FlowSim.Analysis.Statistics;
using FlowSim.Specs;

namespace FlowSim.Analysis.Comparison;

/// <summary>Keeps a verdict from favouring a set whose scripted rollout was cut: its run ended before all planned
/// restarts, and so missed their harm.</summary>
internal static class CutRollouts
{
    /// <summary>The counts of a state at the end of a run, which further restarts can lower.</summary>
    private static readonly MetricDefinition[] FinalStateCounts =
        [DivergenceMetrics.UnrecoveredExecutors, DivergenceMetrics.OutdatedNodes, DivergenceMetrics.UndetectedStarts,
            WindowMetrics.StuckNodes];

    /// <summary>Whether the end of any run, and not a halt, left a set's rollout unfinished.</summary>
    public static bool HasCutRollout(SetSample set, Criteria criteria) =>
        criteria.HasScriptedUpgrade && set.Runs.Any(IsCut);

    /// <summary>Whether a stuck node ended a set's rollout in any run. Such a set was spared the other restarts.
    /// </summary>
    public static bool HasStuckRollout(SetSample set, Criteria criteria) =>
        criteria.HasScriptedUpgrade && set.Runs.Any(run => run.HeldRollouts.Any(rollout => rollout.IsPermanent));

    /// <summary>Whether a run ended before a step of a rollout, or before a node was back from one.</summary>
    /// <remarks>A node that is offline for another reason does not count. Nor does one whose image refuses to start, as
    /// no longer run would bring it back.</remarks>
    public static bool EndsBeforeRollout(Measurement run, RunSpec plan)
    {
        if (plan.Upgrade is not { Rollouts.Count: > 0 } || !IsCut(run)) return false;
        if (run.Periods!.Disturbances.Any(disturbance => disturbance.Kind is DisturbanceKind.Rollout
            && IsUnfinished(disturbance))) return true;
        return !(run["refused-starts"] > 0)
            && run.Starts.GroupBy(start => start.Node).Any(nodeStarts => WasStoppedByRollout(nodeStarts.Last(), plan));
    }

    /// <summary>Whether the restarts that a run or its reference still lacks could break a bound.</summary>
    public static bool MayBreak(Bound bound, Measurement? run, Measurement? reference)
    {
        bool isOwnCut = run?.EndsBeforeRollout is true, isReferenceCut = reference?.EndsBeforeRollout is true;
        (MetricDefinition metric, double? min, double? max) = bound.Limit;
        if (!(isOwnCut || isReferenceCut) || IsOfPeriodBefore(metric)) return false;
        if (!OnlyGrows(metric)) return true;
        // Further restarts can only raise the run's own value, which may break a maximum, or the reference's, which
        // lowers the change and may break a minimum.
        return (isOwnCut && max is not null) || (isReferenceCut && min is not null);
    }

    /// <summary>Withholds a verdict that the remaining restarts could reverse.</summary>
    public static VerdictKind WithholdIfFavoursCut(VerdictKind verdict, MetricDefinition metric, bool isSetCut,
        bool isReferenceCut)
    {
        bool favoursCut = (verdict is VerdictKind.Better && isSetCut)
            || (verdict is VerdictKind.Worse && isReferenceCut);
        return favoursCut && !IsOfPeriodBefore(metric) ? VerdictKind.Incomplete : verdict;
    }

    private static bool WasStoppedByRollout(ProcessStart process, RunSpec plan) => process.EndedBy is StopCause.Plan
        && plan.Upgrade!.Rollouts.Any(rollout => rollout.From.TotalSeconds <= process.EndedAtSeconds
            && plan.Upgrade.Images[rollout.Image].Name != process.Image
            && rollout.Nodes.Members.ToArray().Any(node => plan.Nodes[node].Name == process.Node));

    private static bool IsOfPeriodBefore(MetricDefinition metric) =>
        MetricPeriod.Of(metric.Name)?.Named is Period.Before;

    /// <summary>Whether a metric is a count, a total or a maximum, rather than a typical value or a ratio.</summary>
    private static bool OnlyGrows(MetricDefinition metric)
    {
        if (FinalStateCounts.Contains(metric) || RateMetrics.Find(metric.Name) is not null) return false;
        if (metric.IsWindowMetric || metric.CountsFailures || ReferenceEquals(metric.Criterion, Criterion.HowOften))
            return true;
        return metric.Criterion.Preferred is PreferredDirection.Lower
            && (metric.IsExtreme || metric is { IsTrouble: true, Unit: "s" });
    }

    private static bool IsCut(Measurement run) =>
        run.Periods is { } periods && periods.Disturbances.Any(IsUnfinished) && !CensoredValues.EndsHalted(run);

    private static bool IsUnfinished(Disturbance disturbance) =>
        disturbance.Kind is DisturbanceKind.Rollout or DisturbanceKind.Restart && disturbance.Until == SimTime.Never;
}
