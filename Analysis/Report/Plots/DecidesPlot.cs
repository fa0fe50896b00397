using FlowSim.Analysis.Comparison;
using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Metrics;
using FlowSim.Analysis.Statistics;
using ScottPlot;
using ScottPlot.Plottables;
using ScottPlot.TickGenerators;

namespace FlowSim.Analysis.Report.Plots;

/// <summary>A bar chart of the first primary metric by set, in the base case and under each condition.</summary>
/// <param name="Sets">The set labels.</param>
public sealed record DecidesPlot(JudgedStudy Judged, IReadOnlyList<string> Sets) : Picture
{
    private const float TextSize = 28;

    public static DecidesPlot Of(JudgedStudy judged, IReadOnlyList<Measurement> runs) =>
        new(judged, [.. judged.Study.Sets.Select(set => SetLabel.Of(set, runs))]);

    public override int Height => Math.Clamp(260 + 56 * Worlds.Count * (Sets.Count + 1), 600, 6000);

    private IReadOnlyList<JudgedThere> Worlds => [new JudgedThere(JudgedThere.Calm, Judged), .. Judged.Conditions];

    private MetricDefinition Metric => Judged.Decisive > 0 ? Judged.Metrics[0].Metric : ArrivalObserver.FinalP50;

    protected override Plot Draw(bool isSvg)
    {
        Plot plot = PlotFrame.Empty();
        var ticks = new NumericManual();
        double y = 0, most = 0;
        foreach (JudgedThere there in Worlds)
        {
            if (Worlds.Count > 1) plot.Write(Digits.Heading(there.Condition), 0, y--, TextSize);
            for (int set = 0; set < Sets.Count; set++, y--)
            {
                ticks.AddMajor(y, Descriptions?.ByFactors(Sets[set]) ?? Sets[set]);
                if (SetThere.Of(Judged.Study.Sets[set], Metric, there)?.Figure.Estimate is not { } of) continue;
                Estimate figure = Metric.Reported(of);
                double end = figure.HasInterval && double.IsFinite(figure.High) ? figure.High : figure.Value;
                most = Math.Max(most, end);
                DrawBar(plot, figure, y, SetStyle.Of(set).Color);
                plot.Write($" {figure.ToValueText(Metric.Decimals)} {Metric.Unit}", end, y, TextSize);
            }
        }

        string statistic = Metric switch
        {
            { IsOfWindow: true } => new Digits(Metric.Name, []).Summary,
            { CountsCases: true } => "mean",
            _ => "median and 90% CI",
        };
        PlotFrame.Apply(plot, Judged.Study.Scenario, string.Create(CultureInfo.InvariantCulture,
            $"{Metric.Called}: {statistic} over {Strings.Count(Judged.Study.Seeds, "seed")}"),
            $"{Metric.Called} ({Metric.Unit})", "");
        plot.Axes.Left.TickGenerator = ticks;
        plot.HideGrid();
        plot.Axes.SetLimits(0, most > 0 ? most * 1.25 : 1, y + 0.4, 0.6);
        return plot;
    }

    private static void DrawBar(Plot plot, Estimate figure, double y, Color color)
    {
        Rectangle bar = plot.Add.Rectangle(0, figure.Value, y - 0.38, y + 0.38);
        bar.FillColor = color.WithAlpha(0.4);
        bar.LineColor = color;
        bar.LineWidth = 2;
        if (!figure.HasInterval || !double.IsFinite(figure.Low) || !double.IsFinite(figure.High)) return;
        LinePlot interval = plot.Add.Line(figure.Low, y, figure.High, y);
        interval.LineColor = Colors.Black;
        interval.LineWidth = 4;
    }
}
