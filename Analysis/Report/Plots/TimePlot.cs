using FlowSim.Analysis.Report.Html;
using ScottPlot;

namespace FlowSim.Analysis.Report.Plots;

/// <summary>Draws charts of lines over time, with the labels beside the lines. A band is a shaded period, a zone is a
/// shaded range of values, and a strip is a row of periods below the lines.</summary>
/// <param name="Charts">They stand one below the other.</param>
internal sealed record TimePlot(string Title, params IReadOnlyList<TimeChart> Charts) : ChartImage
{
    /// <summary>The height of a row of periods.</summary>
    public const double Strip = Line + 6;

    private static readonly Color ZoneFill = NodeGlyphs.Soft.WithAlpha(0.12), OldImage = Color.FromHex("#6f9fd6"),
        PeriodFill = Color.FromHex("#dde1e7");

    internal override IEnumerable<string> Footnotes => Charts.SelectMany(chart => chart.Notes);

    /// <summary>Draws a chart's lines into a box, above its strips, and returns where its time axis ends.</summary>
    /// <param name="margin">The least room for the labels on the left.</param>
    public static double DrawPane(
        PlotCanvas canvas, TimeChart chart, (double Left, double Top, double Width, double Height) box,
        double margin = 0)
    {
        Scale y = ValueScale(chart, box.Top + box.Height, box.Top);
        margin = chart.Strips.Select(strip => PlotCanvas.WidthOf(strip.Label) + 14)
            .Append(margin).Append(y.MarginFor(chart.Axis)).Max();
        Scale x = new([chart.From, chart.Until], box.Left + margin, box.Left + box.Width - 20, room: 0);
        y.DrawUp(canvas, chart.Axis, x.From, x.To);
        double end = x.DrawAcross(canvas, chart.TimeAxis, y.To, y.From + Strip * chart.Strips.Count, x.To - x.From);
        foreach ((int i, TimeStrip strip) in chart.Strips.Index()) DrawStrip(canvas, strip, x, y.From + Strip * i + 3);
        PointLabels labels =
            new(canvas, x, y, chart.Callouts.Select(callout => (x.At(callout.At), y.At(callout.Value))));
        DrawShades(canvas, chart, x, y);
        foreach (TimeLine line in chart.Lines)
        {
            // Each point is [seconds, value].
            (double X, double Y)[] corners =
                [.. line.Points.Select(point => (x.At(point[0]), y.At(Cut(chart, point))))];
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

        labels.WriteOnLines([.. chart.Lines.Select(line => (line.Label, InkOf(line.Pen)))]);
        foreach (TimeBand band in chart.Bands) labels.Avoid([(x.At(band.From), y.To), (x.At(band.From), y.From)]);
        foreach (TimeBand band in chart.Bands.DistinctBy(timeBand => timeBand.Label))
            labels.Write(band.Label, x.At((band.From + band.Until) / 2), y.To + 8, NodeGlyphs.Warn);
        return end;
    }

    private protected override double Paint(PlotCanvas canvas)
    {
        double y = 8;
        foreach (TimeChart chart in Charts)
        {
            y = canvas.Paragraph(chart.Name is "" ? Title : $"{Title}: {chart.Name}", Edge, y, Across) + 12;
            // The first pane names the bands.
            TimeChart[] panes = [chart, .. chart.Below.Select(pane =>
                pane with { Bands = [.. pane.Bands.Select(band => band with { Label = "" })] })];
            double height = Math.Max(300, 620 / (panes.Length * Charts.Count));
            double margin = panes.Max(pane => ValueScale(pane, height, 0).MarginFor(pane.Axis));
            foreach (TimeChart pane in panes) y = DrawPane(canvas, pane, (Edge, y, Across, height), margin) + 8;
        }

        return y;
    }

    private static double Cut(TimeChart chart, double[] point) => Math.Min(point[1], chart.Ceiling ?? point[1]);

    private static Scale ValueScale(TimeChart chart, double bottom, double top) => new(
        chart.Lines.SelectMany(line => line.Points, (_, point) => Cut(chart, point)).Concat(chart.Spans), bottom, top);

    private static void DrawStrip(PlotCanvas canvas, TimeStrip strip, Scale x, double top)
    {
        canvas.Write([strip.Label], x.From - 10, top, Alignment.UpperRight);
        foreach (TimeBand band in strip.Bands)
        {
            (double left, double right) = (x.At(band.From), x.At(band.Until));
            canvas.Box(left + 1, right - 1, top, top + Line, strip.IsOfStalls ? NodeGlyphs.Warn : PeriodFill);
            if (band.Label is not "" && PlotCanvas.WidthOf(band.Label) + 6 < right - left)
                canvas.Write([band.Label], (left + right) / 2, top, Alignment.UpperCenter);
        }
    }

    private static void DrawShades(PlotCanvas canvas, TimeChart chart, Scale x, Scale y)
    {
        foreach (TimeBand band in chart.Bands)
        {
            canvas.Box(x.At(band.From), x.At(band.Until), y.To, y.From, NodeGlyphs.Warn.WithAlpha(0.18));
            // An instant has no width.
            canvas.Line(x.At(band.From), y.To, x.At(band.From), y.From, NodeGlyphs.Warn, 2);
        }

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
        else if (pen == Pen.Sealed) canvas.Path(corners, InkOf(pen), width: 3);
        else canvas.Path(corners, pen == Pen.OldImage ? OldImage : InkOf(pen), width: 7);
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
        if (pen == Pen.Sealed) return NodeGlyphs.Warn;
        return pen == Pen.OldImage || pen == Pen.NewImage ? NodeGlyphs.New : NodeGlyphs.Soft;
    }
}
