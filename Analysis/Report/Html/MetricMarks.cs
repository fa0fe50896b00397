using FlowSim.Analysis.Comparison;
using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Metrics;
using FlowSim.Analysis.Result;
using static FlowSim.Analysis.Report.Strings;
using static System.FormattableString;

namespace FlowSim.Analysis.Report.Html;

/// <summary>Turns one metric's estimates into chart rows and marks. They have the same values as the Results table, and
/// name the problems of their runs.</summary>
/// <param name="comparison">The runs and limits; null if only the result is known.</param>
internal sealed class MetricMarks(ScenarioResult result, StudyComparison? comparison, string requestedMetric)
{
    /// <summary>The most runs drawn as dots; more would hide the estimate.</summary>
    private const int MaxDots = 200;

    private readonly string metric = ExposureValues.ForDisplay(result, requestedMetric);

    /// <summary>For the first ranking metric, its smallest significant difference from the baseline, which the values'
    /// digits must show.</summary>
    private readonly double? smallestGap = requestedMetric != result.RankingMetrics.FirstOrDefault() ? null
        : ResultTables.SmallestGap(result.Estimates.Where(estimate => estimate.Metric == requestedMetric));

    private readonly SamplePeriods[] disturbedSamples = result.IsDisturbed ? SamplePeriods.FindAll(result) : [];

    public string Label => (IsAbsolute ? Formatter.AbsolutePrefix : "") + Formatter.DisplayName;

    /// <summary>The statistic and its interval, such as <c>median, 90% CI</c>.</summary>
    public string Summary => StatisticName + (Estimates.Max(estimate => estimate.Level) is { } level && result.Seeds > 1
        ? Invariant($", {100 * level:0}% CI")
        : "");

    public string Axis =>
        QuantityWithUnit + CompressionText.SimulatedSuffix(result, metric) + PeriodText.Over(result, metric);

    public bool IsMeasured => Estimates.Length > 0;

    /// <summary>Whether every set's value is zero by construction.</summary>
    public bool IsAlwaysZero => IsMeasured && Estimates.All(IsZeroByConstruction);

    /// <summary>The conditions with values of their own. A weighted sum has only one, which covers them all.</summary>
    public IEnumerable<string> Conditions => result.Conditions.Take(IsWeighted ? 1 : int.MaxValue).Where(ExistsUnder);

    public bool IsWeighted => MetricFormatter.IsWeightedOverConditions(result, metric);

    private MetricFormatter Formatter => field ??= new(result.LabelledMetric(metric), []);

    /// <summary>Whether absolute values are shown, as for a metric whose ideal is 0 when sets are compared.</summary>
    private bool IsAbsolute => Formatter.AbsolutePrefix.Length > 0 && ResultTables.IsShownAsAbsolute(result, metric);

    private string StatisticName => Estimates.FirstOrDefault()?.Statistic switch
    {
        Statistic.Share => "share over all runs",
        Statistic.Mean => "mean",
        _ => "median",
    };

    private IntervalEstimate[] Estimates => field ??=
        [.. Conditions.SelectMany(_ => result.Sets, (condition, set) => EstimateOf(set, condition))
            .OfType<IntervalEstimate>()];

    /// <summary>Stalls are given in seconds, minutes or hours, so the longest sets the unit of the axis.</summary>
    private string? StallUnit => metric != WindowMetrics.FinalizationStall.Name ? null
        : Notation.ForDuration(Estimates.Select(estimate => estimate.Value).DefaultIfEmpty().Max()).Unit.Trim();

    private double Scale => StallUnit switch { "min" => 1 / 60d, "h" => 1 / 3_600d, _ => Formatter.Scale };

    /// <summary>If the metric counts diverged nodes, the number of all nodes; null otherwise, or if the arms differ in
    /// it.</summary>
    private int? NodeCount =>
        metric == ExposureMetrics.DivergedPerUpgrade.Name ? ExposureValues.CommonNodeCount(result.Divergence) : null;

    private string QuantityWithUnit
    {
        get
        {
            if (StallUnit is { } unit) return $"{Label} ({unit})";
            return NodeCount is { } nodes ? Invariant($"{Label} (of {nodes})")
                : (IsAbsolute ? Formatter.AbsolutePrefix : "") + Formatter.Axis;
        }
    }

