using FlowSim.Analysis.Report.Html;
using ScottPlot;

namespace FlowSim.Analysis.Report.Plots;

/// <summary>A heat map over two swept inputs. The darker a cell, the fewer of its runs meet the map's outcome. Each
/// cell also prints its values.</summary>
internal sealed record MapPlot(Map Chart) : ChartImage
{
    internal override IEnumerable<string> Footnotes =>
    [
        $"Each cell: the runs that meet the outcome, the 95% CI of their share, the median of {Chart.Measured}, and "
            + "the runs with problems.",
        .. KeyLegend.Describe(string.Join('\n', Chart.Cells.Select(cell => cell.Median))),
    ];

    private protected override double Paint(PlotCanvas canvas)
    {
        double labelWidth = Math.Min(300, 1 + Chart.Ys.Append(Chart.YName).Max(PlotCanvas.WidthOf));
        double left = PageMargin + labelWidth + 16, cellWidth = (Width - PageMargin - left) / Chart.Xs.Count;
        double y = canvas.Paragraph($"Runs in which {Chart.Title}", PageMargin, 8, ContentWidth) + 8;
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
        foreach ((string level, MapPlace[] cells) in Chart.Ys.Zip(Chart.Cells.Chunk(Chart.Xs.Count)))
        {
            string[] nameLines = PlotCanvas.Wrap(level, labelWidth);
            double height =
                24 + LineHeight * Math.Max(nameLines.Length, cells.Max(cell => LinesOf(cell, cellWidth).Length));
            canvas.Write(nameLines, PageMargin, y + (height - LineHeight * nameLines.Length) / 2, Alignment.UpperLeft);
            foreach ((int i, MapPlace cell) in cells.Index())
                DrawCell(canvas, cell, left + i * cellWidth, y, cellWidth, height);
            y += height;
        }

        return y + 8;
    }

    private static string[] LinesOf(MapPlace cell, double cellWidth)
    {
        string[] values = cell.Share is null ? ["no run"] : [cell.Met, cell.Range, cell.Median];
        string halts = cell.Halted > 0 ? FormattableString.Invariant($"{cell.Halted} halted") : "";
        return [.. values.Append(cell.Symptoms is "" ? halts : cell.Symptoms)
            .SelectMany(text => PlotCanvas.Wrap(text, cellWidth - 12))];
    }

    private static void DrawCell(PlotCanvas canvas, MapPlace cell, double x, double y, double cellWidth, double height)
    {
        byte shade = (byte)(60 + 195 * (cell.Share ?? 1));
        canvas.Shape([(x, y), (x + cellWidth, y), (x + cellWidth, y + height), (x, y + height)],
            new Color(shade, shade, shade), Colors.Black, 2);
        canvas.Write(LinesOf(cell, cellWidth), x + cellWidth / 2, y + 12, Alignment.UpperCenter,
            shade < 130 ? Colors.White : Colors.Black);
    }
}
