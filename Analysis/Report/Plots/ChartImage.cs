using FlowSim.Analysis.Report.Html;
using ScottPlot;

namespace FlowSim.Analysis.Report.Plots;

/// <summary>The base of the figures that draw a chart record of the HTML report. Lengths are in pixels, and a figure
/// grows as high as its content needs.</summary>
internal abstract record ChartImage : PlotImage
{
    private protected const double Edge = 24, Gap = 30, Across = Width - 2 * Edge, Line = PlotCanvas.LineHeight;

    private protected static readonly Color Shade = Color.FromHex("#1a7a3c").WithAlpha(0.12);

    private protected static string SignOf(ChartRow row) => row.Problems is "" ? "" : "⚠ ";

    /// <summary>Says what the shaded ranges and hollow marks of some facets mean.</summary>
    private protected static IEnumerable<string> KeysOf(IEnumerable<Facet> facets)
    {
        Facet[] all = [.. facets];
        string[] bands = [.. all.Select(facet => facet.Band?.Label).OfType<string>().Distinct()];
        if (bands.Length > 0) yield return $"Shaded: {string.Join(", or ", bands)}.";
        if (all.SelectMany(facet => facet.Rows).SelectMany(row => row.Listed).Any(problem => problem.CountsRuns))
            yield return "A problem's count is affected runs/all runs.";
        Mark[] marks = [.. all.SelectMany(facet => facet.Marks)];
        if (marks.Any(mark => mark.Runs.Count > 0)) yield return "Small dots: single runs.";
        if (marks.Any(mark => mark.IsCensored)) yield return "Hollow mark: a censored value.";
        if (marks.Any(mark => mark.Low.HasValue != mark.High.HasValue))
            yield return "An interval that reaches the edge is open-ended.";
    }

    /// <summary>Draws the named series side by side, and returns where they end.</summary>
    private protected double DrawLegend(PlotCanvas canvas, IEnumerable<Series> all, double y, bool hasLines = false)
    {
        double symbol = hasLines ? 110 : 34, x = Edge, end = y;
        foreach (Series series in all.Where(series => series.Name.Length > 0))
        {
            string name = Described(series.Name);
            double width = symbol + PlotCanvas.WidthOf(name);
            if (x + width > Edge + Across) (x, y) = (Edge, end);
            if (hasLines) canvas.Curve([(x + 12, y + Line / 2), (x + symbol - 8, y + Line / 2)], series.Colour);
            canvas.Mark(x + 12, y + Line / 2, series.Colour);
            end = canvas.Paragraph(name, x + symbol, y, Across - symbol);
            x += width + Gap;
        }

        return end + 12;
    }
}
