using FlowSim.Analysis.Comparison;
using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Statistics;
using ScottPlot;
using ScottPlot.Plottables;
using ScottPlot.TickGenerators;

namespace FlowSim.Analysis.Report.Plots;

/// <summary>A forest plot of differences from the baseline with confidence intervals, in equivalence margins (−1 to 1
/// is negligible). Verdicts are printed, so colour is not needed.</summary>
/// <param name="Shown">The metrics drawn, from the top; those without a margin are left out.</param>
/// <param name="Sets">The set labels, baseline first.</param>
public sealed record ForestPlot(
    JudgedStudy Judged, IReadOnlyList<JudgedMetric> Shown, IReadOnlyList<string> Sets) : Picture
{
    private const double Reach = 6;
    private const float TextSize = 22;
    private static readonly Color Band = new(225, 225, 225);

    public static ForestPlot Of(
        JudgedStudy judged, Predicate<MetricDefinition> isShown, IReadOnlyList<Measurement> runs) =>
        new(judged, [.. judged.Metrics.Where(metric => isShown(metric.Metric) && metric.Margin > 0)],
            [.. judged.Study.Sets.Select(set => SetLabel.Of(set, runs))]);

    public override int Height => Math.Max(700, 320 + Shown.Count * Math.Max(80, 40 * (Others + 1)));

    private int Others => Sets.Count - 1;

    private double RowHeight => Others + 1;

    protected override Plot Draw(bool isSvg)
    {
        Plot plot = PlotFrame.Empty();
        double bottom = -RowHeight * Shown.Count;
        Rectangle band = plot.Add.Rectangle(-1, 1, bottom, 0.5);
        band.FillColor = Band;
        band.LineWidth = 0;
        plot.Add.VerticalLine(0, 2, Colors.Gray);
        var ticks = new NumericManual();
        for (int row = 0; row < Shown.Count; row++)
        {
            double top = -RowHeight * row;
            ticks.AddMajor(top - Others / 2.0, Label(Shown[row]));
            for (int set = 0; set < Others; set++) DrawDifference(plot, Shown[row], set, top - set - 0.5);
        }

        PlotFrame.Apply(plot, Judged.Study.Scenario, Subtitle(),
            "difference (equivalence margins; grey: within the margin)", "");
        PlotFrame.AddLegend(plot, Sets.Select((set, i) => (Described(set), SetStyle.Solid(i))).Skip(1));
        plot.Axes.Left.TickGenerator = ticks;
        plot.HideGrid();
        plot.Axes.SetLimits(-Reach * 1.02, Reach * 2.05, bottom, 0.5);
        plot.Axes.Bottom.TickGenerator = new NumericManual(
            [-6, -4, -2, -1, 0, 1, 2, 4, 6], ["≤−6", "−4", "−2", "−1", "0", "1", "2", "4", "≥6"]);
        return plot;
    }

    private static string Label(JudgedMetric metric)
    {
        string format = metric.Margin switch { >= 100 => "0", >= 1 => "0.##", _ => "0.####" };
        string? margin = metric.Margin?.ToString(format, CultureInfo.InvariantCulture);
        string mean = metric.Metric.CountsCases ? ", mean" : "";
        return $"{metric.Metric.Called}{mean}\n(margin {margin} {metric.Metric.Unit})";
    }

    private string Subtitle() => string.Create(CultureInfo.InvariantCulture,
        $"paired difference from {Sets[0]}: median and 90% CI over {Strings.Count(Judged.Study.Seeds, "seed")}")
        + (Shown.Any(metric => metric.Metric.CountsCases) ? ", unless marked" : "");

    private static void DrawDifference(Plot plot, JudgedMetric metric, int set, double y)
    {
        Judged judged = metric.Others[set];
        if (judged.Difference is { } estimate)
        {
            Estimate difference = metric.Metric.Reported(estimate);
            double scale = metric.Margin!.Value;
            double middle = Clipped(difference.Value / scale);
            double low = difference.HasInterval ? Clipped(difference.Low / scale) : middle;
            double high = difference.HasInterval ? Clipped(difference.High / scale) : middle;
            SetStyle.Of(set + 1).Draw(plot, low, middle, high, y);
        }

        plot.Write(VerdictText(judged), Reach * 1.06, y, TextSize);
    }

    private static string VerdictText(Judged judged) => judged.SeedsNeeded is { } all
        ? string.Create(CultureInfo.InvariantCulture, $"inconclusive, use {all} seeds")
        : ContrastText.Verdict(judged);

    private static double Clipped(double value) => Math.Clamp(value, -Reach, Reach);
}
