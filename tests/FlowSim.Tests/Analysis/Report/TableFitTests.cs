using static FlowSim.Tests.Generated.Choices;

namespace FlowSim.Tests.Answers;

/// <summary>A table is cut and arranged to fit its lines, whatever its shape.</summary>
public sealed class TableFitTests
{
    [Test]
    public void Any_table_fits_and_keeps_its_missed_bound_and_gravest_harm([Range(0, 29)] int seed)
    {
        Random draw = new(seed);
        (int groups, int sets, int lines) = (draw.Next(1, 12), draw.Next(1, 9), draw.Next(8, 18));
        (int missed, int halted) = (draw.Next(groups * sets), draw.Next(groups * sets));
        Table whole = Grid(groups, sets,
        [
            ("asked", RowKind.Asked, null, null), ("bound", RowKind.MissedBound, null, missed),
            ("halt", RowKind.Harm, 1, halted),
            .. Enumerable.Range(2, draw.Next(9)).Select(i => ($"harm{Text(i)}", RowKind.Harm, (int?)i, (int?)0)),
            ("calm", RowKind.Differing, null, null), ("detail", RowKind.Detail, null, null),
        ]);
        Table fitted = TableFit.Fit(whole, lines)!;
        string[] printed = Printed(fitted, 100).Split('\n')[..^1];

        Assert.That(printed, Has.Length.AtMost(lines).And.All.Length.AtMost(100));
        foreach (string code in (string[])["bound", "halt"])
            Assert.That(fitted.RowOf(code).Cells.Select(cell => cell.Severity), Has.One.Positive, code);
        Assert.That(fitted.Rows[0].Code, Is.EqualTo("asked"));
        Assert.That(fitted.Rows.Any(row => row.Code is "calm"), Is.EqualTo(fitted.CutRows == 0));
        Assert.That((fitted.CutRows, fitted.CutColumns),
            Is.EqualTo((whole.Rows.Count - 1 - fitted.Rows.Count, groups * sets - fitted.Columns.Count)));
        Assert.That(printed[0].Contains("--details"), Is.EqualTo(fitted.CutRows + fitted.CutColumns > 0));
    }

    [TestCase(1, 4, "ColumnsAcross"), TestCase(1, 11, "RowsAcross"), TestCase(5, 3, "GroupsAcross")]
    public void A_table_turns_or_folds_before_it_loses_a_column(int groups, int sets, string arrangement)
    {
        Table fitted = TableFit.Fit(Grid(groups, sets, [("asked", RowKind.Asked, null, null)]), 13)!;

        Assert.That((fitted.Arrangement.ToString(), fitted.CutColumns), Is.EqualTo((arrangement, 0)));
    }

    [Test]
    public void Intervals_that_fit_neither_way_go_below_the_values_of_a_turned_table()
    {
        IntervalEstimate estimate = new(10.5, Statistic.Median, 10) { Low = 9.5, High = 11.5, Level = 0.9 };
        Cell cell = Cell.Of(FormattedValue.Of(estimate, Notation.Tenths)) with { Verdict = CellVerdict.Inconclusive };
        Table whole = Grid(1, 5,
            [("a", RowKind.Asked, null, null), ("b", RowKind.Asked, null, null), ("c", RowKind.Asked, null, null)]);
        Table fitted = TableFit.Fit(
            whole with { Rows = [.. whole.Rows.Select(row => row with { Cells = [.. row.Cells.Select(_ => cell)] })] },
            13)!;

        Assert.That((fitted.Arrangement, fitted.CutRows, fitted.CutColumns),
            Is.EqualTo((Arrangement.RowsAcrossStacked, 0, 0)));
        Assert.That(TableLayout.Of(fitted).Lines.Where(line => line.IsNote).SelectMany(line => line.Cells)
            .Select(note => note.Text), Has.Exactly(15).EndsWith(", inconclusive"));
    }

    [Test]
    public void A_narrow_terminal_gets_every_cell_whole_beside_its_label([Values(48, 64, 80)] int width)
    {
        Table whole = Grid(2, 4, [("asked", RowKind.Asked, null, null), ("halt", RowKind.Harm, 1, 0)]);
        string[] lines = Printed(whole, width).Split('\n');

        Assert.That(lines, Has.All.Length.AtMost(width));
        foreach (Row row in whole.Rows)
        {
            foreach (Cell cell in row.Cells) Assert.That(lines, Has.One.Match($@"\[{row.Code}\].*  {cell.Text}"));
        }
    }

