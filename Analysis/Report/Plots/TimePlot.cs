using FlowSim.Analysis.Report.Html;
using ScottPlot;

namespace FlowSim.Analysis.Report.Plots;

/// <summary>Draws charts of lines over time, with labels beside the lines or a legend below. A band is a shaded period,
/// a zone is a shaded range of values, and a strip is a row of periods below the lines.</summary>
/// <param name="Charts">They stand one below the other.</param>
internal sealed record TimePlot(string Title, params IReadOnlyList<TimeChart> Charts) : ChartImage
{
    /// <summary>The height of a row of periods.</summary>
    public const double StripHeight = LineHeight + 6;

    private static readonly Color ZoneFill = NodeGlyphs.SoftInk.WithAlpha(0.12), OldImageColor =
        Color.FromHex("#6f9fd6"),
        PeriodFill = Color.FromHex("#dde1e7");

    internal override IEnumerable<string> Footnotes => Charts.SelectMany(chart => chart.Notes);

    /// <summary>Draws a chart's lines into a box, above its strips, and returns where the pane ends.</summary>
    /// <param name="margin">The least room for the labels on the left.</param>
    public static double DrawPane(
        PlotCanvas canvas, TimeChart chart, (double Left, double Top, double Width, double Height) box,
        double margin = 0)
    {
        Scale y = ValueScale(chart, box.Top + box.Height, box.Top);
        margin = chart.Strips.Select(strip => PlotCanvas.WidthOf(strip.Label) + 14)
            .Append(margin).Append(y.MarginFor(chart.Axis)).Max();
        Scale x = new([chart.From, chart.Until], box.Left + margin, box.Left + box.Width - 20, room: 0);
        y.DrawVertical(canvas, chart.Axis, x.From, x.To);
        double end =
            x.DrawHorizontal(canvas, chart.TimeAxis, y.To, y.From + StripHeight * chart.Strips.Count, x.To - x.From);
        foreach ((int i, TimeStrip strip) in chart.Strips.Index()) DrawStrip(canvas, strip, x, y.From + StripHeight * i
            + 3);
        PointLabels labels =
            new(canvas, x, y, chart.Callouts.Select(callout => (x.At(callout.At), y.At(callout.Value))));
        DrawBandsAndZone(canvas, chart, x, y);
        foreach (TimeLine line in chart.Lines)
        {
            // Each point is [seconds, value].
            (double X, double Y)[] corners =
                [.. line.Points.Select(point => (x.At(point[0]), y.At(ClippedValue(chart, point))))];
            labels.Avoid(corners);
            DrawLine(canvas, corners, line.Pen);
        }

        foreach (TimeBand band in chart.Bands) labels.Avoid([(x.At(band.From), y.To), (x.At(band.From), y.From)]);
        if (chart.Zone is { } zone) LabelZone(zone, y, labels);
        foreach (Callout callout in chart.Callouts)
        {
            (double pointX, double pointY) = (x.At(callout.At), y.At(callout.Value));
            if (callout.IsMarked) DrawMark(canvas, pointX, pointY, callout.Pen);
            if (callout.Pen.Colour is null) labels.Write(callout.Rows, pointX, pointY, InkOf(callout.Pen));
        }

        // A legend could not tell the chain's thin line from those of a node's pauses.
        if (chart.Lines.Any(line => line.Pen == Pen.Chain)) LabelEachLine(chart, labels, x, y);
        else if (!labels.TryWrite(LineLabelsOf(chart, x, y)))
            end = DrawLegend(canvas, chart, new Legend(canvas, box.Left, end + 4, box.Width)) + 12;
        foreach (TimeBand band in chart.Bands.DistinctBy(timeBand => timeBand.Label))
            labels.Write(band.Label, x.At((band.From + band.Until) / 2), y.To + 8, NodeGlyphs.WarnColor);
        return end;
    }

