using FlowSim.Analysis.Result;

namespace FlowSim.Analysis.Report;

/// <summary>Arranges the claims of a statement into the parts of an answer, and its details.</summary>
internal static class Composer
{
    public static AnswerParts PartsOf(ComposedAnswer answer)
    {
        ScenarioResult source = answer.Source ?? FindingCatalogue.Frame([]);
        ScenarioResult result = new ArmLabels(source).Labelled();
        IEnumerable<LabelledLine> assumptions = answer.In(Section.Assumptions).GroupBy(claim => claim.Label!)
            .Select(row => new LabelledLine(row.Key, string.Join(' ', row.Select(claim => claim.Sentence))));
        Outcomes outcomes = new(result, answer.Diagnostics);
        KeyTable? results = KeyLegend.AddedTo(ResultsTable.Build(result, answer, new SetDescriptions(source)));
        return new AnswerParts(answer.Title,
            [.. answer.Diagnostics.Where(finding => finding.Severity is FindingSeverity.Error)
                .Select(finding => finding.Line)],
            answer.Lines, HasResults(answer, result) ? results : null,
            new OutcomeTable(outcomes.WithControl()).Table(), [.. assumptions],
            [.. NextSteps.List(result, answer, outcomes)])
        {
            Sets = results?.Sets ?? [],
            Bounds = [.. BoundLines.List(result)],
            Decision = answer.ListLines(Section.Verdict, Section.Outcomes, Section.Reasons),
        };
    }

    public static AnswerDetails DetailsOf(ComposedAnswer answer)
    {
        ScenarioResult result = new ArmLabels(answer.Source ?? FindingCatalogue.Frame([])).Labelled();
        IEnumerable<string> values = HasResults(answer, result) ? [] : answer.Values.Select(value => value.Text);
        IEnumerable<string> notes = answer.ListSentences(Section.Drawbacks, Section.Notes);
        return new AnswerDetails(
            [.. answer.Details.Prepend(answer.Size).Concat(values).Where(text => text.Length > 0)],
            [.. answer.Tables.Where(table => table is { Blocks: [], Rows: [_, ..] })
                .Select(table => table with { Notes = [] })],
            [.. answer.Diagnostics.SelectMany(finding => ProblemScopes.BySet(result, finding).LinesByScope(result))],
            [.. answer.Tables.SelectMany(table => table.Notes).Union(notes)])
        {
            Blocks = [.. answer.Tables.SelectMany(table => table.Blocks)],
            Caption = answer.Tables.FirstOrDefault(table => table.Blocks is not [])?.Title,
        };
    }

    /// <summary>Without a verdict, only the details have Results. A single run keeps its timeline.</summary>
    private static bool HasResults(ComposedAnswer answer, ScenarioResult result) =>
        result.AsksVerdict || answer.Context.Story is not null;
}
