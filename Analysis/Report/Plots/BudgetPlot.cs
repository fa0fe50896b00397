using ScottPlot;

namespace FlowSim.Analysis.Report.Plots;

/// <summary>The time to seal by stage: a stacked bar per set, above a key to its numbered segments.</summary>
internal sealed record BudgetPlot(StageChart Chart) : ChartImage
{
    private const double BarHeight = 72, Row = 36, Swatch = 44, Column = (Width - 2 * Edge) / 2;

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
        double y = Paragraph(canvas, Chart.Title, 8) + Edge / 2, x = Edge;
        foreach ((int kind, string name) in Chart.Kinds.Index())
        {
            Segment(canvas, (StageKind)kind, "", (x, y, Swatch, Row - 4));
            canvas.Write(name, x + Swatch + 10, y + Row / 2, Alignment.MiddleLeft);
            x += 2 * Swatch + PlotCanvas.WidthOf(name);
        }

        y += Row + Edge;
        foreach (StageBar bar in Chart.Bars) y = PaintBar(canvas, bar, y) + Edge;
        return PaintKey(canvas, Paragraph(canvas, Chart.KeyTitle, y) + 8) + Edge / 2;
    }

    private double PaintBar(PlotCanvas canvas, StageBar bar, double top)
    {
        double scale = 2 * (Column - Swatch) / Chart.Bars.Max(stageBar => stageBar.Seconds.Sum()), x = Edge;
        double y = Paragraph(canvas, $"{Described(bar.Set)}: {bar.Text}", top) + 6;
        double high = BarHeight * (1 - bar.Unsealed);
        if (bar.Unsealed > 0) Arrow(canvas, y + high, y + BarHeight);
        foreach ((int i, double seconds) in bar.Seconds.Index().Where(entry => entry.Item > 0))
        {
            Segment(canvas, Chart.Stages[i].Kind, NumberOf(i), (x, y, scale * seconds, high));
            x += scale * seconds;
        }

        return y + BarHeight;
    }

    /// <summary>Unsealed transactions have no time to seal, so they reach past the end of every bar.</summary>
    private static void Arrow(PlotCanvas canvas, double top, double bottom)
    {
        const double Tip = Width - Edge, Neck = Tip - Edge;
        canvas.Shape([(Edge, top), (Neck, top), (Tip, (top + bottom) / 2), (Neck, bottom), (Edge, bottom)],
            NodeGlyphs.Bad, NodeGlyphs.Bad, 1);
    }

    /// <summary>Lists the numbered stages with their values in two columns, and returns where they end.</summary>
    private double PaintKey(PlotCanvas canvas, double top)
    {
        int rows = (Chart.Stages.Count + 1) / 2;
        foreach ((int i, StageKey stage) in Chart.Stages.Index())
        {
            double x = i < rows ? Edge : Edge + Column, y = top + Row * (i % rows);
            Segment(canvas, stage.Kind, NumberOf(i), (x, y, Swatch, Row - 4));
            canvas.Write(stage.Label, x + Swatch + 10, y + Row / 2, Alignment.MiddleLeft);
            canvas.Write(stage.Values, x + Column - 2 * Swatch, y + Row / 2, Alignment.MiddleRight);
        }

        return top + Row * rows;
    }

    private static string NumberOf(int index) => (index + 1).ToString(CultureInfo.InvariantCulture);

    private static double Paragraph(PlotCanvas canvas, string text, double top) =>
        canvas.Paragraph(text, Edge, top, Across);

    private static void Segment(
        PlotCanvas canvas, StageKind kind, string number, (double X, double Y, double Wide, double High) box)
    {
        (double x, double y, double wide, double high) = box;
        (Color fill, Color ink) = Styles[(int)kind];
        canvas.Shape([(x, y), (x + wide, y), (x + wide, y + high), (x, y + high)], fill, Colors.Gray, 1);
        if (number.Length > 0 && PlotCanvas.WidthOf(number) + 4 < wide && PlotCanvas.TextSize < high)
            canvas.Write(number, x + wide / 2, y + high / 2, Alignment.MiddleCenter, color: ink);
    }
}
