using FlowSim.Analysis.Comparison;
using FlowSim.Analysis.Metrics;
using FlowSim.Analysis.Result;
using FlowSim.Analysis.Statistics;
using static System.FormattableString;

namespace FlowSim.Analysis.Report;

/// <summary>The table of an upgrade study: a row per arm, with primary metrics and operational costs.</summary>
internal static class ArmTable
{
    private static readonly (string Metric, string Heading)[] Usual =
    [
        (WindowMetrics.Diverged.Name, "diverged"), (WindowMetrics.Halted.Name, "halted"),
        (WindowMetrics.Paused.Name, "paused"), (WindowMetrics.Actions.Name, "operator"),
    ];

    /// <summary>Builds the table.</summary>
    /// <param name="isExplained">Whether a later table's notes explain the mark on lower bounds.</param>
    public static SummaryTable Of(ScenarioResult result, bool isExplained = false)
    {
        string[] shown = [.. result.RankingMetrics.Union(Usual.Select(one => one.Metric))
            .Where(metric => !Digits.IsWeighted(result, metric))];
        string main = shown[0];
        string[] others = [.. shown.Skip(1)
            .Where(metric => result.Sets.Any(set => result.Find(metric, set)?.Estimate is not null))];
        (string Condition, string Set)[] rows =
            [.. result.Conditions.SelectMany(condition => result.Sets.Select(set => (condition, set)))];
        (string Heading, Func<ArmRecovery, Prose> Cell)[] recovery = RecoveryText.Columns(result);
        bool hasBounds = rows.Any(row =>
            shown.Any(metric => IsLowerBound(result.Find(metric, row.Set, row.Condition))));
        bool isPaired = result.Sets.Count > 1;
        string level = MetricCatalogue.Named(main).IsOfWindow ? "95%" : "90%";
        return new SummaryTable(
            (main == WindowMetrics.Downtime.Name
                ? $"Means per upgrade{Digits.Under(null, result, main)}; expected downtime with its 95% CI"
                : "Execution nodes that diverged, runs that halted, and the mean price per upgrade")
                + (result.RankingMetrics.All(metric => MetricCatalogue.Named(metric).IsOfWindow) ? ""
                    : "; other metrics are medians"),
            ["", Heading(main), .. isPaired ? [$"vs {result.Sets[0]}, paired ({level} CI)"] : (string[])[],
                .. others.Select(Heading), .. recovery.Select(column => column.Heading)],
            [.. rows.Select(row => (Prose[])
            [
                (result.Conditions.Count > 1 ? Digits.Heading(row.Condition) + PlainTable.GroupMark : "") + row.Set
                    + (result.IsInFlowGo(row.Set) ? "" : ArmLabels.NotInFlowGo),
                WideCell(result, main, row.Set, row.Condition),
                .. isPaired ? [Difference(result.Find(main, row.Set, row.Condition)?.VersusBaseline)] : (Prose[])[],
                .. others.Select(metric => WideCell(result, metric, row.Set, row.Condition)
                    + (result.RankingMetrics.Contains(metric)
                        ? Word(result.Find(metric, row.Set, row.Condition)?.VersusBaseline) : "")),
                .. recovery.Select(column =>
                    ArmOf(result, row.Set, row.Condition)?.Recovery is { } own ? column.Cell(own) : "-"),
            ])],
            isExplained ? [] :
            [
                .. hasBounds ? [DivergenceTable.Censored] : (string[])[],
                .. RecoveryText.Legend(result.Divergence?.Arms ?? []),
            ]);

        string Heading(string metric) =>
            (Usual.FirstOrDefault(one => one.Metric == metric).Heading
                ?? MetricCatalogue.Named(metric).Called) + CompressionText.ClockOf(result, metric);
    }

    public static bool IsLowerBound(MetricEstimate? one) => one?.Estimate?.Censoring is Bound.AtLeast;

    /// <summary>The <see cref="Cell"/> of a table, in which an uncensored downtime has its interval.</summary>
    public static Prose WideCell(ScenarioResult result, string metric, string set, string? condition = null) =>
        MetricCatalogue.Named(metric) == WindowMetrics.Downtime
        && result.Find(metric, set, condition)?.Estimate is { Censoring: Bound.None } mean
            ? Figure.Of(metric, mean).Wide
            : Cell(result, metric, set, condition);

    /// <summary>
    /// Formats an arm's estimate as a cell, marked if censored. A share of nodes or runs includes its counts.
    /// </summary>
    /// <param name="condition">The condition; null for the base case.</param>
    public static Prose Cell(ScenarioResult result, string metric, string set, string? condition = null)
    {
        if (result.Find(metric, set, condition)?.Estimate is not { } mean) return "-";
        var figure = Figure.Of(metric, mean);
        Prose value = figure.Amount;
        if (mean.Statistic is Statistic.Share && MetricCatalogue.Named(metric) != WindowMetrics.HaltRisk)
        {
            bool isOfRuns = RateMetrics.Find(metric) is null && MetricCatalogue.Named(metric) is var known
                && known != WindowMetrics.Diverged && known != WindowMetrics.Verifiers
                && RateMetrics.RoleOfShare(metric) is null;
            if (isOfRuns) value = Invariant($"{mean.Value * mean.Runs:0}/{mean.Runs}");
            else if (ArmOf(result, set, condition) is { } arm && PrintedRates.CountOf(arm, metric) is { } count)
                value = $"{DivergenceTable.Counts(count)} = {value}";
        }

        return figure.Marked(value);
    }

    /// <summary>Formats a difference, as in <c>-32 pp (-43 to -19) better</c>; empty for the baseline.</summary>
    public static Prose Difference(Contrast? contrast) =>
        contrast?.Difference is null ? "" : FigureOf(contrast).Wide + Word(contrast);

    /// <summary>The paired difference, for instance <c>-32 pp</c>.</summary>
    public static string Gap(Contrast? contrast) => contrast?.Difference is null ? "" : FigureOf(contrast).Cell.Text;

    public static DivergenceArm? ArmOf(ScenarioResult result, string set, string? condition) =>
        PrintedRates.ArmOf(result, set, condition);

    public static Figure FigureOf(Contrast contrast)
    {
        IntervalEstimate difference = contrast.Difference!;
        Notation notation = MetricCatalogue.Named(contrast.Metric) switch
        {
            { IsOfWindow: true, Unit: "share" } => Notation.Points,
            var metric when metric == WindowMetrics.Downtime => Notation.Downtime,
            _ => new Digits(contrast).OfSteps,
        };
        return Figure.Of(difference, notation).WithInterval(difference is { Low: not null, High: not null }) with
        {
            IsDifference = true,
            HasSignedEnds = true,
            IsUnknown = difference.Censoring is Bound.InPart && !contrast.IsSignificant,
        };
    }

    private static string Word(Contrast? contrast) =>
        contrast?.Verdict is Claim.Better or Claim.Worse or Claim.Equivalent or Claim.Incomplete
            ? $" {ContrastText.Word(contrast)}"
            : "";
}
