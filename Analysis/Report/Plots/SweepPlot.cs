using FlowSim.Analysis.Metrics;
using FlowSim.Analysis.Result;
using FlowSim.Analysis.Statistics;
using ScottPlot;
using ScottPlot.Plottables;
using ScottPlot.TickGenerators;

namespace FlowSim.Analysis.Report.Plots;

/// <summary>A sweep of an upgrade study: the rate against the first factor, with a line for each strategy and a panel
/// for each value of the second factor. Halts get a second row of panels.</summary>
public sealed record SweepPlot(ScenarioResult Result) : Picture
{
    /// <summary>The distance between panel rows, in row heights.</summary>
    private const double RowStep = 1.3;

    private const float MarkerSize = 16;

    /// <summary>Roughly how many tick label characters fit across all panels.</summary>
    private const double LettersAcross = 100;

    private readonly StudyArm[][] lines = [.. StudyArm.Lines(Result.Arms)];
    private readonly string[] metrics = SweepText.Metrics(Result);

    public override int Height => 400 + 550 * metrics.Length;

    private string[] Series => [.. lines.Select(line => line[0].Series).Distinct(StringComparer.Ordinal)];

    private string[] Panels => [.. lines.Select(line => line[0].Panel).Distinct(StringComparer.Ordinal)];

    private FactorLevel[] Stops => [.. lines.MaxBy(line => line.Length)!.Select(arm => arm.Factors[0])];

    private int Levels => Stops.Length;

    /// <summary>
    /// The x position of each sweep level, from 0 to the level count minus one, and the scale's name.
    /// </summary>
    /// <remarks>Levels are evenly spaced only if they are non-numeric, or their labels would overlap otherwise.
    /// </remarks>
    internal (double[] Places, string Scale) Axis
    {
        get
        {
            double[] even = [.. Enumerable.Range(0, Levels).Select(level => (double)level)];
            if (Levels < 3 || Stops.Any(stop => stop.Value is null)) return (even, "");
            double[] values = [.. Stops.Select(stop => stop.Value!.Value)];
            double least = Panels.Length * (Levels + 0.5) * (Stops.Max(stop => stop.Text.Length) + 0.5) / LettersAcross;
            return Spread(values) is var linear && Gap(linear) >= least ? (linear, "")
                : values[0] > 0 && Spread([.. values.Select(Math.Log10)]) is var log && Gap(log) >= least
                    ? (log, " (log scale)")
                : (even, " (not to scale)");

            double[] Spread(double[] all) => [.. all.Select(one => (Levels - 1) * (one - all[0]) / (all[^1] - all[0]))];

            static double Gap(double[] all) => all.Zip(all.Skip(1), (one, next) => next - one).Min();
        }
    }

    protected override Plot Draw(bool isSvg)
    {
        EmbeddedFont.Register();
        Plot plot = new();
        NumericManual xs = new(), ys = new();
        for (int row = 0; row < metrics.Length; row++) DrawRow(plot, metrics[row], -row * RowStep, ys);
        foreach ((int panel, StudyArm[] line) in lines.DistinctBy(one => one[0].Panel, StringComparer.Ordinal).Index())
        {
            foreach ((FactorLevel stop, double place) in Stops.Zip(Axis.Places))
                xs.AddMajor(X(panel, place), stop.Text);
            string title = string.Join(", ",
                line[0].Factors.Skip(1).Select(level => $"{level.Label} {level.Text}"));
            AddText(plot, title, X(panel, (Levels - 1) / 2.0), 1.04, Alignment.LowerCenter);
        }

        foreach ((int i, string series) in Series.Index())
        {
            var style = SetStyle.Of(i + 1);
            plot.Legend.ManualItems.Add(new LegendItem
            {
                LabelText = series + (Result.Arms.Any(arm => !arm.IsInFlowGo
                    && arm.Series.Equals(series, StringComparison.Ordinal)) ? " (not in flow-go)" : ""),
                LineColor = style.Color,
                LineWidth = style.LineWidth,
                MarkerStyle = new MarkerStyle(style.Marker, MarkerSize, style.Color),
            });
        }

        string statistic = MetricCatalogue.Named(metrics[0]).IsOfWindow ? "means with 95%" : "medians with 90%";
        PlotFrame.Apply(plot, Result.Scenario,
            FormattableString.Invariant($"{statistic} confidence intervals, {Result.Seeds} seeds"),
            Stops[0].Label + Axis.Scale,
            string.Join("      ", Enumerable.Reverse(metrics).Select(metric => new Digits(metric, []).Axis)));
        (plot.Axes.Bottom.TickGenerator, plot.Axes.Left.TickGenerator) = (xs, ys);
        plot.Axes.Bottom.TickLabelStyle.FontSize = Panels.Length * Levels > 16 ? 16 : PlotFrame.TickSize;
        plot.HideGrid();
        plot.Axes.SetLimits(-0.6, X(Panels.Length - 1, Levels - 0.4), -(metrics.Length - 1) * RowStep - 0.08, 1.16);
        PlotFrame.AddLegend(plot);
        return plot;
    }

