using FlowSim.Analysis.Comparison;
using FlowSim.Analysis.Statistics;
using ScottPlot;
using ScottPlot.Plottables;
using ScottPlot.TickGenerators;

namespace FlowSim.Analysis.Report.Plots;

/// <summary>
/// Divergence rates with their confidence intervals, by kind of node event and upgrade strategy. Markers differ in
/// shape, so the plot prints without colour.
/// </summary>
public sealed record DivergencePlot(DivergenceResult Result) : Picture
{
    private const float TextSize = 22;
    private const float MarkerSize = 17;
    private const double CountsAt = 104;

    private readonly Band[] bands = [.. BandsOf(Result)];

    /// <summary>The x-axis limit, which leaves room for the longest count label.</summary>
    private double RightEdge => CountsAt + Math.Max(16, 1.5 * bands.SelectMany(band => band.Points)
        .Max(point => point?.Counts.Length ?? 0));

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
                $"{Labelled(arm)}, {DivergenceText.NodesOf(result.MainRole)}", [OfNodes(arm.Of(result.MainRole))]));
        }

        return
        [
            .. DivergenceRows.Of(result, arms, isWhole: false).SelectMany(shown => shown.Rows
                .Select(row => new Band(row.GroupLabel is null ? $"{DivergenceText.NameOf(row.Role)}: {row.Label}"
                    : $"{DivergenceText.NameOf(row.Role)}: {row.KindLabel}\n({row.GroupLabel})",
                    [.. arms.Select(arm => row.In(arm) is { } rate ? OfCases(rate) : null)]))
                .Append(new Band($"{DivergenceText.NameOf(shown.Role)}: distinct nodes",
                    [.. arms.Select(arm => OfNodes(arm.Of(shown.Role)))]))),
            new(arms is [var only] && only.Halts.Count > 0
                ? $"runs with any divergence\n({HaltsOf(only)})"
                : "runs with any divergence", [.. arms.Select(arm => Of(arm.RunsWithDivergence))]),
        ];

        static Point? OfCases(KindRate rate) => Of(rate.RepeatsUpgrades ? null : rate.Diverged,
            rate is { Censored: > 0, ByConstruction: null }, rate.ByConstruction is not null, rate.Stuck);

        static Point? OfNodes(RoleDivergence? role) =>
            Of(role?.Nodes, isStructural: role?.ByConstruction is not null, stuck: role?.Stuck?.Events ?? 0);
    }

    private static Point? Of(Frequency? frequency, bool isCensored = false, bool isStructural = false, int stuck = 0)
    {
        string[] stuckText = stuck > 0 ? [FormattableString.Invariant($"{stuck} stuck")] : [];
        if (frequency?.Shown is not { } rate) return stuck > 0 ? new Point(null, stuckText[0], false, false) : null;
        isCensored |= frequency.Censored > 0;
        return new Point(rate,
            string.Join(", ", [DivergenceTable.Counts(frequency) + (isCensored ? "*" : ""), .. stuckText]), isCensored,
            isStructural);
    }

    private static string HaltsOf(DivergenceArm arm) =>
        FormattableString.Invariant($"halted in {arm.Halts.Count}/{arm.Runs} runs");

    private static string Labelled(DivergenceArm arm) =>
        arm.Halts.Count > 0 ? $"{DivergenceText.Qualified(arm)} ({HaltsOf(arm)})" : DivergenceText.Qualified(arm);

    private void Shade(Plot plot, double top, double bottom)
    {
        Rectangle shade = plot.Add.Rectangle(-2, RightEdge, bottom, top);
        shade.FillColor = Colors.Black.WithAlpha(0.05);
        shade.LineWidth = 0;
    }

    private static void Draw(Plot plot, Point point, SetStyle style, double y)
    {
        Write(plot, point.Counts, CountsAt, y);
        if (point.Rate is not { } rate) return;
        if (point.IsStructural)
        {
            Write(plot, DivergenceRows.ByConstruction, 2, y);
        }
        else
        {
            LinePlot interval = plot.Add.Line(100 * rate.Low, y, 100 * rate.High, y);
            interval.LineColor = style.Color;
            interval.LineWidth = 3;
        }

        plot.Add.Marker(100 * rate.Value, y, style.Marker, MarkerSize, style.Color).MarkerLineWidth = 3;
    }

    private static void Write(Plot plot, string words, double x, double y)
    {
        Text text = plot.Add.Text(words, x, y);
        text.LabelFontSize = TextSize;
        text.LabelFontName = EmbeddedFont.Family;
        text.LabelFontColor = Colors.Black;
        text.LabelAlignment = Alignment.MiddleLeft;
    }

    private void AddLegend(Plot plot)
    {
        foreach ((int place, DivergenceArm arm) in Result.Arms.Index())
        {
            SetStyle style = SetStyle.Of(place);
            plot.Legend.ManualItems.Add(new LegendItem
            {
                LabelText = Described(Labelled(arm)),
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

    /// <summary>A labelled group of rates, one per arm.</summary>
    private sealed record Band(string Label, Point?[] Points)
    {
        public double Height => Points.Length + 0.6;
    }

    private sealed record Point(Estimate? Rate, string Counts, bool IsCensored, bool IsStructural);
}
