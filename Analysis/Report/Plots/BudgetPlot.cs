using ScottPlot;

namespace FlowSim.Analysis.Report.Plots;

/// <summary>The time to seal by stage: a stacked bar per set, above a key to its numbered segments.</summary>
internal sealed record BudgetPlot(StageChart Chart) : ChartImage
{
    private const double BarHeight = 72, RowHeight = 36, SwatchWidth = 44, ColumnWidth = (Width - 2 * PageMargin) / 2;

    /// <summary>The colours of each <see cref="StageKind"/>, which also differ in greyscale.</summary>
    private static readonly (Color Fill, Color Ink)[] Styles =
    [
        (Color.FromHex("#fbe3bd"), Colors.Black), (Color.FromHex("#8fb8e3"), Colors.Black),
        (Color.FromHex("#1b2330"), Colors.White),
    ];

    internal override IEnumerable<string> Footnotes => Chart.Bars.Any(bar => bar.Unsealed > 0)
        ? [.. Chart.Notes, "Red arrow: transactions that were not sealed. Its part of the bar's height is their share."]
        : Chart.Notes;

    /// <summary>Draws the title, the legend of the kinds, the bars and the key.</summary>
    private protected override double Paint(PlotCanvas canvas)
    {
        double y = WriteParagraph(canvas, Chart.Title, 8) + PageMargin / 2, x = PageMargin;
        foreach ((int kind, string name) in Chart.Kinds.Index())
        {
            DrawSegment(canvas, (StageKind)kind, "", (x, y, SwatchWidth, RowHeight - 4));
            canvas.Write(name, x + SwatchWidth + 10, y + RowHeight / 2, Alignment.MiddleLeft);
            x += 2 * SwatchWidth + PlotCanvas.WidthOf(name);
        }

        y += RowHeight + PageMargin;
        foreach (StageBar bar in Chart.Bars) y = PaintBar(canvas, bar, y) + PageMargin;
        return PaintKey(canvas, WriteParagraph(canvas, Chart.KeyTitle, y) + 8) + PageMargin / 2;
    }

    private double PaintBar(PlotCanvas canvas, StageBar bar, double top)
    {
        double pixelsPerSecond =
            2 * (ColumnWidth - SwatchWidth) / Chart.Bars.Max(stageBar => stageBar.Seconds.Sum()), x = PageMargin;
        double y = WriteParagraph(canvas, $"{WithDescription(bar.Set)}: {bar.Text}", top) + 6;
        double height = BarHeight * (1 - bar.Unsealed);
        if (bar.Unsealed > 0) DrawUnsealedArrow(canvas, y + height, y + BarHeight);
        foreach ((int i, double seconds) in bar.Seconds.Index().Where(entry => entry.Item > 0))
        {
            DrawSegment(canvas, Chart.Stages[i].Kind, NumberOf(i), (x, y, pixelsPerSecond * seconds, height));
            x += pixelsPerSecond * seconds;
        }

        return y + BarHeight;
    }

    /// <summary>Unsealed transactions have no time to seal, so they reach past the end of every bar.</summary>
    private static void DrawUnsealedArrow(PlotCanvas canvas, double top, double bottom)
    {
        const double Tip = Width - PageMargin, Neck = Tip - PageMargin;
        canvas.Shape([(PageMargin, top), (Neck, top), (Tip, (top + bottom) / 2), (Neck, bottom), (PageMargin, bottom)],
            NodeGlyphs.BadColor, NodeGlyphs.BadColor, 1);
    }

    /// <summary>Lists the numbered stages with their values in two columns, and returns where they end.</summary>
    private double PaintKey(PlotCanvas canvas, double top)
    {
        int rows = (Chart.Stages.Count + 1) / 2;
        foreach ((int i, StageKey stage) in Chart.Stages.Index())
        {
            double x = i < rows ? PageMargin : PageMargin + ColumnWidth, y = top + RowHeight * (i % rows);
            DrawSegment(canvas, stage.Kind, NumberOf(i), (x, y, SwatchWidth, RowHeight - 4));
            canvas.Write(stage.Label, x + SwatchWidth + 10, y + RowHeight / 2, Alignment.MiddleLeft);
            canvas.Write(stage.Values, x + ColumnWidth - 2 * SwatchWidth, y + RowHeight / 2, Alignment.MiddleRight);
        }

        return top + RowHeight * rows;
    }

    private static string NumberOf(int index) => (index + 1).ToString(CultureInfo.InvariantCulture);

    private static double WriteParagraph(PlotCanvas canvas, string text, double top) =>
        canvas.Paragraph(text, PageMargin, top, ContentWidth);

    private static void DrawSegment(
        PlotCanvas canvas, StageKind kind, string number, (double X, double Y, double Wide, double High) box)
    {
        (double x, double y, double width, double height) = box;
        (Color fill, Color ink) = Styles[(int)kind];
        canvas.Shape([(x, y), (x + width, y), (x + width, y + height), (x, y + height)], fill, Colors.Gray, 1);
        // The number is written only if it fits into the segment.
        if (number.Length > 0 && PlotCanvas.WidthOf(number) + 4 < width && PlotCanvas.TextSize < height)
            canvas.Write(number, x + width / 2, y + height / 2, Alignment.MiddleCenter, color: ink);
    }
}
