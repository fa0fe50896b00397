using FlowSim.Analysis.Report.Html;
using ScottPlot;

namespace FlowSim.Analysis.Report.Plots;

/// <summary>A forest plot: each row has a label, an estimate with its interval, the value as text, and any badge.
/// Facets (groups of rows) with the same axis share it, and axes with the same rows stand side by side.</summary>
internal sealed record IntervalsPlot(Intervals Chart) : ChartImage
{
    private const int MaxColumns = 3;
    private const double MaxLabel = 400, MaxBadge = 440, MostText = 230, MinRow = 46;

    internal override IEnumerable<string> Footnotes => KeysOf(Chart.Facets).Concat(Chart.Notes);

    private protected override double Paint(PlotCanvas canvas)
    {
        double y = canvas.Paragraph(Chart.Title, Edge, 8, Across) + 12;
        var axes = Chart.Facets.GroupBy(facet => facet.Axis).Select(axis => axis.ToArray());
        foreach (var alike in axes.GroupBy(LabelsOf))
        {
            foreach (Facet[][] columns in alike.Chunk(alike.Count() == MaxColumns ? MaxColumns : 2))
                y = DrawBlock(canvas, columns, y) + 16;
        }

        return y;
    }

    private static string LabelsOf(Facet[] axis) => string.Join('\n',
        axis.SelectMany(facet => facet.Rows, (facet, row) => $"{facet.Title} {row.Label} {row.Badge}"));

    private static string BadgeOf(ChartRow row) => row.Badge is "" ? "" : $"({row.Badge})";

    private static string ProblemsOf(ChartRow row) => SignOf(row) + row.Problems;

    private static double WidthOf(IEnumerable<string> texts, double max) =>
        Math.Min(max, 1 + texts.Select(PlotCanvas.WidthOf).DefaultIfEmpty().Max());

    /// <summary>Values wrap sooner where they would leave their axes too little room.</summary>
    private static double TextRoom(int columns) => columns < MaxColumns ? MostText : 0.55 * MostText;

    private static double HeightOf(string text, double width) => Line * PlotCanvas.Wrap(text, width).Length;

    /// <summary>Draws some axes beside their common labels, and returns where they end.</summary>
    private double DrawBlock(PlotCanvas canvas, Facet[][] columns, double top)
    {
        ChartRow[] all = [.. Chart.Facets.SelectMany(facet => facet.Rows)];
        double labels = WidthOf(all.Select(row => Described(row.Label)), MaxLabel);
        double badges = WidthOf(all.Select(BadgeOf).Concat(all.Select(ProblemsOf)), MaxBadge);
        // Several axes leave no room for a column of badges, so each badge goes below its label.
        bool isBeside = columns.Length == 1;
        if (!isBeside) labels = badges = Math.Max(labels, badges);
        double left = Edge + labels + Gap, right = Width - Edge - (isBeside ? badges : 0), y = top;

        List<RowBox> boxes = [];
        List<(string Text, double Top)> titles = [];
        foreach ((int f, Facet facet) in columns[0].Index())
        {
            titles.Add((facet.Title, y));
            if (facet.Title.Length > 0) y += HeightOf(facet.Title, Across) + 6;
            foreach ((int r, ChartRow row) in facet.Rows.Index())
            {
                double label = HeightOf(Described(row.Label), labels);
                string problems = ChartRow.Joined([.. columns.Select(axis => ProblemsOf(axis[f].Rows[r]))]);
                double badge = HeightOf(BadgeOf(row), badges) + HeightOf(problems, badges);
                double texts = Math.Max(isBeside ? Math.Max(label, badge) : label + badge,
                    columns.Max(axis => HeightOf(axis[f].Rows[r].Text, TextRoom(columns.Length))));
                double height = Math.Max(texts + 14, all.Length > 12 ? MinRow : 1.5 * MinRow);
                RowBox box = new(f, r, Top: y, Bottom: y + height);
                y = box.Bottom;
                double end = canvas.Paragraph(Described(row.Label), Edge,
                    box.Middle - (isBeside ? label : label + badge) / 2, labels);
                double x = isBeside ? right : Edge;
                end = canvas.Paragraph(BadgeOf(row), x, isBeside ? box.Middle - badge / 2 : end, badges);
                canvas.Paragraph(problems, x, end, badges, NodeGlyphs.Bad);
                canvas.Line(Edge, box.Top, Width - Edge, box.Top, row.IsTotal ? Colors.Gray : Colors.Gainsboro, 1);
                boxes.Add(box);
            }
        }

        double width = (right - left) / columns.Length;
        double bottom = columns
            .Select((axis, i) => DrawAxis(canvas, axis, boxes, left + i * width, width, columns.Length)).Max();
        foreach ((string text, double at) in titles.Where(title => title.Text.Length > 0))
        {
            canvas.Box(Edge - 8, Width - Edge, at, at + HeightOf(text, Across) + 6, Color.FromHex("#e6e9ee"));
            canvas.Paragraph(text, Edge, at + 2, Across);
        }

        return Math.Max(y, bottom);
    }

