using FlowSim.Analysis.Comparison;
using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Metrics;
using FlowSim.Analysis.Result;
using FlowSim.Analysis.Statistics;
using static System.FormattableString;

namespace FlowSim.Analysis.Report.Html;

/// <summary>Chooses and builds the charts and cards (key numbers) that compare parameter sets: their values, their
/// paired differences, their limits, and the distributions of their finality latency.</summary>
/// <param name="comparison">The runs and limits; null if only the result is known.</param>
internal sealed class SetOverview(ScenarioResult result, StudyComparison? comparison)
{
    /// <summary>Further metrics are added to a chart up to this many rows.</summary>
    private const int MaxChartRows = 6;

    private const int MaxCurves = 4;

    /// <summary>Up to this many sets all get a latency curve. Of more, only the leading ones do.</summary>
    private const int MaxSetsWithCurves = 8;

    /// <summary>The transaction metrics that are no latencies.</summary>
    private static readonly MetricDefinition[] TransactionCounts =
    [
        PipelineMetrics.Throughput, PipelineMetrics.Unsealed, PipelineMetrics.Refused, TransactionHarm.Slow,
        LossMetrics.Expired, LossMetrics.Dropped, LossMetrics.Lost,
    ];

    /// <summary>
    /// The set that the report's conclusion describes. Of two paired sets, this is never the baseline.
    /// </summary>
    public string Subject
    {
        get
        {
            if (result.Committees?.MaxBy(size => (size.MeetsLimits, size.Size)) is { } largest) return largest.Set;
            if (result.Sets.Count <= 2) return result.Sets[^1];
            return Improvement?.Set ?? result.Decision?.Leader ?? SetsByRank.First();
        }
    }

    private Contrast? Improvement =>
        result.Decision is { } decision ? RankingLeaders.FindLargestGain(result, decision) : null;

    private string Baseline => result.Sets[0];

    private string BaseCase => result.Conditions[0];

    /// <summary>The comparisons that the report's conclusion rests on, the largest effect first.</summary>
    private Contrast[] KeyContrasts => result.Decision is not { } decision ? [] :
    [
        .. ((Contrast?[])[Improvement]).OfType<Contrast>()
            .Union([.. decision.Gains, .. decision.Costs, .. decision.Open])
            .Where(contrast => !DecisionText.WinsByExclusion(decision) || contrast.Condition == BaseCase)
            .Select(contrast => result.Sets.Count == 2 && contrast.Set == Baseline ? contrast.Reversed : contrast),
    ];

    /// <summary>
    /// The metrics in display order: the metric of the report's conclusion, those that the scenario names, then
    /// finality latency, timeouts and the rest. A fixed order keeps the key numbers stable when results change.
    /// </summary>
    private string[] Metrics => field ??=
    [
        .. ((string?[])
        [
            .. LoadText.IsRequested(result) ? LoadObserver.AlwaysReported : [],
            ConclusionMetric,
            .. result.RankingMetrics, .. Limits.Select(limit => limit.Limit.Metric.Name),
            .. result.Expectations.Select(expectation => expectation.Metric),
            .. result.KeyMetrics.Intersect(LoadObserver.AlwaysReported),
            result.Decision is null ? result.DifferingMetrics().FirstOrDefault() : null,
            result.RankedAs(ArrivalObserver.FinalP50.Name), result.RankedAs(ArrivalObserver.FinalP99.Name),
            ViewTimes.LocalTimeouts.Name, .. result.Estimates.Select(estimate => estimate.Metric),
        ]).OfType<string>().Distinct()
            .Where(metric => result.Estimates.Any(metricEstimate => metricEstimate.Metric == metric
                && metricEstimate.Estimate is not null)),
    ];

    private string? ConclusionMetric
    {
        get
        {
            if (result.Sets.Count > 1) return KeyContrasts is [var first, ..] ? result.RankedAs(first.Metric) : null;
            if (result is { RankingMetrics.Count: 0, Expectations: [var expected, ..] }) return expected.Metric;
            return SingleSetText.FindMainEstimate(result)?.Metric;
        }
    }

