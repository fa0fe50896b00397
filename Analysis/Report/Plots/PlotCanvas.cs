using System.Text.RegularExpressions;
using ScottPlot;
using ScottPlot.Plottables;

namespace FlowSim.Analysis.Report.Plots;

/// <summary>Draws in pixels from the top left corner, for a picture with several panels.</summary>
internal sealed class PlotCanvas(Plot plot)
{
    public const float TextSize = PlotFrame.TickSize;
    public const double LineHeight = 31;

    /// <summary>ScottPlot sets this font higher than its alignment says.</summary>
    private const double TextDropPixels = 5;

    /// <summary>No other line has these widths, so that tests can tell marks and whiskers by them.</summary>
    public const float MarkOutline = 2.25f, WhiskerWidth = 2.75f;

    /// <summary>Square, circle, diamond and two triangles as in the HTML report, then three stars. Each is a polygon,
    /// turned by a share of the angle between two corners. Every second corner lies at the waist's share of the
    /// radius.</summary>
    private static readonly (int Corners, double Turn, double Radius, double Waist)[] Markers =
    [
        (4, 0.5, 11, 1), (16, 0, 9, 1), (4, 0, 11, 1), (3, 0, 12, 1), (3, 0.5, 12, 1), (10, 0, 13, 0.45),
        (8, 1, 14, 0.3), (8, 0, 14, 0.3),
    ];

    public static Color ColorOf(int series) => SetStyle.Of(StyleOf(series)).Color;

    /// <summary>The styles for the series of one panel. Colours repeat among many sets, so if two would share one, all
    /// are numbered by their place instead. Grey then goes to the baseline, or else is used last.</summary>
    public static int[] DistinctStyles(int[] series) => series.DistinctBy(ColorOf).Count() == series.Length ? series
        : [.. series.Select((_, i) => (StyleOf(series[0]) == 0 ? i : i + 1) % Math.Max(SetStyle.Count, series.Length))];

    /// <summary>The index of a series' style. Sets count from 0 upwards, and other series from -1 downwards. No figure
    /// has both, so they share their styles.</summary>
    private static int StyleOf(int series) => series < 0 ? -series - 1 : series;

    public static double WidthOf(string text) => EmbeddedFont.WidthOf(text, TextSize);

    /// <summary>Breaks text into lines, after a space or inside a key's path where possible.</summary>
    public static string[] Wrap(string text, double width)
    {
        List<string> lines = [];
        text = string.Concat(text.Select(letter => char.IsControl(letter) ? ' ' : letter));
        while (text.Length > 1 && WidthOf(text) > width)
        {
            int fittingLength = Math.Clamp(EmbeddedFont.CountFittingLetters(text, TextSize, width), 1, text.Length - 1);
            int end = text.LastIndexOf(' ', fittingLength);
            // A number keeps its unit.
            if (end > 0 && char.IsDigit(text[end - 1]) && Regex.IsMatch(text.AsSpan(end), @"^ (m?s|min|h)\b"))
            {
                int earlier = text.LastIndexOf(' ', end - 1);
                if (earlier > 0) end = earlier;
            }

            if (end < 1) end = text.LastIndexOfAny(['-', '.', '+'], fittingLength - 1) + 1;
            if (end < 1) end = fittingLength;
            lines.Add(text[..end]);
            text = text[end..].TrimStart();
        }

        return text.Length > 0 ? [.. lines, text] : [.. lines];
    }

    public void Line(double x, double y, double toX, double toY, Color color, float width)
    {
        LinePlot line = plot.Add.Line(x, -y, toX, -toY);
        (line.LineColor, line.LineWidth) = (color, width);
    }

    public void Path((double X, double Y)[] points, Color color, float width)
    {
        if (points.Length == 0) return;
        plot.Add.ScatterLine(Array.ConvertAll(points, point => new Coordinates(point.X, -point.Y)), color).LineWidth =
            width;
    }

