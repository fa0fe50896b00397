using FlowSim.Analysis.Report.Html;
using ScottPlot;

namespace FlowSim.Analysis.Report.Plots;

/// <summary>The base of the figures that draw a chart record of the HTML report. Lengths are in pixels, and a figure
/// grows as high as its content needs.</summary>
internal abstract record ChartImage : PlotImage
{
    private protected const double PageMargin = 24, Gap = 30, ContentWidth = Width - 2 * PageMargin, LineHeight =
        PlotCanvas.LineHeight;

    private protected static readonly Color BandColor = Color.FromHex("#1a7a3c").WithAlpha(0.12);

    private protected static string WarningSignOf(ChartRow row) => row.Problem is "" ? "" : "⚠ ";

    /// <summary>Says what the shaded ranges and hollow marks of some facets mean.</summary>
    private protected static IEnumerable<string> ListLegendNotes(IEnumerable<Facet> facets)
    {
        Facet[] all = [.. facets];
        string[] bands = [.. all.Select(facet => facet.Band?.Label).OfType<string>().Distinct()];
        if (bands.Length > 0) yield return $"Shaded: {string.Join(", or ", bands)}.";
        Mark[] marks = [.. all.SelectMany(facet => facet.Marks)];
        if (marks.Any(mark => mark.Runs.Count > 0)) yield return "Small dots: single runs.";
        if (marks.Any(mark => mark.IsCensored)) yield return "Hollow mark: a censored value.";
        if (marks.Any(mark => mark.IsHalted)) yield return "Cross: runs halted.";
        if (marks.Any(mark => mark.IsOffAxis)) yield return "At the edge, the halt left no value.";
        if (marks.Any(mark => mark.Low.HasValue != mark.High.HasValue))
            yield return "An interval that reaches the edge is open-ended.";
    }

    /// <summary>Draws an estimate, crossed out if its runs halted.</summary>
    private protected static void DrawMark(PlotCanvas canvas, Mark mark, double x, double y, double size = 1)
    {
        canvas.Mark(x, y, mark.Colour, mark.IsCensored, size);
        if (!mark.IsHalted) return;
        const double Reach = 15;
        canvas.Line(x - Reach, y - Reach, x + Reach, y + Reach, NodeGlyphs.BadColor, 3);
        canvas.Line(x - Reach, y + Reach, x + Reach, y - Reach, NodeGlyphs.BadColor, 3);
    }

    /// <summary>Draws the named series side by side, and returns where they end.</summary>
    private protected double DrawLegend(PlotCanvas canvas, IEnumerable<Series> all, double y, bool hasLines = false)
    {
        Legend legend = new(canvas, PageMargin, y, ContentWidth);
        foreach (Series series in all.Where(series => series.Name.Length > 0))
            legend.AddSeries(WithDescription(series.Name), series.Colour, hasLines);
        return legend.Bottom + 12;
    }

    /// <summary>The labels of the series' lines, in the order in which those were drawn.</summary>
    private protected IEnumerable<LineLabel> LineLabelsOf(IEnumerable<Series> all) =>
        all.Select((series, line) => new LineLabel(
            line, series.Name is "" ? [] : [WithDescription(series.Name)], PlotCanvas.ColorOf(series.Colour)));
}
