using FlowSim.Analysis.Comparison;
using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Metrics;

namespace FlowSim.Analysis.Result;

/// <summary>Decides whether an answer is about latency, and chooses the latency metrics that it shows.</summary>
internal static class LatencySubject
{
    public static readonly string[] BlockFinality = [ArrivalObserver.FinalP50.Name, ArrivalObserver.FinalP99.Name];

    private static readonly string[] ClientMedians = [ClientLatencies.MedianTxFinality.Name, "tx-seal-p50"];
    private static readonly string[] BlockMedians = [ArrivalObserver.FinalP50.Name, ArrivalObserver.SealedP50.Name];

    /// <summary>The delays that are measured only over whole runs, and not before, during and after a
    /// disturbance.</summary>
    private static readonly MetricDefinition[] DelaysWithoutPeriods =
    [
        FinalityTimes.FirstMean, PipelineMetrics.SealingLag, PipelineMetrics.SealingLagMax, ViewTimes.P50,
        ViewTimes.P99,
    ];

    /// <summary>Whether the answer describes sets, and not a search, a map or a test of assumptions.</summary>
    public static bool DescribesSets(ScenarioResult result) => result.Subject.IsUpgrade()
        || result.Subject is AnswerSubject.Metrics or AnswerSubject.Rollout;

    /// <summary>Whether the answer is about latency. Time compression distorts latencies, so a compressed upgrade is
    /// about them only if it names one.</summary>
    public static bool IsAboutLatency(ScenarioResult result)
    {
        if (!DescribesSets(result)) return false;
        if (result.KeyMetrics.Any(IsDelay)) return true;
        return result.Subject switch
        {
            AnswerSubject.Rollout or AnswerSubject.Price => result.TimeCompression is null,
            AnswerSubject.Metrics => result.KeyMetrics.Count == 0,
            _ => result.Subject is AnswerSubject.Impact,
        };
    }

    /// <summary>The primary latencies, without their periods.</summary>
    public static string[] PrimaryLatencies(
        ScenarioResult result) => [.. result.RankingMetricsAsWritten.Select(PeriodMetrics.WithoutPeriod)
        .Where(PeriodMetrics.IsLatency).Distinct()];

    /// <summary>The primary latencies, or else the median times to finality and to the seal. Those are of transactions,
    /// unless none were measured or a release changes only processing times; then they are of blocks.</summary>
    public static string[] LatenciesToShow(ScenarioResult result)
    {
        if (PrimaryLatencies(result) is [_, ..] primary) return primary;
        bool isOfBlocks = ChangesOnlyProcessing(result), isUndisturbed = SamplePeriods.AreWholeRuns(result);
        string[] medians = !isOfBlocks && ClientMedians.Any(IsMeasured) ? ClientMedians : BlockMedians;
        return [.. medians.Where(IsMeasured)];

        bool IsMeasured(string latency) => result.Samples.SelectMany(sample => sample.Runs)
            .Any(run => isUndisturbed ? run[latency] is not null
                : run.Periods?.Values.Any(value => PeriodMetrics.WithoutPeriod(value.Name) == latency) is true);
    }

    /// <summary>The latencies that show a release's impact. Under cruise control, longer processing times can lower the
    /// finality latency, but not a block's finalization time.</summary>
    public static string[] ImpactLatencies(ScenarioResult result)
    {
        string[] latencies = LatenciesToShow(result);
        if (latencies is [] || !ChangesOnlyProcessing(result)) return latencies;
        return [.. PrimaryLatencies(result).Append(FinalityTimes.P50.Name).Union(latencies)];
    }

    /// <summary>Whether a release changes only processing times. The first measure of its impact is then the blocks'
    /// finalization time.</summary>
    private static bool ChangesOnlyProcessing(ScenarioResult result) =>
        result.Divergence?.Arms.Select(arm => arm.Impact?.Measures.FirstOrDefault()?.Name)
            .FirstOrDefault(name => name is not null) is RolloutImpact.Finality;

    private static bool IsDelay(string metric) =>
        PeriodMetrics.KindOf(metric) is not (null or LatencyKind.SealAfterExecution or LatencyKind.PublicationDelay)
        || DelaysWithoutPeriods.Any(delay => delay.Name == PeriodMetrics.WithoutPeriod(metric));
}
