using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Metrics;
using FlowSim.Analysis.Result;

namespace FlowSim.Analysis.Report;

/// <summary>Builds the table Results of an answer: the values that the scenario asks about, or the timeline of its one
/// run.</summary>
internal static class ResultsTable
{
    /// <summary>The table of any kind of result; null if it has no values.</summary>
    /// <param name="result">The result, with the labels of its arms.</param>
    public static KeyTable? Build(ScenarioResult result, ComposedAnswer answer, SetDescriptions descriptions)
    {
        if (answer.Tables.Count == 0 || result.Sets.Count == 0) return null;
        KeyTable values = BuildValues(result, answer, descriptions);
        if (answer.Context.Story is not { } story)
            return values with { Sentences = [.. values.Sentences, .. answer.Values.Select(row => row.Text)] };

        IEnumerable<ResultBlock> metrics = values.Blocks
            .Where(block => HasNonDefaultMetric(result) && !RunPeriods.IsMetricByPeriod(block.Rows[0].Key!.Metric));
        return BuildTimeline(story, metrics, answer.Values);
    }

    private static KeyTable BuildValues(ScenarioResult result, ComposedAnswer answer, SetDescriptions descriptions)
    {
        if (answer.KeyTable is { } table) return ToKeyTable(table, descriptions);
        bool hasBlocks = result.Subject is AnswerSubject.Tune || LatencySubject.DescribesSets(result);
        return hasBlocks ? ResultBlocks.Results(result, descriptions) : ToKeyTable(answer.Tables[0], descriptions);
    }

    /// <summary>Whether a primary metric is not one of the default risks, which the story already covers.</summary>
    private static bool HasNonDefaultMetric(ScenarioResult result) => result.Subject is AnswerSubject.Risk
        && result.PrimaryMetrics.Except(WindowMetrics.Primary).Any();

    private static KeyTable BuildTimeline(RunStory story, IEnumerable<ResultBlock> values, IEnumerable<RichText> totals)
    {
        (string Time, string Text)[] events =
        [
            .. story.Timeline(),
            .. values.Select(block => ("in all", $"{block.Title}: {block.Rows[0].Value}")),
            .. totals.Select(total => ("in all", total.Text)),
        ];
        KeyColumn texts = new("", [.. events.Select(entry => new KeyCell(entry.Text))]) { IsText = true };
        return new KeyTable("one run", [.. events.Select(entry => new KeyRow(entry.Time))], [texts],
            story.TimeNote is { } note ? [note] : []);
    }

    /// <summary>Turns a table of rows into one of columns. Its first column becomes the rows' labels.</summary>
    private static KeyTable ToKeyTable(SummaryTable table, SetDescriptions descriptions)
    {
        IEnumerable<KeyColumn> columns = table.Header.Select((heading, column) =>
            new KeyColumn(heading, [.. CellsIn(column)]) { IsLabel = column < table.LabelColumns });
        IEnumerable<KeyRow> rows =
            table.Rows.Select((row, i) => new KeyRow(row[0]) { Group = table.Groups.ElementAtOrDefault(i) ?? "" });
        return new KeyTable(MetricFormatter.InLowerCase(table.Title), [.. rows],
            [.. columns.Skip(1)], [.. table.Notes.Skip(table.SetNoteCount)])
        { Corner = table.Header[0], Sets = [.. descriptions.NamedIn([table])] };

        IEnumerable<KeyCell> CellsIn(int column) => table.Cells.Select((row, i) =>
            new KeyCell(row[column]) { Key = table.Keys.ElementAtOrDefault(i)?[column] });
    }
}
