using FlowSim.Analysis.Comparison;
using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Metrics;
using FlowSim.Analysis.Result;
using FlowSim.Analysis.Statistics;
using static System.FormattableString;
using static FlowSim.Analysis.Text.RichText;
using static FlowSim.Analysis.Text.Strings;

namespace FlowSim.Analysis.Report;

/// <summary>Words the verdict of a scenario with one parameter set: a halt, the limits or the main metric's value,
/// whichever applies first, and then the other primary metrics. An upgrade gets its risks instead.</summary>
internal static class SingleSetText
{
    public static AnswerContent Describe(ScenarioResult result)
    {
        if (result.Subject.IsUpgrade()) return DescribeRisks(result);
        RichText conclusion = HaltConclusion(result) ?? LimitConclusion(result) ?? DescribeValue(result);
        return new AnswerContent { Verdict = [conclusion, .. OtherValues(result)] };
    }

    /// <summary>The answer for an upgrade: how often nodes diverged, the downtime, and the other primary
    /// metrics.</summary>
    private static AnswerContent DescribeRisks(ScenarioResult result)
    {
        DivergenceResult rates = result.Divergence!;
        RankingCounts counts = new(result, new DisplayNames(result));
        bool reportsEachMetric = result is { Downtime: null, HaltRisk: null, Runs: > 1 };
        RichText?[] values =
            reportsEachMetric ? [.. result.RankingMetricsAsWritten.Where(IsUnreported).Select(DescribeMetric)] : [];

        // Without an estimate of the halt risk, its runs are counted.
        if (result is { HaltRisk.Estimated: [], Downtime: null }) values = [counts.Describe(CountedRate.Halts)];
        bool showsNodes = result is { Subject: AnswerSubject.Risk, HaltRisk: null }
            && ReportedMetrics.OfUpgrade(result).Any(ReportedMetrics.IsAboutNodes);
        RichText divergence = !showsNodes && counts.HasDivergence ? FrequencyText.Describe(rates)
            : DivergenceText.Conclusion(rates);
        RichText? downtime = new DowntimeText(result).DescribeOnlyArm() ?? RecoveryText.Answer(rates);
        IEnumerable<RichText?> risks =
            reportsEachMetric ? result.RankingMetricsAsWritten.Select(counts.DescribeCalculatedRisk) : [];
        return new AnswerContent
        {
            Verdict = !RankingLeaders.OpensWithDivergedRuns(result) ? [.. values, downtime, divergence]
                : [downtime, divergence, .. values, .. risks],
            Reasons = [.. CommonestCause.FindBySet(rates)
                .Select(cause =>  $"Nodes diverged{CauseOfDivergence.Because(cause)[1..]}.")],
            CountedProblems = ["divergence", .. reportsEachMetric ? counts.CountedProblems : []],
        };

        RichText? DescribeMetric(string metric) =>
            counts.RateOf(metric) is { } rate ? counts.Describe(rate) : DescribeMean(result, metric);

        bool IsUnreported(string metric) => !ReportedMetrics.IsAboutNodes(metric)
            && metric != CountedRate.DivergedRuns.Metric
            && !(metric == WindowMetrics.Downtime.Name && RecoveryText.Answer(rates) is not null);
    }

    private static RichText DescribeMean(ScenarioResult result, string metric)
    {
        ResultCells cells = new(result);
        var values = result.Conditions.ToLookup(condition => cells.Words(metric, result.Sets[0], condition));
        RichText valuesByCondition = values.Count == 1 && result.Conditions.Count > 1 ? values.First().Key
            + " under every condition"
            : Joined(values.SelectMany(same => same, (same, name) => same.Key + MetricFormatter.Under(name, result)),
                "and");
        string mean = result.Find(metric, result.Sets[0])?.Estimate?.Statistic is Statistic.Mean ? ", on average" : "";
        string name = MetricFormatter.Capitalized(result.LabelledMetric(metric).DisplayName);
        return $"{name}{PeriodText.Over(result, metric)}{mean}: {valuesByCondition}.";
    }

    /// <summary>
    /// The report's conclusion on the limits, or null. A broken limit is always stated. Met or unconfirmed limits are
    /// stated only if the scenario has no <c>decides</c> key and no run halted.
    /// </summary>
    private static string? LimitConclusion(ScenarioResult result)
    {
        BoundResult? unmet =
            result.JudgedBounds.Breaches.FirstOrDefault(limit => limit.Verdict is not BoundVerdict.Met);
        if (unmet is { Verdict: BoundVerdict.Missed })
            return $"{unmet.Set} breaks the limit {unmet.PlainText}"
                + $"{MetricFormatter.Under(unmet.Condition, result, unmet.Metric)}.";
        if (!result.HasDefaultMetric || result.Problems.Any(problem => problem.IsHalt)) return null;
        if (unmet is not null)
            return $"No verdict: {unmet.Set} is not shown to meet the limits; {LimitText.Advice(result)}.";
        return LimitText.RarelyBroken(result, result.Sets[0]).FirstOrDefault() is { RareBreach: { } rare } met
            ? Invariant($"{met.Set} meets the limits in typical runs, but breaks one in {rare.Runs} of {rare.Total} ")
                + $"runs{MetricFormatter.Under(met.Condition, result)}."
            : $"{result.Sets[0]} meets the limits.";
    }

