using FlowSim.Analysis.Result;

namespace FlowSim.Analysis.Report.Html;

/// <summary>The runs behind a table's column, for a chart over time.</summary>
/// <param name="Line">The column's line, still without points.</param>
internal sealed record ColumnRuns(ScopedRuns Sample, TimeLine Line)
{
    /// <summary>The runs of one chart's columns. A set that overrides its condition was not tested, and is left out.
    /// </summary>
    public static ColumnRuns[] List(ScenarioResult result, Table table, Column[] columns) =>
    [
        .. from column in columns
           let sample = FindSample(result, column)
           where sample is not null
           select new ColumnRuns(sample, StartLine(table, column, columns)),
    ];

    /// <summary>A column's runs; null if it has none of its own.</summary>
    public static ScopedRuns? FindSample(ScenarioResult result, Column column)
    {
        if (column.IsControl) return result.Control!.Sample;
        if (result.OverridesCondition(column.Set, column.Condition)) return null;
        return result.SamplesOf(column.Set)
            .FirstOrDefault(sample => (sample.Scope.Condition ?? result.Conditions[0]) == column.Condition);
    }

    /// <summary>A line without points, labelled with its column's heading and any harm that the others lack.</summary>
    public static TimeLine StartLine(Table table, Column column, Column[] all) =>
        new(TableCharts.NameOf(column), Pen.OfSet(Series.Of(table, column)), Points: [])
        {
            Label = Array.FindAll([TableCharts.NameOf(column), ColumnHarm.DescribeOwn(table, column, all)],
                row => row is not ""),
        };
}
