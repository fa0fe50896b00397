using FlowSim.Analysis.Comparison;

namespace FlowSim.Analysis.Result;

/// <summary>Halt risk and downtime by the share of chunks whose results a release changes. They are estimated from each
/// run's count of critical chunks: those that would halt the chain if their result changed.</summary>
/// <param name="Arms">Each set under each condition, and then weighted by the conditions' chances.</param>
/// <param name="BreakEvens">The shares at which another set has the least expected downtime: weighted if
/// possible, otherwise in the base case.</param>
public sealed record HaltRiskResult(IReadOnlyList<ArmHaltRisk> Arms, IReadOnlyList<ShareBreakEven> BreakEvens)
{
    /// <summary>The shares of changed chunks for which every result lists its estimates.</summary>
    internal static readonly double[] ListedShares = [0.0001, 0.0003, 0.001, 0.003, 0.01, 0.03, 0.1, 0.3, 1];

    /// <summary>The arms that have an estimate.</summary>
    internal ArmHaltRisk[] Estimated => [.. Arms.Where(arm => arm.DirectBecause is null)];

    /// <summary>Estimates the risk of every set; null unless the scenario asks for <c>critical-chunks</c>.</summary>
    internal static HaltRiskResult? Of(ScenarioResult result, StudyComparison comparison)
    {
        ArmHaltRisk[] arms =
        [
            .. from variant in comparison.Variants
               from set in variant.Judged.Samples
               where set.Runs.Any(run => run.Risk is not null)
               select ArmHaltRisk.Of(set, variant),
        ];
        ArmHaltRisk?[] weighted = [.. arms.Where(arm => arm.Condition is VariantComparison.BaseCase).Select(arm =>
            arm.WeightByChance(comparison.Samples.First(set => set.Name == arm.Set)))];

        // Weighted arms are listed only if every set has one.
        if (!weighted.Contains(null)) arms = [.. arms, .. weighted.OfType<ArmHaltRisk>()];
        return arms.Length == 0 ? null : new HaltRiskResult(arms, [.. ShareBreakEven.Compute(result, arms)]);
    }
}

/// <summary>The estimates for a release that changes a given share of chunks.</summary>
/// <param name="Risk">The probability of a halt per upgrade.</param>
/// <param name="DowntimeSeconds">The expected downtime; null without a recovery.</param>
public sealed record ShareRisk(double Share, IntervalEstimate Risk, IntervalEstimate? DowntimeSeconds);
