using FlowSim.Analysis.Comparison;
using FlowSim.Analysis.Metrics;
using FlowSim.Analysis.Result;

namespace FlowSim.Analysis.Report.Html;

/// <summary>Chooses a study's charts, for the HTML report and for the figures.</summary>
/// <param name="table">The study's whole table.</param>
/// <param name="schedules">The runs' schedule errors; null unless the study is about the schedule.</param>
internal sealed class StudyCharts(ScenarioResult result, Table table, Overlay? schedules = null)
{
    /// <summary>The most rows of the table that get a chart on one page.</summary>
    private const int MaxCharts = 6;

    /// <summary>With more columns, a line for each is no longer a picture.</summary>
    private const int MaxColumns = 40;

    /// <summary>The most runs drawn as dots; more would hide the estimate.</summary>
    private const int MaxDots = 200;

    public Table Table => table;

    /// <summary>The cells of a map, which also have the medians of its metric; null for other studies.</summary>
    public MapStudy? Map { get; init; }

    /// <summary>The columns that fit the screen; null for all.</summary>
    public IReadOnlyList<Column>? ScreenColumns { get; init; }

    public TableCharts Drawing => field ??= new(table) { ListRuns = ListRuns };

    /// <summary>The rows that the file asks for, or else those that differ or show harm.</summary>
    public Row[] AskedRows => field ??=
        table.Rows.Where(row => row.Kind is RowKind.MissedBound or RowKind.Asked or RowKind.MetBound).ToArray()
            is [_, ..] asked ? asked : [.. TellingRows.Take(MaxCharts)];

    /// <summary>The screen's rows that have something to draw. Those in which only the intervals differ from 0 come
    /// last. If the file names no metric and nothing happened, the first row of the details stands in.</summary>
    public Row[] TellingRows
    {
        get
        {
            if (field is not null) return field;
            IEnumerable<Row> rows = table.Rows.Where(row => row.Kind is not RowKind.Detail);
            if (!result.NamesMetric && rows.All(HasOnlyZeros))
                rows = rows.Concat(table.Rows.Where(row => !HasOnlyZeros(row)).Take(1));
            return field = [.. rows.Where(row => !new RowMarks(table, row).IsEmpty).OrderBy(HasOnlyZeros)];

            bool HasOnlyZeros(Row row) => new RowMarks(table, row).HasOnlyZeros;
        }
    }

    public TimeCharts? Schedule =>
        schedules is null ? null : field ??= new SchedulePicture(result, table, schedules).BuildCharts();

    public TimeCharts? SealingLag => field ??= LagChart.Build(result, table);

    public TimeCharts? Latency => field ??= ChangeChart.Build(result, table);

    public Budget? Stages => StageChart.All(result) is [_, ..] charts ? new Budget(charts) : null;

    /// <summary>The first primary metric against each other one.</summary>
    public TradeOff[] TradeOffs => RowsOf(result.RankingMetricsAsWritten) is [var first, .. var others]
        ? [.. others.Select(row => Drawing.DrawTradeOff(first, row)).OfType<TradeOff>()]
        : [];

    /// <summary>The heat map of a map, or of a grid's criteria; null for other studies.</summary>
    public Heatmap? Heatmap => (result.Subject, AskedRows) switch
    {
        (AnswerSubject.Map, [var shares, ..]) =>
            Drawing.DrawHeatmap(shares, ListMedians(), MapText.MinShareToHold),
        (AnswerSubject.Scores, var rows) =>
            Drawing.DrawHeatmap("The criteria of each strategy", Array.FindAll(rows, row => row.Kind is RowKind.Asked)),
        _ => null,
    };

    /// <summary>The estimated halt risk and downtime against the share of chunks that a release changes.</summary>
    public Curves[] HaltRisk => HaltRiskSweep.Tabulate(result) is { } byShare
        ? [.. byShare.Rows.Select(new TableCharts(byShare).DrawCurves).OfType<Curves>()]
        : [];

