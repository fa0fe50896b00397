using FlowSim.Analysis.Result;

namespace FlowSim.Analysis.Report;

/// <summary>Names the levels of a sweep at which something happened, as in <c>at 10% and above</c>. A line is a series
/// of sets that differ only in the swept factor.</summary>
internal sealed class LevelNames(ScenarioResult result)
{
    private readonly CurveLine[] lines = CurveLine.SelectReported(result);

    /// <summary>The name of the swept factor: the parameter's key, or else the label of the axis.</summary>
    public string Key => result.Sweep?.Key ?? SweepLabels.Axis(lines[0].Points[0].Level);

    /// <summary>A set's level, if that alone tells it from the others; otherwise null.</summary>
    public FactorLevel? LevelOf(string set)
    {
        if (lines is not [var only]) return null;
        bool hasAxis = result.Curve is not null || CurveLine.FindNumericFactor(result) is not null;
        return hasAxis ? only.Points.FirstOrDefault(point => point.Set == set).Level : null;
    }

    /// <summary>Names a set of a sweep of the environment by its levels, such as <c>offline nodes 3 + outage length
    /// 30s</c>. Null in other studies, and if a verdict chooses among the sets by name.</summary>
    public string? NameCell(string set) => result is { Curve: not null, AsksVerdict: false }
        ? CurveLine.NameWithoutMark(result, set, Varies)
        : null;

    private bool Varies(FactorLevel level) =>
        result.Levels.Any(other => other.Level.Factor == level.Factor && other.Level.Text != level.Text);

    /// <summary>For instance <c> at 10% and above with hcu</c>. Null if a set is on no line, or the lines differ
    /// too much for one sentence.</summary>
    public string? NameLevels(IReadOnlyCollection<string> sets, bool mustNameFactor)
    {
        if (sets.Except(lines.SelectMany(line => line.Points, (_, point) => point.Set)).Any()) return null;
        IGrouping<string, CurveLine>[] linesByRange = [.. lines
            .Where(line => line.Points.Any(point => sets.Contains(point.Set)))
            .GroupBy(line => SweepLabels.Ranges(FlagNamedLevels(line)))];
        if (linesByRange.Length > Strings.MaxNamedSets || lines.Any(line => line.Points.Count == 1)) return null;
        const string AtEveryLevel = " at every level";
        return string.Join(", and", linesByRange.Select((same, i) => Phrase([.. same], mustNameFactor && i == 0)));

        string Phrase(CurveLine[] same, bool namesFactor)
        {
            string lineNames = same.Length == lines.Length ? "" : $" with {CurveLine.JoinNames(same)}";
            if (!IsWhollyNamed(same[0])) return $" {NameRange([.. FlagNamedLevels(same[0])], namesFactor)}{lineNames}";
            if (namesFactor) return $"{AtEveryLevel} of {NameFactor(same[0].Points[0].Level)}{lineNames}";
            return lineNames is "" ? AtEveryLevel : lineNames;
        }

        bool IsWhollyNamed(CurveLine line) => line.Points.All(point => sets.Contains(point.Set));

        IEnumerable<(FactorLevel, bool)> FlagNamedLevels(CurveLine line) =>
            line.Ascending.Select(point => (point.Level, sets.Contains(point.Set)));
    }

    /// <summary>Whether some sets are the same levels of every line.</summary>
    public bool AreSameOnEveryLine(IReadOnlyCollection<string> sets) =>
        lines.DistinctBy(line => string.Concat(line.Ascending.Select(point => sets.Contains(point.Set)))).Count() == 1;

    /// <summary>A factor's name inside a sentence. Without a label of its own, it is the last step of its key. If that
    /// is a single word, the step before comes too: <c>faults.crash.share</c> gives <c>crash share</c>.</summary>
    public static string NameFactor(FactorLevel level)
    {
        string[] steps = [.. level.ForDisplay.Label.Split(['.', ':'], StringSplitOptions.TrimEntries)
            .Where(step => step is not "of" && !step.All(char.IsAsciiDigit))];
        if (steps is [var only] && only.Contains(' ')) return SweepLabels.Axis(level);
        string last = steps[^1].Replace('-', ' ');
        return MetricFormatter.InLowerCase(steps is [_] || last.Contains(' ') ? last : $"{steps[^2]} {last}");
    }

    /// <summary>A level with its factor.</summary>
    public string NameWithFactor(FactorLevel level) =>
        result.Sweep is null ? SweepLabels.InWords(level) : $"{Key}={SweepLabels.Brief(level)}";

    /// <summary>Names the flagged levels of a line. If they reach one of its ends, that reads <c>at 10% and above</c>
    /// or <c>at 5% and below</c>.</summary>
    private static string NameRange((FactorLevel Level, bool IsNamed)[] line, bool namesFactor)
    {
        Func<FactorLevel, string> name = namesFactor ? InWords : SweepLabels.Brief;
        FactorLevel[] named = [.. line.Where(point => point.IsNamed).Select(point => point.Level)];
        if (named.Length < 2 || !named.All(level => level.IsNumber)) return SweepLabels.Ranges(line, name);
        if (line[^named.Length..].All(point => point.IsNamed)) return $"at {name(named[0])} and above";
        return line[..named.Length].All(point => point.IsNamed) ? $"at {name(named[^1])} and below"
            : SweepLabels.Ranges(line, name);
    }

    /// <summary>A level with its factor, such as <c>3 offline nodes</c> or <c>backup age 2m</c>.</summary>
    private static string InWords(FactorLevel level) => level.ForDisplay switch
    {
        { Nodes: { } nodes, Label: FactorLevel.OfflineShareLabel } => nodes.Text("offline nodes"),
        { Nodes: null, Label: "Offline nodes" } => $"{level.Text} offline {(level.Text is "1" ? "node" : "nodes")}",
        _ => SweepLabels.InWords(level.ForDisplay with { Label = NameFactor(level) }),
    };
}
