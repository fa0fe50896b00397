using FlowSim.Analysis.Comparison;
using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Result;
using ScottPlot;
using ScottPlot.TickGenerators;
using static System.FormattableString;

namespace FlowSim.Analysis.Report.Plots;

/// <summary>The share of the main role's nodes that diverged, with its confidence interval, in a row per arm.</summary>
public sealed record DivergencePlot(DivergenceResult Result) : Picture
{
    private const float TextSize = 22;
    private const double LabelWidth = 520;

    /// <summary>The source of the arms' symptoms; null if only the rates are known.</summary>
    internal IReadOnlyList<ScopedRuns>? Samples { get; init; }

    public override int Height =>
        240 + Labels.Length * (int)PlotCanvas.LineHeight * (1 + Labels.Max(lines => lines.Length));

    private protected override IEnumerable<string> Footnotes =>
        Result.Arms.Any(arm => arm.Of(Result.MainRole) is { ByConstruction: null, Nodes.Censored: > 0 })
            ? [DivergenceTable.Censored]
            : [];

    private string[][] Labels =>
        field ??= [.. Result.Arms.Select(arm => PlotCanvas.Wrap(Described(Labelled(arm)), LabelWidth))];

    protected override Plot Draw(bool isSvg)
    {
        Plot plot = PlotFrame.Empty();
        NumericManual names = new(), counts = new();
        foreach ((int row, DivergenceArm arm) in Result.Arms.Index())
        {
            names.AddMajor(-row, string.Join('\n', Labels[row]));
            if (arm.Of(Result.MainRole) is not { Nodes.Shown: { } rate } role) continue;
            counts.AddMajor(-row, Counts(role));
            if (role.ByConstruction is not null) plot.Write(DivergenceRows.ByConstruction, 3, -row, TextSize);
            (double low, double high) = role.ByConstruction is null ? (rate.Low, rate.High) : (0, 0);
            SetStyle.Of(0).Draw(plot, 100 * low, 100 * rate.Value, 100 * high, -row);
        }

        PlotFrame.Apply(plot, $"{Result.Scenario}: {Strings.NodesOf(Result.MainRole)} that diverged",
            $"{DivergenceText.Size(Result)}; window {CompressionText.Range(Result.Window.From, Result.Window.Until)}",
            "share of nodes (%), 95% CI clustered by run", "");
        plot.Axes.Title.FullFigureCenter = true;
        plot.Axes.Left.TickGenerator = names;
        plot.Axes.Right.TickGenerator = counts;
        plot.Axes.Bottom.TickGenerator = new NumericManual([0, 25, 50, 75, 100], ["0", "25", "50", "75", "100"]);
        plot.Grid.YAxisStyle.IsVisible = false;
        plot.Axes.SetLimits(-2, 102, 0.5 - Labels.Length, 0.5);
        plot.Axes.Right.Range.Set(0.5 - Labels.Length, 0.5);
        return plot;
    }

    private static string Counts(RoleDivergence role) =>
        (role.ByConstruction is null ? DivergenceTable.MarkedCounts(role.Nodes) : DivergenceTable.Counts(role.Nodes))
        + (role.Stuck is { Events: > 0 and var stuck } ? Invariant($", {stuck} stuck") : "");

    /// <summary>An arm's name with its symptoms, or with its halts if the runs are not known.</summary>
    private string Labelled(DivergenceArm arm)
    {
        string name = DivergenceText.Qualified(arm);
        if (Samples is null) return arm.Halts is [] ? name : Invariant($"{name} (halts {arm.Halts.Count}/{arm.Runs})");
        IEnumerable<Measurement> runs =
            Samples.SelectMany(sample => sample.Runs).Where(run => Strings.Same(run.Key.Scenario, arm.Scenario));
        return SetLabel.Of(arm.Set, runs, name);
    }
}
