using FlowSim.Analysis.Comparison;
using FlowSim.Analysis.Metrics;
using FlowSim.Analysis.Result;

namespace FlowSim.Analysis.Report.Html;

/// <summary>Selects the charts of estimates that both the HTML report and the exported figures draw.</summary>
/// <param name="comparison">The compared runs; null without parameter sets.</param>
internal sealed class FigureCharts(ScenarioResult result, StudyComparison? comparison)
{
    public SetOverview Sets { get; } = new(result, comparison);

    /// <summary>The charts of divergence rates; null without an upgrade.</summary>
    public DivergenceOverview? Rates { get; } = result.Divergence is null ? null : new DivergenceOverview(result);

    /// <summary>The chart of the values in Results; null if there are none, or the chart of divergence shows
    /// them.</summary>
    public Intervals? Values => field ??= ValuesOfResults();

    public TradeOff[] TradeOffs => field ??=
        HasSets && result is { Subject: not AnswerSubject.Price, Curve: null }
            ? new ValueCharts(result, comparison).TradeOffs()
            : [];

    /// <summary>The trade-offs that the report shows: none unless the decision is one.</summary>
    public TradeOff[] DecidingTradeOffs => result.Decision?.Outcome is DecisionOutcome.TradeOff ? TradeOffs : [];

    /// <summary>A chart for each metric of a sweep; none without one.</summary>
    public Curves[] Sweep => field ??= HasSets ? SweepCurves.Build(result, comparison, SweptMetrics()) : [];

    public Distribution? Latency => HasSets && !result.IsArmStudy ? Sets.Latency : null;

    public IEnumerable<Chart?> All => [.. Sweep, Values, .. DecidingTradeOffs, Rates?.Headline, Latency];

    /// <summary>The chart itself, or <see cref="Values"/> if that shows all of its metrics anyway.</summary>
    public Chart ChartToShowFor(Chart chart) =>
        Values is { } values && Rates?.IsRepeatedBy(chart, values) is true ? values : chart;

    /// <summary>Whether the result estimates plain parameter sets, and is no map or test of assumptions.</summary>
    private bool HasSets => result is { Estimates.Count: > 0, Map: null, Sensitivity: null, Robustness: null };

    /// <summary>The metrics of an upgrade study's Answer.</summary>
    private IEnumerable<string> StudyMetrics => result.Subject switch
    {
        AnswerSubject.Price => ReportedMetrics.OfUpgradeCosts(result),
        AnswerSubject.Liveness => result.RankingMetricsAsWritten.Prepend(WindowMetrics.FinalizationStall.Name)
            .Except([WindowMetrics.DivergedExecutionShare.Name]),
        _ => result.RankingMetricsAsWritten,
    };

    private Intervals? ValuesOfResults()
    {
        if (!HasSets) return null;
        if (!result.IsArmStudy) return Sets.Values;
        bool areOnlyDefaultRisks = StudyMetrics.SequenceEqual(WindowMetrics.Primary) || !StudyMetrics.Any();
        return areOnlyDefaultRisks ? null : new ValueCharts(result, comparison).Values(StudyMetrics);
    }

    /// <summary>The metrics that get a chart in a sweep, the main one first.</summary>
    private IEnumerable<string> SweptMetrics()
    {
        IEnumerable<string> metricsWithLimits = comparison?.Shortlist?.Limits
            .Where(setLimit => !setLimit.Limit.IsOnSymptoms())
            .Select(setLimit => setLimit.Limit.Metric.Name) ?? result.Limits.Select(limit => limit.Metric);
        if (result is { Curve: not null, IsArmStudy: false })
            return SweepCurve.MetricsByPeriod(result, SweepCurve.MetricsOf(result)).Concat(metricsWithLimits);
        if (!result.IsArmStudy)
        {
            return result.RankingMetricsAsWritten.Concat(metricsWithLimits)
                .DefaultIfEmpty(result.DifferingMetrics().FirstOrDefault(ArrivalObserver.FinalP50.Name))
                .Concat(result.BestCell is { } lowest ? [lowest.Cell.Metric] : []);
        }

        // The sweep's tables have halts only if there are any.
        IEnumerable<string> metricsInTables =
            result.RankingMetricsAsWritten is [] ? [] : SweepTable.ListMetrics(result);
        IEnumerable<string> requested =
            result.Curve is null ? StudyMetrics : SweepCurve.MetricsByPeriod(result, StudyMetrics);
        return requested.Take(1).Concat(metricsInTables)
            .Concat(requested.Concat(metricsWithLimits).Except([WindowMetrics.Halted.Name]));
    }
}