    /// <summary>
    /// The report's conclusion if the base case halted, since estimates then cover only the time before; else null.
    /// </summary>
    private static RichText? HaltConclusion(ScenarioResult result)
    {
        if (result.Problems.FirstOrDefault(problem => problem is { IsHalt: true, Condition: null }) is not { } halt
            || FindMainEstimate(result) is not { } main) return null;
        MetricFormatter format = new(main.Metric, [main.Estimate?.Value]);
        string cause = halt.Kind is ProblemKind.Fork ? "fork" : "halt";
        if (main.Estimate is not { Censoring: CensoringKind.None } estimate || halt.Kind is ProblemKind.Fork)
            return $"Because of the {cause}, {format.DisplayName} cannot be estimated.";
        RichText value = $"{format.Subject} {format.Text(estimate)}.";
        return estimate is { Statistic: Statistic.Median, Runs: > 1 } ? Say($"In the median run, {value}")
            : MetricFormatter.Capitalized(value);
    }

    private static RichText DescribeValue(ScenarioResult result) =>
        FindMainEstimate(result) is { } main ? DescribeValue(result, main) : "No headline metric was measured.";

    /// <summary>The primary metrics that the conclusion leaves out, unless a halt cut their values short.</summary>
    private static IEnumerable<RichText> OtherValues(ScenarioResult result)
    {
        if (HaltConclusion(result) is not null || result.HasDefaultMetric) return [];
        string? mainMetric = LimitConclusion(result) is null ? FindMainEstimate(result)?.Metric : null;
        IEnumerable<string> metrics = ReachesRecovery(result) ? result.RankingMetricsAsWritten : result.PrimaryMetrics;
        return metrics.Where(metric => metric != mainMetric && !IsUnreached(result, metric))
            .Select(metric => result.Find(metric, result.Sets[0])).OfType<MetricEstimate>()
            .Select(estimate => DescribeValue(result, estimate));
    }

    /// <summary>A metric's value in the base case with its interval, and then its value under the worst
    /// condition.</summary>
    private static RichText DescribeValue(ScenarioResult result, MetricEstimate main)
    {
        MetricEstimate[] otherConditions = [.. result.Estimates.Where(metricEstimate => metricEstimate != main
            && metricEstimate.Estimate is not null && metricEstimate.Metric == main.Metric)];
        if (main.Estimate is not { } estimate)
        {
            if (Worst(otherConditions, baseValue: 0) is not { Estimate: { } value } metricEstimate)
                return ExplainUnmeasured(result, main.Metric);
            MetricFormatter ownFormat = new(main.Metric, [value.Value]);
            string where = MetricFormatter.Under(metricEstimate.Condition, result);
            return Say($"{MetricFormatter.Capitalized(ownFormat.Subject)} {ownFormat.Text(value)}{where}.");
        }

        MetricFormatter format = new(result.LabelledMetric(main.Metric), [estimate.Value]);
        RichText start = $"{MetricFormatter.Capitalized(format.Subject)} {format.Text(estimate)}";
        start += PeriodText.OverWholeRun(result, main.Metric, main.Condition);
        RichText remark = main switch
        {
            { RunsWithAny: { } any } => Invariant($" (any in {any.Events} of {Count(any.Total, "run")})"),
            { Estimate.Censoring: not CensoringKind.None } => "",
            { SkewedMean: { } mean } => Say($" in the median run, but {format.Text(mean)} on average"),
            _ => format.Interval(estimate) is { } interval ? Say($" ({interval})") : "",
        };
        MetricEstimate? worst = Worst(otherConditions.Where(
            metricEstimate => metricEstimate.Estimate!.Censoring is not CensoringKind.InPart), estimate.Value);
        RichText worstNote = worst is null ? ""
            : Say($", and {format.Text(worst.Estimate!)}{MetricFormatter.Under(worst.Condition, result)}");
        return $"{start}{remark}{worstNote}.";
    }

    /// <summary>The worst condition's estimate; for a metric without a direction, the furthest from the base
    /// value.</summary>
    private static MetricEstimate? Worst(IEnumerable<MetricEstimate> estimates, double baseValue) =>
        estimates.MaxBy(metricEstimate => MetricCatalogue.Named(metricEstimate.Metric).Criterion.Preferred switch
        {
            PreferredDirection.Lower => metricEstimate.Estimate!.Value,
            PreferredDirection.Higher => -metricEstimate.Estimate!.Value,
            PreferredDirection.Zero => Math.Abs(metricEstimate.Estimate!.Value),
            _ => Math.Abs(metricEstimate.Estimate!.Value - baseValue),
        });

    private static string ExplainUnmeasured(ScenarioResult result, string metric)
    {
        if (IsUnreached(result, metric)) return $"No run measured {metric}.";
        if (metric != ScheduleDrift.Drift.Name)
            return $"No run measured {metric}; name another metric under 'decides'.";
        return result.LacksSchedule ? $"{MetricFormatter.Capitalized(BoundText.NoSchedule)}."
            : "The runs are too short to judge the schedule.";
    }

    /// <summary>Whether a metric is of a period that the runs ended before, which the answer says separately.</summary>
    private static bool IsUnreached(ScenarioResult result, string metric) => RunPeriods.IsMetricByPeriod(metric)
        && !ReachesRecovery(result)
        && result.Estimates.All(metricEstimate => metricEstimate.Metric != metric || metricEstimate.Estimate is null);

    private static bool ReachesRecovery(ScenarioResult result) =>
        SamplePeriods.Of(result, result.Sets[0], result.Conditions[0]) is not { LacksPeriodAfterRecovery: true };

    /// <summary>The first primary metric, or else the latency that users of the network notice.</summary>
    public static MetricEstimate? FindMainEstimate(ScenarioResult result)
    {
        if (result.PrimaryMetrics.Count == 0)
            return result.Find(ArrivalObserver.FinalP50.Name, result.Sets[0]) ?? result.Estimates.FirstOrDefault();
        string metric = ReachesRecovery(result) ? result.RankingMetrics[0] : result.PrimaryMetrics[0];
        return result.Find(metric, result.Sets[0]);
    }
}
