using FlowSim.Analysis.Report.Html;
using ScottPlot;

namespace FlowSim.Analysis.Report.Plots;

/// <summary>Metrics against a sweep's first factor, with a panel for each facet.</summary>
/// <param name="Charts">At least one. They have the same levels.</param>
internal sealed record CurvesPlot(IReadOnlyList<Curves> Charts) : ChartImage
{
    /// <summary>The names of the harms other than halts. Marks refer to them by letters.</summary>
    private readonly string[] problems = [.. Charts.SelectMany(chart => chart.Facets).SelectMany(facet => facet.Marks)
        .Select(mark => mark.Harm).Except([""])];

    private IEnumerable<Facet> Facets => Charts.SelectMany(chart => chart.Facets);

    internal override IEnumerable<string> Footnotes => ListLegendNotes(Facets);

    /// <summary>A single panel may have room to label its lines directly. Several share a legend.</summary>
    private bool HasOnePanel => Facets.Count() == 1;

    private int ColumnCount => Charts.Max(chart => chart.Facets.Count) switch
    {
        1 => Math.Min(Charts.Count, 2),
        2 or 4 => 2,
        _ => 3,
    };

    private protected override double Paint(PlotCanvas canvas)
    {
        double y = DrawLegend(canvas, HasOnePanel ? [] : Charts[0].Series, 8), width =
            (ContentWidth + Gap) / ColumnCount - Gap;
        if (Charts.All(chart => chart.Facets.Count == 1))
        {
            foreach (Curves[] row in Charts.Chunk(ColumnCount))
                y = DrawRow(canvas, [.. row.Select(chart => (chart, WithChartTitle(chart)))], y, width);
        }
        else
        {
            foreach (Curves chart in Charts)
            {
                y = canvas.Paragraph(chart.Title, PageMargin, y, ContentWidth) + 8;
                foreach (Facet[] row in chart.Facets.Chunk(ColumnCount))
                    y = DrawRow(canvas, [.. row.Select(facet => (chart, facet))], y, width);
            }
        }

        if (problems is []) return y;
        Legend key = new(canvas, PageMargin, y, ContentWidth);
        foreach (string entry in problems.Select((text, i) => $"[{FootnoteLetters(i)}] {text}"))
            key.AddText(entry, NodeGlyphs.BadColor);
        return key.Bottom + 8;

        static Facet WithChartTitle(Curves chart) =>
            chart.Facets[0] with { Title = $"{chart.Title}, {chart.Facets[0].Title}".TrimEnd(',', ' ') };
    }

    /// <summary>A footnote's mark: a to z, then aa. Beside a point, a number would read as its value.</summary>
    private static string FootnoteLetters(int index) =>
        (index < 26 ? "" : FootnoteLetters(index / 26 - 1)) + (char)('a' + index % 26);

    /// <summary>Draws panels side by side, and returns where they end.</summary>
    private double DrawRow(PlotCanvas canvas, (Curves Chart, Facet Facet)[] row, double y, double width)
    {
        double top = 10 + row.Select((entry, i) => canvas.Paragraph(entry.Facet.Title, Left(i), y, width)).Max();
        return row.Select((entry, i) => DrawPanel(canvas, entry.Chart, entry.Facet, Left(i), top, width)).Max() + 16;

        double Left(int column) => PageMargin + column * (width + Gap);
    }

    private double DrawPanel(PlotCanvas canvas, Curves chart, Facet facet, double panelLeft, double top, double width)
    {
        Scale y = new(chart.Facets.SelectMany(candidate => candidate.Extent), top + (ColumnCount == 1 ? 560 : 400),
            top, room: 0.08, facet.IsLog);
        double left = panelLeft + y.MarginFor(facet.Axis), right = panelLeft + width;
        LevelAxis levels = new(Charts.SelectMany(curves => curves.Levels), ColumnCount);
        Scale x = new([-0.5, levels.Stops.Length - 0.5], left, right, room: 0);
        y.DrawVertical(canvas, facet.Axis, left, right);
        if (facet.Band is { } band && y.Between(band.Low, band.High) is var (from, to))
            canvas.Box(left, right, to, from, BandColor);
        PointLabels labels = DrawMarks(canvas, chart, facet, levels, x, y);
        double end = DrawLevels(canvas, levels, x, y.From);
        if (HasOnePanel && !labels.TryWrite(LineLabelsOf(chart.Series)))
            end = DrawLegend(canvas, chart.Series, end + 8);
        return end;
    }