    private IEnumerable<string> SetsByRank =>
        result.Decision?.Ranking.Select(placedSet => placedSet.Set) ?? result.Sets;

    private IReadOnlyList<SetLimit> Limits => comparison?.Shortlist?.Limits ?? [];

    /// <summary>The overview of all sets.</summary>
    /// <param name="viewsOverTime">
    /// The chart of per-view values over time, shown first if the base case halts; null for none.
    /// </param>
    /// <param name="sweep">Its first chart leads if the sets are too many for a row or a curve each.</param>
    public Overview BuildOverview(TimeSeriesChart? viewsOverTime, Curves[] sweep)
    {
        bool isAboutFinality = Metrics is [var first, ..]
            && (first == ArrivalObserver.FinalP50.Name || first == ArrivalObserver.FinalP99.Name);
        (Distribution? latency, Intervals? limits) = (Latency, LimitChart.Build(result, comparison, result.Sets));
        bool hasHalt = viewsOverTime?.Sets.Any(lane => lane.Halt is not null) is true;
        Chart?[] charts = result switch
        {
            _ when hasHalt =>
                [viewsOverTime, Values, Differences, limits, latency],
            { Sets.Count: 1 } => [Values, limits, StageChartIfRelevant(), latency],
            _ when result.VariesNodeCounts || result.Limits.Any(limit => limit.State is not LimitState.Met) =>
                [Values, limits, Differences, latency],
            { Sets.Count: <= MaxCurves } when isAboutFinality && latency is not null =>
                [latency, Differences, Values, limits],
            _ => [Values, Differences, limits, latency],
        };
        if (sweep is not [var trend, ..]) return Overview.From(charts);
        bool hasManyNumericLevels =
            result.Sets.Count > MaxCurves && trend.Levels.All(level => level.Value is not null);
        bool doesSweepLead = result.Curve is not null || (!hasHalt && hasManyNumericLevels);
        return doesSweepLead ? Overview.From(trend) with { More = [.. charts.OfType<Chart>()] } : Overview.From(charts);
    }

    /// <summary>The cards beside a slider.</summary>
    public IEnumerable<KeyNumber> Cards(string set) =>
        result.IsAboutCruiseControl ? new CruiseCards(result, set).All : KeyNumbersOf(set).Take(Overview.MaxNumbers);

    /// <summary>One key number per metric in the base case, compared with the baseline.</summary>
    private IEnumerable<KeyNumber> KeyNumbersOf(string set)
    {
        foreach (string metric in Metrics)
        {
            if (!result.RankingMetrics.Contains(metric)
                && LimitChart.BuildKeyNumber(result, comparison, metric, set) is { } limitCard)
            {
                yield return limitCard with { Set = set };
                continue;
            }

            if (result.Find(metric, set) is not { Estimate: not null } metricEstimate) continue;
            Contrast? contrast = metricEstimate.VersusBaseline;
            MetricFormatter format =
                contrast is null ? new MetricFormatter(metric, [metricEstimate.Estimate.Value])
                    : new MetricFormatter(contrast);
            string label = (contrast is null ? format.Label : format.ComparedLabel)
                + PeriodText.Over(result, metric, BaseCase) + MetricFormatter.Under(BaseCase, result);
            string? name = result.Sets.Count == 1 ? null
                : ArmLabels.WithFlowGoMark(result, set, SweepLabels.Find(result, set)?.Whole);
            yield return contrast is null
                ? new KeyNumber(label, name, format.Cell(metricEstimate.Estimate).Text,
                    DescribeUncertainty(metricEstimate, format))
                { Set = set }
                : new KeyNumber(label, name, format.Cell(metricEstimate.Compared).Text,
                    DescribeReference(contrast, format))
                {
                    Set = set,
                    Contrast = contrast,
                    Change = contrast.Verdict is VerdictKind.Identical || contrast.Difference is null ? "="
                        : format.Cell(contrast.Difference, isSigned: true).Text,
                    Tone = ContrastText.ToneOf(contrast),
                };
        }
    }

