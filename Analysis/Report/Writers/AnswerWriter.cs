using System.IO;
using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Metrics;
using FlowSim.Analysis.Result;

namespace FlowSim.Analysis.Report;

/// <summary>Prints a result's answer: its symptoms, a conclusion, a small table or a run's story, and the warnings.
/// </summary>
/// <param name="columns">The terminal's width; null if output is redirected, which gets no bars.</param>
internal sealed class AnswerWriter(TextWriter text, int? columns)
{
    private const string Indent = "  ";

    private readonly int width = StatementWriter.WidthFor(columns);

    /// <summary>The command that tells the story of a run with the gravest finding; null for none.</summary>
    public Func<RunKey, string>? Explain { get; init; }

    /// <summary>Whether the result is one run of an upgrade, and asks only what happens in it.</summary>
    public static bool IsStory(ScenarioResult result) =>
        (result.Subject.IsOfUpgrade() || result.Subject is AnswerSubject.Rollout)
        && result is { Runs: 1, HaltRisk: null, RuleRollouts: null, Scoreboard.Count: 0, Limits.Count: 0 }
        && result.Subject is not AnswerSubject.Impact;

    /// <summary>Writes the answer.</summary>
    /// <param name="played">The run whose story replaces the table, and whose headline tells its symptoms.</param>
    public void Write(ScenarioResult result, Statement statement, PlayedRun? played = null)
    {
        RunStory? story = played?.Story;
        KeyTable? table = story is null || HasOwnMetric(result) ? KeyTable.Of(result, statement) : null;
        ILookup<bool, Diagnostic> isError = statement.Untold.ToLookup(one => one.Severity is FindingSeverity.Error);
        Line(statement.Title);
        foreach (Diagnostic error in isError[true]) Line(error.Line, Tone.Bad);
        AnswerClaim[] symptoms = [.. statement.Of(ClaimRank.Symptom)];
        foreach (string line in story is null || symptoms is [] ? symptoms.Select(StatementWriter.Coded)
            : [story.Headline + string.Concat(symptoms.Select(one => $" [{one.Code}]"))]) Line(line, Tone.Bad, "");
        Line(statement.Conclusion, Tone.Strong, indent: "");
        if (table is not null) KeyTableWriter.Write(text, table, width, hasBars: columns is not null);
        foreach ((string time, string what) in story?.Timeline() ?? []) Line($"{time}  {what}");
        foreach (string line in statement.At(ClaimRank.Detail, ClaimRank.Caveat, ClaimRank.Outline)) Line(line);
        foreach (Diagnostic one in isError[false]
            .Where(one => !one.IsImplied || (one.IsInAnswer && table is { OmitsDivergence: true })))
            Line(one.Line, one.Severity is FindingSeverity.Note ? Tone.Plain : Tone.Bad);
        if (Explain is null) return;
        foreach ((RunKey run, _) in AffectedRuns.Examples([.. statement.Symptoms, .. statement.Untold]).Take(1))
            text.Write($"{Indent}{Explain(run)}\n");
    }

    /// <summary>Whether a primary metric is none of the usual risks, which a story tells.</summary>
    private static bool HasOwnMetric(ScenarioResult result) => result.Subject is AnswerSubject.Risk
        && result.PrimaryMetrics.Except(WindowMetrics.Primary, StringComparer.Ordinal).Any();

    private void Line(string line, Tone tone = Tone.Plain, string indent = Indent) =>
        StatementWriter.WriteLine(text, line, tone, width, indent);
}
