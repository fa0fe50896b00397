using FlowSim.Analysis.Metrics;
using FlowSim.Analysis.Result;

namespace FlowSim.Analysis.Report;

/// <summary>The Results of an answer: the values that the scenario asks about, or the timeline of its one run.
/// </summary>
internal static class ResultsTable
{
    /// <summary>Whether the result is one run of an upgrade, and asks only what happens in it.</summary>
    public static bool IsStory(ScenarioResult result) =>
        (result.Subject.IsOfUpgrade() || result.Subject is AnswerSubject.Rollout)
        && result is { Runs: 1, HaltRisk: null, RuleRollouts: null, Scoreboard.Count: 0, Limits.Count: 0 }
        && result.Subject is not AnswerSubject.Impact;

    /// <summary>The table of any kind of result; null if it has no values.</summary>
    /// <param name="result">The result, with the labels of its arms.</param>
    public static KeyTable? Of(ScenarioResult result, Statement statement, SetDescriptions descriptions)
    {
        if (statement.Tables.Count == 0 || result.Sets.Count == 0) return null;
        KeyTable values = result.Subject switch
        {
            _ when statement.Key is { } own => Of(own, descriptions),
            AnswerSubject.Metrics or AnswerSubject.Rollout or AnswerSubject.Tune =>
                new MetricColumns(result, statement).Table(descriptions),
            AnswerSubject.Price => new UpgradeColumns(result, statement).Price(descriptions),
            var subject when subject.IsOfUpgrade() => new UpgradeColumns(result, statement).Table(descriptions),
            _ => Of(statement.Tables[0], descriptions),
        };
        if (statement.Context.Story is not { } story) return values;
        IEnumerable<KeyColumn> metrics = HasOwnMetric(result) ? values.Columns.Where(one => one.Group is "") : [];
        return Timeline(story, metrics, new PhaseColumns(result));
    }

    /// <summary>Whether a primary metric is none of the usual risks, which a story tells.</summary>
    private static bool HasOwnMetric(ScenarioResult result) => result.Subject is AnswerSubject.Risk
        && result.PrimaryMetrics.Except(WindowMetrics.Primary, StringComparer.Ordinal).Any();

    private static KeyTable Timeline(RunStory story, IEnumerable<KeyColumn> values, PhaseColumns phases)
    {
        (string Time, string Text)[] events =
        [
            .. story.Timeline(),
            .. values.Select(column => ("in all", $"{Digits.Capitalized(column.Heading)}: {column.Cells[0].Text}")),
            .. phases.Sentence is { } latency ? [("in all", latency)] : ((string, string)[])[],
        ];
        return new KeyTable("one run", [.. events.Select(one => new KeyRow(one.Time))],
            [new KeyColumn("", [.. events.Select(one => new KeyCell(one.Text))]) { IsText = true }],
            [.. phases.Notes.Prepend(story.TimeNote).OfType<string>()]);
    }

    private static KeyTable Of(SummaryTable table, SetDescriptions descriptions)
    {
        IEnumerable<KeyColumn> columns = table.Header.Select((heading, column) =>
            new KeyColumn(heading, [.. table.Cells.Select(row => new KeyCell(row[column]))])
            { IsLabel = column < table.LabelColumns });
        return new KeyTable(Digits.InLowerCase(table.Title), [.. table.Rows.Select(row => new KeyRow(row[0]))],
            [.. columns.Skip(1)], descriptions.Noted([table])[0].Notes)
        { Corner = table.Header[0] };
    }
}
