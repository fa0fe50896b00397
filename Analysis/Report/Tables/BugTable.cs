using FlowSim.Analysis.Result;

namespace FlowSim.Analysis.Report;

/// <summary>Table headings for a study whose conditions each give the release a bug. Its first condition is the base
/// case.</summary>
internal static class BugTable
{
    /// <summary>The conditions under which the release has a bug; empty if the base case has a bug too.</summary>
    private static string[] ListBugConditions(ScenarioResult result) => HasBug(result, result.Conditions[0]) ? []
        : [.. result.Conditions.Where(condition => HasBug(result, condition))];

    /// <summary>A condition's heading. The base case is "no bug" if every other condition is a bug.</summary>
    public static string Heading(ScenarioResult result, string condition) =>
        condition == result.Conditions[0] && result.Conditions.Count > 1
        && ListBugConditions(result).Length == result.Conditions.Count - 1
            ? "no bug"
            : MetricFormatter.Heading(condition);

    private static bool HasBug(ScenarioResult result, string condition) =>
        result.Sets.Any(set => PrintedRates.ArmOf(result, set, condition)?.HasBug is true);
}