    /// <summary>Widens the axis to an equivalence margin on either side, so that negligible differences look small.
    /// </summary>
    private double[] AxisSpans
    {
        get
        {
            if (Formatter.IsWindowMetric || Estimates is []) return [0];
            (double min, double max) =
                (Estimates.Min(estimate => estimate.Value), Estimates.Max(estimate => estimate.Value));
            double margin = comparison?.Metrics.FirstOrDefault(compared => compared.Metric.Name == metric)?.Margin ?? 0;
            double middle = (min + max) / 2;
            double from = min < 0 ? middle - margin : Math.Max(0, middle - margin);
            double until = Formatter.IsShare && max <= 1 ? Math.Min(1, middle + margin) : middle + margin;
            return [Scale * from, Scale * until];
        }
    }

    /// <summary>The statistics of several metrics, naming the metrics only if they differ.</summary>
    public static string SummaryOf(IEnumerable<MetricMarks> metrics)
    {
        var labelsBySummary = metrics.GroupBy(marks => marks.Summary, marks => marks.Label).ToArray();
        return labelsBySummary is [var only] ? only.Key
            : string.Join("; ", labelsBySummary.Select(kind => $"{kind.Key} for {Joined(kind.ToArray(), "and")}"));
    }

    /// <summary>Builds a panel of the rows, with the title, axis and limit of a condition.</summary>
    public Facet FacetOf(string condition, IEnumerable<ChartRow> rows)
    {
        string title = IsWeighted ? "all conditions, by their chances" : BugTable.Heading(result, condition);
        return new Facet(result.Conditions is [VariantComparison.BaseCase] ? "" : title, Axis, [.. rows])
        {
            Band = LimitZone(condition) ?? ExpectedZone(condition),
            Spans = AxisSpans,
            Metric = metric,
        };
    }

    /// <summary>A set's value under a condition, with its problems there.</summary>
    public ChartRow RowOf(int series, string set, string condition)
    {
        string label = Series.LabelOf(result, set);
        if (result.OverridesCondition(set, condition))
            return new ChartRow(label, "", []) { Badge = ContrastText.NotTested };
        string problems = SymptomLabel.FormatForEstimate(result, metric, set, condition);
        ChartRow row = new ChartRow(label, "not measured", []).WithProblems(problems);
        if (EstimateOf(set, condition) is not { } estimate) return row;

        FormattedValue value = Format(estimate).WithInterval(result.Seeds > 1);
        if (value.EndlessWaits is not null) return row with { Text = value.Cell.Text };
        row = row with { IsZeroByConstruction = IsZeroByConstruction(estimate) };
        string name = row.IsZeroByConstruction ? DivergenceRows.Zero : value.Cell.Text;
        string story =
            $"{SweepLabels.Find(result, set)?.Whole ?? label}{MetricFormatter.Under(condition, result)}, {Label}: "
            + name + (value.Interval() is { } interval ? $" ({interval.Text})." : ".");
        Mark mark = Mark.Of(series, estimate with { Low = value.Low, High = value.High }, Scale, story) with
        {
            Set = set,
            Scenario = condition == result.Conditions[0] ? null : $"{result.Scenario}@{condition}",
            Symptoms = problems,
        };
        bool lacksRuns = !Formatter.IsWindowMetric && estimate.Runs != result.Seeds;
        return row with { Text = name + (lacksRuns ? Invariant($" (n={estimate.Runs})") : ""), Marks = [mark] };
    }

    /// <summary>The values of the single runs behind an estimate; none for a rate, or if there are too many.</summary>
    public double[] RunValuesOf(string set, string condition)
    {
        if (Formatter.IsWindowMetric) return [];
        double[] values = [.. result.RunsOf(set, condition)
            .Where(run => EndlessQuantiles.InRun(run, metric) is null).Select(run => run[metric]).OfType<double>()];
        if (values.Length is < 2 or > MaxDots) return [];
        return [.. values.Select(value => Scale * (IsAbsolute ? Math.Abs(value) : value))];
    }

    /// <summary>The axis of a panel of one condition. If that is undisturbed, it names no period.</summary>
    public string AxisUnder(string condition) => PeriodMetrics.Find(metric) is { } periodMetric
        && !IsDisturbed(condition)
        ? new MetricFormatter(periodMetric.Latency.Name, []).Axis
        : Axis;

