using FlowSim.Analysis.Report.Html;
using ScottPlot;

namespace FlowSim.Analysis.Report.Plots;

/// <summary>The criteria that each strategy meets. A cell is shaded as met or missed, and says so in words.</summary>
internal sealed record ScoresPlot(Heatmap Chart) : ChartImage
{
    private const double MaxLabel = 460;

    private static readonly Color Met = Color.FromHex("#e2f3e8"), Missed = Color.FromHex("#f6c4c9");

    private protected override double Paint(PlotCanvas canvas)
    {
        double labels = Math.Min(MaxLabel, 1 + Chart.Ys.Max(PlotCanvas.WidthOf));
        double left = Edge + labels + 16, width = (Width - Edge - left) / Chart.Xs.Count;
        double y = canvas.Paragraph(Chart.Title, Edge, 8, Across) + 8;
        y = 8 + Chart.Xs.Select((name, i) => Write(PlotCanvas.Wrap(name, width - 12), i, y)).Max();
        foreach ((string label, HeatCell[] cells) in Chart.Ys.Zip(Chart.Cells.Chunk(Chart.Xs.Count)))
        {
            string[][] texts = Array.ConvertAll(cells, cell => PlotCanvas.Wrap($"{cell.Text} {cell.Note}", width - 12));
            double bottom = 8 + Math.Max(canvas.Paragraph(label, Edge, y + 8, labels),
                y + 8 + Line * texts.Max(lines => lines.Length));
            foreach ((int i, HeatCell cell) in cells.Index())
            {
                double from = left + i * width;
                if (cell.Share is { } share)
                    canvas.Box(from + 2, from + width - 2, y + 2, bottom - 2, share < 1 ? Missed : Met);
                Write(texts[i], i, y + 8);
            }

            y = bottom;
        }

        return y + 8;

        double Write(string[] lines, int column, double top) =>
            canvas.Write(lines, left + (column + 0.5) * width, top, Alignment.UpperCenter);
    }
}
