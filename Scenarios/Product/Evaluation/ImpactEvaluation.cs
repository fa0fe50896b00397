using FlowSim.Analysis.Comparison;
using FlowSim.Scenarios.Planning;

namespace FlowSim.Scenarios.Evaluation;

/// <summary>Measures how a new node image's processing or start-up times affect finality and sealing.</summary>
internal static class ImpactEvaluation
{
    /// <summary>
    /// Adds the rollout's impact on finality and sealing to each arm (compared alternative) of the result.
    /// </summary>
    /// <param name="arms">The runs of each arm, ordered like the result's arms.</param>
    public static DivergenceResult WithImpact(
        this DivergenceResult result, IReadOnlyList<PlannedRun> planned, IReadOnlyList<ArmRuns> arms)
    {
        bool isMeasured = arms.Any(arm => arm.Runs.Any(run => run.Divergence!.Performance is not null));
        if (!isMeasured || PlannedWindow.ImageChanges(planned) is not { } rolloutPeriod) return result;
        ImpactPeriods periods = ImpactPeriods.Of(rolloutPeriod.From, result.Window);
        bool overlapsRollout = periods.AfterFrom < rolloutPeriod.Until;
        if (overlapsRollout)
        {
            return result with
            {
                Assumptions =
                [
                    "The impact of the release is not shown: divergence-window must end at least a minute after the "
                        + FormattableString
                            .Invariant($"rollout, which lasts until {rolloutPeriod.Until.TotalSeconds:0} s."),
                    .. result.Assumptions,
                ],
            };
        }

        return result with
        {
            Arms = [.. result.Arms.Zip(arms, (arm, runs) => arm with { Impact = ImpactOf(runs, periods) })],
        };
    }

    /// <summary>An arm's impact. The transactions' latencies are listed last, unless the release changes pipeline
    /// settings or flags.</summary>
    private static RolloutImpact? ImpactOf(ArmRuns arm, ImpactPeriods periods)
    {
        var impact = RolloutImpact.Of(arm.Runs, periods);
        if (impact is null || arm.Plans.Any(plan => plan.HasImageSwitches)) return impact;
        return impact with
        {
            Measures = [.. impact.Measures.OrderBy(measureImpact =>
                measureImpact.Name is RolloutImpact.TransactionFinality or RolloutImpact.TransactionSeal)],
        };
    }
}
