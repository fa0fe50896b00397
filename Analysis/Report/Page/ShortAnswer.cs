using System.IO;
using FlowSim.Analysis.Comparison;
using FlowSim.Analysis.Result;

namespace FlowSim.Analysis.Report.Page;

/// <summary>
/// Prints a result in a few terminal lines: the question, the report's conclusion, the first warnings and the key
/// numbers. The drawbacks of a recommended set replace the key numbers.
/// </summary>
public static class ShortAnswer
{
    private const int MostColumns = 120;
    private const string Indent = "  ";

    /// <param name="judged">The compared runs; null without parameter sets.</param>
    /// <param name="columns">The terminal's width; null if output is redirected.</param>
    public static void Write(
        TextWriter text, ScenarioResult result, Statement statement, JudgedStudy? judged, int? columns)
    {
        int width = Math.Min(columns ?? MostColumns, MostColumns);
        var screen = FirstScreen.Of(statement.Diagnostics);
        Line(statement.Title, Tone.Plain, "");
        foreach (Diagnostic error in screen.Errors) Line(error.Line, Tone.Bad, Indent);
        Line(statement.Answer, Tone.Strong, Indent);
        foreach (Diagnostic warning in screen.First) Line(warning.Line, Tone.Bad, Indent);
        Line(Counted([.. screen.Rest.Where(one => !one.IsInAnswer)]), Tone.Plain, Indent);
        foreach (string note in Notes(result, statement)) Line(note, Tone.Plain, Indent);
        Line(Drawbacks(result, statement, width - Indent.Length) ?? KeyNumbers(), Tone.Plain, Indent);

        string KeyNumbers()
        {
            Overview overview = Overview.Of(result, judged, []);
            return Numbers(overview.Listed ?? overview.Numbers, width - Indent.Length);
        }

        void Line(string line, Tone tone, string indent)
        {
            foreach (string part in line.Length == 0 ? [] : StatementWriter.Wrapped(indent + line, width, Indent))
            {
                StatementWriter.Write(text, part, tone);
                text.Write("\n");
            }
        }
    }

    /// <summary>The notes below the report's conclusion in the HTML report's overview.</summary>
    internal static string[] Remarks(ScenarioResult result, Statement statement) =>
        [.. Notes(result, statement).Append(Drawbacks(result, statement, MostColumns)).OfType<string>()];

    /// <summary>
    /// Notes on the report's conclusion: a legend, excluded sets and, with several seeds, the study input that most
    /// affects the estimated divergence.
    /// </summary>
    private static IEnumerable<string> Notes(ScenarioResult result, Statement statement) =>
        result.Limitations is { } table ? LimitationsText.Legend(table)
        : LimitText.OthersOf(
                new ArmLabels(result).Marked() ?? new ArmLabels(result).Labelled(), statement.Changes is null)
            .Concat(statement.Changes ?? [])
            .Concat(result.Seeds > 1 ? EstimateText.Deciding(new ArmLabels(result).Labelled()) : [])
            .Concat(JoinerText.Lines(result.Joiners?.Where(JoinerText.IsFarOff) ?? []));

    private static string? Drawbacks(ScenarioResult result, Statement statement, int width) =>
        statement.Drawbacks.Count == 0 ? null : DrawbackSummary.Of(new ArmLabels(result).Labelled(), width);

    private static string Counted(Diagnostic[] rest) => rest.Length == 0 ? ""
        : $"--details shows {DivergenceText.Count(rest.Length, "more finding")}: "
            + $"{string.Join(", ", rest.Select(one => one.Code))}.";

    /// <summary>As many key numbers as fit a line (at least one). A set or metric that all share is named once.
    /// </summary>
    private static string Numbers(IReadOnlyList<KeyNumber> numbers, int width)
    {
        // Counts that are all zero only repeat the conclusion.
        if (numbers.All(number => number.Value.StartsWith("0 of ", StringComparison.Ordinal))) return "";
        IReadOnlyList<string>[] labels =
            [.. numbers.Select(number => number.Parts ?? [char.ToLowerInvariant(number.Label[0]) + number.Label[1..]])];
        string[] shared = labels[0] is [_, _] ? [.. labels[0].Where(part =>
            labels.All(label => label.Count == 2 && label.Contains(part, StringComparer.Ordinal))).Take(1)] : [];
        // Omit differences without a verdict, since readers would take them as significant.
        string[] parts = [.. numbers.Select((number, i) =>
            $"{string.Join(", ", labels[i].Except(shared, StringComparer.Ordinal))} {number.Value}"
            + (number is { Change.Length: > 0, Tone: not Tone.Plain } ? $" ({number.Change})" : ""))];
        string[] lines = [.. Enumerable.Range(1, parts.Length).Select(count =>
            string.Concat(shared.Select(part => $"{part}: ")) + string.Join("; ", parts.Take(count)))];
        return lines.LastOrDefault(line => line.Length <= width, lines[0]);
    }
}
