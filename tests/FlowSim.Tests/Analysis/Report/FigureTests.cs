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
