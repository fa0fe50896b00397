using FlowSim.Analysis.Comparison;
using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Report.Page;
using FlowSim.Analysis.Result;
using ScottPlot;

namespace FlowSim.Analysis.Report.Plots;

// Released API, replaced by the plots of the HTML report's charts, which these draw.

/// <summary>The primary metrics by set, in the base case and under each condition.</summary>
/// <param name="Sets">The set labels.</param>
public sealed record DecidesPlot(JudgedStudy Judged, IReadOnlyList<string> Sets) : Picture
{
    public static DecidesPlot Of(JudgedStudy judged, IReadOnlyList<Measurement> runs) =>
        new(judged, [.. judged.Study.Sets.Select(set => SetLabel.Of(set, runs))]);

    public override int Height => Plotted.Height;

    internal override IEnumerable<string> Footnotes => Plotted.Footnotes;

    private ChartPicture Plotted =>
        ReleasedPlots.Labelled(new SetOverview(SetEvaluation.Of(Judged), Judged).Values, Judged, Sets);

    protected override Plot Draw(bool isSvg) => Plotted.Drawn();
}

/// <summary>A forest plot of differences from the baseline, with confidence intervals and verdicts.</summary>
/// <param name="Shown">The metrics drawn, from the top.</param>
/// <param name="Sets">The set labels, baseline first.</param>
public sealed record ForestPlot(
    JudgedStudy Judged, IReadOnlyList<JudgedMetric> Shown, IReadOnlyList<string> Sets) : Picture
{
    public static ForestPlot Of(
        JudgedStudy judged, Predicate<MetricDefinition> isShown, IReadOnlyList<Measurement> runs) =>
        new(judged, [.. judged.Metrics.Where(metric => isShown(metric.Metric) && metric.Margin > 0)],
            [.. judged.Study.Sets.Select(set => SetLabel.Of(set, runs))]);

    private IEnumerable<string> Metrics => Shown.Select(one => one.Metric.Name);

    public override int Height => Plotted.Height;

    internal override IEnumerable<string> Footnotes => Plotted.Footnotes;

    private ChartPicture Plotted =>
        ReleasedPlots.Labelled(DifferenceChart.Of(SetEvaluation.Of(Judged, Metrics), "", Metrics), Judged, Sets);

    protected override Plot Draw(bool isSvg) => Plotted.Drawn();
}

/// <summary>The nodes that diverged, with their confidence interval, in a row per arm.</summary>
public sealed record DivergencePlot(DivergenceResult Result) : Picture
{
    public override int Height => Plotted.Height;

    internal override IEnumerable<string> Footnotes => Plotted.Footnotes;

    private ChartPicture Plotted => ReleasedPlots.Titled(Result.Scenario,
        new DivergenceOverview(FindingCatalogue.Frame([]) with { Divergence = Result }).Headline);

    protected override Plot Draw(bool isSvg) => Plotted.Drawn();
}

/// <summary>A sweep's metrics against its first factor, with a panel for each metric and condition.</summary>
public sealed record SweepPlot(ScenarioResult Result) : Picture
{
    public override int Height => Plotted.Height;

    internal override IEnumerable<string> Footnotes => Plotted.Footnotes;

    private ChartPicture Plotted => new FigureCharts(Result, null).Sweep is [_, ..] charts ? new CurvesPlot(charts)
        : ReleasedPlots.Titled(Result.Scenario, null);

    protected override Plot Draw(bool isSvg) => Plotted.Drawn();
}

/// <summary>A heat map in which darker cells meet the outcome less often.</summary>
public sealed record HeatMap(MapStudy Map) : Picture
{
    public override int Height => Plotted.Height;

    internal override IEnumerable<string> Footnotes => Plotted.Footnotes;

    private ChartPicture Plotted => new MapPlot(Page.Map.Of(Map, [.. Map.Cells.Select(cell => cell.Set)]));

    protected override Plot Draw(bool isSvg) => Plotted.Drawn();
}

internal static class ReleasedPlots
{
    public static IntervalsPlot Titled(string scenario, Intervals? chart)
    {
        chart ??= Intervals.Empty;
        return new IntervalsPlot(chart with { Title = $"{scenario}: {chart.Title}" });
    }

    /// <summary>A chart with the caller's labels for its sets.</summary>
    public static IntervalsPlot Labelled(Intervals? chart, JudgedStudy judged, IReadOnlyList<string> labels)
    {
        chart ??= Intervals.Empty;
        return Titled(judged.Study.Scenario, chart with
        {
            Facets = [.. chart.Facets.Select(facet => facet with { Rows = [.. facet.Rows.Select(Relabelled)] })],
        });

        ChartRow Relabelled(ChartRow row) =>
            row with { Label = labels.ElementAtOrDefault(judged.IndexOf(row.Label)) ?? row.Label };
    }
}
