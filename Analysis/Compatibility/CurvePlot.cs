using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Result;
using ScottPlot;
using ScottPlot.Plottables;

namespace FlowSim.Analysis.Report.Plots;

// Released API, replaced by TimePlot.
/// <summary>A line plot with a curve per set, legible on a projector and in greyscale print.</summary>
/// <param name="Title">The scenario.</param>
/// <param name="Subtitle">The plotted quantity and the number of seeds.</param>
/// <param name="XLabel">Horizontal axis with its unit.</param>
/// <param name="YLabel">Vertical axis with its unit.</param>
/// <param name="Curves">The curves, in the order of the legend.</param>
public sealed record CurvePlot(
    string Title, string Subtitle, string XLabel, string YLabel, IReadOnlyList<Curve> Curves) : Picture
{
    private const int MarkersPerCurve = 8;

    /// <summary>An optional horizontal reference line.</summary>
    public double? Reference { get; init; }

    protected override string Mended(string svg) => SvgDashes.Restore(svg, Curves.Count);

    protected override Plot Draw(bool isSvg) => Draw(isSvg ? SvgDashes.StyleOf : SetStyle.Of);

    private Plot Draw(Func<int, SetStyle> styleOf)
    {
        Plot plot = PlotFrame.Empty();
        if (Reference is { } level) plot.Add.HorizontalLine(level, 2, Colors.Gray).EnableAutoscale = true;
        for (int i = 0; i < Curves.Count; i++) DrawBand(plot, Curves[i], styleOf(i));
        for (int i = 0; i < Curves.Count; i++) DrawCurve(plot, Curves[i], i, styleOf(i));
        bool isEmpty = Curves.All(curve => curve.Points.Count == 0);
        string subtitle = isEmpty ? $"{Subtitle}: nothing measured" : Subtitle;
        PlotFrame.Apply(plot, Heading is [] ? Title : "", subtitle, XLabel, YLabel);
        if (isEmpty) plot.Axes.SetLimits(0, 1, 0, 1);
        PlotFrame.AddLegend(plot, Curves.Select((curve, i) => (Described(curve.Set), styleOf(i))));
        return plot;
    }

    private static void DrawBand(Plot plot, Curve curve, SetStyle style)
    {
        CurvePoint[] known = [.. curve.Points.Where(one => double.IsFinite(one.Low) && double.IsFinite(one.High))];
        if (known.Length < 2) return;
        FillY band = plot.Add.FillY(Array.ConvertAll(known, one => one.X), Array.ConvertAll(known, one => one.Low),
            Array.ConvertAll(known, one => one.High));
        band.FillColor = style.Color.WithAlpha(0.15);
        band.LineWidth = 0;
        band.MarkerSize = 0;
    }

    /// <summary>Draws a curve with a few markers, offset by set so that overlapping curves stay visible.</summary>
    private void DrawCurve(Plot plot, Curve curve, int index, SetStyle style)
    {
        Coordinates[] points = [.. curve.Points.Select(point => new Coordinates(point.X, point.Y))];
        if (points.Length == 0) return;
        Scatter line = plot.Add.ScatterLine(points, style.Color);
        (line.LineWidth, line.LinePattern) = (style.LineWidth, style.Pattern);
        int step = Math.Max(1, points.Length / MarkersPerCurve);
        for (int i = step * (2 * index + 1) / (2 * Curves.Count) % step; i < points.Length; i += step)
            plot.Add.Marker(points[i]).MarkerStyle = style.MarkerStyle;
    }
}

/// <summary>A point of a curve with its confidence interval, which may not exist.</summary>
public readonly record struct CurvePoint(double X, double Y, double Low, double High);

/// <summary>One set's line in a plot.</summary>
public sealed record Curve(string Set, IReadOnlyList<CurvePoint> Points);

/// <summary>A set's label in plots. Plots are shown without the report's warnings, so it carries symptoms.</summary>
internal static class SetLabel
{
    /// <summary>Builds a label such as <c>steep (halts 3/10)</c>.</summary>
    /// <param name="runs">May include other sets' runs.</param>
    public static string Of(string set, IEnumerable<Measurement> runs)
    {
        ScopedRuns own = new(new FindingScope(set), [.. runs.Where(run => run.Key.Set == set)]);
        return set + (own.Symptoms.Count == 0 ? "" : $" ({SymptomText.Cell(own)})");
    }
}
