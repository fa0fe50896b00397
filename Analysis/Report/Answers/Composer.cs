using FlowSim.Analysis.Result;

namespace FlowSim.Analysis.Report;

/// <summary>Arranges the claims of a statement into the parts of an answer, and its details.</summary>
internal static class Composer
{
    public static AnswerParts PartsOf(ComposedAnswer statement)
    {
        ScenarioResult source = statement.Source ?? FindingCatalogue.Frame([]);
        ScenarioResult result = new ArmLabels(source).Labelled();
        IEnumerable<LabelledLine> assumptions = statement.In(Section.Assumptions).GroupBy(claim => claim.Label!)
            .Select(row => new LabelledLine(row.Key, string.Join(' ', row.Select(claim => claim.Sentence))));
        Outcomes outcomes = new(result, statement.Diagnostics);
        KeyTable? results = KeyLegend.AddedTo(ResultsTable.Build(result, statement, new SetDescriptions(source)));
        return new AnswerParts(statement.Title,
            [.. statement.Diagnostics.Where(one => one.Severity is FindingSeverity.Error).Select(one => one.Line)],
            statement.Lines, HasResults(statement, result) ? results : null,
            new OutcomeTable(outcomes.WithControl()).Table(), [.. assumptions],
            [.. NextSteps.List(result, statement, outcomes)])
        {
            Sets = results?.Sets ?? [],
            Bounds = [.. BoundLines.List(result)],
            Decision = statement.ListLines(Section.Verdict, Section.Outcomes, Section.Reasons),
        };
    }

    public static AnswerDetails DetailsOf(ComposedAnswer statement)
    {
        ScenarioResult result = new ArmLabels(statement.Source ?? FindingCatalogue.Frame([])).Labelled();
        IEnumerable<string> values = HasResults(statement, result) ? [] : statement.Values.Select(one => one.Text);
        IEnumerable<string> notes = statement.ListSentences(Section.Drawbacks, Section.Notes);
        return new AnswerDetails(
            [.. statement.Details.Prepend(statement.Size).Concat(values).Where(text => text.Length > 0)],
            [.. statement.Tables.Where(table => table is { Blocks: [], Rows: [_, ..] })
                .Select(table => table with { Notes = [] })],
            [.. statement.Diagnostics.SelectMany(one => ProblemScopes.BySet(result, one).LinesByScope(result))],
            [.. statement.Tables.SelectMany(table => table.Notes).Union(notes)])
        {
            Blocks = [.. statement.Tables.SelectMany(table => table.Blocks)],
            Caption = statement.Tables.FirstOrDefault(table => table.Blocks is not [])?.Title,
        };
    }

    /// <summary>Without a verdict, only the details have Results. A single run keeps its timeline.</summary>
    private static bool HasResults(ComposedAnswer statement, ScenarioResult result) =>
        result.AsksVerdict || statement.Context.Story is not null;
}