    /// <summary>Draws one axis with the marks and values of its rows, and returns where its label ends.</summary>
    private double DrawAxis(
        PlotCanvas canvas, Facet[] facets, List<RowBox> boxes, double left, double width, int count)
    {
        if (boxes is []) return 0;
        double texts = WidthOf(facets.SelectMany(facet => facet.Rows).Select(row => row.Text), TextRoom(count));
        IEnumerable<double> extent = facets.SelectMany(facet => facet.Extent).Concat(Chart.IsRates ? [0] : []);
        Scale x = new(extent, left, left + width - texts - Gap - 12);

        // The label is centred on the axis, and must reach neither the page's edges nor the next axis.
        double room = Math.Min(count == 1 ? 2 * (Width - Edge) - x.From - x.To : width - Gap, x.From + x.To - 2 * Edge);
        double end = x.DrawAcross(canvas, facets[0].Axis, boxes[0].Top, boxes[^1].Bottom, room);
        foreach (RowBox box in boxes)
        {
            Facet facet = facets[box.Facet];
            ChartRow row = facet.Rows[box.Row];
            if (facet.Band is { } band && x.Between(band.Low, band.High) is var (from, to))
                canvas.Box(from, to, box.Top, box.Bottom, Shade);
            if (facet.IsDifference) canvas.Line(x.At(0), box.Top, x.At(0), box.Bottom, Colors.Black, 1.5f);
            foreach (Mark mark in row.Marks) DrawMark(canvas, mark, x, box.Middle);
            canvas.Paragraph(row.Text, x.To + 12, box.Middle - HeightOf(row.Text, texts) / 2, texts);
        }

        return end;
    }

    private void DrawMark(PlotCanvas canvas, Mark mark, Scale x, double y)
    {
        int series = Chart.Series[mark.Series].Colour;
        Color color = PlotCanvas.ColorOf(series);
        if (Chart.IsRates) canvas.Box(x.At(0), x.At(mark.Value), y - 15, y + 15, color.WithAlpha(0.3));
        // Runs are spread vertically in steps of the golden ratio, so that equal values stay visible.
        foreach ((int i, double run) in mark.Runs.Index())
            canvas.Ring(x.At(run), y + 32 * (i * 0.618 % 1 - 0.5), 2, color.WithAlpha(0.4), 3);
        if (x.IntervalOf(mark) is var (low, high)) canvas.Whisker(low, y, high, y, color);
        canvas.Mark(x.At(mark.Value), y, series, mark.IsCensored);
    }

    /// <summary>The place of a facet's row.</summary>
    private sealed record RowBox(int Facet, int Row, double Top, double Bottom)
    {
        public double Middle => (Top + Bottom) / 2;
    }
}