    /// <summary>Draws the horizontal axis, and returns where its title ends. A level is a number or a name. Names wrap,
    /// and a number that would overlap its neighbour is left out.</summary>
    private static double DrawLevels(PlotCanvas canvas, LevelAxis levels, Scale x, double bottom)
    {
        double firstFreeX = 0, end = bottom, width = x.To - x.From;
        canvas.Line(x.From, bottom, x.To, bottom, Colors.Black, 1.5f);
        foreach ((int i, string tick) in levels.Stops.Select(stop => stop.Label).Index())
        {
            double at = x.At(levels.Positions[i]);
            canvas.Line(at, bottom, at, bottom + 7, Colors.Black, 1.5f);
            bool isName = levels.Stops[i].Position is null;
            string[] lines = isName ? PlotCanvas.Wrap(tick, width / levels.Stops.Length - 8) : [tick];
            double halfLabelWidth = lines.Select(PlotCanvas.WidthOf).DefaultIfEmpty().Max() / 2;
            // A number that would overlap the previous label is skipped. Names are wrapped instead.
            if (!isName && at - halfLabelWidth < firstFreeX) continue;
            firstFreeX = at + halfLabelWidth + 6;
            end = Math.Max(end, canvas.Write(lines, at, bottom + 10, Alignment.UpperCenter));
        }

        return canvas.Write(PlotCanvas.Wrap(levels.Title, width), x.From + width / 2, end + 4, Alignment.UpperCenter);
    }

    /// <summary>Draws the intervals, lines and marks, and returns the room that they leave for labels.</summary>
    private PointLabels DrawMarks(PlotCanvas canvas, Curves chart, Facet facet, LevelAxis levels, Scale x, Scale y)
    {
        // At a named level, the series stand side by side. At a number they do not, as they would seem to have other
        // values. Marks at the edge have none.
        double seriesSpacing = Math.Min(30, 0.6 * (x.To - x.From) / levels.Stops.Length / chart.Series.Count);
        var points = (from row in facet.Rows
                      let level = levels.IndexOf(row.Label)
                      from mark in row.Marks
                      let spacing = levels.Stops[level].Position is null || mark.IsOffAxis ? seriesSpacing : 0
                      let at = x.At(levels.Positions[level]) + spacing * (mark.Colour - (chart.Series.Count - 1) / 2.0)
                      select (Mark: mark, Level: level, X: at, Y: y.At(mark.Position))).ToArray();
        PointLabels labels = new(canvas, x, y, [.. points.Select(point => (point.X, point.Y))]);
        foreach (var point in points)
        {
            Color color = PlotCanvas.ColorOf(point.Mark.Colour);
            if (y.IntervalOf(point.Mark) is var (low, high)) labels.DrawWhisker(point.X, low, point.X, high, color);
        }

        foreach (Series series in chart.Series)
        {
            // Nothing lies between two names, so no line joins them.
            (double X, double Y)[] corners = [.. points
                .Where(point => point.Mark.Colour == series.Colour && !point.Mark.IsOffAxis)
                .Where(point => levels.Stops[point.Level].Position is not null).Select(point => (point.X, point.Y))];
            foreach (var (from, to) in corners.Zip(corners.Skip(1))) canvas.Curve([from, to], series.Colour);
            labels.Avoid(corners);
        }

        foreach ((Mark mark, _, double markX, double markY) in points)
        {
            // A mark grows with those that cover it, so that equal values stay visible.
            int covering = points.Count(point =>
                point.Mark.Colour > mark.Colour && point.X == markX && Math.Abs(point.Y - markY) < 3);
            double size = 1 + 0.35 * Math.Min(covering, 3);
            DrawMark(canvas, mark, markX, markY, size);
            string footnote = mark.Harm is "" ? "" : $"[{FootnoteLetters(Array.IndexOf(problems, mark.Harm))}]";
            labels.Write(footnote, markX, markY, NodeGlyphs.BadColor);
        }

        return labels;
    }
}