    private double X(int panel, double level) => panel * (Levels + 0.5) + level;

    private void DrawRow(Plot plot, string metric, double bottom, NumericManual ticks)
    {
        double scale = new Digits(metric, []).Scale;
        double most = Result.Estimates.Where(one => one.Metric.Equals(metric, StringComparison.Ordinal))
            .Max(one => scale * (one.Estimate?.High ?? one.Estimate?.Value)) is > 0 and var high ? high : 1;
        double power = Math.Pow(10, Math.Floor(Math.Log10(most / 5)));
        double step = power * ((double[])[1, 2, 5, 10]).First(factor => 5 * factor * power >= most * 0.999999);
        int steps = (int)Math.Ceiling(most / step - 1e-9);
        for (int i = 0; i <= steps; i++)
        {
            double y = bottom + (double)i / steps;
            ticks.AddMajor(y, (i * step).ToString("0.####", CultureInfo.InvariantCulture));
            for (int panel = 0; panel < Panels.Length; panel++)
                AddLine(plot, (X(panel, -0.4), y), (X(panel, Levels - 0.6), y), Colors.LightGray, 1);
        }

        foreach (StudyArm[] line in lines) DrawLine(plot, metric, line, value => bottom + scale * value / step / steps);
    }

    private void DrawLine(Plot plot, string metric, StudyArm[] line, Func<double, double> height)
    {
        int series = Array.IndexOf(Series, line[0].Series);
        var style = SetStyle.Of(series + 1);
        double shift = 0.4 * (series - (Series.Length - 1) / 2.0) / Math.Max(3, Series.Length);
        (double X, double Y)? last = null;
        foreach (StudyArm arm in line)
        {
            double level = Axis.Places[Math.Max(0, Array.IndexOf(Stops, arm.Factors[0]))];
            if (Result.Find(metric, arm.Set)?.Estimate is not { } mean) continue;
            (double X, double Y) point = (X(Array.IndexOf(Panels, arm.Panel), level + shift), height(mean.Value));
            if (last is { } before) AddLine(plot, before, point, style.Color, style.LineWidth);
            if (mean is { Low: { } low, High: { } high })
                AddLine(plot, (point.X, height(low)), (point.X, height(high)), style.Color, 2);
            plot.Add.Marker(point.X, point.Y, style.Marker, MarkerSize, style.Color);
            if (mean.Censoring is not Bound.None)
                AddText(plot, $" {Bounded.Sign(mean.Censoring)}", point.X + 0.04, point.Y, Alignment.LowerLeft);
            last = point;
        }
    }

    private static void AddLine(Plot plot, (double X, double Y) from, (double X, double Y) to, Color color, float width)
    {
        LinePlot line = plot.Add.Line(from.X, from.Y, to.X, to.Y);
        (line.LineColor, line.LineWidth) = (color, width);
    }

    private static void AddText(Plot plot, string text, double x, double y, Alignment alignment)
    {
        Text label = plot.Add.Text(text, x, y);
        (label.LabelFontSize, label.LabelFontName) = (PlotFrame.TickSize, EmbeddedFont.Family);
        label.LabelAlignment = alignment;
    }
}
