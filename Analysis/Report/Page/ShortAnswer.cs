using System.IO;
using FlowSim.Analysis.Comparison;
using FlowSim.Analysis.Result;

namespace FlowSim.Analysis.Report.Page;

/// <summary>A result in a few lines of a terminal, as the overview of the HTML report lists it: the question, the
/// answer, the key numbers and the problems. An unexpected problem comes before the answer. The drawbacks of a
/// recommended set replace the key numbers.</summary>
public static class ShortAnswer
{
    private const int MostColumns = 120;
    private const string Indent = "  ";

    /// <summary>Up to these many problems have their own line, however slight they are.</summary>
    private const int MostSlightLines = 2;

    /// <summary>Writes it.</summary>
    /// <param name="text">Gets it.</param>
    /// <param name="result">The result.</param>
    /// <param name="statement">Its statement.</param>
    /// <param name="judged">Its runs; null if it has no parameter sets to compare.</param>
    /// <param name="columns">The terminal's width; null if the output goes elsewhere.</param>
    public static void Write(
        TextWriter text, ScenarioResult result, Statement statement, JudgedStudy? judged, int? columns)
    {
        int width = Math.Min(columns ?? MostColumns, MostColumns);
        var triage = Triage.Of(result);
        string[] problems = [.. Problems(triage, statement)];
        Line(statement.Title, Tone.Plain, "");
        foreach (string problem in triage.IsUnexpected ? problems : []) Line(problem, Tone.Bad, Indent);
        Line(statement.Answer, Tone.Strong, Indent);
        foreach (string note in Notes(result, statement)) Line(note, Tone.Plain, Indent);
        Line(Drawbacks(result, statement, width - Indent.Length) ?? KeyNumbers(), Tone.Plain, Indent);
        foreach (string problem in triage.IsUnexpected ? [] : problems) Line(problem, Tone.Bad, Indent);

        string KeyNumbers()
        {
            Overview overview = Overview.Of(result, judged, []);
            return Numbers(overview.Listed ?? overview.Numbers, result.Sets, width - Indent.Length);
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

    /// <summary>What the overview of the HTML report says below the answer.</summary>
    internal static string[] Remarks(ScenarioResult result, Statement statement) =>
        [.. Notes(result, statement).Append(Drawbacks(result, statement, MostColumns)).OfType<string>()];

    /// <summary>What the marks and numbers in an answer refer to, and the sets that it leaves out.</summary>
    private static IEnumerable<string> Notes(ScenarioResult result, Statement statement) =>
        result.Limitations is { } table ? LimitationsText.Legend(table)
        : PageScenario.Footnote(result, statement).Concat(LimitText.RuledOut(new ArmLabels(result).Labelled()));

    private static string? Drawbacks(ScenarioResult result, Statement statement, int width) =>
        statement.Drawbacks.Count == 0 ? null : DrawbackSummary.Of(new ArmLabels(result).Labelled(), width);

    /// <summary>Failures and halts in full, then the labels of all other problems on one line.</summary>
    private static IEnumerable<string> Problems(Triage triage, Statement statement)
    {
        IReadOnlyList<TriageLabel> labels = triage.Labels;
        bool isWhole = triage.IsUnexpected || statement.Failures.Count <= MostSlightLines;
        string[] lines = [.. statement.Failures.Where(line =>
            isWhole || labels.Any(label => label.Severity <= Severity.Halt && Tells(line, label)))];
        return lines.Append(string.Join("; ",
            labels.Where(label => !lines.Any(line => Tells(line, label))).Select(label => label.Text)));

        static bool Tells(string line, TriageLabel label) =>
            label.Text.StartsWith(line.Split("  ")[0], StringComparison.Ordinal);
    }

    /// <summary>As many numbers as fit a line, and at least one. A set or a metric that all have is named once.
    /// </summary>
    private static string Numbers(IReadOnlyList<KeyNumber> numbers, IReadOnlyList<string> sets, int width)
    {
        if (numbers.Count == 0) return "";
        string[][] labels = [.. numbers.Select(number => Array.ConvertAll(number.Label.Split(": "), Lowered))];
        string[] shared = labels[0] is [_, _] ? [.. labels[0].Where(part =>
            labels.All(label => label.Length == 2 && label.Contains(part, StringComparer.Ordinal))).Take(1)] : [];
        // A change without a verdict would read as a finding.
        string[] parts = [.. numbers.Select((number, i) =>
            $"{string.Join(", ", labels[i].Except(shared, StringComparer.Ordinal))} {number.Value}"
            + (number is { Change.Length: > 0, Tone: not Tone.Plain } ? $" ({number.Change})" : ""))];
        string[] lines = [.. Enumerable.Range(1, parts.Length).Select(count =>
            string.Concat(shared.Select(part => $"{part}: ")) + string.Join("; ", parts.Take(count)))];
        return lines.LastOrDefault(line => line.Length <= width, lines[0]);

        // Abbreviations and the names of sets keep their capitals.
        string Lowered(string part) => part is [var first, >= 'a' and <= 'z', ..]
            && !sets.Any(set => set.StartsWith(part.Split(' ')[0], StringComparison.Ordinal))
                ? char.ToLowerInvariant(first) + part[1..]
                : part;
    }
}
