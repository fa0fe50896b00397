using FlowSim.Analysis.Report.Html;
using ScottPlot;

namespace FlowSim.Analysis.Report.Plots;

/// <summary>A forest plot: each row has a label, an estimate with its interval, the value as text, and any badge.
/// Facets (groups of rows) with the same axis share it, and axes with the same rows stand side by side.</summary>
internal sealed record IntervalsPlot(Intervals Chart) : ChartImage
{
    private const int MaxColumns = 3;
    private const double MaxLabelWidth = 400, MaxBadgeWidth = 440, MaxValueWidth = 230, MinRowHeight = 46;

    internal override IEnumerable<string> Footnotes => ListLegendNotes(Chart.Facets);

    private protected override double Paint(PlotCanvas canvas)
    {
        double y = canvas.Paragraph(Chart.Title, PageMargin, 8, ContentWidth) + 12;
        var axes = Chart.Facets.GroupBy(facet => facet.Axis).Select(axis => axis.ToArray());
        foreach (var axesWithSameRows in axes.GroupBy(LabelsOf))
        {
            foreach (Facet[][] columns in axesWithSameRows.Chunk(axesWithSameRows.Count() == MaxColumns ? MaxColumns
                : 2))
                y = DrawBlock(canvas, columns, y) + 16;
        }

        return y;
    }

    private static string LabelsOf(Facet[] axis) => string.Join('\n',
        axis.SelectMany(facet => facet.Rows, (facet, row) => $"{facet.Title} {row.Label} {row.Badge}"));

    private static string BadgeOf(ChartRow row) => row.Badge is "" ? "" : $"({row.Badge})";

    private static string ProblemsOf(ChartRow row) => WarningSignOf(row) + row.Problem;

    private static double WidthOf(IEnumerable<string> texts, double max) =>
        Math.Min(max, 1 + texts.Select(PlotCanvas.WidthOf).DefaultIfEmpty().Max());

    /// <summary>Values wrap sooner where they would leave their axes too little room.</summary>
    private static double MaxValueWidthFor(int columns) => columns < MaxColumns ? MaxValueWidth : 0.55 * MaxValueWidth;

    private static double HeightOf(string text, double width) => LineHeight * PlotCanvas.Wrap(text, width).Length;

    /// <summary>Draws some axes beside their common labels, and returns where they end.</summary>
    private double DrawBlock(PlotCanvas canvas, Facet[][] columns, double top)
    {
        ChartRow[] allRows = [.. Chart.Facets.SelectMany(facet => facet.Rows)];
        double labelWidth = WidthOf(allRows.Select(row => WithDescription(row.Label)), MaxLabelWidth);
        double badgeWidth = WidthOf(allRows.Select(BadgeOf).Concat(allRows.Select(ProblemsOf)), MaxBadgeWidth);
        // Several axes leave no room for a column of badges, so each badge goes below its label.
        bool areBadgesBeside = columns.Length == 1;
        if (!areBadgesBeside) labelWidth = badgeWidth = Math.Max(labelWidth, badgeWidth);
        double left = PageMargin + labelWidth + Gap, right =
            Width - PageMargin - (areBadgesBeside ? badgeWidth : 0), y = top;

        List<RowBox> boxes = [];
        List<(string Text, double Top)> titles = [];
        foreach ((int facetIndex, Facet facet) in columns[0].Index())
        {
            titles.Add((facet.Title, y));
            if (facet.Title.Length > 0) y += HeightOf(facet.Title, ContentWidth) + 6;
            foreach ((int rowIndex, ChartRow row) in facet.Rows.Index())
            {
                double labelHeight = HeightOf(WithDescription(row.Label), labelWidth);
                string problems = columns.Select(axis => ProblemsOf(axis[facetIndex].Rows[rowIndex]))
                    .FirstOrDefault(problem => problem is not "", "");
                double badgeHeight = HeightOf(BadgeOf(row), badgeWidth) + HeightOf(problems, badgeWidth);
                double textHeight = Math.Max(areBadgesBeside ? Math.Max(labelHeight, badgeHeight) : labelHeight
                    + badgeHeight,
                    columns
                        .Max(axis => HeightOf(axis[facetIndex].Rows[rowIndex].Text, MaxValueWidthFor(columns.Length))));
                double height = Math.Max(textHeight + 14, allRows.Length > 12 ? MinRowHeight : 1.5 * MinRowHeight);
                RowBox box = new(facetIndex, rowIndex, Top: y, Bottom: y + height);
                y = box.Bottom;
                double end = canvas.Paragraph(WithDescription(row.Label), PageMargin,
                    box.Middle - (areBadgesBeside ? labelHeight : labelHeight + badgeHeight) / 2, labelWidth);
                double x = areBadgesBeside ? right : PageMargin;
                end =
                    canvas.Paragraph(BadgeOf(row), x, areBadgesBeside ? box.Middle - badgeHeight / 2 : end, badgeWidth);
                canvas.Paragraph(problems, x, end, badgeWidth, NodeGlyphs.BadColor);
                canvas.Line(PageMargin, box.Top, Width - PageMargin, box.Top, Colors.Gainsboro, 1);
                boxes.Add(box);
            }
        }

        double width = (right - left) / columns.Length;
        double bottom = columns
            .Select((axis, i) => DrawAxis(canvas, axis, boxes, left + i * width, width, columns.Length)).Max();
        foreach ((string text, double at) in titles.Where(title => title.Text.Length > 0))
        {
            canvas.Box(PageMargin - 8, Width - PageMargin, at, at + HeightOf(text, ContentWidth)
                + 6, Color.FromHex("#e6e9ee"));
            canvas.Paragraph(text, PageMargin, at + 2, ContentWidth);
        }

        return Math.Max(y, bottom);
    }

