using FlowSim.Analysis.Result;
using static System.FormattableString;
using static FlowSim.Analysis.Report.RichText;
using static FlowSim.Analysis.Report.Strings;

namespace FlowSim.Analysis.Report;

/// <summary>Words the halt risk that is estimated from critical chunks: the chunks that would halt sealing if the new
/// release changed their results.</summary>
internal static class HaltRiskText
{
    private static readonly double[] TabulatedShares = [0.0001, 0.001, 0.01, 0.1, 1];

    /// <summary>The estimates and their assumptions; null without any.</summary>
    public static AnswerContent? Describe(ScenarioResult result)
    {
        if (result.HaltRisk is not { Estimated: [_, ..] arms } risk) return null;
        ArmHaltRisk? only = FindOnlyArm(result);
        SummaryTable table = BuildTable(result, arms);
        return new AnswerContent
        {
            Verdict = [only is null ? null : Answer(only.AsWritten!)],
            Reasons = [Basis(result), .. DescribeSafest(result, arms)],
            Assumptions = risk.BreakEvens.Select(breakEven => ("release", (RichText?)Text(breakEven))),
            Tables = [table],
            KeyTableSource = only is null ? null : WithWrittenShare(table, arms),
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

    /// <summary>Puts first what the Answer quotes: the estimates at the study's own share, with their intervals.
    /// </summary>
    private static SummaryTable WithWrittenShare(SummaryTable table, ArmHaltRisk[] arms)
    {
        List<(string Heading, Func<ShareRisk, RichText> Cell)> columns =
            [("as written (95% CI)", atShare => FormattedValue.Of(atShare.Risk, Notation.Risk).Compact)];
        if (arms.Any(arm => arm.OutageSeconds is not null)) columns.Add(("its downtime", Downtime));
        return table with
        {
            Header = ["", .. columns.Select(column => column.Heading), .. table.Header.Skip(1)],
            Cells = [.. table.Cells.Zip(arms, (row, arm) =>
                (RichText[])[row[0], .. columns.Select(column => column.Cell(arm.AsWritten!)), .. row.Skip(1)])],
        };

        static RichText Downtime(ShareRisk atShare) =>
            atShare.DowntimeSeconds is { } downtimeSeconds
                ? FormattedValue.Of(downtimeSeconds, Notation.Downtime).Compact : "-";
    }

    private static SummaryTable BuildTable(ScenarioResult result, ArmHaltRisk[] arms)
    {
        string downtime = arms.Any(arm => arm.OutageSeconds is not null) ? " (and downtime, min)" : "";
        return new SummaryTable($"Estimated halt risk{downtime} by share of changed chunks",
            ["", "critical (cap)", .. TabulatedShares.Select(share => Notation.Risk.Text(share).Text)],
            [.. arms.Select(RowOf)], [Assumptions(arms)]);

        RichText[] RowOf(ArmHaltRisk arm)
        {
            RichText label = ArmLabels.WithFlowGoMark(result, arm.Set);
            if (result.Conditions.Count > 1)
                label = MetricFormatter.Heading(arm.Condition) + PlainTable.GroupMark + label;
            return
            [
                label, Invariant($"{arm.CriticalChunks:0.##} ({arm.MostCriticalChunks})"),
                .. arm.ByShare.Where(atShare => TabulatedShares.Contains(atShare.Share)).Select(RiskCell),
            ];
        }

        static RichText RiskCell(ShareRisk atShare) => Notation.Risk.Text(atShare.Risk.Value)
            + (atShare.DowntimeSeconds is { } downtimeSeconds
                ? Say($" ({FormattedValue.Of(downtimeSeconds, Notation.Downtime).Number})") : "");
    }
}
