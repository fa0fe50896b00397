using System.IO;
using FlowSim.Analysis.Comparison;
using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Result;
using static FlowSim.Analysis.Report.DivergenceText;

namespace FlowSim.Analysis.Report;

/// <summary>Prints a result's answer: a sentence, a small table or a run's story, and the warnings.</summary>
/// <param name="columns">The terminal's width; null if output is redirected, which gets no bars.</param>
internal sealed class AnswerWriter(TextWriter text, int? columns)
{
    private const int StoryLines = 4;
    private const string Indent = "  ";

    private readonly int width = StatementWriter.WidthFor(columns);

    /// <summary>The command that tells a run's story, which follows the run's warnings; null for none.</summary>
    public Func<RunKey, string>? Explain { get; init; }

    /// <summary>Whether the result is one run of an upgrade, and asks only what happens in it.</summary>
    public static bool IsStory(ScenarioResult result) => ResultText.AsksForDivergence(result)
        && result is { Runs: 1, HaltRisk: null, RuleRollouts: null, Scoreboard.Count: 0, Limits.Count: 0 }
        && !ImpactText.Leads(result.Divergence!);

    /// <summary>Writes the answer.</summary>
    /// <param name="played">The run whose story replaces the table and, if it went wrong, the sentence.</param>
    public void Write(ScenarioResult result, Statement statement, PlayedRun? played = null)
    {
        var screen = FirstScreen.Of(statement.Diagnostics);
        RunStory? story = played?.Story;
        KeyTable? table = story is null ? KeyTable.Of(result, statement) : null;
        Line(statement.Title);
        foreach (Diagnostic error in screen.Errors) Line(error.Line, Tone.Bad);
        StatementWriter.WriteLine(text, story is null || Symptoms.Label(played!.Run) is null ? statement.Answer
            : story.Headline + (played.IsInFlowGo ? "" : ArmLabels.NotInFlowGo), Tone.Strong, width, "");
        string[] counted = [.. table?.Columns.Select(column => column.Code).OfType<string>() ?? []];
        // A grave warning matters more than the values of a single set.
        bool warnsFirst = table?.Rows.Count == 1 && screen.First.Any(IsGrave);
        if (warnsFirst) Warn(screen, counted, _ => null);
        if (table is not null) KeyTableWriter.Write(text, table, width, hasBars: columns is not null);
        foreach (string line in story?.Gist(StoryLines, width) ?? []) text.Write($"{line}\n");
        foreach (Diagnostic note in screen.Rest.Where(one => table is { OmitsDivergence: true }
            && one is { IsInAnswer: true, Concern: Concern.Divergence })) Line(note.Line, Tone.Bad);
        foreach (string remark in story is null ? Remarks(result, statement)
            : ExpectationText.Tally(result).Append(Premise(result))) Line(remark);
        if (!warnsFirst) Warn(screen, counted, Mention);

        // Beside a story or a table of harms, other warnings about runs need only their codes and counts.
        string? Mention(Diagnostic one) =>
            story is not null ? (one.Uncounted is not null || IsGrave(one) ? $"[{one.Code}]" : null)
            : counted.Contains(one.Code, StringComparer.Ordinal) ? (IsGrave(one) ? null : $"[{one.Code}]")
            : counted.Length > 0 && one is { Uncounted: not null, Severity: FindingSeverity.Warning, Fails: false }
                ? $"[{one.Code}] ({new FindingText(result, one.Occurrences, isShort: true).Shares()})"
                : null;
    }

    private static bool IsGrave(Diagnostic warning) => warning.Severity is FindingSeverity.Critical;

    private static string Premise(ScenarioResult result) =>
        result.Premise ?? (result.Divergence?.Assumptions is [var only] ? only : "");

    private IEnumerable<string> Remarks(ScenarioResult result, Statement statement) =>
    [
        .. statement.Details.Except(statement.Minor, StringComparer.Ordinal), .. statement.Caveats,
        Premise(result),
        statement.Drawbacks.Count == 0 ? ""
            : DrawbackSummary.BesideTable(new ArmLabels(result).Labelled(), width) ?? "",
    ];

    /// <summary>Writes the leading warnings, and the codes of the others. Each run's command follows the warnings that
    /// it explains.</summary>
    /// <param name="counted">The codes whose runs the table counts.</param>
    /// <param name="mention">A warning in a few words; null if it needs its sentence.</param>
    private void Warn(FirstScreen screen, string[] counted, Func<Diagnostic, string?> mention)
    {
        (RunKey Run, Diagnostic[] Of)[] examples = Explain is null ? []
            : [.. AffectedRuns.Examples([.. screen.Errors, .. screen.First, .. screen.Rest])];
        foreach (IGrouping<int, Diagnostic> same in screen.Errors.Concat(screen.First).Concat(screen.Rest)
            .GroupBy(one => Array.FindIndex(examples, example => example.Of.Contains(one))))
        {
            Diagnostic[] untold = [.. same.Except(screen.Errors).Where(one => !one.IsInAnswer)];
            Diagnostic[] whole = [.. untold.Where(one => mention(one) is null)];
            foreach (Diagnostic one in whole.Intersect(screen.First))
            {
                string? rest = counted.Contains(one.Code, StringComparer.Ordinal) ? one.Uncounted : null;
                Line((one with { Text = rest ?? one.Text }).Line, Tone.Bad);
            }

            if (whole.Length < untold.Length)
                Line($"Warning: {string.Join(", ", untold.Select(mention).OfType<string>())}", Tone.Bad);
            if (whole.Intersect(screen.Rest).Select(one => one.Code).ToArray() is [_, ..] codes)
                Line($"--details shows {Count(codes.Length, "more finding")}: {string.Join(", ", codes)}.");
            if (same.Key < 0) continue;
            if (untold.Length == 0) Line($"Story of a run ({string.Join(", ", same.Select(one => one.Code))}):");
            text.Write($"{Indent}{Explain!(examples[same.Key].Run)}\n");
        }
    }

    private void Line(string line, Tone tone = Tone.Plain) =>
        StatementWriter.WriteLine(text, line, tone, width, Indent);
}
