using FlowSim.Analysis.Report.Html;
using ScottPlot;

namespace FlowSim.Analysis.Report.Plots;

/// <summary>The figure on divergence: a square for each set and seed, coloured by the run's outcome. Below them, panes
/// show the heights that one diverged node executed.</summary>
internal sealed record SeedsPlot(DivergencePicture Chart) : ChartImage
{
    private const double RowHeight = 42, PaneHeight = 460, MaxLabelWidth = 420, MaxCountsWidth = 480;

    private static readonly Color CleanRunColor = Color.FromHex("#dde1e7");

    private protected override double Paint(PlotCanvas canvas)
    {
        double y = canvas.Paragraph(Chart.Title, PageMargin, 8, ContentWidth) + 8;
        SeedRow[] rows = [.. Chart.Groups.SelectMany(group => group.Rows)];
        double labelWidth = Math.Min(MaxLabelWidth, 1 + rows.Max(row => PlotCanvas.WidthOf(row.Label)));
        double countsWidth = Math.Min(MaxCountsWidth, 1 + rows.Max(row => PlotCanvas.WidthOf(row.Text)));
        foreach (SeedGroup group in Chart.Groups)
        {
            y = canvas.Paragraph(group.Title, PageMargin, y, ContentWidth, NodeGlyphs.SoftInk);
            foreach (SeedRow row in group.Rows) y = DrawRow(canvas, row, y, labelWidth, countsWidth);
        }

        y = DrawLegend(canvas, y + 8) + 12;
        if (Chart.Panes is []) return y;
        double width = (ContentWidth + Gap) / Chart.Panes.Count - Gap;
        double top = 10 + Chart.Panes.Select((pane, i) => canvas.Paragraph(pane.Name, LeftOf(i), y, width)).Max();
        return 8 + Chart.Panes
            .Select((pane, i) => TimePlot.DrawPane(canvas, pane, (LeftOf(i), top, width, PaneHeight))).Max();

        double LeftOf(int pane) => PageMargin + pane * (width + Gap);
    }

    /// <summary>Draws a set's label, runs and counts, and returns where they end.</summary>
    private static double DrawRow(PlotCanvas canvas, SeedRow row, double y, double labelWidth, double countsWidth)
    {
        double left = PageMargin + labelWidth + 16, widthForRuns = ContentWidth - labelWidth - countsWidth - 32;
        double cellWidth = Math.Min(RowHeight, widthForRuns / Math.Max(1, row.Squares.Count));
        foreach ((int i, SeedSquare? square) in row.Squares.Index().Where(entry => entry.Item is not null))
            DrawRuns(canvas, square!.Outcome, left + i * cellWidth, y, cellWidth - 4);

        // A row without squares has a stacked bar of its outcomes instead.
        double x = left, total = row.Parts.Sum(part => part.Runs);
        foreach (OutcomeCount part in row.Squares is [] ? row.Parts : [])
        {
            DrawRuns(canvas, part.Outcome, x, y, widthForRuns * part.Runs / total);
            x += widthForRuns * part.Runs / total;
        }

        double right = row.Squares is [] ? x : left + cellWidth * row.Squares.Count;
        double end =
            canvas.Write(PlotCanvas.Wrap(row.Label, labelWidth), PageMargin + labelWidth, y + 3, Alignment.UpperRight);
        return Math.Max(y + RowHeight, Math.Max(end, canvas.Paragraph(row.Text, right + 16, y + 3, countsWidth)));
    }

    /// <summary>Draws the square or bar of an outcome. A slash marks an incorrect seal, and a pause sign a
    /// halt.</summary>
    private static void DrawRuns(PlotCanvas canvas, RunOutcome outcome, double x, double y, double width)
    {
        double bottom = y + RowHeight - 4, middle = x + width / 2;
        Color fill = outcome switch
        {
            { HasDiverged: true, IsHalted: true } => NodeGlyphs.Ink,
            { HasDiverged: true } => NodeGlyphs.BadColor,
            { HasDivergedOutside: true } => NodeGlyphs.BadColor.MixedWith(Colors.White, 0.55),
            { IsUnknown: true } => Colors.White,
            _ => CleanRunColor,
        };
        canvas.Shape([(x, y), (x + width, y), (x + width, bottom), (x, bottom)], fill,
            outcome.IsUnknown ? NodeGlyphs.SoftInk : fill, 1.5f);
        if (width < 12) return;
        Color signColor = outcome.HasDiverged ? Colors.White : NodeGlyphs.Ink;
        if (outcome.HasIncorrectSeal) canvas.Line(x + 2, bottom - 2, x + width - 2, y + 2, signColor, 2.5f);
        if (!outcome.IsHalted) return;
        foreach (int side in (int[])[-4, 4])
            canvas.Line(middle + side, y + 11, middle + side, bottom - 11, signColor, 3.5f);
    }

    private double DrawLegend(PlotCanvas canvas, double y)
    {
        double x = PageMargin;
        foreach (RunOutcome outcome in Chart.Keys)
        {
            double width = RowHeight + 4 + PlotCanvas.WidthOf(outcome.Text);
            if (x + width > PageMargin + ContentWidth) (x, y) = (PageMargin, y + RowHeight);
            DrawRuns(canvas, outcome, x, y, RowHeight - 4);
            canvas.Write(outcome.Text, x + RowHeight + 4, y + 3, Alignment.UpperLeft, color: NodeGlyphs.SoftInk);
            x += width + Gap;
        }

        return y + RowHeight;
    }
}
