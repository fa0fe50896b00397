using FlowSim.Analysis.Comparison;
using FlowSim.Analysis.Result;
using FlowSim.Analysis.Statistics;
using ScottPlot;
using ScottPlot.Plottables;
using ScottPlot.TickGenerators;

namespace FlowSim.Analysis.Report.Plots;

/// <summary>A heat map in which darker cells meet the outcome less often. For accessibility, each cell also prints the
/// share, its 95 % CI and the metric's median.</summary>
public sealed record HeatMap(MapStudy Map) : Picture
{
    private const float LargeText = 30;
    private const float SmallText = 20;

    public override int Height => Math.Clamp(300 + 190 * Map.Ys.Count, 700, 2400);

    /// <summary>The source of the cells' symptoms; null if only the map is known.</summary>
    internal ScenarioResult? Result { get; init; }

    private protected override IEnumerable<string> Footnotes => Signs.Caption;

    private SymptomSigns Signs => new(Map.Cells.SelectMany(SymptomsOf));

    protected override Plot Draw(bool isSvg)
    {
        Plot plot = PlotFrame.Empty();
        SymptomSigns signs = Signs;
        foreach ((int i, MapCell cell) in Map.Cells.Index())
            DrawCell(plot, cell, signs, i % Map.Xs.Count, i / Map.Xs.Count);
        string unit = Map.Outcome.Metric.Unit;
        PlotFrame.Apply(plot, $"{Map.Scenario}: share of runs with {Map.Outcome.Text}",
            $"runs met, 95% CI; median of {Map.Outcome.MeasuredText} ({unit})", Map.XName, Map.YName);
        plot.Axes.Bottom.TickGenerator = Ticks(Map.Xs);
        plot.Axes.Left.TickGenerator = Ticks(Map.Ys);
        plot.HideGrid();
        plot.Axes.SetLimits(-0.5, Map.Xs.Count - 0.5, -0.5, Map.Ys.Count - 0.5);
        return plot;
    }

    private void DrawCell(Plot plot, MapCell cell, SymptomSigns signs, int x, int y)
    {
        Rectangle box = plot.Add.Rectangle(x - 0.5, x + 0.5, y - 0.5, y + 0.5);
        byte shade = cell.Probability is { } share ? (byte)(60 + 195 * share.Value) : (byte)255;
        box.FillColor = new Color(shade, shade, shade);
        box.LineColor = Colors.Black;
        box.LineWidth = 2;
        Color ink = shade < 140 ? Colors.White : Colors.Black;
        string large = cell.Probability is { } known ? $"{MapTable.Percent(known.Value)} %" : "no run";
        Write($"{large} {signs.Of(SymptomsOf(cell))}".TrimEnd(), 0.2, LargeText);
        if (cell.Probability is not { } probability) return;
        Write(FormattableString.Invariant($"{cell.Met}/{cell.Runs}"), 0, SmallText);
        Write(MapTable.RangeText(probability), -0.15, SmallText);
        Write(MedianText(cell), -0.3, SmallText);

        void Write(string text, double above, float size) =>
            plot.Write(text, x, y + above, size, Alignment.MiddleCenter, ink);
    }

    private SymptomKind[] SymptomsOf(MapCell cell) => SymptomSigns.KindsOf(Result?.SymptomsOf(cell.Set) ?? []);

    private string MedianText(MapCell cell) => cell.Median is { } median
        ? Bounded.Sign(median.Bound)
            + string.Create(CultureInfo.InvariantCulture, $"{median.Value:0.##} {Map.Outcome.Metric.Unit}")
            + (median.N < cell.Runs ? string.Create(CultureInfo.InvariantCulture, $" (n={median.N})") : "")
        : "not measured";

    private static NumericManual Ticks(IReadOnlyList<string> levels) =>
        new([.. levels.Select((_, i) => (double)i)], [.. levels]);
}
