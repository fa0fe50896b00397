using FlowSim.Analysis.Result;
using static FlowSim.Analysis.Report.Strings;

namespace FlowSim.Analysis.Report;

/// <summary>Names the cases of a study with late operators or a phase by their levels, in words.</summary>
internal static class LivenessCases
{
    /// <summary>Cases that need more groups than this are left to the table.</summary>
    private const int MostGroups = 3;

    /// <summary>Tells some rows from the others by the fewest labels, after a space; empty for all rows.</summary>
    public static string Among(LivenessRow[] some, LivenessRow[] all)
    {
        if (some.Length == all.Length) return "";
        int[] columns = [.. Enumerable.Range(0, all.Min(row => row.Labels.Length))];
        List<(string Name, string Text)[]> groups = [];
        for (LivenessRow[] left = some; left is [var first, ..];)
        {
            int[] kept = columns;
            foreach (int column in columns)
            {
                int[] fewer = [.. kept.Where(other => other != column)];
                if (all.Where(row => row.Matches(first, fewer)).All(some.Contains)) kept = fewer;
            }

            groups.Add([.. kept.Select(column => first.Labels[column])]);
            left = [.. left.Where(row => !row.Matches(first, kept))];
        }

        string[] phrases = Merged(groups);
        return phrases.Length > MostGroups ? " in some cases" : $" {string.Join(", or ", phrases)}";
    }

    /// <summary>For instance <c>hcu (in the staking phase with 15% or 25% late)</c>.</summary>
    public static string Sets(ScenarioResult result, string[] sets)
    {
        IEnumerable<string> names =
            from series in result.Arms.IntersectBy(sets, arm => arm.Set)
                .GroupBy(arm => arm.Series, arm => arm.Factors)
            from levels in Merged([.. series.Select(own => own.Select(level => (level.Factor, level.Text)).ToArray())])
            select levels is "" ? series.Key : $"{series.Key} ({levels})";
        return OverrideText.Named(result.Arms is [] ? sets : names);
    }

    /// <summary>A phrase for each group of labels. Groups share one if they differ in only one label.</summary>
    private static string[] Merged(List<(string Name, string Text)[]> groups)
    {
        foreach (string name in groups.SelectMany(group => group, (_, label) => label.Name).Reverse()
            .Distinct())
        {
            groups = [.. groups
                .GroupBy(group => string.Join('\n', WithLevel(group, name, "")))
                .Select(same => WithLevel(same.First(), name, Levels(same, name)))];
        }

        return [.. groups.Select(group => string.Join(' ', group.Select(Phrase)))];
    }

    private static (string Name, string Text)[] WithLevel(
        (string Name, string Text)[] group, string name, string level) =>
        [.. group.Select(label => label.Name == name ? (name, level) : label)];

    private static string Levels(IEnumerable<(string Name, string Text)[]> groups, string name) => Joined(
        groups.Select(group => Array.Find(group, label => label.Name == name))
            .Select(label => label is (LivenessRow.Phase, "dkg") ? "DKG" : label.Text ?? ""), "or");

    private static string Phrase((string Name, string Text) label) => label switch
    {
        ("", _) => $"under {label.Text}",
        (LivenessRow.Phase, _) => $"in the {label.Text} phase",
        ("late", _) => $"with {label.Text} late",
        ("condition", "base case") => "in the base case",
        ("condition", _) => $"under condition {label.Text}",
        _ => $"with {label.Name} {label.Text}",
    };
}
