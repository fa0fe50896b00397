using FlowSim.Analysis.Comparison;
using FlowSim.Analysis.Statistics;
using ScottPlot;
using ScottPlot.Plottables;
using ScottPlot.TickGenerators;

namespace FlowSim.Analysis.Report.Plots;

/// <summary>Divergence rates with their confidence intervals, by kind of case and strategy. Markers differ in shape, so
/// it prints without colour.</summary>
/// <param name="Result">The result.</param>
public sealed record DivergencePlot(DivergenceResult Result) : Picture
{
    private const float TextSize = 22;
    private const float MarkerSize = 17;
    private const double CountsAt = 104;
    private const double RightEdge = 120;

    private readonly Band[] bands = [.. BandsOf(Result)];

    public override int Height => Math.Max(600, 330 + (int)(30 * bands.Sum(band => band.Height)));

    protected override Plot Draw(bool isSvg)
    {
        EmbeddedFont.Register();
        Plot plot = new();
        NumericManual ticks = new();
        double top = 0;
        foreach ((int index, Band band) in bands.Index())
        {
            if (index % 2 == 0) Shade(plot, top, top - band.Height);
            ticks.AddMajor(top - band.Height / 2, band.Label);
            foreach ((int place, Point? point) in band.Points.Index())
            {
                if (point is not null) Draw(plot, point, SetStyle.Of(place), top - place - 0.8);
            }

            top -= band.Height;
        }

        DivergenceWindow window = Result.Window;
        bool hasCensored = bands.Any(band => band.Points.Any(point => point?.IsCensored == true));
        PlotFrame.Apply(plot, $"{Result.Scenario}: divergence rates",
            $"{DivergenceText.Size(Result)}; window {CompressionText.Range(window.From, window.Until)}",
            "diverged [%], with 95% CI clustered by run" + (hasCensored ? " (* lower bound: censored cases)" : ""), "");
        plot.Axes.Left.TickGenerator = ticks;
        plot.Axes.Bottom.TickGenerator = new NumericManual([0, 25, 50, 75, 100], ["0", "25", "50", "75", "100"]);
        plot.Grid.YAxisStyle.IsVisible = false;
        plot.Axes.SetLimits(-2, RightEdge, top, 0);
        if (bands[0].Points.Length > 1) AddLegend(plot);
        return plot;
    }

    private static IEnumerable<Band> BandsOf(DivergenceResult result)
    {
        IReadOnlyList<DivergenceArm> arms = result.Arms;
        if (DivergenceTable.IsByArm(result))
        {
            return arms.Select(arm => new Band(
                $"{Labelled(arm)}, {DivergenceText.NodesOf(result.MainRole)}", [Of(arm.Of(result.MainRole)?.Nodes)]));
        }

        return
        [
            .. DivergenceTable.Shown(result, arms, isWhole: false).SelectMany(shown => shown.Kinds
                .Select(kind => new Band($"{DivergenceText.NameOf(shown.Role)}: {DivergenceTable.Label(kind)}",
                    [.. arms.Select(arm => arm.Of(shown.Role)!.Of(kind) is { } rate
                        ? Of(rate.Diverged, rate.Censored > 0) : null)]))
                .Append(new Band($"{DivergenceText.NameOf(shown.Role)}: distinct nodes",
                    [.. arms.Select(arm => Of(arm.Of(shown.Role)!.Nodes))]))),
            new(arms is [var only] && only.Halts.Count > 0
                ? $"runs with any divergence\n({HaltsOf(only)})"
                : "runs with any divergence", [.. arms.Select(arm => Of(arm.RunsWithDivergence))]),
        ];

        static Point? Of(Frequency? frequency, bool isCensored = false) => frequency?.Rate is { } rate
            ? new Point(rate, DivergenceTable.Counts(frequency), isCensored)
            : null;
    }

    private static string HaltsOf(DivergenceArm arm) =>
        FormattableString.Invariant($"halted in {arm.Halts.Count}/{arm.Runs} runs");

    private static string Labelled(DivergenceArm arm) =>
        arm.Halts.Count > 0 ? $"{arm.Name} ({HaltsOf(arm)})" : arm.Name;

    private static void Shade(Plot plot, double top, double bottom)
    {
        Rectangle shade = plot.Add.Rectangle(-2, RightEdge, bottom, top);
        shade.FillColor = Colors.Black.WithAlpha(0.05);
        shade.LineWidth = 0;
    }

    private static void Draw(Plot plot, Point point, SetStyle style, double y)
    {
        LinePlot interval = plot.Add.Line(100 * point.Rate.Low, y, 100 * point.Rate.High, y);
        interval.LineColor = style.Color;
        interval.LineWidth = 3;
        plot.Add.Marker(100 * point.Rate.Value, y, style.Marker, MarkerSize, style.Color).MarkerLineWidth = 3;
        Text counts = plot.Add.Text(point.Counts + (point.IsCensored ? "*" : ""), CountsAt, y);
        counts.LabelFontSize = TextSize;
        counts.LabelFontName = EmbeddedFont.Family;
        counts.LabelFontColor = Colors.Black;
        counts.LabelAlignment = Alignment.MiddleLeft;
    }

    private void AddLegend(Plot plot)
    {
        foreach ((int place, DivergenceArm arm) in Result.Arms.Index())
        {
            SetStyle style = SetStyle.Of(place);
            plot.Legend.ManualItems.Add(new LegendItem
            {
                LabelText = Labelled(arm),
                LineColor = style.Color,
                LineWidth = 3,
                MarkerStyle = new MarkerStyle(style.Marker, MarkerSize, style.Color)
                {
                    LineWidth = 3,
                    LineColor = style.Color,
                },
            });
        }

        PlotFrame.AddLegend(plot);
    }

    /// <summary>A labelled group of rates, one place for each arm.</summary>
    private sealed record Band(string Label, Point?[] Points)
    {
        public double Height => Points.Length + 0.6;
    }

    private sealed record Point(Estimate Rate, string Counts, bool IsCensored);
}
