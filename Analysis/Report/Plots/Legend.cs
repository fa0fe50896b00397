namespace FlowSim.Analysis.Report.Plots;

/// <summary>Writes entries side by side, each after its symbol. A row ends only between two entries, unless one alone
/// is too wide.</summary>
internal sealed class Legend(PlotCanvas canvas, double left, double top, double width)
{
    private const double Gap = 30, MarkWidth = 34, LineWidth = 110;

    /// <summary>Where the next entry starts if it fits into the row.</summary>
    private (double X, double Y) next = (0, top);

    /// <summary>Where the entries so far end.</summary>
    public double Bottom { get; private set; } = top;

    public void AddText(string text, ScottPlot.Color? color = null) => Add(text, symbolWidth: 0, color);

    /// <summary>Adds a series with its mark, and optionally a sample of its line.</summary>
    public void AddSeries(string text, int series, bool hasLine)
    {
        (double x, double y) = Add(text, hasLine ? LineWidth : MarkWidth);
        if (hasLine) canvas.Curve(SampleAt(x, y), series);
        canvas.Mark(x, y, series);
    }

    /// <summary>Adds a line that is no series, and returns the ends of its sample for the caller to draw.</summary>
    public (double X, double Y)[] AddLine(string text)
    {
        (double x, double y) = Add(text, LineWidth);
        return SampleAt(x, y);
    }

    private static (double X, double Y)[] SampleAt(double x, double y) => [(x, y), (x + LineWidth - 20, y)];

    /// <summary>Writes an entry's text, and returns the point for its symbol.</summary>
    private (double X, double Y) Add(string text, double symbolWidth, ScottPlot.Color? color = null)
    {
        double entryWidth = symbolWidth + PlotCanvas.WidthOf(text);
        (double x, double y) = next.X + entryWidth > width ? (0, Bottom) : next;
        Bottom = canvas.Paragraph(text, left + x + symbolWidth, y, width - symbolWidth, color);
        next = (x + entryWidth + Gap, y);
        return (left + x + 12, y + PlotCanvas.LineHeight / 2);
    }
}
