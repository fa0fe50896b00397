using FlowSim.Analysis.Result;
using static FlowSim.Analysis.Text.RichText;
using static FlowSim.Analysis.Text.Strings;

namespace FlowSim.Analysis.Report;

/// <summary>Words the halt risk that is estimated from critical chunks: the chunks that would halt sealing if the new
/// release changed their results.</summary>
internal static class HaltRiskText
{
    /// <summary>The estimates and their assumptions; null without any.</summary>
    public static AnswerContent? Describe(ScenarioResult result)
    {
        if (result.HaltRisk is not { Estimated: [_, ..] arms } risk) return null;
        ArmHaltRisk? only = FindOnlyArm(result);
        return new AnswerContent
        {
            Verdict = [only is null ? null : Answer(only.AsWritten!)],
            Reasons = [Basis(result), .. DescribeSafest(result, arms)],
            Details = risk.BreakEvens.Select(Text),
            Notes = [Assumptions(arms)],
        };

        RichText Text(ShareBreakEven breakEven)
        {
            string condition = ShareBreakEven.ConditionOf(result, arms) is ArmHaltRisk.ByChance
                ? $", {ArmHaltRisk.ByChance}"
                : MetricFormatter.Under(result.Conditions[0], result);
            return DowntimeText.DescribeBreakEven($"above {Notation.Risk.Text(breakEven.Share)} of chunks",
                breakEven.Above, breakEven.Below, breakEven.IsAmongFlowGo, breakEven.IsConfirmed, condition);
        }
    }

    /// <summary>The qualifier of a conclusion that rests on the estimates; null for other conclusions.</summary>
    private static string? Basis(ScenarioResult result) => FindOnlyArm(result) is null
        && result.HaltRisk?.Estimated.Any(arm => result.PrimaryMetrics.Any(arm.HasEstimateOf)) is true
            ? "Estimated from critical chunks."
            : null;

    /// <summary>The arm whose estimate is the conclusion of a study without a comparison; otherwise null.</summary>
    /// <remarks>An arm with a <c>DirectBecause</c> has no estimate, as its halts are counted directly.</remarks>
    public static ArmHaltRisk? FindOnlyArm(ScenarioResult result) =>
        result is { Arms.Count: 1, HasOnlyOwnSets: true, Downtime: null }
            && result.HaltRisk?.Arms[0] is { DirectBecause: null } arm ? arm : null;

    public static string Assumptions(ArmHaltRisk[] arms)
    {
        RichText[] outages = [.. arms.Select(arm => arm.OutageSeconds).OfType<double>()
            .Select(seconds => FormattedValue.Duration(seconds).Words).Distinct()];
        string haltLength = outages is [] ? "" : $", and that a halt lasts {Joined(outages, "or")}";
        return "The estimates count critical chunks, which would halt sealing if they changed. They assume that chunks "
            + $"change independently{haltLength}. Their intervals assume a cap: all chunks that a run had unsealed "
            + "during the restarts, plus 30 s.";
    }

    private static RichText Answer(ShareRisk atShare)
    {
        var risk = FormattedValue.Of(atShare.Risk, Notation.Risk);
        RichText downtime = atShare.DowntimeSeconds is not { } downtimeSeconds ? ""
            : Say($", and the expected downtime {FormattedValue.Of(downtimeSeconds, Notation.Downtime)}");
        return $"If {Notation.Written.Text(atShare.Share)} of chunks change, the estimated halt risk is {risk} "
            + $"({risk.Interval(UnitAt.Both)}){downtime}.";
    }

    /// <summary>Names the arm with the fewest critical chunks, preferring those in flow-go, if a sign test shows it
    /// safer than an arm that it does not already beat.</summary>
    private static IEnumerable<string> DescribeSafest(ScenarioResult result, ArmHaltRisk[] arms) =>
        from arm in arms.Where(arm => arm.Condition == result.Conditions[0])
            .OrderByDescending(arm => result.IsInFlowGo(arm.Set)).ThenBy(arm => arm.CriticalChunks).Take(1)
        where arm.SaferThan.Any(other => result.Decision?.Beats(arm.Set, other) != true)
        select $"In most runs{MetricFormatter.Under(arm.Condition, result)}, {arm.Set} has fewer critical chunks than "
            + $"{Joined(arm.SaferThan, "and")} (sign test).";
}
