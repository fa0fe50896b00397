using FlowSim.Analysis.Report.Html;
using ScottPlot;
using static System.FormattableString;

namespace FlowSim.Analysis.Report.Plots;

/// <summary>Scatter plots of the sets by two metrics, with a panel for each pair of metrics and each condition. Caveats
/// and problems are listed below the panels.</summary>
/// <param name="Charts">One for each pair of metrics; at least one.</param>
internal sealed record TradeOffPlot(IReadOnlyList<TradeOff> Charts) : ChartImage
{
    /// <summary>Longer names would hide the points, which then get numbers instead.</summary>
    private const int MaxTotalNameLength = 130;

    private TradeView[] Views => [.. ByCondition.SelectMany(views => views)];

    private TradeView[][] ByCondition => [.. Charts.SelectMany(chart => chart.Views)
        .GroupBy(view => view.Title).Select(views => views.ToArray())];

    private bool IsNumbered => Views[0].Points.Sum(point => point.Label.Length) > MaxTotalNameLength;

    internal override IEnumerable<string> Footnotes =>
        ListLegendNotes(Views.SelectMany(view => (Facet[])[view.Across, view.Up]));

    private protected override double Paint(PlotCanvas canvas)
    {
        double width = Views.Length == 1 ? ContentWidth : (ContentWidth - Gap) / 2;
        double y = canvas.Paragraph(Charts[0].Title, PageMargin, 8, ContentWidth);
        // Two conditions stand side by side, unless each has several panels.
        foreach (TradeView[] group in Charts.Count > 1 ? ByCondition : Views.Chunk(2))
        {
            foreach (TradeView[] row in group.Chunk(2))
            {
                double top = 10 + row.Select((view, i) => canvas.Paragraph(view.Title, Left(i), y + 8, width)).Max();
                y = 8 + row.Select((view, i) => DrawView(canvas, view, Left(i), top, width)).Max();
            }

            y = Charts.Count > 1 ? WriteNotes(canvas, group[0], PageMargin, y, ContentWidth)
                : group.Select((view, i) => WriteNotes(canvas, view, Left(i), y, width)).Max();
        }

        if (!IsNumbered) return y;
        Legend key = new(canvas, PageMargin, y, ContentWidth);
        foreach ((int set, ChartRow point) in Views[0].Points.Index())
            key.AddText($"{NameOf(point, set)} {WithDescription(point.Label)}");
        return key.Bottom + 8;

        double Left(int column) => PageMargin + column * (width + Gap);
    }

    private string NameOf(ChartRow point, int set) =>
        IsNumbered ? Invariant($"[{set + 1}]") : point.Label;

    private double DrawView(PlotCanvas canvas, TradeView view, double panelLeft, double top, double width)
    {
        Scale y = new(view.Up.Extent, top + 480, top, room: 0.1, view.Up.IsLog);
        Scale x = new(view.Across.Extent, panelLeft + y.MarginFor(view.Up.Axis), panelLeft
            + width - 20, 0.1, view.Across.IsLog);
        y.DrawVertical(canvas, view.Up.Axis, x.From, x.To);
        double end = x.DrawHorizontal(canvas, view.Across.Axis, top, y.From, x.To - x.From);
        DrawLimits(canvas, view.Across.Band, view.Up.Band, x, y);
        DrawPoints(canvas, view, x, y);
        return end;
    }

    private double WriteNotes(PlotCanvas canvas, TradeView view, double panelLeft, double top, double width)
    {
        double end = top + 4;
        foreach (string note in GroupRemarks(point => point.Text))
            end = canvas.Paragraph(note, panelLeft, end, width);
        foreach (string note in GroupRemarks(point => point.Problem))
            end = canvas.Paragraph($"⚠ {note}", panelLeft, end, width, NodeGlyphs.BadColor);
        return end + 4;

        IEnumerable<string> GroupRemarks(Func<ChartRow, string> remark) => view.Points.Index()
            .GroupBy(entry => remark(entry.Item), entry => NameOf(entry.Item, entry.Index))
            .Where(same => same.Key.Length > 0).Select(same => $"{Strings.Joined(same.ToArray(), "and")}: {same.Key}");
    }

    private static void DrawLimits(PlotCanvas canvas, Zone? across, Zone? up, Scale x, Scale y)
    {
        if (across is null && up is null) return;
        (double left, double right) = x.Between(across?.Low, across?.High);
        (double bottom, double top) = y.Between(up?.Low, up?.High);
        canvas.Shape([(left, top), (right, top), (right, bottom), (left, bottom)], BandColor, Colors.Gray, 1.5f);
    }

    private void DrawPoints(PlotCanvas canvas, TradeView view, Scale x, Scale y)
    {
        var points = (from set in Enumerable.Range(0, view.Points.Count)
                      from across in view.Across.Rows[set].Marks
                      from up in view.Up.Rows[set].Marks
                      select (Set: set, Across: across, Up: up, X: x.At(across.Position), Y: y.At(up.Position)))
            .ToArray();
        PointLabels labels = new(canvas, x, y, points.Select(point => (point.X, point.Y)));
        foreach (var point in points)
        {
            Color color = PlotCanvas.ColorOf(point.Up.Colour);
            if (x.IntervalOf(point.Across) is var (left, right))
                labels.DrawWhisker(left, point.Y, right, point.Y, color);
            if (y.IntervalOf(point.Up) is var (low, high)) labels.DrawWhisker(point.X, low, point.X, high, color);
        }

        foreach (var point in points)
        {
            ChartRow row = view.Points[point.Set];
            labels.Write(WarningSignOf(row) + NameOf(row, point.Set), point.X, point.Y, Colors.Black);
            bool isCensored = point.Across.IsCensored || point.Up.IsCensored;
            DrawMark(canvas, point.Up with { IsCensored = isCensored }, point.X, point.Y);
        }
    }
}
