using FlowSim.Analysis.Metrics;
using FlowSim.Analysis.Result;
using static System.FormattableString;

namespace FlowSim.Analysis.Report;

/// <summary>The key table of a study whose conditions are bugs: what each bug does to each plan.</summary>
internal static class BugTable
{
    /// <summary>The conditions under which the release has a bug, if it has none in the base case.</summary>
    public static string[] Bugs(ScenarioResult result) => HasBug(result, result.Conditions[0]) ? []
        : [.. result.Conditions.Where(condition => HasBug(result, condition))];

    /// <summary>Whether the study has no sweep, and its conditions are two or more bugs without chances.
    /// </summary>
    public static bool Applies(ScenarioResult result) => result.Conditions.Count > 2
        && Bugs(result).Length == result.Conditions.Count - 1
        && result.Downtime?.Chances.Count is not > 1 && result.Arms.All(arm => arm.Factors.Count == 0);

    public static string[] Headings(ScenarioResult result) =>
        [.. result.Conditions.Select(one => Heading(result, one))];

    /// <summary>A condition's heading. The base case is "no bug" if every other condition is a bug.</summary>
    public static string Heading(ScenarioResult result, string condition) =>
        Strings.Same(condition, result.Conditions[0]) && result.Conditions.Count > 1
        && Bugs(result).Length == result.Conditions.Count - 1
            ? "no bug"
            : Digits.Heading(condition);

    /// <summary>The table; null if it does not apply.</summary>
    public static SummaryTable? Of(ScenarioResult result)
    {
        if (!Applies(result)) return null;
        return new SummaryTable(Invariant($"If the release has this bug: how many of {result.Seeds} runs halt, ")
                + "how many seal an incorrect result, and how many execution nodes diverge per upgrade"
                + PeriodText.Over(result, ExposureMetrics.Diverged.Name),
            ["", .. Headings(result)],
            [.. result.Sets.Select(set => (Prose[])
            [
                set + (result.IsInFlowGo(set) ? "" : ArmLabels.NotInFlowGo),
                .. result.Conditions.Select(condition => Cell(result, set, condition)),
            ])],
            result.Divergence!.Arms.Any(arm => arm.RunsHalted.Events > 0)
                ? ["A halt ends a run's exposure, so it can hide incorrect seals and diverged nodes."]
                : []);
    }

    private static bool HasBug(ScenarioResult result, string condition) =>
        result.Sets.Any(set => ArmTable.ArmOf(result, set, condition)?.HasBug is true);

    private static Prose Cell(ScenarioResult result, string set, string condition)
    {
        if (result.IsCancelled(set, condition)) return OverrideText.NotTested;
        if (ArmTable.ArmOf(result, set, condition) is not { Exposure.Diverged: var nodes } arm) return "-";
        return Invariant($"{arm.RunsHalted.Events}, {arm.RunsWithWrongSeal.Events}, ")
            + ExposureFigures.Of(nodes).Cell;
    }
}