    private protected override double Paint(PlotCanvas canvas)
    {
        double y = 8;
        foreach (TimeChart chart in Charts)
        {
            y = canvas.Paragraph(chart.Name is "" ? Title : $"{Title}: {chart.Name}", PageMargin, y, ContentWidth) + 12;
            // The first pane names the bands.
            TimeChart[] panes = WithDistinctStyles([chart, .. chart.Below.Select(pane =>
                pane with { Bands = [.. pane.Bands.Select(band => band with { Label = "" })] })]);
            double height = Math.Max(300, 620 / (panes.Length * Charts.Count));
            double margin = panes.Max(pane => ValueScale(pane, height, 0).MarginFor(pane.Axis));
            foreach (TimeChart pane in panes)
                y = DrawPane(canvas, pane, (PageMargin, y, ContentWidth, height), margin) + 8;
        }

        return y;
    }

    private static TimeChart[] WithDistinctStyles(TimeChart[] panes)
    {
        Pen[] pens = [.. panes.SelectMany(pane => pane.Lines, (_, line) => line.Pen)
            .Where(pen => pen.Colour is not null).Distinct()];
        int[] styles = PlotCanvas.DistinctStyles([.. pens.Select(pen => pen.Colour!.Value)]);
        return [.. panes.Select(pane => pane with
        {
            Lines = [.. pane.Lines.Select(line => line with { Pen = Restyled(line.Pen) })],
            Callouts = [.. pane.Callouts.Select(callout => callout with { Pen = Restyled(callout.Pen) })],
        })];

        Pen Restyled(Pen pen) => Array.IndexOf(pens, pen) is >= 0 and var i ? pen with { Colour = styles[i] } : pen;
    }

    /// <summary>The callouts with text on a set's line.</summary>
    private static Callout[] CalloutsOn(TimeLine line, TimeChart chart) => line.Pen.Colour is null ? []
        : [.. chart.Callouts.Where(callout => callout.Pen == line.Pen && callout.Rows is not [])];

    /// <summary>All that a chart says of a line, beginning with its name.</summary>
    private static string[] RowsOf(TimeLine line, TimeChart chart) =>
        [.. line.Label.Union(CalloutsOn(line, chart).SelectMany(callout => callout.Rows))];

    private static IEnumerable<LineLabel> LineLabelsOf(TimeChart chart, Scale x, Scale y)
    {
        foreach ((int i, TimeLine line) in chart.Lines.Index())
        {
            // Where lines run together, only a mark shows which of them a leader line means.
            Callout[] callouts = CalloutsOn(line, chart);
            bool isMarked = callouts.Any(callout => callout.IsMarked);
            yield return new LineLabel(i, isMarked ? line.Label : RowsOf(line, chart), InkOf(line.Pen));
            foreach (Callout callout in isMarked ? callouts : [])
                yield return new LineLabel(i, callout.Rows, InkOf(line.Pen), (x.At(callout.At), y.At(callout.Value)));
        }
    }

    /// <summary>Labels each line beside it, or else with a leader line to its middle.</summary>
    private static void LabelEachLine(TimeChart chart, PointLabels labels, Scale x, Scale y)
    {
        foreach ((int i, TimeLine line) in chart.Lines.Index())
        {
            if (line.Points is [] || labels.TryWrite([new LineLabel(i, line.Label, InkOf(line.Pen))])) continue;
            double middle = (line.Points[0][0] + line.Points[^1][0]) / 2;
            labels.Write(line.Label, x.At(middle), y.At(line.ValueAt(middle)), InkOf(line.Pen));
        }
    }

    private static double DrawLegend(PlotCanvas canvas, TimeChart chart, Legend legend)
    {
        foreach (TimeLine line in chart.Lines)
        {
            if (RowsOf(line, chart) is not [var name, .. var remarks]) continue;
            string text = remarks is [] ? name : $"{name}: {string.Join("; ", remarks)}";
            if (line.Pen.Colour is { } set) legend.AddSeries(text, set, hasLine: true);
            else DrawLine(canvas, legend.AddLine(text), line.Pen);
        }

        return legend.Bottom;
    }

