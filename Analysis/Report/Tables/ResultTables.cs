using FlowSim.Analysis.Result;
using FlowSim.Analysis.Statistics;

namespace FlowSim.Analysis.Report;

/// <summary>The wording and formatting that all tables of parameter sets share.</summary>
internal static class ResultTables
{
    /// <summary>The heading of an effect, which every table gives as the paired difference alone.</summary>
    public const string ChangeHeading = "paired change";

    /// <summary>Explains why a stage's 'time to' and 'latency' metrics differ.</summary>
    public const string TimeVersusLatencyNote =
        "A 'time to' a stage runs from a transaction's submission. A 'latency' is shorter: "
        + "it starts once the transaction's collection is ready for inclusion in a block.";

    public static bool IsAboutTransactions(ScenarioResult result) =>
        result.RankingMetrics.Any(ClientLatencies.IsClientLatency);

    /// <summary>
    /// Replaces a signed estimate with the estimate of its absolute value, if sets are compared by absolute value.
    /// </summary>
    public static MetricEstimate? AsCompared(MetricEstimate? metricEstimate)
    {
        if (metricEstimate is null || metricEstimate.Compared == metricEstimate.Estimate) return metricEstimate;
        return metricEstimate with { Estimate = metricEstimate.Compared, SkewedMean = null };
    }

    public static string IntervalSuffix(ScenarioResult result) => result.Seeds < Median.MinRuns ? "" : " (90% CI)";

    /// <summary>Whether a signed metric is shown by absolute value. Errors of opposite signs cancel in a median, so
    /// only a single set's primary metric keeps its sign.</summary>
    public static bool IsShownAsAbsolute(ScenarioResult result, string metric) =>
        result.Sets.Count > 1 || !result.RankingMetrics.Contains(metric);

    /// <summary>The smallest significant difference from the baseline, which the values' digits must show.</summary>
    public static double? SmallestGap(IEnumerable<MetricEstimate> all) => all
        .Where(estimate => estimate.VersusBaseline is { IsSignificant: true })
        .Min(estimate => (double?)Math.Abs(estimate.VersusBaseline!.Difference?.Value ?? 0));
}
