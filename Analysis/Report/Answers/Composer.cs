using FlowSim.Analysis.Result;

namespace FlowSim.Analysis.Report;

/// <summary>Arranges a <see cref="ComposedAnswer"/> into the parts that every format prints, and the further parts that
/// <c>--details</c> adds.</summary>
internal static class Composer
{
    public static AnswerParts PartsOf(ComposedAnswer answer)
    {
        ScenarioResult source = SourceOf(answer), result = new ArmLabels(source).Labelled();
        IEnumerable<LabelledLine> assumptions = answer.ClaimsIn(Section.Assumptions).GroupBy(claim => claim.Label!)
            .Select(row => new LabelledLine(row.Key, string.Join(' ', row.Select(claim => claim.Sentence))));
        Outcomes outcomes = new(result, answer.Findings);
        KeyTable? results = KeyLegend.AddTo(ResultsTable.Build(result, answer, new SetDescriptions(source)));
        IEnumerable<string> errors = answer.Findings.Where(finding => finding.Severity is FindingSeverity.Error)
            .Select(finding => finding.Line);
        return new AnswerParts(answer.Title, [.. errors], answer.Lines,
            Results: ShowsResultsTable(answer, result) ? results : null,
            Problems: new OutcomeTable(outcomes.WithControl()).Build(), [.. assumptions],
            Next: [.. NextSteps.List(result, answer, outcomes)])
        {
            Sets = results?.Sets ?? [],
            Bounds = [.. BoundLines.List(result)],
            ClosingLines = answer.ListLines(Section.Verdict, Section.Outcomes, Section.Reasons),
        };
    }

    public static AnswerDetails DetailsOf(ComposedAnswer answer)
    {
        ScenarioResult result = new ArmLabels(SourceOf(answer)).Labelled();
        IEnumerable<string> values = ShowsResultsTable(answer, result) ? [] : answer.Values.Select(value => value.Text);
        IEnumerable<string> notes = answer.ListSentences(Section.Drawbacks, Section.Notes);
        IEnumerable<SummaryTable> plainTables = answer.Tables.Where(table => table is { Blocks: [], Rows: [_, ..] });
        return new AnswerDetails(
            Sentences: [.. answer.Details.Prepend(answer.SizeText).Concat(values).Where(text => text.Length > 0)],
            Tables: [.. plainTables.Select(table => table with { Notes = [] })],
            Findings: [.. answer.Findings.Select(finding => ProblemScopes.SplitBySet(result, finding))
                .SelectMany(finding => finding.LinesByScope(result))],
            Notes: [.. answer.Tables.SelectMany(table => table.Notes).Union(notes)])
        {
            Blocks = [.. answer.Tables.SelectMany(table => table.Blocks)],
            Caption = answer.Tables.FirstOrDefault(table => table.Blocks is not [])?.Title,
        };
    }

    /// <summary>The result behind an answer, or an empty one if it has none.</summary>
    private static ScenarioResult SourceOf(ComposedAnswer answer) => answer.Source ?? FindingCatalogue.EmptyResult([]);

    /// <summary>Whether the answer has the table Results: for a verdict, or for a single run's timeline. Otherwise only
    /// the details have the values.</summary>
    private static bool ShowsResultsTable(ComposedAnswer answer, ScenarioResult result) =>
        result.AsksVerdict || answer.Context.Story is not null;
}
