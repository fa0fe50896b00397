using FlowSim.Analysis.Report.Page;

namespace FlowSim.Analysis.Report.Plots;

/// <summary>Latencies over time around the disturbances, with a panel for each measure and condition.</summary>
internal sealed record ChangePlot(ChangeChart Chart) : ChartPicture
{
    private const string StripAxis = "unfinished (%)";
    private const double StripGap = 36, StripHeight = 130;

    /// <summary>Up to this many lines are labelled in each panel. More have a legend.</summary>
    private const int MostLabels = 4;

    internal override IEnumerable<string> Footnotes =>
    [
        "▼ and shading mark the disturbances. A latency covers only the waits that finished.",
        .. HasDropouts ? ["Hollow mark: runs drop out of the mean."] : (string[])[],
    ];

    private bool HasDropouts => Chart.Conditions.SelectMany(one => one.Facets).SelectMany(facet => facet.Curves)
        .Any(curve => curve.Dropouts.Count > 0);

    private protected override double Paint(PlotCanvas canvas)
    {
        double y = canvas.Paragraph(Chart.Title, Edge, 8, Across) + 8;
        foreach (ChangeCondition condition in Chart.Conditions)
        {
            if (Chart.Conditions is not [{ Name: "base case" }]) y = canvas.Paragraph(condition.Name, Edge, y, Across);
            ChangeCurve[] all = [.. condition.Facets.SelectMany(facet => facet.Curves)];
            IEnumerable<Series> labelled = condition.Facets.SelectMany(Labelled, (_, curve) => curve.Series);
            y = DrawLegend(canvas, all.Select(curve => curve.Series).Except(labelled), y, hasLines: true);
            double end = all.Select(curve => (double)curve.Seconds * curve.Values.Count)
                .Concat(condition.Steps.Select(step => step[1])).Max();
            double wide = condition.Facets.Count == 1 ? Across : (Across - Gap) / 2;
            foreach (ChangeFacet[] row in condition.Facets.Chunk(2))
            {
                y = 8 + row.Select((facet, i) =>
                    DrawPanel(canvas, facet, condition.Steps, end, (Edge + i * (wide + Gap), y + 16, wide))).Max();
            }
        }

        return y;
    }

    private double DrawPanel(PlotCanvas canvas, ChangeFacet facet, IEnumerable<double[]> steps, double end,
        (double Left, double Top, double Width) box)
    {
        Scale y = new(facet.Curves.SelectMany(curve => curve.Values).OfType<double>(), box.Top + 280, box.Top);
        ChangeCurve[] shares = [.. facet.Curves.Where(curve => curve.Unfinished.Count > 0)
            .Select(curve => curve with { Values = curve.Unfinished, Dropouts = [] })];
        Scale? strip = shares is [] ? null : new(shares.SelectMany(curve => curve.Values).OfType<double>().Append(0),
            y.From + StripGap + StripHeight, y.From + StripGap);
        double margin = Math.Max(y.MarginFor(facet.Axis), strip?.MarginFor(StripAxis) ?? 0), foot = (strip ?? y).From;
        Scale x = new([0, end], box.Left + margin, box.Left + box.Width - 20, room: 0);
        y.DrawUp(canvas, facet.Axis, x.From, x.To);
        strip?.DrawUp(canvas, StripAxis, x.From, x.To);
        double bottom = x.DrawAcross(canvas, Chart.Axis, y.To, foot, x.To - x.From);
        foreach (double[] step in steps)
        {
            double at = x.At(step[0]);
            canvas.Box(at, x.At(step[1]), y.To, foot, NodeGlyphs.Warn.WithAlpha(0.18));
            canvas.Line(at, y.To, at, foot, NodeGlyphs.Warn, 2);
            canvas.Shape([(at - 9, y.To - 16), (at + 9, y.To - 16), (at, y.To)], NodeGlyphs.Warn, NodeGlyphs.Warn, 1);
        }

        foreach (ChangeCurve curve in facet.Curves) DrawCurve(canvas, curve, x, y);
        foreach (ChangeCurve curve in shares) DrawCurve(canvas, curve, x, strip!);
        DrawLabels(canvas, Labelled(facet), x, y);
        return bottom;
    }

    private static ChangeCurve[] Labelled(ChangeFacet facet) => facet.Curves.Count > MostLabels ? []
        : [.. facet.Curves.Where(curve => curve.Values.Any(value => value is not null))];

    private void DrawLabels(PlotCanvas canvas, ChangeCurve[] curves, Scale x, Scale y)
    {
        PointLabels labels = new(canvas, x, y, []);
        foreach (ChangeCurve curve in curves)
        {
            labels.Avoid([.. curve.Values.Index().Where(one => one.Item is not null)
                .Select(one => (x.At((one.Index + 0.5) * curve.Seconds), y.At(one.Item!.Value)))]);
        }

        foreach ((int i, ChangeCurve curve) in curves.Index())
            labels.Write([Described(curve.Series.Name)], i, PlotCanvas.ColorOf(curve.Series.Colour));
    }

    /// <summary>Draws each unbroken part, with the set's marker at its end.</summary>
    private static void DrawCurve(PlotCanvas canvas, ChangeCurve curve, Scale x, Scale y)
    {
        List<(double X, double Y)> part = [];
        foreach ((int i, double? value) in curve.Values.Append(null).Index())
        {
            if (value is { } known) part.Add((x.At((i + 0.5) * curve.Seconds), y.At(known)));
            if (value is not null || part is []) continue;
            canvas.Curve([.. part], curve.Series.Colour);
            canvas.Mark(part[^1].X, part[^1].Y, curve.Series.Colour);
            part.Clear();
        }

        foreach (int i in curve.Dropouts)
        {
            canvas.Mark(x.At((i + 0.5) * curve.Seconds), y.At(curve.Values[i]!.Value), curve.Series.Colour,
                isHollow: true);
        }
    }
}
