using FlowSim.Analysis.Report.Html;
using ScottPlot;

namespace FlowSim.Analysis.Report.Plots;

/// <summary>The figure on divergence: a square for each set and seed, coloured by the run's outcome. Below them, panes
/// show the heights that one diverged node executed.</summary>
internal sealed record SeedsPlot(DivergencePicture Chart) : ChartImage
{
    private const double Row = 42, PaneHeight = 460, MaxLabel = 420, MostText = 480;

    private static readonly Color Clean = Color.FromHex("#dde1e7");

    private protected override double Paint(PlotCanvas canvas)
    {
        double y = canvas.Paragraph(Chart.Title, Edge, 8, Across) + 8;
        SeedRow[] rows = [.. Chart.Groups.SelectMany(group => group.Rows)];
        double labels = Math.Min(MaxLabel, 1 + rows.Max(row => PlotCanvas.WidthOf(row.Label)));
        double texts = Math.Min(MostText, 1 + rows.Max(row => PlotCanvas.WidthOf(row.Text)));
        foreach (SeedGroup group in Chart.Groups)
        {
            y = canvas.Paragraph(group.Title, Edge, y, Across, NodeGlyphs.Soft);
            foreach (SeedRow row in group.Rows) y = DrawRow(canvas, row, y, labels, texts);
        }

        y = DrawKeys(canvas, y + 8) + 12;
        if (Chart.Panes is []) return y;
        double width = (Across + Gap) / Chart.Panes.Count - Gap;
        double top = 10 + Chart.Panes.Select((pane, i) => canvas.Paragraph(pane.Name, LeftOf(i), y, width)).Max();
        return 8 + Chart.Panes
            .Select((pane, i) => TimePlot.DrawPane(canvas, pane, (LeftOf(i), top, width, PaneHeight))).Max();

        double LeftOf(int pane) => Edge + pane * (width + Gap);
    }

    /// <summary>Draws a set's label, runs and counts, and returns where they end.</summary>
    private static double DrawRow(PlotCanvas canvas, SeedRow row, double y, double labels, double texts)
    {
        double left = Edge + labels + 16, room = Across - labels - texts - 32;
        double cell = Math.Min(Row, room / Math.Max(1, row.Squares.Count));
        foreach ((int i, SeedSquare? square) in row.Squares.Index().Where(entry => entry.Item is not null))
            DrawRuns(canvas, square!.Outcome, left + i * cell, y, cell - 4);

        // A row without squares has a stacked bar of its outcomes instead.
        double x = left, total = row.Parts.Sum(part => part.Runs);
        foreach (OutcomeCount part in row.Squares is [] ? row.Parts : [])
        {
            DrawRuns(canvas, part.Outcome, x, y, room * part.Runs / total);
            x += room * part.Runs / total;
        }

        double right = row.Squares is [] ? x : left + cell * row.Squares.Count;
        double end = canvas.Write(PlotCanvas.Wrap(row.Label, labels), Edge + labels, y + 3, Alignment.UpperRight);
        return Math.Max(y + Row, Math.Max(end, canvas.Paragraph(row.Text, right + 16, y + 3, texts)));
    }

    /// <summary>Draws the square or bar of an outcome. A slash marks an incorrect seal, and a pause sign a
    /// halt.</summary>
    private static void DrawRuns(PlotCanvas canvas, RunOutcome outcome, double x, double y, double width)
    {
        double bottom = y + Row - 4, middle = x + width / 2;
        Color fill = outcome switch
        {
            { HasDiverged: true, IsHalted: true } => NodeGlyphs.Ink,
            { HasDiverged: true } => NodeGlyphs.Bad,
            { HasDivergedOutside: true } => NodeGlyphs.Bad.MixedWith(Colors.White, 0.55),
            { IsUnknown: true } => Colors.White,
            _ => Clean,
        };
        canvas.Shape([(x, y), (x + width, y), (x + width, bottom), (x, bottom)], fill,
            outcome.IsUnknown ? NodeGlyphs.Soft : fill, 1.5f);
        if (width < 12) return;
        Color sign = outcome.HasDiverged ? Colors.White : NodeGlyphs.Ink;
        if (outcome.HasIncorrectSeal) canvas.Line(x + 2, bottom - 2, x + width - 2, y + 2, sign, 2.5f);
        if (!outcome.IsHalted) return;
        foreach (int side in (int[])[-4, 4]) canvas.Line(middle + side, y + 11, middle + side, bottom - 11, sign, 3.5f);
    }

    private double DrawKeys(PlotCanvas canvas, double y)
    {
        double x = Edge;
        foreach (RunOutcome outcome in Chart.Keys)
        {
            double width = Row + 4 + PlotCanvas.WidthOf(outcome.Text);
            if (x + width > Edge + Across) (x, y) = (Edge, y + Row);
            DrawRuns(canvas, outcome, x, y, Row - 4);
            canvas.Write(outcome.Text, x + Row + 4, y + 3, Alignment.UpperLeft, color: NodeGlyphs.Soft);
            x += width + Gap;
        }

        return y + Row;
    }
}
