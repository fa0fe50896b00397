using FlowSim.Analysis.Metrics;
using FlowSim.Analysis.Result;
using FlowSim.Analysis.Statistics;
using static System.FormattableString;

namespace FlowSim.Analysis.Report;

/// <summary>The table of an upgrade study: a row per arm, with what decides and its price.</summary>
internal static class ArmTable
{
    public const string Censored = "Values with * are lower bounds: halts cut runs short.";

    private static readonly (string Metric, string Heading)[] Usual =
    [
        (WindowMetrics.Diverged.Name, "diverged"), (WindowMetrics.Halted.Name, "halted"),
        (WindowMetrics.Paused.Name, "paused"), (WindowMetrics.Operators.Name, "operator"),
    ];

    /// <param name="result">The study.</param>
    /// <param name="isExplained">Whether a table follows whose notes explain the mark of lower bounds.</param>
    public static SummaryTable Of(ScenarioResult result, bool isExplained = false)
    {
        string main = ArmText.MainMetric(result);
        string[] others = [.. result.PrimaryMetrics.Concat(Usual.Select(one => one.Metric))
            .Distinct(StringComparer.Ordinal).Skip(1)
            .Where(metric => result.Sets.Any(set => result.Find(metric, set)?.Estimate is not null))];
        (string Condition, string Set)[] rows =
            [.. result.Conditions.SelectMany(condition => result.Sets.Select(set => (condition, set)))];
        bool isPaired = result.Sets.Count > 1;
        string level = MetricCatalogue.Named(main).IsOfWindow ? "95%" : "90%";
        return new SummaryTable(
            "Execution nodes that diverged, runs that halted, and the mean price per upgrade"
                + (result.PrimaryMetrics.All(metric => MetricCatalogue.Named(metric).IsOfWindow) ? ""
                    : "; other metrics are medians"),
            ["", Heading(main), .. isPaired ? [$"vs {result.Sets[0]}, paired ({level} CI)"] : (string[])[],
                .. others.Select(Heading)],
            [.. rows.Select(row => (string[])
            [
                result.Conditions.Count > 1 ? Digits.Heading(row.Condition) + PlainTable.GroupMark + row.Set : row.Set,
                Marked(main, row.Set, row.Condition),
                .. isPaired ? [Difference(result.Find(main, row.Set, row.Condition)?.VersusBaseline)] : (string[])[],
                .. others.Select(metric => Marked(metric, row.Set, row.Condition)
                    + (result.PrimaryMetrics.Contains(metric, StringComparer.Ordinal)
                        ? Word(result.Find(metric, row.Set, row.Condition)?.VersusBaseline) : "")),
            ])], rows.Any(row => Halts(result, row.Set, row.Condition)) && !isExplained ? [Censored] : []);

        string Marked(string metric, string set, string condition) =>
            Cell(result, metric, set, condition) + Mark(result, metric, set, condition);

        string Heading(string metric) =>
            (Usual.FirstOrDefault(one => one.Metric.Equals(metric, StringComparison.Ordinal)).Heading
                ?? MetricCatalogue.Named(metric).Called) + CompressionText.ClockOf(result, metric);
    }

    /// <summary>Whether halts make an arm's value a lower bound.</summary>
    public static bool IsCutShort(ScenarioResult result, string metric, string set, string? condition = null) =>
        Halts(result, set, condition) && !metric.Equals(WindowMetrics.Halted.Name, StringComparison.Ordinal)
        && MetricCatalogue.Named(metric).IsOfWindow;

    /// <summary>What follows such a value in a table.</summary>
    public static string Mark(ScenarioResult result, string metric, string set, string condition) =>
        IsCutShort(result, metric, set, condition) ? "*" : "";

    /// <summary>A mean; a share of nodes or runs has its counts too.</summary>
    public static string Cell(ScenarioResult result, string metric, string set, string? condition = null)
    {
        if (result.Find(metric, set, condition)?.Estimate is not { } mean) return "-";
        if (mean.Statistic is not Statistic.Share) return ArmText.Value(metric, mean);
        Role? role = metric.Equals(WindowMetrics.Diverged.Name, StringComparison.Ordinal) ? Role.Execution
            : metric.Equals(WindowMetrics.Verifiers.Name, StringComparison.Ordinal) ? Role.Verification
            : null;
        string scenario = condition is null || condition.Equals(result.Conditions[0], StringComparison.Ordinal)
            ? result.Scenario
            : $"{result.Scenario}@{condition}";
        return role is null ? Invariant($"{mean.Value * mean.Runs:0}/{mean.Runs}")
            : result.Divergence!.Arms.FirstOrDefault(arm => (arm.Scenario, arm.Set) == (scenario, set))
                ?.Of(role.Value)?.Nodes is { } nodes
                ? $"{DivergenceTable.Counts(nodes)} = {ArmText.Value(metric, mean.Value)}"
                : ArmText.Value(metric, mean.Value);
    }

    /// <summary>For instance <c>-32 pp (-43 to -19) better</c>; empty for the baseline.</summary>
    public static string Difference(Contrast? contrast) =>
        contrast?.Difference is not { } difference ? ""
        : (difference is { Statistic: Statistic.Share, Low: { } low, High: { } high }
            ? $"{Points(difference.Value)} pp ({Points(low)} to {Points(high)})"
            : new Digits(contrast).CellWithInterval(difference with { Statistic = Statistic.Median }, isSigned: true))
            + Word(contrast);

    private static bool Halts(ScenarioResult result, string set, string? condition) =>
        result.Find(WindowMetrics.Halted.Name, set, condition)?.Estimate?.Value > 0;

    /// <summary>Whole percentage points, with a decimal where that would round to 0.</summary>
    private static string Points(double share) => (100 * share).ToString(
        Math.Abs(share) is > 0 and < 0.01 ? "+0.0;-0.0;0" : "+0;-0;0", CultureInfo.InvariantCulture);

    private static string Word(Contrast? contrast) =>
        contrast?.Verdict is Claim.Better or Claim.Worse or Claim.Equivalent or Claim.Incomplete
            ? $" {ContrastText.Verdict(contrast).Split(' ')[0]}"
            : "";
}
