using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Metrics;
using FlowSim.Analysis.Result;

namespace FlowSim.Analysis.Report;

/// <summary>Chooses the metrics that a report shows. Their names have no period suffix. The deciding metrics are those
/// under <c>decides</c>, and an exposed start is one after which a node runs the wrong rules.</summary>
internal static class ReportedMetrics
{
    /// <summary>Without <c>decides</c>, latencies fill the table up to so many metrics.</summary>
    private const int MinMetrics = 2;

    private static readonly string[] DefaultInUpgrades =
        [WindowMetrics.DivergedExecutionShare.Name, WindowMetrics.Halted.Name, WindowMetrics.ExecutionPause.Name,
            WindowMetrics.OperatorActions.Name];

    /// <summary>The metrics under <c>decides</c>, in the written order.</summary>
    public static string[] Deciding(ScenarioResult result) =>
        [.. result.RankingMetricsAsWritten.Concat(result.PrimaryMetrics).Select(PeriodMetrics.WithoutPeriod)
            .Distinct()];

    /// <summary>The metrics that answer the scenario's question.</summary>
    public static string[] ForQuestion(ScenarioResult result) => result.Subject switch
    {
        // Clients' waits show the cost of a restart, which a block's finality may miss.
        AnswerSubject.Price => [.. OfUpgradeCosts(result).Except(LatencySubject.BlockFinality)],
        AnswerSubject.Impact when result.IsDisturbed => LatencySubject.ImpactLatencies(result),
        var subject when subject.IsUpgrade() => OfUpgrade(result),
        _ => OfSets(result),
    };

    /// <summary>The metrics that the details add under every condition.</summary>
    public static string[] Related(ScenarioResult result, string[] requested)
    {
        IEnumerable<string> keyMetrics = result.KeyMetrics.Select(PeriodMetrics.WithoutPeriod);
        if (result.IsArmStudy) return [.. keyMetrics.Union(DefaultInUpgrades)];
        return [.. keyMetrics.Union(LatenciesBeside(requested).Intersect(EstimatedMetrics(result)))];
    }

    /// <summary>The metrics that explain a shown finality latency, if the network's speed varies.</summary>
    public static string[] ExplainingFinality(ScenarioResult result, string[] shown)
    {
        bool hasFinality = shown.Select(PeriodMetrics.KindOf).Any(kind => kind is LatencyKind.ToFinality
            or LatencyKind.BlockFinality or LatencyKind.FirstFinality or LatencyKind.TxFinality
            or LatencyKind.TxSoftFinality);
        bool sweepsEnvironment = result is { Curve: not null, IsArmStudy: false };
        if (!hasFinality && !sweepsEnvironment) return [];
        IEnumerable<string> measured = result.LatencyCauses.Where(metricEstimate => metricEstimate.Estimate is not null)
            .Select(estimate => estimate.Metric);
        return [.. ClientLatencies.SlownessIndicators.Select(metric => metric.Name).Intersect(measured).Except(shown)];
    }

    /// <summary>An upgrade study's metrics: the counts of diverged runs and starts, the deciding metrics, and the
    /// exposed starts and their risk, which explain diverged nodes.</summary>
    public static string[] OfUpgrade(ScenarioResult result)
    {
        string[] deciding = [.. Deciding(result).DefaultIfEmpty(ExposureMetrics.DivergedPerUpgrade.Name)];
        List<string> metrics = [.. ListDivergenceCounts(result), .. deciding];
        if (IsAboutExposure(deciding[0])) metrics.Add(ExposureMetrics.DivergedPerUpgrade.Name);
        bool isExplained = IsAboutExposure(deciding[0]) || deciding[0] == CountedRate.DivergedRuns.Metric;
        if (isExplained && ShowsExposure(result))
            metrics.AddRange([ExposureMetrics.ExposedStarts.Name, ExposureMetrics.Risk.Metric.Name]);
        return [.. metrics.DistinctBy(metric => ExposureValues.ForDisplay(result, metric))];
    }

    /// <summary>The measured costs, such as the pause of execution, of an upgrade in which no node can
    /// diverge.</summary>
    public static string[] OfUpgradeCosts(ScenarioResult result) =>
    [
        .. LatencySubject.BlockFinality.Concat([WindowMetrics.ExecutionPause.Name, WindowMetrics.OperatorActions.Name])
            .Where(metric => result.Sets.Any(set => result.Find(metric, set)?.Estimate is not null)),
    ];

    public static bool IsAboutNodes(string metric) =>
        metric == WindowMetrics.DivergedExecutionShare.Name || metric == ExposureMetrics.DivergedPerUpgrade.Name;

    private static bool IsAboutExposure(string metric) =>
        IsAboutNodes(metric) || ExposureMetrics.All.Contains(MetricCatalogue.Named(metric));

