using FlowSim.Analysis.Result;

namespace FlowSim.Analysis.Report;

/// <summary>Words what an answer rests on, but its file does not say.</summary>
internal static class AssumedText
{
    private const string Label = "Assumed", Indent = "  ";
    private const int MaxLines = 3;

    /// <summary>Each assumption as a clause, labelled with the key that changes it. The most decisive come first.
    /// </summary>
    public static LabelledLine[] List(ScenarioResult result) =>
        [.. ListShortcuts(result), .. result.AssumedValues.Where(value => !value.IsWritten)
            .Select(value => new LabelledLine(value.Key, value.Clause))];

    /// <summary>As many assumptions as fit their lines, and the number of the others; nothing if there are none.
    /// </summary>
    public static LabelledLine[] Summarize(ScenarioResult result)
    {
        string[] clauses = [.. List(result).Select(line => line.Text)];
        return [.. Enumerable.Range(1, clauses.Length).Reverse().Select(LineOf).Where(Fits).Take(1)];

        LabelledLine LineOf(int shown) => new(Label, string.Join("; ", clauses[..shown])
            + (shown < clauses.Length ? FormattableString.Invariant($"; {clauses.Length - shown} more in --details.")
                : "."));

        static bool Fits(LabelledLine line) =>
            TerminalLines.Wrapped(line.InOneText, TerminalLines.WidthFor(null), Indent).Count() <= MaxLines;
    }

    /// <summary>Every assumption and every written value that can decide the answer, each with its key.</summary>
    public static IEnumerable<string> Details(ScenarioResult result) =>
    [
        .. List(result).Select(line => $"{Label}: {line.Text} ({line.Label})."),
        .. result.AssumedValues.Where(value => value.IsWritten)
            .Select(value => $"As written: {value.Clause} ({value.Key})."),
    ];

    /// <summary>What the runs leave out or scale. A value would mislead without these, whoever chose them.</summary>
    private static IEnumerable<LabelledLine> ListShortcuts(ScenarioResult result)
    {
        if (CompressionText.Assumption(result) is { } compression)
            yield return new(result.IsUpgradeStudy ? "upgrade-study.time-compression" : "compressed", compression);
        if (result.IsScaledDown) yield return new("nodes", "a scaled-down network acts like the full one");
        if (result.IsConsensusOnly) yield return new("pipeline", "only consensus is simulated");
        if (result.DependsOnCapacity) yield return new("processing", "the model's processing times set the capacity");
    }
}
