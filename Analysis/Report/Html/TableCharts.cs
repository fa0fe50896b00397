using static System.FormattableString;

namespace FlowSim.Analysis.Report.Html;

/// <summary>Draws rows of a table as intervals, curves, a heat map or a trade-off. A chart therefore has the table's
/// values, names and verdicts. Each method returns null instead of an empty chart.</summary>
internal sealed class TableCharts(Table table)
{
    private const int MaxPanels = 24;

    /// <inheritdoc cref="RowMarks.ListRuns"/>
    public Func<Row, int, IEnumerable<double>> ListRuns { get; init; } = (_, _) => [];

    /// <summary>The positions of the columns, by their condition or level.</summary>
    private IEnumerable<IGrouping<string, int>> Groups =>
        table.Columns.Index().GroupBy(column => column.Item.Group, column => column.Index);

    /// <summary>A column's heading. A table's only column has none.</summary>
    public static string NameOf(Column column) => column.Heading is "" ? column.Set : column.Heading;

    /// <summary>A column's heading with its condition or level.</summary>
    public static string NameInFull(Column column) => NameOf(column) + (column.Group is "" ? "" : $", {column.Group}");

    /// <summary>For a title: the factor whose bare levels name the columns, after "by"; empty for none.</summary>
    public static string NameAxis(Table table) => table.Axis is "" ? "" : $" by {table.Axis}";

    /// <summary>A facet for each row and group, with a line for each column.</summary>
    /// <param name="isOfChanges">Whether to draw the paired changes from the baseline instead of the values.</param>
    /// <param name="only">The columns to draw; null for all.</param>
    public Intervals? DrawIntervals(IEnumerable<Row> rows, bool isOfChanges = false, IReadOnlyList<Column>? only = null)
    {
        RowMarks[] drawn = [.. rows.Select(row => new RowMarks(table, row, isOfChanges) { ListRuns = ListRuns })
            .Where(marks => !marks.IsEmpty)];
        Facet[] facets =
        [
            .. from marks in drawn
               from columns in Groups
               let lines = columns.Where(IsDrawn).Select(marks.BuildRow).ToArray()
               where lines.Any(line => line.Marks is not [])
               select marks.BuildFacet(columns.Key, lines),
        ];
        if (facets is []) return null;
        string levels = drawn.DistinctBy(marks => marks.IntervalSuffix).Count() == 1 ? drawn[0].IntervalSuffix : "";
        string subject = drawn is [var single] ? single.Label : "Each set";
        if (isOfChanges) subject = $"Paired change from {table.Baseline}";
        string omitted =
            only?.Count < table.Columns.Count ? Invariant($", {only.Count} of {table.Columns.Count} cases") : "";
        return new Intervals(subject + NameAxis(table) + levels + omitted, facets);

        bool IsDrawn(int column) => only?.Any(other => NameInFull(other) == NameInFull(table.Columns[column])) ?? true;
    }

    /// <summary>A row against a sweep's first factor. Each set is a line, or with one set each level of the second
    /// factor. Each condition and combination of the other factors is a panel.</summary>
    public Curves? DrawCurves(Row row)
    {
        RowMarks marks = new(table, row);
        (int Index, Column Column)[] points = [.. table.Columns.Index().Where(column => column.Item.Levels is not [])];
        if (marks.IsEmpty || points.DistinctBy(point => point.Column.Levels[0].Label).Count() < 2) return null;
        int lineLevels = points.All(point => point.Column.Series == points[0].Column.Series) ? 1 : 0;
        List<string> lines = [.. points.Select(point => NameLine(point.Column)).Distinct()];
        bool hasConditions = points.Any(point => point.Column.Condition != points[0].Column.Condition);
        Facet[] facets = [.. points.GroupBy(point => NamePanel(point.Column)).Select(FacetOf)
            .Where(facet => facet.Marks.Any())];
        string omitted = facets.Length > MaxPanels ? Invariant($", {MaxPanels} of {facets.Length} panels") : "";
        return new Curves(marks.Title + omitted, [.. lines.Select((name, i) => new Series(name, i))],
            [.. facets.Take(MaxPanels)])
        { Levels = [.. points.Select(point => point.Column.Levels[0] with { Label = point.Column.Levels[0].Stop })] };

        string NameLine(Column column) => string.Join(", ", column.Levels.Skip(1).Take(lineLevels).Select(NameLevel)
            .Prepend(column.Series).Where(name => name is not ""));

        string NamePanel(Column column) => string.Join(", ", column.Levels.Skip(1 + lineLevels).Select(NameLevel)
            .Concat(hasConditions ? [MetricFormatter.Heading(column.Condition)] : []));

        static string NameLevel(ColumnLevel level) => $"{level.Factor} {level.Label}";

        Facet FacetOf(IGrouping<string, (int Index, Column Column)> panel) => marks.BuildFacet(panel.Key,
            from point in panel
            let mark = marks.BuildMark(point.Index, lines.IndexOf(NameLine(point.Column)))
            where mark is not null
            orderby point.Column.Levels[0].Position ?? double.PositiveInfinity
            group mark by point.Column.Levels[0].Stop into level
            select new ChartRow(level.Key, "", [.. level]));
    }

