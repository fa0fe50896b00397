using FlowSim.Analysis.Result;
using static FlowSim.Analysis.Report.Strings;

namespace FlowSim.Analysis.Report;

/// <summary>Tells the mildest level of a sweep at which a run has a problem, or a limit is broken.</summary>
internal static class CurveProblems
{
    private const int Never = int.MaxValue;

    public static string First(ScenarioResult result, CurveLine[] lines)
    {
        ILookup<string?, string> problems =
            All(result).ToLookup(one => one.Set, one => one.Text, StringComparer.Ordinal);
        var firsts = lines.Select(line => (line.Name, Point: FirstOn(line)))
            .GroupBy(one => one.Point.Index).OrderBy(same => same.Key).ToArray();
        if (firsts is [] or [{ Key: Never }])
        {
            return result.Limits.Any(limit => limit.State is LimitState.Unconfirmed)
                ? "No level had a problem, but some limits are not confirmed."
                : "No level had a problem.";
        }

        IEnumerable<string> clauses = firsts.Select((same, i) =>
        {
            string names = lines.Length == 1 ? ""
                : firsts.Length == 1 ? " on every line"
                : $" with {OverrideText.Named(same.Select(one => one.Name))}";
            if (same.Key == Never) return $"there is none{names}";
            FactorLevel level = same.First().Point.Item.Level;
            IEnumerable<string> kinds = same.Select(one => problems[one.Point.Item.Set].First());
            return $"{(i == 0 ? SweepLabels.InWords(level) : level.Text)}{names} "
                + $"({Joined(kinds.Distinct(StringComparer.Ordinal), "or")})";
        });
        return $"The first level with a problem is {string.Join("; ", clauses)}.";

        (int Index, (string Set, FactorLevel Level) Item) FirstOn(CurveLine line) =>
            line.Points.Index().Where(point => problems.Contains(point.Item.Set))
                .FirstOrDefault((Never, line.Points[0]));
    }

    /// <summary>Each set's problems by their codes in the table of Problems, the gravest first.</summary>
    private static IEnumerable<(string? Set, string Text)> All(ScenarioResult result)
    {
        foreach (Diagnostic finding in ProblemRows.InOrder(FindingCatalogue.Of(result, isShort: true)))
        {
            if (!finding.CountsRuns) continue;
            foreach (Occurrence one in ProblemScopes.BySet(result, finding).Occurrences)
                yield return (one.Scope.Set, finding.Code + FindingText.Where(result, one.Scope));
        }

        foreach (LimitResult limit in result.Limits.Where(one => one.State is LimitState.Broken))
            yield return (limit.Set, $"breaks the limit {limit.InPercent}{Digits.Under(limit.Condition, result)}");
    }
}
