using FlowSim.Analysis.Report.Html;
using ScottPlot;

namespace FlowSim.Analysis.Report.Plots;

/// <summary>The criteria that each strategy meets. A cell is shaded as met or missed, and says so in words.</summary>
internal sealed record ScoresPlot(Heatmap Chart) : ChartImage
{
    private const double MaxLabelWidth = 460;

    private static readonly Color MetColor = Color.FromHex("#e2f3e8"), MissedColor = Color.FromHex("#f6c4c9");

    private protected override double Paint(PlotCanvas canvas)
    {
        double labelWidth = Math.Min(MaxLabelWidth, 1 + Chart.Ys.Max(PlotCanvas.WidthOf));
        double left = PageMargin + labelWidth + 16, cellWidth = (Width - PageMargin - left) / Chart.Xs.Count;
        double y = canvas.Paragraph(Chart.Title, PageMargin, 8, ContentWidth) + 8;
        y = 8 + Chart.Xs.Select((name, i) => WriteInColumn(PlotCanvas.Wrap(name, cellWidth - 12), i, y)).Max();
        foreach ((string label, HeatCell[] cells) in Chart.Ys.Zip(Chart.Cells.Chunk(Chart.Xs.Count)))
        {
            string[][] texts =
                Array.ConvertAll(cells, cell => PlotCanvas.Wrap($"{cell.Text} {cell.Note}", cellWidth - 12));
            double bottom = 8 + Math.Max(canvas.Paragraph(label, PageMargin, y + 8, labelWidth),
                y + 8 + LineHeight * texts.Max(lines => lines.Length));
            foreach ((int i, HeatCell cell) in cells.Index())
            {
                double cellLeft = left + i * cellWidth;
                if (cell.Share is { } share)
                    canvas.Box(cellLeft + 2, cellLeft + cellWidth - 2, y + 2, bottom - 2, share < 1 ? MissedColor
                        : MetColor);
                WriteInColumn(texts[i], i, y + 8);
            }

            y = bottom;
        }

        return y + 8;

        double WriteInColumn(string[] lines, int column, double top) =>
            canvas.Write(lines, left + (column + 0.5) * cellWidth, top, Alignment.UpperCenter);
    }
}
