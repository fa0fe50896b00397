namespace FlowSim.Tests.Pictures;

/// <summary>Intervals, curves and heat maps have the values, names and harms of their table.</summary>
public sealed class TableChartsTests
{
    private static readonly Cell Censored = Time(200, CensoringKind.AtLeast);

    [Test]
    public void A_halted_level_stands_at_the_edge_and_does_not_stretch_the_axis([Values] bool hasValue)
    {
        Table sweep = Sweep(Time(3), Time(6), hasValue ? Censored : new Cell("-"));
        Facet facet = new TableCharts(sweep).DrawCurves(sweep.Rows[0])!.Facets.Single();

        Assert.That(facet.Marks.Select(mark => mark.Position), Is.EqualTo([3, 6, double.PositiveInfinity]));
        Assert.That(facet.Extent, Is.EqualTo([0, 7.2]).Within(1e-9));
        Assert.That(facet.Axis, Is.EqualTo("latency (s)"));
    }

    [Test]
    public void A_time_that_a_halt_did_not_censor_keeps_its_place()
    {
        Table sweep = Sweep(Time(90), Time(120), Time(600));
        Facet facet = new TableCharts(sweep).DrawCurves(sweep.Rows[0])!.Facets.Single();

        Assert.That(facet.Axis, Is.EqualTo("latency (min)"));
        Assert.That(facet.Marks.Select(mark => mark.Position), Is.EqualTo([1.5, 2, 10]));
    }

    [Test]
    public void Times_that_are_far_apart_get_a_logarithmic_axis()
    {
        Table sweep = Sweep(Time(2), Time(64), Censored);
        Facet facet = new TableCharts(sweep).DrawCurves(sweep.Rows[0])!.Facets.Single();

        Assert.That((facet.IsLog, facet.Axis), Is.EqualTo((true, "latency (s), log scale")));
        Assert.That(facet.Extent, Is.EqualTo([2, 128]).Within(1e-9));
    }

    [Test]
    public void A_share_of_halted_runs_is_drawn_at_its_value()
    {
        Table sweep = Sweep(Time(3), Time(6), Censored);
        Assert.That(new TableCharts(sweep).DrawCurves(sweep.Rows[1])!.Facets[0].Marks.Select(mark => mark.Position),
            Is.EqualTo([0, 0, 100]));
    }

    [Test]
    public void A_halt_and_a_late_epoch_have_different_marks()
    {
        Table sweep = Sweep(Time(3), Time(6), Censored);
        IEnumerable<Mark> marks = new TableCharts(sweep).DrawCurves(sweep.Rows[0])!.Facets[0].Marks;
        Assert.That(marks.Select(mark => (mark.IsHalted, mark.Harm)),
            Is.EqualTo([(false, ""), (false, "late runs"), (true, "")]));
    }

    [Test]
    public void Nothing_is_drawn_of_a_row_of_zeros_or_without_values()
    {
        foreach (Cell cell in (Cell[])[Time(0), new("-")])
        {
            Table sweep = Sweep(cell, cell, cell);
            TableCharts charts = new(sweep);
            Assert.That((Chart?[])[charts.DrawCurves(sweep.Rows[0]), charts.DrawIntervals([sweep.Rows[0]]),
                charts.DrawTradeOff(sweep.Rows[0], sweep.Rows[1])], Is.All.Null);
        }
    }

    [Test]
    public void The_control_has_its_heading_and_the_grey_and_no_command()
    {
        Column written = new("as written") { Set = "base", Condition = VariantComparison.BaseCase };
        Table table = new("", [written, written with { Heading = "control", IsControl = true }],
            [new Row("latency", "Latency", RowKind.Asked, [Time(9), Time(3)])]);
        IReadOnlyList<ChartRow> rows = new TableCharts(table).DrawIntervals(table.Rows)!.Facets.Single().Rows;
        Assert.That(rows.Select(row => (row.Label, row.Text, row.Marks[0].Colour, row.Marks[0].Set)),
            Is.EqualTo([("as written", "9 s", 1, "base"), ("control", "3 s", 0, null)]));
    }

    [Test]
    public void A_better_set_with_a_harm_is_not_green()
    {
        Cell better = Time(2) with { Verdict = CellVerdict.Better };
        Table sweep = Sweep(better, better, Censored);
        IReadOnlyList<ChartRow> rows = new TableCharts(sweep).DrawIntervals([sweep.Rows[0]])!.Facets.Single().Rows;
        Assert.That(rows.Select(row => (row.Tone, row.Problem)),
            Is.EqualTo([(Tone.Good, ""), (Tone.Plain, "late runs: 8 of 8"), (Tone.Plain, "halted runs: 8 of 8")]));
    }

    [Test]
    public void A_heat_map_puts_each_column_at_its_levels()
    {
        (string X, string Y)[] places = [("1", "a"), ("1", "b"), ("2", "a")];
        Table map = new("",
            [.. places.Select(at => new Column(at.X + at.Y) { Levels = [new("x", at.X, null), new("y", at.Y, null)] })],
            [new Row("met", "Runs that meet it", RowKind.Asked, [Runs(8), Runs(4), Runs(0)])]);
        Heatmap chart = new TableCharts(map).DrawHeatmap(map.Rows[0], beside: null, holds: 0.9)!;

        Assert.That(chart.Xs.Concat(chart.Ys), Is.EqualTo(["1", "2", "a", "b"]));
        Assert.That(chart.Cells.Select(cell => cell.Share), Is.EqualTo((double?[])[1, 0, 0.5, null]));
    }

    /// <summary>Three levels: a healthy one, one with late epochs, and one that also halts.</summary>
    private static Table Sweep(params Cell[] latencies) => new("",
        [.. Enumerable.Range(0, 3).Select(level => new Column($"level {level}")
        {
            Levels = [new ColumnLevel("Offline nodes", $"{level}", level)],
            HasHalt = level == 2,
        })],
        [
            new Row("latency", "Latency", RowKind.Asked, latencies),
            new Row("halt", "Halted runs", RowKind.Harm, [Runs(0), Runs(0), Runs(8)]) { Gravity = 0 },
            new Row("off-schedule", "Late runs", RowKind.Harm, [Runs(0), Runs(8), Runs(8)]) { Gravity = 1 },
        ]);

    private static Cell Time(double seconds, CensoringKind censoring = CensoringKind.None)
    {
        FormattedValue value = FormattedValue.Duration(new CensoredValue(seconds, censoring));
        return new Cell(value.Narrow.Text) { Value = value };
    }

    private static Cell Runs(int count) => new($"{count} of 8")
    {
        Value = new FormattedValue(count / 8.0, Notation.Rate),
        Tone = count > 0 ? Tone.Bad : Tone.Plain,
    };
}
