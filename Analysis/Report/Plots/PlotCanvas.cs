using ScottPlot;
using ScottPlot.Plottables;

namespace FlowSim.Analysis.Report.Plots;

/// <summary>Draws in pixels from the top left corner, for a picture with several panels.</summary>
internal sealed class PlotCanvas(Plot plot)
{
    public const float TextSize = PlotFrame.TickSize;
    public const double LineHeight = 31;

    /// <summary>ScottPlot sets this font higher than its alignment says.</summary>
    private const double Drop = 5;

    public static double WidthOf(string text) => EmbeddedFont.WidthOf(text, TextSize);

    /// <summary>Breaks text into lines, after a space or inside a key's path where possible.</summary>
    public static string[] Wrap(string text, double width)
    {
        List<string> lines = [];
        while (text.Length > 1 && WidthOf(text) > width)
        {
            int fits = 1;
            while (WidthOf(text[..(fits + 1)]) <= width) fits++;
            int end = text.LastIndexOf(' ', fits);
            if (end < 1) end = text.LastIndexOfAny(['-', '.', '+'], fits - 1) + 1;
            if (end < 1) end = fits;
            lines.Add(text[..end]);
            text = text[end..].TrimStart();
        }

        return text.Length > 0 ? [.. lines, text] : [.. lines];
    }

    /// <summary>A picture's plot.</summary>
    /// <param name="draw">Draws from top to bottom, and returns the height.</param>
    public static Plot Of(Func<PlotCanvas, int> draw)
    {
        Plot plot = PlotFrame.Empty();
        int height = draw(new PlotCanvas(plot));
        plot.Layout.Frameless();
        plot.HideGrid();
        plot.Axes.SetLimits(0, Picture.Width, -height, 0);
        return plot;
    }

    /// <summary>The height that a drawing needs.</summary>
    public static int HeightOf(Func<PlotCanvas, int> draw)
    {
        using Plot trial = PlotFrame.Empty();
        return draw(new PlotCanvas(trial));
    }

    public void Line(double x, double y, double toX, double toY, Color color, float width)
    {
        LinePlot line = plot.Add.Line(x, -y, toX, -toY);
        (line.LineColor, line.LineWidth) = (color, width);
    }

    public void Path((double X, double Y)[] points, Color color, float width)
    {
        if (points.Length == 0) return;
        plot.Add.ScatterLine(Array.ConvertAll(points, one => new Coordinates(one.X, -one.Y)), color).LineWidth = width;
    }

    /// <summary>Fills a rectangle that is wide enough to see.</summary>
    public void Box(double left, double right, double top, double bottom, Color color)
    {
        Rectangle box = plot.Add.Rectangle(left, Math.Max(left + 3, right), -bottom, -top);
        (box.FillColor, box.LineWidth) = (color, 0);
    }

    public void Shape((double X, double Y)[] corners, Color fill, Color outline, float width)
    {
        Polygon shape = plot.Add.Polygon(Array.ConvertAll(corners, one => new Coordinates(one.X, -one.Y)));
        (shape.FillColor, shape.LineColor, shape.LineWidth) = (fill, outline, width);
    }

    public void Ring(double x, double y, double radius, Color color, float width) =>
        plot.Add.Marker(x, -y, MarkerShape.OpenCircle, (float)(2 * radius), color).MarkerLineWidth = width;

    public void Mark(double x, double y, int series, bool isHollow = false)
    {
        MarkerShape shape = SetStyle.Of(series).Marker;
        float size = shape is MarkerShape.FilledSquare or MarkerShape.FilledCircle ? 17 : 22;
        plot.Add.Marker(x, -y, shape, size, SetStyle.Of(series).Color);
        if (isHollow) plot.Add.Marker(x, -y, shape, 0.6f * size, Colors.White);
    }

    public Text Write(
        string text, double x, double y, Alignment alignment, float size = TextSize, Color? color = null) =>
        plot.Write(text, x, -y - Drop * size / TextSize, size, alignment, color);

    /// <summary>Writes lines from <paramref name="y"/> down, and returns where they end.</summary>
    public double Write(string[] lines, double x, double y, Alignment alignment)
    {
        foreach ((int i, string line) in lines.Index()) Write(line, x, y + i * LineHeight, alignment);
        return y + lines.Length * LineHeight;
    }
}
