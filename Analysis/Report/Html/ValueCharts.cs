using FlowSim.Analysis.Comparison;
using FlowSim.Analysis.Result;

namespace FlowSim.Analysis.Report.Html;

/// <summary>Builds the two charts that show each set's estimates and rank: the intervals of each metric, and the
/// trade-offs between two metrics. A facet is one panel, for one metric under one condition. Ranks appear only under
/// the first condition.</summary>
/// <param name="comparison">The runs and limits; null if only the result is known.</param>
internal sealed class ValueCharts(ScenarioResult result, StudyComparison? comparison)
{
    /// <summary>A trade-off's axis is logarithmic if its largest value is this many times its smallest.</summary>
    private const double MinRatioForLogAxis = 30;

    private Series[] AllSeries =>
        [.. result.Sets.Select(set => Series.OfSet(result, set, Series.LabelOf(result, set)))];

    /// <summary>A facet for each metric and condition, with a row for each set.</summary>
    public Intervals Values(IEnumerable<string> metrics)
    {
        MetricMarks[] allMetrics = MarksOf(metrics);
        string subject = result.Sets.Count == 1 ? "Results" : "Each set";
        DivergenceOverview? rates = result.Divergence is null ? null : new(result);
        return new Intervals("Values", $"{subject}: {MetricMarks.SummaryOf(allMetrics)}", AllSeries,
            [.. allMetrics.SelectMany(metric => metric.Conditions, FacetOf)]);

        Facet FacetOf(MetricMarks metric, string condition)
        {
            bool isRanked = condition == result.Conditions[0];
            IEnumerable<ChartRow> rows = RowsOf(metric, condition, isRanked).Select(row => row with
            {
                Marks = [.. row.Marks.Select(mark => mark with { Runs = metric.RunValuesOf(mark.Set!, condition) })],
            });
            Facet facet = metric.FacetOf(condition, rows) with { TitleIfOnlyMetric = $"{subject}: {metric.Summary}" };
            return rates is null ? facet
                : facet with { Rows = [.. facet.Rows.Select(row => rates.WithCases(row, facet.Metric!, condition))] };
        }
    }

    /// <summary>The first primary metric against each other one; none for a single set.</summary>
    public TradeOff[] TradeOffs()
    {
        MetricMarks[] allMetrics = [.. MarksOf(result.RankingMetricsAsWritten).Where(metric => metric.IsMeasured)];
        if (result.Sets.Count < 2 || allMetrics.Length < 2) return [];
        string[] drawnConditions =
            [.. result.Conditions.Where(condition => allMetrics.Skip(1).Any(other => HasBoth(other, condition)))];
        return [.. allMetrics.Skip(1).Select(ChartAgainst)];

        TradeOff ChartAgainst(MetricMarks other) => new("Trade-off", $"Trade-off: {MetricMarks.SummaryOf(allMetrics)}",
            AllSeries,
            [.. drawnConditions.Where(condition => HasBoth(other, condition)).Select(name => ViewOf(other, name))]);

        bool HasBoth(MetricMarks other, string condition) =>
            Covers(allMetrics[0], condition) && Covers(other, condition);

        TradeView ViewOf(MetricMarks other, string condition)
        {
            MetricMarks[] marks = [.. allMetrics.Where(metric => Covers(metric, condition))];
            return ViewsOf(marks, condition,
                isRanked: condition == drawnConditions[0])[Array.IndexOf(marks, other) - 1];
        }
    }

    /// <summary>Whether a metric has a value under a condition. A weighted sum over conditions covers them
    /// all.</summary>
    private static bool Covers(MetricMarks metric, string condition) =>
        metric.IsWeighted || metric.Conditions.Contains(condition);

    private MetricMarks[] MarksOf(IEnumerable<string> metrics) => [.. metrics
        .Select(metric => new MetricMarks(result, comparison, metric)).DistinctBy(marks => marks.Axis)];

    /// <summary>A plot of the first metric against each of the others.</summary>
    private TradeView[] ViewsOf(MetricMarks[] metrics, string condition, bool isRanked)
    {
        Facet[] axes = [.. metrics.Select(metric => AxisOf(metric, condition, isRanked))];

        // The title and labels must name the condition. A weighted sum covers all conditions, so the next metric's
        // facet is used instead.
        Facet facet = axes[metrics[0].IsWeighted ? 1 : 0];
        ChartRow[] points = [.. facet.Rows.Select((row, set) => row with { Text = DescribeCaveats(set), Marks = [] })];
        return [.. axes.Skip(1).Select(verticalAxis => new TradeView(facet.Title, axes[0], verticalAxis, points))];

        // A set's values that have no mark, or whose text has a term of the legend.
        string DescribeCaveats(int set) => string.Join(", ",
            from entry in metrics.Zip(axes, (metric, axis) => (metric.Label, Row: axis.Rows[set]))
            where entry.Row is { Marks: [], Text: not "" } || KeyLegend.Describe(entry.Row.Text).Any()
            select $"{entry.Label} {entry.Row.Text}");
    }

    /// <summary>One axis of a trade-off. It is logarithmic if the values are positive and far apart.</summary>
    private Facet AxisOf(MetricMarks metric, string condition, bool isRanked)
    {
        if (metric.IsWeighted) condition = result.Conditions[0];
        Facet facet = metric.FacetOf(condition, RowsOf(metric, condition, isRanked));
        facet = facet with { Axis = metric.AxisUnder(condition) };
        if (metric.IsWeighted) facet = facet with { Axis = $"{facet.Axis}, {facet.Title}" };
        Facet logFacet = facet with { IsLog = true, Spans = [], Axis = $"{facet.Axis}, log scale" };
        double[] values = [.. facet.Marks.Select(mark => mark.Value)];
        bool isWide =
            values.Length > 2 && values.Max() > MinRatioForLogAxis * values.Min() && values.Max() >= facet.Spans.Max();
        return isWide && logFacet.Extent.Min() > 0 ? logFacet : facet;
    }

    private IEnumerable<ChartRow> RowsOf(MetricMarks metric, string condition, bool isRanked) =>
        from set in result.Sets.Index()
        let row = metric.RowOf(set.Index, set.Item, condition)
        select isRanked ? SetBadge.WithRank(result, set.Item, row) : row;
}

/// <summary>A labelled point for each set by two metrics, with both confidence intervals.</summary>
/// <param name="Name">The tab label.</param>
/// <param name="Series">The sets.</param>
/// <param name="Views">One for each condition that has both metrics.</param>
internal sealed record TradeOff(string Name, string Title, IReadOnlyList<Series> Series, IReadOnlyList<TradeView> Views)
    : Chart;

/// <summary>A trade-off under one condition. The two axes and the points each have a row per set.</summary>
/// <param name="Title">Empty without conditions.</param>
/// <param name="Points">The labels, ranks and problems. A text gives the values where a point alone would
/// mislead.</param>
internal sealed record TradeView(string Title, Facet Across, Facet Up, IReadOnlyList<ChartRow> Points);
