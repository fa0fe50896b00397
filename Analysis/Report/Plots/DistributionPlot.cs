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

        // The lines are labelled directly, so the legend has only the sets without a line.
        top = DrawLegend(canvas, Chart.Curves.Where(curve => curve.Seconds is []).Select(curve => curve.Series), top);
        Scale y = new([0, 100], top + 520, top, room: 0.03);
        Scale x = new(Chart.Curves.SelectMany(curve => curve.Seconds), 130, Width - 50);
        y.DrawVertical(canvas, "percentile", x.From, x.To);
        double end = x.DrawHorizontal(canvas, "finality latency (s)", top, y.From, ContentWidth);
        PointLabels labels = new(canvas, x, y, []);
        foreach ((Series series, IReadOnlyList<double> seconds) in Chart.Curves)
        {
            (double X, double Y)[] points =
                [.. seconds.Zip(Chart.Shares, (time, share) => (x.At(time), y.At(100 * share)))];
            canvas.Curve(points, series.Colour);
            labels.Avoid(points);
            foreach (var point in points.Where((_, i) => MarkedPerMille.Contains(Math.Round(1000 * Chart.Shares[i]))))
                canvas.Mark(point.X, point.Y, series.Colour);
        }

        labels.WriteOnLines([.. Chart.Curves.Select(curve =>
            ((string[])[WithDescription(curve.Series.Name)], PlotCanvas.ColorOf(curve.Series.Colour)))]);
        return end + 8;
    }
}
