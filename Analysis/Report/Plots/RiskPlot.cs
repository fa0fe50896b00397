using FlowSim.Analysis.Report.Html;
using ScottPlot;

namespace FlowSim.Analysis.Report.Plots;

/// <summary>Plots the risk that a node diverges after a start with the wrong software version (an exposed start),
/// against how far it is behind: the formula as a line, and the simulated starts as marks.</summary>
internal sealed record RiskPlot(RiskChart Chart) : ChartImage
{
    private const double StrokeLength = 18;

    internal override IEnumerable<string> Footnotes
    {
        get
        {
            yield return "Lines: the formula 1 − (1 − p)^chunks. Marks: simulated starts that were about equally far "
                + "behind. Strokes: single starts that diverged (top) or did not (bottom).";
            if (Chart.Lines.SelectMany(line => line.Marks).Any(mark => mark.Risk.IsCensored))
                yield return "A hollow mark is a lower bound, as runs halted or ended first.";
        }
    }

    private protected override double Paint(PlotCanvas canvas)
    {
        double top = canvas.Paragraph(Chart.Title, PageMargin, 8, ContentWidth) + 8;
        top = DrawLegend(canvas, Chart.Lines.Select(line => line.Series), top, hasLines: true);
        Scale y = new([0, 100], top + 540, top, room: 0.07);
        Scale x = new(Chart.Ticks.Select(tick => tick.Seconds), 130, Width - 70, room: 0, isLog: true);
        y.DrawVertical(canvas, "risk per start (%)", x.From, x.To);
        foreach ((double time, string label) in Chart.Ticks)
        {
            canvas.Line(x.At(time), y.At(0), x.At(time), y.At(100), Colors.Gainsboro, 1);
            canvas.Write(label, x.At(time), y.From + 8, Alignment.UpperCenter);
        }

        foreach (RiskLine line in Chart.Lines) DrawLine(canvas, line, x, y);
        return canvas.Write([Chart.Axis], (x.From + x.To) / 2, y.From + 42, Alignment.UpperCenter) + 8;
    }

    private static void DrawLine(PlotCanvas canvas, RiskLine line, Scale x, Scale y)
    {
        Color color = PlotCanvas.ColorOf(line.Series.Colour);

        // Each point of the formula is [seconds behind, risk in percent].
        canvas.Curve([.. line.Formula.Select(point => (x.At(point[0]), y.At(point[1])))], line.Series.Colour);
        foreach (double at in line.Diverged.Select(x.At)) canvas.Line(at, y.To, at, y.To + StrokeLength, color, 1);
        foreach (double at in line.Others.Select(x.At)) canvas.Line(at, y.From - StrokeLength, at, y.From, color, 1);
        foreach ((double time, Mark risk) in line.Marks)
        {
            if (y.IntervalOf(risk) is var (low, high)) canvas.Whisker(x.At(time), low, x.At(time), high, color);
            canvas.Mark(x.At(time), y.At(risk.Value), line.Series.Colour, risk.IsCensored);
        }
    }
}