    /// <summary>The diverged runs, if the answer opens with them. A comparison that shows no other rate of starts adds
    /// the rejoins and node upgrades, if any diverged.</summary>
    private static IEnumerable<string> ListDivergenceCounts(ScenarioResult result)
    {
        if (!RankingLeaders.OpensWithDivergedRuns(result)) yield break;
        yield return CountedRate.DivergedRuns.Metric;
        if (result.Decision is null || ShowsExposure(result)) yield break;
        if (result.RankingMetricsAsWritten.Any(metric => RateMetrics.Find(metric) is not null)) yield break;
        foreach (RatePerCase rate in (RatePerCase[])[RateMetrics.Rejoin, RateMetrics.Upgrade])
        {
            if (result.Divergence!.Arms.Any(arm => arm.Find(rate)?.Diverged.Events > 0)) yield return rate.Metric.Name;
        }
    }

    /// <summary>The deciding metrics or, without any, the key and expected ones, filled up with latencies.</summary>
    private static string[] OfSets(ScenarioResult result)
    {
        string[] deciding = Deciding(result), keyMetrics = [.. result.KeyMetrics.Select(PeriodMetrics.WithoutPeriod)];
        if (result.HasDefaultMetric || LoadText.IsRequested(result)) return [.. deciding.Union(keyMetrics)];
        if (deciding is not []) return deciding;

        IEnumerable<string> expected =
            result.JudgedBounds.Expectations.Select(verdicts => PeriodMetrics.WithoutPeriod(verdicts.First().Metric));
        List<string> metrics = [.. keyMetrics.Concat(expected).Except([HealthObserver.Symptoms.Name])];
        int count = Math.Max(MinMetrics, metrics.Count);
        // The conclusion then names the metric that differs most.
        string[] differing = keyMetrics is [] ? [.. result.DifferingMetrics().Take(1)] : [];
        metrics.AddRange(differing);
        return [.. metrics.Union(LatenciesBeside(metrics)).Intersect(EstimatedMetrics(result))
            .Take(count + differing.Length)];
    }

    /// <summary>The p99 of each median, and the finality on the same clock.</summary>
    private static IEnumerable<string> LatenciesBeside(IReadOnlyList<string> metrics) => metrics
        .Select(TailInsteadOfMedian).OfType<string>()
        .Concat(metrics.Any(ClientLatencies.IsClientLatency) ? [ClientLatencies.MedianTxFinality.Name]
            : LatencySubject.BlockFinality);

    /// <summary>A median's p99, or null if no such metric exists. Any other metric is returned unchanged.</summary>
    private static string? TailInsteadOfMedian(string metric)
    {
        if (metric == ViewTimes.P50.Name) return ViewTimes.P99.Name;
        if (metric == FinalityLag.P50.Name) return null;
        if (!PeriodMetrics.IsLatency(metric) || MetricCatalogue.Named(metric).Level is not 0.5) return metric;
        LatencyKind? kind = PeriodMetrics.KindOf(metric);
        return PeriodMetrics.Quantiles.FirstOrDefault(tail => tail.Kind == kind && tail.Level is 0.99)?.Latency.Name;
    }

    private static IEnumerable<string> EstimatedMetrics(ScenarioResult result) =>
        result.Estimates.Concat(result.ClientFinality).Select(estimate => estimate.Metric);

    /// <summary>Whether the study is mainly about execution nodes, and has measured their exposed starts.</summary>
    public static bool CountsExposure(ScenarioResult result) => result.Divergence is { MainRole: Role.Execution } rates
        && rates.Arms.Any(arm => arm.Exposure is not null);

    /// <summary>Whether the table has exposed starts and their risk: if the scenario names them, or exposure ends by
    /// itself in all sets.</summary>
    public static bool ShowsExposure(ScenarioResult result) => CountsExposure(result)
        && (result.Divergence!.Arms.All(arm => arm.Exposure is null or { IsZeroByConstruction: true }
            or { IsExposureTimesRisk: true })
            || result.PrimaryMetrics.Concat(result.JudgedBounds.Breaches.Select(limit => limit.Metric))
                .Select(MetricCatalogue.Named)
                .Any(metric => metric == ExposureMetrics.ExposedStarts || metric == ExposureMetrics.Risk.Metric));

    public static string MainMetric(ScenarioResult result) => result.RankingMetrics[0];

    /// <summary>The metrics of a sweep: the deciding ones in the written order. A study of divergence begins with the
    /// diverged runs.</summary>
    public static IEnumerable<string> OfCurve(ScenarioResult result)
    {
        if (result is { Curve: null, IsArmStudy: false })
            return result.RankingMetricsAsWritten.DefaultIfEmpty(ArrivalObserver.FinalP50.Name);
        if (!result.IsArmStudy) return SweepCurve.MetricsOf(result);
        if (AnswerSubjects.HasNoRisk(result)) return OfUpgradeCosts(result).Take(1);
        if (!RankingLeaders.OpensWithDivergedRuns(result)) return result.RankingMetricsAsWritten;
        return result.RankingMetricsAsWritten.Prepend(CountedRate.DivergedRuns.Metric).Distinct();
    }

    /// <summary>Whether a verdict is on a latency that a slower network lowers, which would mislead.</summary>
    public static bool AreLoweredBySlowness(ScenarioResult result) => result.LoweredBySlowness is not []
        && result.AsksVerdict && ForQuestion(result).Intersect(result.LoweredBySlowness).Any();
}
