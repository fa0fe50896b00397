using FlowSim.Analysis.Report.Html;
using ScottPlot;

namespace FlowSim.Analysis.Report.Plots;

/// <summary>A heat map. The darker a cell, the fewer of its runs meet the outcome. Each cell also prints its values.
/// </summary>
internal sealed record MapPlot(Heatmap Chart) : ChartImage
{
    private protected override double Paint(PlotCanvas canvas)
    {
        double labelWidth = Math.Min(460, 1 + Chart.Ys.Append(Chart.YName).Max(PlotCanvas.WidthOf));
        double left = PageMargin + labelWidth + 16, cellWidth = (Width - PageMargin - left) / Chart.Xs.Count;
        double y = canvas.Paragraph(Chart.Title, PageMargin, 8, ContentWidth) + 8;
        y = canvas.Write(PlotCanvas.Wrap(Chart.XName, ContentWidth - labelWidth), (left + Width - PageMargin) / 2, y,
            Alignment.UpperCenter);
        double headingsEnd = canvas.Paragraph(Chart.YName, PageMargin, y, labelWidth);
        foreach ((int i, string level) in Chart.Xs.Index())
        {
            double middle = left + (i + 0.5) * cellWidth;
            double end = canvas.Write(PlotCanvas.Wrap(level, cellWidth - 8), middle, y, Alignment.UpperCenter);
            headingsEnd = Math.Max(headingsEnd, end);
        }

        y = 8 + headingsEnd;
        foreach ((string level, HeatCell[] cells) in Chart.Ys.Zip(Chart.Cells.Chunk(Chart.Xs.Count)))
        {
            string[] nameLines = PlotCanvas.Wrap(level, labelWidth);
            double height =
                24 + LineHeight * Math.Max(nameLines.Length, cells.Max(cell => LinesOf(cell, cellWidth).Length));
            canvas.Write(nameLines, PageMargin, y + (height - LineHeight * nameLines.Length) / 2, Alignment.UpperLeft);
            foreach ((int i, HeatCell cell) in cells.Index())
                DrawCell(canvas, cell, left + i * cellWidth, y, cellWidth, height);
            y += height;
        }

        return y + 8;
    }

    private static string[] LinesOf(HeatCell cell, double cellWidth) =>
        [.. ((string[])[cell.Text, cell.Interval, cell.Note, cell.Problem])
            .SelectMany(text => PlotCanvas.Wrap(text, cellWidth - 12))];

    private static void DrawCell(PlotCanvas canvas, HeatCell cell, double x, double y, double cellWidth, double height)
    {
        byte shade = (byte)(60 + 195 * (cell.Share ?? 1));
        canvas.Shape([(x, y), (x + cellWidth, y), (x + cellWidth, y + height), (x, y + height)],
            new Color(shade, shade, shade), Colors.Black, 2);
        canvas.Write(LinesOf(cell, cellWidth), x + cellWidth / 2, y + 12, Alignment.UpperCenter,
            shade < 130 ? Colors.White : Colors.Black);
    }
}
