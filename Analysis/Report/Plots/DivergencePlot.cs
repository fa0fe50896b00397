using FlowSim.Analysis.Comparison;
using FlowSim.Analysis.Measures;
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
    private const double CountsAt = 104;

    /// <summary>The source of the arms' symptoms; null if only the rates are known.</summary>
    internal IReadOnlyList<Measurement>? Runs { get; init; }

    private Band[] Bands => field ??= [.. BandsOf(Result)];

    /// <summary>The x-axis limit, which leaves room for the longest count label.</summary>
    private double RightEdge => CountsAt + Math.Max(16, 1.5 * Bands.SelectMany(band => band.Points)
        .Max(point => point?.Counts.Length ?? 0));

    public override int Height => Math.Max(600, 330 + (int)(30 * Bands.Sum(band => band.Height)));

    protected override Plot Draw(bool isSvg)
    {
        Plot plot = PlotFrame.Empty();
        NumericManual ticks = new();
        double top = 0;
        foreach ((int index, Band band) in Bands.Index())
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
        bool hasCensored = Bands.Any(band => band.Points.Any(point => point?.IsCensored == true));
        PlotFrame.Apply(plot, $"{Result.Scenario}: divergence rates",
            $"{DivergenceText.Size(Result)}; window {CompressionText.Range(window.From, window.Until)}",
            "divergence rate (%), 95% CI clustered by run" + (hasCensored ? " (* lower bound: censored cases)" : ""),
            "");
        plot.Axes.Left.TickGenerator = ticks;
        plot.Axes.Bottom.TickGenerator = new NumericManual([0, 25, 50, 75, 100], ["0", "25", "50", "75", "100"]);
        plot.Grid.YAxisStyle.IsVisible = false;
        plot.Axes.SetLimits(-2, RightEdge, top, 0);
        if (DivergenceTable.IsByArm(Result)) return plot;
        PlotFrame.AddLegend(plot, Result.Arms.Select((arm, i) => (Described(Labelled(arm)), SetStyle.Solid(i))));
        return plot;
    }

    private IEnumerable<Band> BandsOf(DivergenceResult result)
    {
        IReadOnlyList<DivergenceArm> arms = result.Arms;
        if (DivergenceTable.IsByArm(result))
        {
            return arms.Select(arm => new Band(
                $"{Labelled(arm)}, {Strings.NodesOf(result.MainRole)}", [OfNodes(arm.Of(result.MainRole))]));
        }

        return
        [
            .. DivergenceRows.Of(result, arms, isWhole: false).SelectMany(shown => shown.Rows
                .Where(row => !IsPooled(row))
                .Select(row => new Band(row.GroupLabel is null ? $"{Strings.NameOf(row.Role)}: {row.Label}"
                    : $"{Strings.NameOf(row.Role)}: {row.KindLabel}\n({row.GroupLabel})",
                    [.. arms.Select(arm => row.In(arm) is { } rate ? OfCases(rate) : null)]))
                .Append(new Band($"{Strings.NameOf(shown.Role)}: distinct nodes",
                    [.. arms.Select(arm => OfNodes(arm.Of(shown.Role)))]))),
            new("runs with any divergence", [.. arms.Select(arm => Of(arm.RunsWithDivergence))]),
        ];

        // Its parts follow such a row, and a longer window would lower it.
        static bool IsPooled(CaseRow row) => row.IsSplit && row.Kinds.Any(kind => kind.Traits().Recurs);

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

    /// <summary>An arm's name with its symptoms, or with its halts if the runs are not known.</summary>
    private string Labelled(DivergenceArm arm) => Runs is null && arm.Halts.Count > 0
        ? FormattableString.Invariant($"{DivergenceText.Qualified(arm)} (halts {arm.Halts.Count}/{arm.Runs})")
        : SetLabel.Of(arm.Set, Runs ?? [], DivergenceText.Qualified(arm));

    private void Shade(Plot plot, double top, double bottom)
    {
        Rectangle shade = plot.Add.Rectangle(-2, RightEdge, bottom, top);
        shade.FillColor = Colors.Black.WithAlpha(0.05);
        shade.LineWidth = 0;
    }

    private static void Draw(Plot plot, Point point, SetStyle style, double y)
    {
        plot.Write(point.Counts, CountsAt, y, TextSize);
        if (point.Rate is not { } rate) return;
        if (point.IsStructural) plot.Write(DivergenceRows.ByConstruction, 2, y, TextSize);
        (double low, double high) = point.IsStructural ? (0, 0) : (rate.Low, rate.High);
        style.Draw(plot, 100 * low, 100 * rate.Value, 100 * high, y);
    }

    /// <summary>A labelled group of rates, one per arm.</summary>
    private sealed record Band(string Label, Point?[] Points)
    {
        public double Height => Points.Length + 0.6;
    }

    private sealed record Point(Estimate? Rate, string Counts, bool IsCensored, bool IsStructural);
}