    /// <summary>
    /// Formats the reference value and verdict. The change is the paired one, as in the conclusion, which is noted if
    /// it differs from the difference of the two values.
    /// </summary>
    private static string DescribeReference(Contrast contrast, MetricFormatter format)
    {
        bool differsFromValues =
            contrast.Difference is { Censoring: CensoringKind.None, Statistic: Statistic.Median } paired
            && contrast.Compared is ({ } set, { } reference)
            && format.Number(paired.Value) != format.Number(set.Value - reference.Value);
        return $"vs {contrast.Reference} ({format.Cell(contrast.Compared.Reference)}): {ContrastText.Verdict(contrast)}"
            + (differsFromValues ? "; the change is the median per seed" : "");
    }

    /// <summary>The chart of the leading metrics' estimates.</summary>
    public Intervals? Values =>
        field ??= Metrics is [] ? null : new ValueCharts(result, comparison).Values(ChartedMetrics);

    /// <summary>The chart of their paired differences from the baseline.</summary>
    public Intervals? Differences => field ??= DifferenceChart.Build(result, "Differences", ChartedMetrics);

    /// <summary>The latency distributions of the leading sets.</summary>
    public Distribution? Latency => field ??= LatencyOf(onlySet: null);

    /// <summary>
    /// The chart of finality latency distributions. Several sets get a curve each, under the condition that the
    /// report's conclusion refers to. A single set gets a curve per condition.
    /// </summary>
    /// <param name="onlySet">The one set to draw beside the baseline, in the base case; null for the leading
    /// ones.</param>
    public Distribution? LatencyOf(string? onlySet)
    {
        string condition = (onlySet is null ? KeyContrasts.FirstOrDefault()?.Condition : null) ?? BaseCase;
        LatencyCurve[] curves = result.Sets.Count == 1
            ? [.. result.Conditions.Select(name => CurveOf(Series.OfCondition(result, name), Baseline, name))]
            : [.. (onlySet is null ? DrawnSets() : [Baseline, onlySet]).Distinct()
                .Select(set =>
                    CurveOf(Series.OfSet(result, set, ArmLabels.WithFlowGoMark(result, set)), set, condition))];
        if (curves.All(curve => curve.Seconds.Count < 2)) return null;
        bool hasSeveralSets = result.Sets.Count > 1;
        string title = "Finality latency"
            + PeriodText.Over(result, ArrivalObserver.FinalP50.Name, hasSeveralSets ? condition : null);
        if (hasSeveralSets) title += MetricFormatter.Under(condition, result);
        if (onlySet is null && curves.Length < result.Sets.Count)
            title += Invariant($" of {curves.Length} of the sets");
        if (onlySet is null) title += ": distribution";
        return new Distribution($"{title} (median of runs)", Measurement.LatencyShares, curves);

        IEnumerable<string> DrawnSets()
        {
            if (result.Sets.Count <= MaxSetsWithCurves) return result.Sets;
            string[] order = [Baseline, Subject, .. SetsByRank];
            string[] needed = [.. order.Take(2).Union(SweepLabels.SelectExtremeSets(result, order))];
            return needed.Union(order).Take(Math.Max(MaxCurves, needed.Length));
        }
    }

    private LatencyCurve CurveOf(Series series, string set, string condition)
    {
        bool isTested = !result.OverridesCondition(set, condition);
        ChartRow row = new ChartRow(series.Name, "", []).WithProblems(SymptomLabel.InLegend(result, set, condition));
        row = SetBadge.WithRank(result, set, row);
        string remark = isTested ? ChartRow.JoinRemarks(row.Badge, row.Problems) : ContrastText.NotTested;
        LatencyCurve curve = CurveOf(remark is "" ? series : series with { Name = $"{series.Name} ({remark})" },
            isTested ? RunsOf(set, condition) : null);
        return isTested ? curve with { P99 = new(ArrivalObserver.FinalP99.Name, set, condition) } : curve;
    }

