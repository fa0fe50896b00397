using FlowSim.Analysis.Result;

namespace FlowSim.Analysis.Report;

/// <summary>A swept set's label.</summary>
/// <param name="Whole">For instance <c>hcu, backup age 2m</c>.</param>
/// <param name="Values">The same without the factors' names, where room is short.</param>
/// <param name="Factors">What the values stand for.</param>
internal sealed record SweepLabel(string Whole, string Values, string Factors);

/// <summary>Names and selects the sets of a sweep, for tables and charts. A factor is a swept key, and a level is one
/// of its values. The simulated level may differ from the written one, as when a share is rounded to whole
/// nodes.</summary>
internal static class SweepLabels
{
    /// <summary>A set's label; null if it is not part of a sweep.</summary>
    public static SweepLabel? Find(ScenarioResult result, string set)
    {
        if (result.LevelsOf(set).Select(level => level.ForDisplay).ToArray() is not [_, ..] levels) return null;
        string[] series = [.. result.Arms.Where(arm => arm.Set == set).Select(arm => arm.Series)];
        return new SweepLabel(
            string.Join(", ", [.. series, .. levels.Select(level => level.Kind is FactorKind.Series ? level.Text
                : $"{NameOf(level)} {level.Text}")]),
            string.Join(", ", [.. series, .. levels.Select(level => level.Text)]),
            string.Join(", ", [.. series.Select(_ => "series"), .. levels.Select(NameOf)]));

        static string NameOf(FactorLevel level) => MetricFormatter.InLowerCase(level.Label);
    }

    /// <summary>A set's name with all its factors, as in <c>backup-age=6m</c>. The set itself is called <c>6m</c>,
    /// which a sentence could pass off as the length of its runs.</summary>
    public static string InFull(ScenarioResult result, string set) => string.Join('+', PartsOf(result, set));

    /// <summary>The parts of <see cref="InFull"/>.</summary>
    public static string[] PartsOf(ScenarioResult result, string set) =>
        [.. (result.NameParts?[set] ?? []).DefaultIfEmpty(set)];

    /// <summary>A level inside a sentence, such as <c>backup age 2m</c>.</summary>
    public static string InWords(FactorLevel level) => level.ForDisplay switch
    {
        { Kind: FactorKind.Series } => level.Text,
        { Kind: FactorKind.Size } => $"{level.Text} {Axis(level)}",
        { Nodes: { } nodes, Label: FactorLevel.OfflineShareLabel } => $"{nodes.Text()} offline",
        _ => $"{Axis(level)} {Brief(level)}",
    };

    /// <summary>A level's value alone, for text that has already named the factor.</summary>
    public static string Brief(FactorLevel level) => level.ForDisplay.Nodes?.Text() ?? level.ForDisplay.Text;

    /// <summary>A level's factor inside a sentence.</summary>
    public static string Axis(FactorLevel level) =>
        MetricFormatter.InLowerCase(level.ForDisplay.Label).Replace(":", "");

    /// <summary>Some levels of one factor, such as <c>backup age 1m and 2m</c>.</summary>
    public static string ListLevels(FactorLevel[] levels) =>
        WithFactor(levels[0], Strings.Capped(levels.Select(level => level.ForDisplay.Text).Distinct(), "and"));

    /// <summary>Some levels of a line, with neighbouring numbers as a range: <c>from 1 up to 3 and at 5</c>.</summary>
    /// <param name="nameFirstLevel">Names the first of them; null for its value alone.</param>
    public static string Ranges(
        IEnumerable<(FactorLevel Level, bool IsNamed)> line, Func<FactorLevel, string>? nameFirstLevel = null)
    {
        List<List<FactorLevel>> ranges = [[]];
        foreach ((FactorLevel level, bool isNamed) in line)
        {
            // A level that is left out ends a range, and a word is a range of its own.
            bool followsWord = ranges[^1] is [{ IsNumber: false }];
            if (!isNamed || !level.IsNumber || followsWord) ranges.Add([]);
            // Two shares may round to the same nodes.
            if (isNamed && !ranges[^1].Any(other => Brief(other) == Brief(level))) ranges[^1].Add(level);
        }

        ranges.RemoveAll(range => range is []);
        if (ranges.All(range => range is [_]))
            return $"at {Strings.Joined(ranges.Select(levels => Name(levels[0])), "and")}";
        return Strings.Joined(ranges.Select(NameRange), "and");

        string NameRange(List<FactorLevel> range)
        {
            if (range is not [var first, .., var last]) return $"at {Name(range[0])}";
            return $"from {Name(first)} {(last.Position < first.Position ? "down" : "up")} to {Brief(last)}";
        }

        string Name(FactorLevel level) =>
            nameFirstLevel is not null && level == ranges[0][0] ? nameFirstLevel(level) : Brief(level);
    }

    /// <summary>The value that was simulated for one written level. If it differs between sets, returns <c>up to</c>
    /// the written share.</summary>
    public static string FindCommonText(IEnumerable<FactorLevel> equalLevels) =>
        equalLevels.Select(level => level.ForDisplay.Text).Distinct().ToArray() is [var only]
            ? only : $"up to {equalLevels.First().Text}";

    /// <summary>A level with a text that holds for all its sets, to name a line or panel. If another level was
    /// simulated with the same value, the written one follows in parentheses.</summary>
    public static FactorLevel ForAllSets(ScenarioResult result, FactorLevel level)
    {
        if (level.Simulated is not { } simulated) return level;
        ILookup<bool, FactorLevel> byIsSameLevel = result.Levels.Select(entry => entry.Level)
            .Where(factorLevel => factorLevel.Factor == level.Factor)
            .ToLookup(factorLevel => factorLevel.Text == level.Text);
        string text = FindCommonText(byIsSameLevel[true]);
        if (text != level.Text && byIsSameLevel[false].Any(other => other.ForDisplay.Text == text))
            text += $" (written {level.Text})";
        return simulated with { Text = text, Nodes = null };
    }

    private static string WithFactor(FactorLevel level, string text) =>
        InWords(level.ForDisplay with { Text = text, Nodes = null });
}