    /// <summary>Draws one axis with the marks and values of its rows, and returns where its label ends.</summary>
    private double DrawAxis(
        PlotCanvas canvas, Facet[] facets, List<RowBox> boxes, double left, double width, int columnCount)
    {
        if (boxes is []) return 0;
        double valueWidth =
            WidthOf(facets.SelectMany(facet => facet.Rows).Select(row => row.Text), MaxValueWidthFor(columnCount));
        Scale x = new(facets.SelectMany(facet => facet.Extent), left, left + width - valueWidth - Gap - 12,
            isLog: facets[0].IsLog);

        // The label is centred on the axis, and must reach neither the page's edges nor the next axis.
        double axisLabelWidth = Math.Min(columnCount == 1 ? 2 * (Width - PageMargin) - x.From - x.To
            : width - Gap, x.From + x.To - 2 * PageMargin);
        double end = x.DrawHorizontal(canvas, facets[0].Axis, boxes[0].Top, boxes[^1].Bottom, axisLabelWidth);
        foreach (RowBox box in boxes)
        {
            Facet facet = facets[box.Facet];
            ChartRow row = facet.Rows[box.Row];
            if (facet.Band is { } band && x.Between(band.Low, band.High) is var (from, to))
                canvas.Box(from, to, box.Top, box.Bottom, BandColor);
            if (facet.IsDifference) canvas.Line(x.At(0), box.Top, x.At(0), box.Bottom, Colors.Black, 1.5f);
            foreach (Mark mark in row.Marks) DrawEstimate(canvas, mark, x, box.Middle);
            canvas.Paragraph(row.Text, x.To + 12, box.Middle - HeightOf(row.Text, valueWidth) / 2, valueWidth);
        }

        return end;
    }

    private static void DrawEstimate(PlotCanvas canvas, Mark mark, Scale x, double y)
    {
        Color color = PlotCanvas.ColorOf(mark.Colour);
        // Runs are spread vertically in steps of the golden ratio, so that equal values stay visible.
        foreach ((int i, double run) in mark.Runs.Index())
            canvas.Ring(x.At(run), y + 32 * (i * 0.618 % 1 - 0.5), 2, color.WithAlpha(0.4), 3);
        if (x.IntervalOf(mark) is var (low, high)) canvas.Whisker(low, y, high, y, color);
        DrawMark(canvas, mark, x.At(mark.Position), y);
    }

    /// <summary>The place of a facet's row.</summary>
    private sealed record RowBox(int Facet, int Row, double Top, double Bottom)
    {
        public double Middle => (Top + Bottom) / 2;
    }
}