    private static LatencyCurve CurveOf(Series series, SetSample? set)
    {
        // Skip runs without a finality latency, as the estimates do.
        IReadOnlyList<int>[] runs = [.. (set?.Runs ?? []).Where(run => run[ArrivalObserver.FinalP50.Name] is not null)
            .Select(run => run.LatencyQuantiles)];
        return new LatencyCurve(series, runs.Length == 0 ? []
            : [.. Measurement.LatencyShares.Select((_, index) => MedianAt(index)).TakeWhile(double.IsFinite)]);

        // A censored quantile lies between the run's last known quantile and infinity. Report the median over runs only
        // if both extremes give the same value.
        double MedianAt(int index)
        {
            double min = MedianOf(runs.Select(run => index < run.Count ? run[index] : run.LastOrDefault() * 1.0));
            double max = MedianOf(runs.Select(run => index < run.Count ? run[index] : double.PositiveInfinity));
            return min == max ? min / 1e3 : double.NaN;
        }

        static double MedianOf(IEnumerable<double> values)
        {
            double[] sorted = [.. values.Order()];
            return (sorted[(sorted.Length - 1) / 2] + sorted[sorted.Length / 2]) / 2;
        }
    }

    /// <summary>The latency by stage, if the first metric is a transaction metric.</summary>
    private StageLatencyChart? StageChartIfRelevant() => comparison is not null && Metrics is [var first, ..]
        && IsTransactionMetric(first) ? StageLatencyChart.Of(comparison.Study) : null;

    private static bool IsTransactionMetric(string metric) =>
        PeriodMetrics.KindOf(metric) is LatencyKind.TxSubmission or LatencyKind.TxFinality or LatencyKind.TxExecution
            or LatencyKind.TxSoftFinality or LatencyKind.TxSeal
        || TransactionCounts.Any(count => count.Name == PeriodMetrics.WithoutPeriod(metric));

    /// <summary>The metric of the conclusion and the primary ones, and further ones if the rows are few.</summary>
    private IEnumerable<string> ChartedMetrics
    {
        get
        {
            int rows = result.Sets.Count * result.Conditions.Count;
            int fitting = Math.Clamp(MaxChartRows / rows - 1, 1, Overview.MaxNumbers);
            return result.RankingMetricsAsWritten.Union(Metrics.Take(fitting));
        }
    }

    internal static string ConfidenceSuffixOf(ScenarioResult result) =>
        result.Seeds < Median.MinRuns ? "" : Invariant($", {100 * Median.Confidence:0}% CI");

    private SetSample? RunsOf(string set, string condition)
    {
        var variant =
            comparison?.Variants.FirstOrDefault(variantComparison => variantComparison.Name == condition)?.Judged;
        int index = variant?.IndexOf(set) ?? -1;
        return index < 0 ? null : variant!.Samples[index];
    }

    private string DescribeUncertainty(MetricEstimate metricEstimate, MetricFormatter format)
    {
        if (metricEstimate.RunsWithAny is { } any)
            return Invariant($"any in {any.Events} of {Strings.Count(any.Total, "run")}");
        IntervalEstimate estimate = metricEstimate.Estimate!;
        if (estimate.Never is not null) return BoundText.EndlessReason;
        bool hasHalt = RunsOf(metricEstimate.Set, metricEstimate.Condition)?.Runs.Any(Harm.EndsHalted) is true;
        if (estimate.Censoring is not CensoringKind.None)
            return $"censored: runs {(hasHalt ? "halted" : "ended first")}";
        return $"median of {Strings.Count(estimate.Runs, "run")}"
            + (format.Interval(estimate)?.Text is { } interval ? $" · {interval}" : "")
            + (metricEstimate.SkewedMean is { } mean ? $" · mean {format.Text(mean)}" : "");
    }

    internal static string WithInterval(MetricFormatter format, IntervalEstimate estimate, bool isSigned) =>
        format.Cell(estimate, isSigned).Text
            + (format.Interval(estimate)?.Text is { } interval ? $" ({interval})" : "");

    internal static int IndexIn(IEnumerable<string> names, string name) =>
        names.TakeWhile(other => other != name).Count();
}
