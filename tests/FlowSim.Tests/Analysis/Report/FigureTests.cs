using FlowSim.Tests.Generated;

namespace FlowSim.Tests.Analysis;

public sealed class FigureTests
{
    private static readonly byte[] PngSignature = [0x89, 0x50, 0x4E, 0x47, 0x0D, 0x0A, 0x1A, 0x0A];

    [Test, Long]
    public void DrawnTwiceAFigureIsTheSameBytes()
    {
        byte[] once = PngOf(Figure("one", "two"));
        using (Assert.EnterMultipleScope())
        {
            Assert.That(once[..8], Is.EqualTo(PngSignature));
            Assert.That(PngOf(Figure("one", "two")), Is.EqualTo(once));
            Assert.That(once, Is.Not.EqualTo(PngOf(Figure("alone"))));
        }
    }

    [Test]
    public void DrawnTwiceAnSvgIsTheSameText()
    {
        string once = ExportedFigure.Of(Figure("one", "two")).Svg;
        using (Assert.EnterMultipleScope())
        {
            Assert.That(once, Does.Contain("url(#id_1)").And.Contain("font-family=\"DejaVu Sans\""));
            Assert.That(ExportedFigure.Of(Figure("one", "two")).Svg, Is.EqualTo(once));
        }
    }

    [TestCase("it took 30 s, or more", "it took", "30 s, or more")]
    [TestCase("it took 30 seeds", "it took 30", "seeds")]
    public void A_wrapped_number_keeps_its_unit(string text, string first, string next)
    {
        string[] lines = PlotCanvas.Wrap(text, PlotCanvas.WidthOf("it took 30") + 1);
        Assert.That((lines[0], string.Join(' ', lines[1..])), Is.EqualTo((first, next)));
    }

    [TestCase(1), TestCase(0)]
    public void Crowded_lines_get_a_legend_with_their_remarks_and_colours_of_their_own(int step)
    {
        TimeLine[] lines = [.. Enumerable.Range(0, 8).Select(i =>
            new TimeLine($"set-{i}", Pen.OfSet(new Series($"set-{i}", 8 + step * i)), [[0, i], [9, i]]))];
        TimeChart chart = new("", "error", 0, 10, lines)
        {
            Spans = [-100, 100],
            Callouts = [.. lines.Select(line => new Callout(10, line.ValueAt(10), [line.Name, "is late"], line.Pen))],
        };
        var figure = ExportedFigure.Of(new TimePlot("Errors", chart));

        Assert.That(figure.Lines, Is.SupersetOf(lines.Select(line => $"{line.Name}: is late")));
        Assert.That(figure.MarkColours, Has.Length.EqualTo(8).And.Unique);
    }

    [Test]
    public void Lines_that_look_alike_get_no_legend()
    {
        TimeLine chain = new("", Pen.Chain, [[0, 0], [10, 1]]) { Label = ["chain"] };
        TimeChart chart = new("", "height", 0, 10, [chain, chain with { Pen = Pen.Idle, Label = ["offline"] }]);
        var figure = ExportedFigure.Of(new TimePlot("Heights", chart));
        Assert.That(((string[])["chain", "offline"]).Select(figure.HeightOf),
            Has.All.LessThan(figure.HeightOf(chart.TimeAxis)));
    }

    [TestCase(2, 0), TestCase(3, 3)]
    public void Distributions_get_a_legend_if_one_lies_between_others(int count, int legendMarks)
    {
        LatencyCurve[] curves = [.. Enumerable.Range(0, count).Select(i =>
            new LatencyCurve(new Series($"set-{i}", i), [1 + 0.2 * i, 5 + 0.2 * i]))];
        var figure = ExportedFigure.Of(new DistributionPlot(new Distribution("Latency", [0, 1], curves)));
        Assert.That(figure.Marks, Has.Length.EqualTo(legendMarks));
        Assert.That(figure.Lines, Is.SupersetOf(curves.Select(curve => curve.Series.Name)));
    }

    private static byte[] PngOf(PlotImage image)
    {
        using CaptionedPlot plot = image.LayOut();
        return plot.Png();
    }

    private static PlotImage Figure(params string[] sets) =>
        new ControllerPlot(ControllerRuns.Of(sets.Select(set => (Run(set, 1), (RunSpec?)null)))!);

    private static Measurement Run(string set, ulong seed)
    {
        var rows = new List<ViewRow>();
        var finality = new DurationHistogram();
        for (ulong view = 0; view < 200; view++)
        {
            double duration = seed + 0.01 * view;
            rows.Add(new ViewRow(view + 50, "a", 0, 0, duration, duration - 2, 0.8, 0.1, 1.6, true));
            finality.Add(SimDuration.FromMilliseconds((long)(1000 + 10 * view)));
        }

        return new Measurement(new RunKey("scenario", set, seed), [], finality, new ViewSeries(1, rows));
    }
}
