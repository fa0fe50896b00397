using FlowSim.Analysis.Report.Html;

namespace FlowSim.Analysis.Report.Plots;

/// <summary>Cumulative distributions of the finality latency.</summary>
internal sealed record DistributionPlot(Distribution Chart) : ChartImage
{
    /// <summary>The marked percentiles, in tenths of a percent.</summary>
    private static readonly double[] MarkedPerMille = [100, 500, 900, 990];

    internal override IEnumerable<string> Footnotes
    {
        get
        {
            yield return "Marks: p10, p50, p90 and p99.";
            if (Chart.Curves.Any(curve => curve.Seconds.Count < Chart.Shares.Count))
                yield return "A curve ends where its values are censored or were not measured.";
        }
    }

    private protected override double Paint(PlotCanvas canvas)
    {
        double top = canvas.Paragraph(Chart.Title, PageMargin, 8, ContentWidth) + 8;
        Scale y = new([0, 100], top + 520, top, room: 0.03);
        Scale x = new(Chart.Curves.SelectMany(curve => curve.Seconds), 130, Width - 50);
        y.DrawVertical(canvas, "percentile", x.From, x.To);
        double end = x.DrawHorizontal(canvas, "finality latency (s)", top, y.From, ContentWidth);
        (double X, double Y)[][] lines = [.. Chart.Curves.Select(curve =>
            curve.Seconds.Zip(Chart.Shares, (time, share) => (x.At(time), y.At(100 * share))).ToArray())];
        int[] styles = PlotCanvas.DistinctStyles([.. Chart.Curves.Select(curve => curve.Series.Colour)]);
        PointLabels labels = new(canvas, x, y, lines.SelectMany(MarkedPoints));
        foreach (((double X, double Y)[] line, int style) in lines.Zip(styles))
        {
            canvas.Curve(line, style);
            labels.Avoid(line);
            foreach (var point in MarkedPoints(line)) canvas.Mark(point.X, point.Y, style);
        }

        Series[] series = [.. Chart.Curves.Zip(styles, (curve, style) => curve.Series with { Colour = style })];
        return labels.TryWrite(LineLabelsOf(series)) ? end + 8 : DrawLegend(canvas, series, end + 8, hasLines: true);
    }

    private IEnumerable<(double X, double Y)> MarkedPoints((double X, double Y)[] line) =>
        line.Where((_, i) => MarkedPerMille.Contains(Math.Round(1000 * Chart.Shares[i])));
}