    /// <summary>The table's rows of some metrics, in the order of those.</summary>
    public Row[] RowsOf(IEnumerable<string> metrics) =>
        [.. metrics.SelectMany(metric => table.Rows.Where(row => IsOf(row, metric)).Take(1)).Distinct()];

    public Curves[] DrawCurves(IEnumerable<Row> rows) =>
        result.IsMapOrGrid ? [] : [.. rows.Select(Drawing.DrawCurves).OfType<Curves>().Take(MaxCharts)];

    /// <summary>The pages of the Charts tab: over time, by set, and the study's own. None is empty.</summary>
    public IEnumerable<ChartPage> ListPages()
    {
        (string Title, IEnumerable<Chart?> Charts)[] pages =
            [("Over time", [Schedule, SealingLag, Latency]), ("By set", DrawBySet()), DrawOwn()];
        return pages.Select(page => new ChartPage(page.Title, [.. page.Charts.OfType<Chart>()]))
            .Where(page => page.Charts is not []);
    }

    private IEnumerable<Chart?> DrawBySet() => table.Columns.Count > MaxColumns ? [] :
    [
        .. TellingRows.Take(MaxCharts).Select(row => Drawing.DrawIntervals([row])),
        Drawing.DrawIntervals(AskedRows.Take(2), isOfChanges: true),
    ];

    /// <summary>The charts that only some kinds of study have, under the name of the first kind that applies.</summary>
    private (string Title, IEnumerable<Chart?> Charts) DrawOwn()
    {
        bool isTradeOff = result.Decision?.Outcome is DecisionOutcome.TradeOff;
        (string Title, Chart?[] Charts)[] kinds =
        [
            ("Map", [Heatmap]),
            ("Sweep", DrawCurves(TellingRows)),
            ("Trade-off", isTradeOff ? TradeOffs : []),
            ("Risk", [ChanceSliders.Of(result), .. HaltRisk, result.RareCause is null ? RiskChart.Of(result) : null]),
            ("Stages", [StageBudget.IsRequested(result) ? Stages : null]),
        ];
        return (kinds.FirstOrDefault(kind => kind.Charts.Any(chart => chart is not null)).Title ?? "",
            kinds.SelectMany(kind => kind.Charts));
    }

    /// <summary>The medians of a map's metric, which say by how much a cell meets or misses its outcome.</summary>
    private Row? ListMedians()
    {
        if (Map is not { Outcome.Metric: var metric }) return null;
        var medians = Map.Cells.Zip(result.Sets).ToDictionary(cell => cell.Second, cell => cell.First.Median);
        return new Row(metric.Name, "The median", RowKind.Detail,
        [
            .. table.Columns.Select(column => medians.GetValueOrDefault(column.Set) is { } median
                ? new Cell(MetricFormatter.FormatAlone(median, metric)) : new Cell("")),
        ]);
    }

    /// <summary>Whether a row shows a metric. A study may give its share of diverged nodes as their number.</summary>
    private bool IsOf(Row row, string metric) =>
        row.Code == metric || row.Code == ExposureValues.ForDisplay(result, metric);

    /// <summary>The runs behind a cell that is a metric's own estimate; none for a rate, or if there are too many.
    /// </summary>
    private IEnumerable<double> ListRuns(Row row, int index)
    {
        Column column = table.Columns[index];
        ControlResult? control = column.IsControl ? result.Control!.WithEstimatesLike(result.Estimates) : null;
        MetricEstimate? estimate = control is null ? result.Find(row.Code, column.Set, column.Condition)
            : control.Estimates.FirstOrDefault(candidate => candidate.Metric == row.Code);
        // A derived cell, such as an absolute value or a count of runs, is not on the scale of the runs' values.
        if (estimate?.Estimate is not { } own || own.Value != row.Cells[index].Value?.Value) return [];
        if (MetricCatalogue.Named(row.Code).IsWindowMetric) return [];
        double[] values = [.. (control?.Sample.Runs ?? result.RunsOf(column.Set, column.Condition))
            .Where(run => EndlessQuantiles.InRun(run, row.Code) is null).Select(run => run[row.Code]).OfType<double>()];
        return values.Length is >= 2 and <= MaxDots ? values : [];
    }
}