    /// <summary>A row's shares by the two factors of a map.</summary>
    /// <param name="beside">The row whose values accompany the shares; null for none.</param>
    public Heatmap? DrawHeatmap(Row row, Row? beside, double holds)
    {
        if (table.Columns.Any(column => column.Levels.Count < 2) || row.Cells.All(cell => cell.Value is null))
            return null;
        string[] xs = LevelsOf(0), ys = LevelsOf(1);
        var byPlace = table.Columns.Index().ToLookup(
            column => (column.Item.Levels[0].Label, column.Item.Levels[1].Label), column => column.Index);
        IEnumerable<HeatCell> cells =
            from y in ys
            from x in xs
            select byPlace[(x, y)].Select(CellOf).FirstOrDefault(new HeatCell(Share: null, "-", "Not simulated."));
        string title = row.Label + (beside is null ? "" : $", and {MetricFormatter.InLowerCase(beside.Label)}");
        IReadOnlyList<ColumnLevel> factors = table.Columns[0].Levels;
        return new Heatmap(title, factors[0].Factor, factors[1].Factor, xs, ys, [.. cells], holds);

        string[] LevelsOf(int axis) => [.. table.Columns.Select(column => column.Levels[axis].Label).Distinct()];

        HeatCell CellOf(int column) => BuildCell(row, column) with
        {
            Note = beside?.Cells[column].Text ?? "",
            Problem = ColumnHarm.List(table, table.Columns[column]).FirstOrDefault()?.Text ?? "",
        };
    }

    /// <summary>Several rows of shares by the table's columns, such as the criteria of each strategy.</summary>
    public Heatmap? DrawHeatmap(string title, IReadOnlyList<Row> rows) => rows is [] ? null : new Heatmap(
        title, XName: "", YName: "", [.. table.Columns.Select(NameInFull)], [.. rows.Select(row => row.Label)],
        [.. rows.SelectMany(row => table.Columns.Select((_, column) => BuildCell(row, column)))], Holds: 1);

    /// <summary>One row against another, with a point for each column and a view for each group.</summary>
    public TradeOff? DrawTradeOff(Row across, Row up)
    {
        RowMarks[] axes = [new(table, across), new(table, up)];
        if (axes.Any(marks => marks.IsEmpty)) return null;
        TradeView[] views = [.. Groups.Where(columns => columns.Count() > 1 && columns.Any(HasTwoValues)).Select(ViewOf)
            .Where(view => view.Across.Rows.Zip(view.Up.Rows, (x, y) => x.Marks.Count + y.Marks.Count).Contains(2))];
        return views is [] ? null : new TradeOff("Trade-off, with confidence intervals", views);

        // Without a disturbance, the rows of all periods have the whole run's value.
        bool HasTwoValues(int column) => across.Cells[column].Value?.Value != up.Cells[column].Value?.Value;

        TradeView ViewOf(IGrouping<string, int> columns)
        {
            Facet[] facets =
                Array.ConvertAll(axes, marks => marks.BuildFacet(columns.Key, columns.Select(marks.BuildRow)));
            IEnumerable<ChartRow> points = facets[0].Rows.Select((point, i) => new ChartRow(point.Label,
                string.Join(", ", axes.Zip(facets, (marks, facet) => DescribeBound(marks, facet.Rows[i]))
                    .OfType<string>()), [])
            { Problem = point.Problem });
            return new TradeView(columns.Key, facets[0], facets[1], [.. points]);
        }

        static string? DescribeBound(RowMarks marks, ChartRow row) =>
            row.Marks is [{ IsCensored: false, IsOffAxis: false }] ? null
                : $"{MetricFormatter.InLowerCase(marks.Label)} {row.Text}";
    }

    private HeatCell BuildCell(Row row, int column)
    {
        Cell cell = row.Cells[column];
        Mark? mark = new RowMarks(table, row).BuildMark(column, colour: 0);
        return new HeatCell(cell.Value?.Value, cell.Text, mark?.Story ?? $"{row.Label}: {cell.Text}.")
        {
            Interval = cell.Value?.Interval(UnitAt.Last)?.Text ?? "",
            Set = mark?.Set,
        };
    }
}