    /// <summary>Whether the metric exists under a condition. An undisturbed condition has no recovery, and its one
    /// latency is shown under the period "after".</summary>
    private bool ExistsUnder(string condition)
    {
        if (disturbedSamples is [] || IsDisturbed(condition)) return true;
        if (PeriodMetrics.Find(metric) is { Period: not Period.After } periodMetric)
            return !result.RankingMetricsAsWritten
                .Any(name => name == PeriodMetrics.In(periodMetric.Latency.Name, Period.After).Name);
        bool isOfRecovery = metric is RunPeriods.RecoveryLength || Recovery.IsRecoveryMetric(metric);
        return !isOfRecovery || result.RankingMetricsAsWritten.Count < 2
            || result.Sets.Any(set => EstimateOf(set, condition) is { Value: not 0 });
    }

    private bool IsDisturbed(string condition) =>
        Array.Exists(disturbedSamples, sample => sample.Condition == condition);

    private bool IsZeroByConstruction(IntervalEstimate estimate) =>
        estimate.High is 0 && (estimate.Statistic is Statistic.Share || ExposureMetrics.IsCount(metric));

    private FormattedValue Format(IntervalEstimate estimate) => Formatter.IsWindowMetric
        ? MetricFormatter.FormatForUpgradeStudy(metric, estimate)
        : new MetricFormatter(metric, [estimate.Value], smallestGap).Format(estimate);

    private IntervalEstimate? EstimateOf(string set, string condition)
    {
        if (result.OverridesCondition(set, condition) || result.Find(metric, set, condition) is not { } metricEstimate)
            return null;
        return LimitedCount(set, condition) ?? (IsAbsolute ? metricEstimate.Compared : metricEstimate.Estimate);
    }

    /// <summary>A mean count with the interval that its limit is checked against; null without a limit.</summary>
    private IntervalEstimate? LimitedCount(string set, string condition) => (
        from limit in LimitsIn(condition)
        where limit.Limit is { IsOnAbsoluteValue: false, Metric: { CountsFailures: true, IsWindowMetric: false } }
        from variant in comparison!.Variants
        where variant.Name == condition
        select IntervalEstimate.OfLimitCheck(
            limit.EstimateOf(set, new VariantRuns(condition, variant.Judged.Runs)), limit.Limit.Metric))
                .FirstOrDefault();

    /// <summary>The limits on this metric's own value that apply to all sets under a condition.</summary>
    private IEnumerable<SetLimit> LimitsIn(string condition) => (comparison?.Shortlist?.Limits ?? []).Where(setLimit =>
        setLimit.Than is null && (setLimit.Set is null || result.Sets.Count == 1) && setLimit.AppliesUnder(condition)
        && (setLimit.Limit.Metric.Name == metric || IsOnShare(setLimit.Limit)));

    /// <summary>Whether a limit is on the share of nodes that the axis gives as their number.</summary>
    private bool IsOnShare(Limit limit) =>
        NodeCount is not null && limit.Metric == WindowMetrics.DivergedExecutionShare;

    private Zone? LimitZone(string condition) =>
        ZoneOf("within the limit", LimitsIn(condition).Select(setLimit => setLimit.Limit));

    private Zone? ExpectedZone(string condition) => ZoneOf("expected",
        from expectation in result.Expectations
        where expectation.Metric == metric && condition == result.Conditions[0]
        // The zone spans all rows, so an expectation for one of several sets gets none.
        where expectation.IsOnBaseCaseValue && (expectation.Set is null || result.Sets.Count == 1)
        select new Limit(MetricCatalogue.Named(metric), expectation.Min, expectation.Max));

    /// <summary>The range that meets all limits; null for none. An axis of absolute values cannot show a limit on the
    /// signed value.</summary>
    private Zone? ZoneOf(string label, IEnumerable<Limit> limits)
    {
        Limit[] drawn = [.. limits.Where(limit => !IsAbsolute || limit.IsOnAbsoluteValue)];
        if (drawn is []) return null;
        double? low = IsAbsolute ? null : drawn.Max(limit => limit.Min * ScaleOf(limit));
        double? high = drawn.Min(limit => limit.Max * ScaleOf(limit));
        return low > high ? null : new Zone(label, low, high);

        double ScaleOf(Limit limit) => IsOnShare(limit) ? NodeCount!.Value : Scale;
    }
}
