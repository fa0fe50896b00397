using FlowSim.Analysis.Comparison;
using FlowSim.Analysis.Metrics;

namespace FlowSim.Analysis.Result;

/// <summary>A share of changed chunks at which two sets have the same estimated downtime, and none has less.</summary>
/// <param name="Below">The set that leads at smaller shares.</param>
/// <param name="Above">The set that leads at larger shares.</param>
/// <param name="IsAmongFlowGo">Whether sets that flow-go lacks were left out.</param>
/// <param name="IsConfirmed">Whether the paired 95% intervals favour each set at some share on its side.</param>
public sealed record ShareBreakEven(double Share, string Below, string Above, bool IsAmongFlowGo, bool IsConfirmed)
{
    /// <summary>The shares at which the leader is sought: 0, and then from one in a million to 1, in 18 steps per
    /// decade.</summary>
    private static readonly double[] ShareGrid =
    [
        0,
        .. from decade in (double[])[1e7, 1e6, 1e5, 1e4, 1e3, 1e2]
           from step in Enumerable.Range(2, 18)
           select 5 * step / decade,
        1,
    ];

    /// <summary>The break-even shares among the eligible sets of each sweep point.</summary>
    internal static IEnumerable<ShareBreakEven> Compute(ScenarioResult result, IEnumerable<ArmHaltRisk> arms)
    {
        return arms.Where(Competes).GroupBy(SweepPointOf, arm => arm.Runs)
            .SelectMany(point => FindAmong([.. point], isAmongFlowGo: false)
                .Concat(FindAmong([.. point.Where(set => result.IsInFlowGo(set.Name))], isAmongFlowGo: true)))
            .DistinctBy(breakEven => (breakEven.Share, breakEven.Below, breakEven.Above));

        bool Competes(ArmHaltRisk arm) => arm.OutageSeconds is not null && arm.Condition == ConditionOf(result, arms)
            && result.Decision?.PlaceOf(arm.Set).IsEligible != false;

        string SweepPointOf(ArmHaltRisk arm) => string.Join(',', result.Arms.Where(studyArm => studyArm.Set == arm.Set)
            .SelectMany(studyArm => studyArm.Factors, (_, level) => level.Text));
    }

    /// <summary>The condition that break-even shares are for: the mean weighted by chance if there is one, otherwise
    /// the base case.</summary>
    internal static string ConditionOf(ScenarioResult result, IEnumerable<ArmHaltRisk> arms) =>
        arms.Any(arm => arm.Condition is ArmHaltRisk.ByChance) ? ArmHaltRisk.ByChance : result.Conditions[0];

    /// <summary>Follows the leader as the share rises. A lead counts once it exceeds the equivalence margin, as sets
    /// that surely halt differ only by noise.</summary>
    private static IEnumerable<ShareBreakEven> FindAmong(SetSample[] sets, bool isAmongFlowGo)
    {
        const int Bisections = 40;
        if (sets.MinBy(set => MeanDowntime(set, share: 0)) is not { } leader) yield break;
        double low = 0;
        foreach (double share in ShareGrid)
        {
            SetSample newLeader = sets.MinBy(set => MeanDowntime(set, share))!;
            if (MeanDowntime(leader, share) - MeanDowntime(newLeader, share) <= BreakEvenSearch.Margin) continue;
            double high = share;
            for (int i = 0; i < Bisections; i++)
            {
                double middle = (low + high) / 2;
                (low, high) =
                    MeanDowntime(leader, middle) <= MeanDowntime(newLeader, middle) ? (middle, high) : (low, middle);
            }

            (SetSample oldLeader, leader) = (leader, newLeader);
            // Unless the old leader was ahead by the margin at a smaller share, the two only tied there.
            if (!ShareGrid.Any(other => other < high
                && MeanDowntime(newLeader, other) - MeanDowntime(oldLeader, other) > BreakEvenSearch.Margin)) continue;
            IEnumerable<double> tested = HaltRiskResult.ListedShares.Prepend(0);
            bool isConfirmed = tested.Any(other => other < high && HasLessDowntime(oldLeader, newLeader, other))
                && tested.Any(other => other > high && HasLessDowntime(newLeader, oldLeader, other));
            yield return new ShareBreakEven(high, oldLeader.Name, newLeader.Name, isAmongFlowGo, isConfirmed);
        }
    }

    private static double MeanDowntime(SetSample set, double share) =>
        set.Runs.Average(run => run.Risk!.AtShare(share).Estimate(WindowMetrics.Downtime)!.Value);

    /// <summary>Whether the confidence interval of a set's downtime minus another's lies below 0, at a share.</summary>
    private static bool HasLessDowntime(SetSample set, SetSample other, double share) => Differences.Of(
        HaltEstimator.AtShare(set, share), HaltEstimator.AtShare(other, share), 0, WindowMetrics.Downtime,
        0).TypicalDifference?.High < 0;
}