    private static double ClippedValue(TimeChart chart, double[] point) =>
        Math.Min(point[1], chart.Ceiling ?? point[1]);

    private static Scale ValueScale(TimeChart chart, double bottom, double top) => new(
        chart.Lines.SelectMany(line => line.Points, (_, point) => ClippedValue(chart, point)).Concat(chart.Spans),
        bottom, top);

    private static void DrawStrip(PlotCanvas canvas, TimeStrip strip, Scale x, double top)
    {
        canvas.Write([strip.Label], x.From - 10, top, Alignment.UpperRight);
        foreach (TimeBand band in strip.Bands)
        {
            (double left, double right) = (x.At(band.From), x.At(band.Until));
            canvas.Box(left + 1, right - 1, top, top + LineHeight, strip.IsOfStalls ? NodeGlyphs.WarnColor
                : PeriodFill);
            if (band.Label is not "" && PlotCanvas.WidthOf(band.Label) + 6 < right - left)
                canvas.Write([band.Label], (left + right) / 2, top, Alignment.UpperCenter);
        }
    }

    private static void DrawBandsAndZone(PlotCanvas canvas, TimeChart chart, Scale x, Scale y)
    {
        foreach (TimeBand band in chart.Bands)
        {
            canvas.Box(x.At(band.From), x.At(band.Until), y.To, y.From, NodeGlyphs.WarnColor.WithAlpha(0.18));
            // An instant has no width.
            canvas.Line(x.At(band.From), y.To, x.At(band.From), y.From, NodeGlyphs.WarnColor, 2);
        }

        if (chart.Zone is not { } zone) return;
        (double bottom, double top) = y.Between(zone.Low, zone.High);
        canvas.Box(x.From, x.To, top, bottom, ZoneFill);
    }

    private static void LabelZone(ValueZone zone, Scale y, PointLabels labels)
    {
        (double bottom, double top) = y.Between(zone.Low, zone.High);
        if (bottom - top > LineHeight) labels.WriteInRow(zone.Inside, top + 2, NodeGlyphs.Ink);
        if (top - y.To > LineHeight) labels.WriteInRow(zone.Above, top - LineHeight - 2, NodeGlyphs.Ink);
    }

    private static void DrawLine(PlotCanvas canvas, (double X, double Y)[] corners, Pen pen)
    {
        if (pen.Colour is { } set) canvas.Curve(corners, set);
        else if (pen == Pen.Chain || pen == Pen.Idle) canvas.Path(corners, NodeGlyphs.SoftInk, 1.5f);
        else if (pen == Pen.Sealed) canvas.Path(corners, InkOf(pen), width: 3);
        else canvas.Path(corners, pen == Pen.OldImage ? OldImageColor : InkOf(pen), width: 7);
    }

    private static void DrawMark(PlotCanvas canvas, double x, double y, Pen pen)
    {
        if (pen.Colour is { } set) canvas.Mark(x, y, set);
        else canvas.Shape([(x, y - 16), (x + 16, y), (x, y + 16), (x - 16, y)], InkOf(pen), Colors.White, 2);
    }

    /// <summary>The colour of a pen's labels. The old image's colour is too light for text, so its labels use the new
    /// image's.</summary>
    private static Color InkOf(Pen pen)
    {
        if (pen.Colour is { } set) return PlotCanvas.ColorOf(set);
        if (pen == Pen.Diverged) return NodeGlyphs.BadColor;
        if (pen == Pen.Sealed) return NodeGlyphs.WarnColor;
        return pen == Pen.OldImage || pen == Pen.NewImage ? NodeGlyphs.NewImageColor : NodeGlyphs.SoftInk;
    }
}
