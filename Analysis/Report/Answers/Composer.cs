using FlowSim.Analysis.Result;

namespace FlowSim.Analysis.Report;

/// <summary>Arranges a <see cref="ComposedAnswer"/> into the parts that every format prints, and the further parts that
/// <c>--details</c> adds.</summary>
internal static class Composer
{
    /// <summary>The parts before they are cut to a screen.</summary>
    public static AnswerParts PartsOf(ComposedAnswer answer)
    {
        ScenarioResult source = SourceOf(answer), result = new ArmLabels(source).Labelled();
        Outcomes outcomes = new(result, answer.Findings), withControl = outcomes.WithControl();
        IEnumerable<string> errors = answer.Findings.Where(finding => finding.Severity is FindingSeverity.Error)
            .Select(finding => finding.Line);
        Table? table = AnswerTable.Build(source, result, withControl);
        if (table is not null && source.Curve is { SeeksThresholds: true } curve)
            table = new ThresholdTable(source, curve, table).Build();
        return new AnswerParts(answer.Title, [.. errors], answer.Lines, table,
            AssumedText.Summarize(result), Next: [new("Next", NextSteps.Command(result, answer))])
        {
            Warnings = [.. outcomes.All.Where(finding => IsAboutStudy(finding) && !IsInAnswer(finding, result))
                .OrderBy(finding => finding.Severity).Select(finding => $"{finding.SeverityLabel}: {finding.Text}")],
            Absent = new AbsenceLine(withControl).Describe(),
            ClosingLines = answer.ListLines(Section.Verdict, Section.Outcomes, Section.Reasons),
        };
    }

    public static AnswerDetails DetailsOf(ComposedAnswer answer)
    {
        ScenarioResult source = SourceOf(answer), result = new ArmLabels(source).Labelled();
        Outcomes outcomes = new(result, answer.Findings);
        Table? table = answer.OmitsTables ? null : AnswerTable.Build(source, result, outcomes.WithControl());
        SummaryTable[] tables = [.. answer.Tables.Where(own => own.Rows.Count > 0 && !answer.OmitsTables)];
        RunStory? story = answer.Context.Story;
        IEnumerable<string?> sentences =
            [answer.SizeText, .. answer.Details, .. answer.Values.Select(value => value.Text), story?.TimeNote];
        IEnumerable<string> findings = answer.Findings.Select(finding => ProblemScopes.SplitBySet(result, finding))
            .SelectMany(finding => finding.HasRunCounts ? finding.LinesByScope(result) : [finding.Line]);
        IEnumerable<string> notes =
        [
            .. new SetDescriptions(source).ListLines(),
            .. table is null ? [] : TableNotesText.List(result, table, outcomes),
            .. tables.SelectMany(own => own.Notes), .. answer.ListSentences(Section.Drawbacks, Section.Notes),
            .. AssumedText.Details(result), .. NextSteps.Hints(result, answer),
        ];
        return new AnswerDetails([.. sentences.OfType<string>().Where(text => text is not "")],
            [.. tables.Select(own => own with { Notes = [] })],
            [.. BoundLines.List(result).Select(bound => bound.InOneText), .. findings], [.. notes.Distinct()])
        {
            Table = table,
            Timeline = story is null ? [] : ScreenFit.ListEvents(story, story.MainEvents.Count),
        };
    }

    /// <summary>Whether a finding is no error, and has no row, as runs, bounds and reversed verdicts have.</summary>
    private static bool IsAboutStudy(FindingGroup finding) => finding is
    {
        HasRunCounts: false, Severity: not FindingSeverity.Error,
        Code: not ("" or FindingCatalogue.MissedExpectation or "limit" or "not-robust"),
    };

    /// <summary>If all sets have the same runs, the Answer opens with that.</summary>
    private static bool IsInAnswer(FindingGroup finding, ScenarioResult result) => finding.IsInAnswer
        || (result.Unchanged.NoSetDiffers
            && finding.Occurrences.All(found => found.UnchangedInput?.Kind is VariedKind.Set));

    /// <summary>The result behind an answer, or an empty one if it has none.</summary>
    private static ScenarioResult SourceOf(ComposedAnswer answer) => answer.Source ?? FindingCatalogue.EmptyResult([]);
}