    /// <summary>Draws a line in the pattern of its series. ScottPlot's own patterns are missing from an SVG.</summary>
    public void Curve((double X, double Y)[] points, int series)
    {
        float[] patternLengths = SetStyle.Of(StyleOf(series)).Pattern.Intervals is [_, ..] intervals
            ? intervals : [float.MaxValue];
        List<(double X, double Y)> currentDash = [.. points.Take(1)];

        // The pattern alternates dashes and gaps. Walk along the line, and cut it wherever one of them ends.
        (int index, double remaining) = (0, patternLengths[0]);
        foreach ((double x, double y) in points.Skip(1))
        {
            double distance = double.Hypot(x - currentDash[^1].X, y - currentDash[^1].Y);
            while (distance > remaining)
            {
                currentDash.Add((double.Lerp(currentDash[^1].X, x, remaining / distance),
                    double.Lerp(currentDash[^1].Y, y, remaining / distance)));
                DrawIfDash();
                (currentDash, distance) = ([currentDash[^1]], distance - remaining);
                index++;
                remaining = patternLengths[index % patternLengths.Length];
            }

            remaining -= distance;
            currentDash.Add((x, y));
        }

        DrawIfDash();

        void DrawIfDash()
        {
            if (index % 2 == 0) Path([.. currentDash], ColorOf(series), 3);
        }
    }

    /// <summary>Fills a rectangle, which is made at least 3 pixels wide.</summary>
    public void Box(double left, double right, double top, double bottom, Color color)
    {
        Rectangle box = plot.Add.Rectangle(left, Math.Max(left + 3, right), -bottom, -top);
        (box.FillColor, box.LineWidth) = (color, 0);
    }

    public void Shape((double X, double Y)[] corners, Color fill, Color outline, float width)
    {
        Polygon shape = plot.Add.Polygon(Array.ConvertAll(corners, corner => new Coordinates(corner.X, -corner.Y)));
        (shape.FillColor, shape.LineColor, shape.LineWidth) = (fill, outline, width);
    }

    public void Ring(double x, double y, double radius, Color color, float width) =>
        plot.Add.Marker(x, -y, MarkerShape.OpenCircle, (float)(2 * radius), color).MarkerLineWidth = width;

    /// <summary>Draws an estimate with a shape that tells its series without colour.</summary>
    /// <param name="series">A <see cref="Html.Series.Colour"/>.</param>
    public void Mark(double x, double y, int series, bool isHollow = false, double size = 1)
    {
        (int corners, double turn, double radius, double waist) = Markers[StyleOf(series) % Markers.Length];
        Shape([.. Enumerable.Range(0, corners).Select(Corner)], isHollow ? Colors.White : ColorOf(series),
            ColorOf(series), MarkOutline);

        (double, double) Corner(int i)
        {
            double angle = Math.Tau * (i + turn) / corners, reach = size * (i % 2 == 0 ? radius : radius * waist);
            return (x + reach * Math.Sin(angle), y - reach * Math.Cos(angle));
        }
    }

    /// <summary>Draws a confidence interval with a cap at each end.</summary>
    public void Whisker(double x, double y, double toX, double toY, Color color)
    {
        if ((x, y) == (toX, toY)) return;
        (double capX, double capY) = y == toY ? (0, 7) : (7, 0);
        Line(x, y, toX, toY, color, WhiskerWidth);
        Line(x - capX, y - capY, x + capX, y + capY, color, 2);
        Line(toX - capX, toY - capY, toX + capX, toY + capY, color, 2);
    }

    /// <summary>Writes a text from its top left corner, and returns where it ends.</summary>
    public double Paragraph(string text, double x, double y, double width, Color? color = null) =>
        Write(Wrap(text, width), x, y, Alignment.UpperLeft, color);

    public ScottPlot.Plottables.Text Write(
        string text, double x, double y, Alignment alignment, float size = TextSize, Color? color = null) =>
        plot.Write(text, x, -y - TextDropPixels * size / TextSize, size, alignment, color);

    /// <summary>Writes lines from <paramref name="y"/> down, and returns where they end.</summary>
    public double Write(string[] lines, double x, double y, Alignment alignment, Color? color = null)
    {
        foreach ((int i, string line) in lines.Index()) Write(line, x, y + i * LineHeight, alignment, color: color);
        return y + lines.Length * LineHeight;
    }
}
