using FlowSim.Analysis.Report.Page;
using ScottPlot;

namespace FlowSim.Analysis.Report.Plots;

/// <summary>Directly labelled lines over time.</summary>
internal sealed record TimePlot(string Title, TimeChart Chart) : ChartPicture
{
    private static readonly Color ZoneFill = NodeGlyphs.Soft.WithAlpha(0.12), OldImage = Color.FromHex("#6f9fd6");

    internal override IEnumerable<string> Footnotes => Chart.Notes;

    /// <summary>Draws a chart without its strips into a box, and returns where its time axis ends.</summary>
    public static double DrawPane(
        PlotCanvas canvas, TimeChart chart, (double Left, double Top, double Width, double Height) box)
    {
        IEnumerable<double> values = chart.Lines.SelectMany(line => line.Points, (_, point) => point[1]);
        Scale y = new(values.Concat(chart.Spans), box.Top + box.Height, box.Top);
        Scale x =
            new([chart.From, chart.Until], box.Left + y.MarginFor(chart.Axis), box.Left + box.Width - 20, room: 0);
        y.DrawUp(canvas, chart.Axis, x.From, x.To);
        double end = x.DrawAcross(canvas, chart.TimeAxis, y.To, y.From, x.To - x.From);
        PointLabels labels = new(canvas, x, y, chart.Callouts.Select(one => (x.At(one.At), y.At(one.Value))));
        DrawShades(canvas, chart, x, y);
        foreach (TimeLine line in chart.Lines)
        {
            (double X, double Y)[] corners = [.. line.Points.Select(point => (x.At(point[0]), y.At(point[1])))];
            labels.Avoid(corners);
            DrawLine(canvas, corners, line.Pen);
        }

        if (chart.Zone is { } zone) LabelZone(zone, y, labels);
        foreach (Callout callout in chart.Callouts)
        {
            (double across, double up) = (x.At(callout.At), y.At(callout.Value));
            if (callout.IsMarked) DrawMark(canvas, across, up, callout.Pen);
            labels.Write(callout.Rows, across, up, InkOf(callout.Pen));
        }

        foreach ((int i, TimeLine line) in chart.Lines.Index()) labels.Write(line.Label, i, InkOf(line.Pen));
        foreach (TimeBand band in chart.Bands.DistinctBy(one => one.Label))
            labels.Write(band.Label, x.At((band.From + band.Until) / 2), y.To + 8, NodeGlyphs.Warn);
        return end;
    }

    private protected override double Paint(PlotCanvas canvas)
    {
        double top = canvas.Paragraph(Chart.Name is "" ? Title : $"{Title}: {Chart.Name}", Edge, 8, Across) + 12;
        return DrawPane(canvas, Chart, (Edge, top, Across, 620)) + 8;
    }

    private static void DrawShades(PlotCanvas canvas, TimeChart chart, Scale x, Scale y)
    {
        foreach (TimeBand band in chart.Bands)
            canvas.Box(x.At(band.From), x.At(band.Until), y.To, y.From, NodeGlyphs.Warn.WithAlpha(0.18));
        if (chart.Zone is not { } zone) return;
        (double bottom, double top) = y.Between(zone.Low, zone.High);
        canvas.Box(x.From, x.To, top, bottom, ZoneFill);
    }

    private static void LabelZone(ValueZone zone, Scale y, PointLabels labels)
    {
        (double bottom, double top) = y.Between(zone.Low, zone.High);
        if (bottom - top > Line) labels.WriteInRow(zone.Inside, top + 2, NodeGlyphs.Ink);
        if (top - y.To > Line) labels.WriteInRow(zone.Above, top - Line - 2, NodeGlyphs.Ink);
    }

    private static void DrawLine(PlotCanvas canvas, (double X, double Y)[] corners, Pen pen)
    {
        if (pen.Colour is { } set) canvas.Curve(corners, set);
        else if (pen == Pen.Chain || pen == Pen.Idle) canvas.Path(corners, NodeGlyphs.Soft, 1.5f);
        else canvas.Path(corners, pen == Pen.OldImage ? OldImage : InkOf(pen), 7);
    }

    private static void DrawMark(PlotCanvas canvas, double x, double y, Pen pen)
    {
        if (pen.Colour is { } set) canvas.Mark(x, y, set);
        else canvas.Shape([(x, y - 16), (x + 16, y), (x, y + 16), (x - 16, y)], InkOf(pen), Colors.White, 2);
    }

    /// <summary>The colour of a pen's labels. That of the old image is too light for text.</summary>
    private static Color InkOf(Pen pen)
    {
        if (pen.Colour is { } set) return PlotCanvas.ColorOf(set);
        if (pen == Pen.Diverged) return NodeGlyphs.Bad;
        return pen == Pen.OldImage || pen == Pen.NewImage ? NodeGlyphs.New : NodeGlyphs.Soft;
    }
}
