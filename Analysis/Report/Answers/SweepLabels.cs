using FlowSim.Analysis.Result;

namespace FlowSim.Analysis.Report;

/// <summary>A swept set's label.</summary>
/// <param name="Whole">For instance <c>hcu, backup age 2m</c>.</param>
/// <param name="Values">The same without the factors' names, where room is short.</param>
/// <param name="Factors">What the values stand for.</param>
internal sealed record SweepLabel(string Whole, string Values, string Factors);

/// <summary>Names and selects the sets of a sweep by their factors, for tables and charts.</summary>
internal static class SweepLabels
{
    /// <summary>A set's label; null if it is not part of a sweep.</summary>
    public static SweepLabel? Of(ScenarioResult result, string set)
    {
        if (result.LevelsOf(set).ToArray() is not [_, ..] levels) return null;
        string[] series = [.. result.Arms.Where(arm => arm.Set.Equals(set, StringComparison.Ordinal))
            .Select(arm => arm.Series)];
        return new SweepLabel(
            string.Join(", ", [.. series, .. levels.Select(level => $"{NameOf(level)} {level.Text}")]),
            string.Join(", ", [.. series, .. levels.Select(level => level.Text)]),
            string.Join(", ", [.. series.Select(_ => "series"), .. levels.Select(NameOf)]));

        static string NameOf(FactorLevel level) => Digits.InLowerCase(level.Label);
    }

    /// <summary>A set's name with all its factors, as in <c>backup-age=6m</c>. The set itself is called <c>6m</c>,
    /// which a sentence could pass off as the length of its runs.</summary>
    public static string InFull(ScenarioResult result, string set)
    {
        string[] parts = set.Split('+');
        foreach ((int back, FactorLevel level) in result.LevelsOf(set).Reverse().Take(parts.Length).Index())
        {
            if (parts[^(back + 1)].Equals(level.Text, StringComparison.Ordinal))
                parts[^(back + 1)] = $"{level.Factor}={level.Text}";
        }

        return string.Join('+', parts);
    }

    /// <summary>The swept sets of a scenario that is no upgrade study, with a series for each level of the second
    /// factor.</summary>
    public static StudyArm[] Arms(ScenarioResult result) =>
    [
        .. from set in result.Sets
           let levels = result.LevelsOf(set).ToArray()
           where levels.Length > 0
           select new StudyArm(set, Named(levels.Skip(1)), "")
           {
               Factors = [levels[0]],
               IsInFlowGo = result.IsInFlowGo(set),
           },
    ];

    /// <summary>For instance <c>Backup age 2m, Rollout time 6m</c>.</summary>
    public static string Named(IEnumerable<FactorLevel> levels) =>
        string.Join(", ", levels.Select(level => $"{level.Label} {level.Text}"));

    /// <summary>The labels by set; null without a sweep.</summary>
    public static Dictionary<string, SweepLabel>? All(ScenarioResult result) => result.Levels.Count == 0 ? null
        : result.Levels.Select(one => one.Set).Distinct(StringComparer.Ordinal)
            .ToDictionary(set => set, set => Of(result, set)!, StringComparer.Ordinal);

    /// <summary>A few sets among which each factor has its smallest and its largest value. Earlier sets are preferred.
    /// </summary>
    /// <param name="factors">Which of the factors; null for all.</param>
    public static string[] Ends(ScenarioResult result, IEnumerable<string> sets, Range? factors = null)
    {
        var all = sets.SelectMany(set => result.LevelsOf(set).Take(factors ?? Range.All), (set, level) => (set, level))
            .Where(one => one.level.Value is not null).GroupBy(one => one.level.Factor, StringComparer.Ordinal);
        return [.. all.SelectMany(factor => (string[])
            [factor.MinBy(one => one.level.Value).set, factor.MaxBy(one => one.level.Value).set])
            .Distinct(StringComparer.Ordinal)];
    }
}