    [Test]
    public void Columns_that_miss_a_bound_outrank_the_baseline_and_are_counted_if_cut()
    {
        Table grid = Grid(1, 30, [("bound", RowKind.MissedBound, null, null)]);
        Cell missed = new("242, missed") { Severity = 2, MissesBound = true };
        Row bound = grid.Rows[0] with { Cells = [new Cell("0, met"), .. Enumerable.Repeat(missed, 29)] };
        Column[] columns = [grid.Columns[0] with { IsBaseline = true }, .. grid.Columns.Skip(1)];
        Table fitted = TableFit.Fit(grid with { Columns = columns, Rows = [bound] }, 12)!;

        Assert.That(fitted.Rows[0].Cells, Has.All.EqualTo(missed));
        Assert.That(fitted.CutMisses, Is.Positive.And.EqualTo(fitted.CutColumns - 1));
        Assert.That(TableLayout.Of(fitted).Caption, Does.EndWith($", {Text(fitted.CutMisses)} with a missed bound)"));
    }

    [Test]
    public void Harmless_columns_give_way_to_a_row_with_harm()
    {
        Table fitted = TableFit.Fit(Grid(6, 3,
            [("asked", RowKind.Asked, null, null), ("halt", RowKind.Harm, 1, 17), ("gap", RowKind.Harm, 6, 7)]), 10)!;

        Assert.That(fitted.CutRows, Is.Zero);
        Assert.That(fitted.RowOf("gap").Cells.Select(cell => cell.Severity), Has.One.Positive);
    }

    [Test]
    public void Further_periods_of_a_metric_give_way_to_harms()
    {
        Table grid = Grid(1, 6,
        [
            ("before", RowKind.Asked, null, null), ("during", RowKind.Asked, null, null),
            ("after", RowKind.Asked, null, null), ("halt", RowKind.Harm, 1, 0), ("gap", RowKind.Harm, 6, 1),
        ]);
        Row[] rows = [grid.Rows[0] with { SidePeriod = Period.Before },
            grid.Rows[1] with { SidePeriod = Period.During }, .. grid.Rows.Skip(2)];

        Assert.That(TableFit.Fit(grid with { Rows = rows }, 6)!.Rows.Select(row => row.Code),
            Is.EqualTo(["before", "after", "halt", "gap"]));
    }

    [Test]
    public void Every_set_and_named_metric_stays_before_further_conditions()
    {
        Table grid = Grid(9, 4,
            [.. Enumerable.Range(0, 4).Select(i => ($"a-long-name-{Text(i)}", RowKind.Asked, (int?)null, (int?)null))]);
        Column[] columns =
            [.. grid.Columns.Select((column, i) => column with { Condition = column.Group, Place = i % 4 })];
        Table fitted = TableFit.Fit(grid with { Columns = columns }, 12)!;

        Assert.That(fitted.CutRows, Is.Zero);
        Assert.That(fitted.Columns.Take(4), Is.EqualTo(columns.Take(4)));
    }

    [Test]
    public void Long_names_are_shortened_before_a_column_is_cut()
    {
        Table grid = Grid(6, 3, [("asked", RowKind.Asked, null, null)]);
        Column[] columns = [.. grid.Columns.Select(column =>
            column with { Heading = $"the-parameter-set-that-we-run-on-mainnet-today-{column.Heading}" })];
        Table fitted = TableFit.Fit(grid with { Columns = columns }, 14)!;

        Assert.That((fitted.CutColumns, fitted.Columns[0].Heading), Is.EqualTo((0, "the-par...oday-set-0")));
    }

    [Test]
    public void A_label_with_a_long_word_leaves_its_cells_aligned()
    {
        Table whole = Grid(1, 4, [(new string('x', 30), RowKind.Asked, null, null), ("b", RowKind.Asked, null, null)]);
        IEnumerable<int> starts = Printed(whole, 80).Split('\n')
            .Select(line => line.IndexOf("100 of 999", StringComparison.Ordinal)).Where(start => start >= 0);

        Assert.That(starts.Distinct(), Has.One.Items);
    }

    private static Table Grid(int groups, int sets, (string Code, RowKind Kind, int? Gravity, int? Worst)[] rows)
    {
        Column[] columns = [.. Enumerable.Range(0, groups * sets).Select(i =>
            new Column($"set-{Text(i % sets)}") { Group = groups == 1 ? "" : $"level {Text(i / sets)}" })];
        return new Table("10 runs each", columns, [.. rows.Select(row => new Row(row.Code, $"The {row.Code}", row.Kind,
            [.. columns.Select((_, i) => new Cell($"{Text(100 + i)} of 999") { Severity = i == row.Worst ? 1 : 0 })])
        { Gravity = row.Gravity })]);
    }

    private static string Printed(Table table, int width)
    {
        using StringWriter text = new();
        TableWriter.Write(text, TableLayout.Of(table), width);
        return text.ToString();
    }
}
