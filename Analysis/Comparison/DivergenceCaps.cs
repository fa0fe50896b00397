using FlowSim.Analysis.Divergence;
using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Metrics;

namespace FlowSim.Analysis.Comparison;

/// <summary>Recognizes the bounds that allow no divergence.</summary>
internal static class DivergenceCaps
{
    /// <summary>The outcomes in which a node's state or result differs from the specified one, or from another's.
    /// </summary>
    private static readonly string[] Outcomes =
    [
        "lone-execution-forks", "split-execution-forks", "catch-up-forks", "all-executors-wrong",
        "unnoticed-wrong-seals", "missing-approvals", "wrong-approvals", "proposals-refused", "replicas-left-behind",
        "followers-stopped", "leader-disputes",
    ];

    /// <summary>Every count and rate of divergence. Exposure to the wrong rules is not among them, as an exposed node
    /// may stay correct.</summary>
    internal static readonly IReadOnlyList<MetricDefinition> Metrics =
    [
        DivergenceMetrics.DivergedNodes, DivergenceMetrics.DivergedStarts, DivergenceMetrics.UndetectedStarts,
        DivergenceMetrics.ScriptsWrong, DivergenceMetrics.HistoryWrong, DivergenceMetrics.HistoryWrongWithLookup,
        DivergenceMetrics.HistoryWrongUndetectably, PipelineMetrics.DivergedExecutors, PipelineMetrics.ChunkFaults,
        PipelineMetrics.ExecutionForks, EpochMetrics.StateMismatches, WindowMetrics.DivergedExecutionShare,
        WindowMetrics.DivergedVerificationShare,
        ExposureMetrics.DivergedPerUpgrade, .. RateMetrics.All.Except([RateMetrics.FallbackRun]),
        .. DivergenceMetrics.MetricsByStartClass
            .SelectMany(metrics => (MetricDefinition[])[metrics.DivergedStarts, metrics.UndetectedStarts]),
        .. Outcomes.Select(MetricCatalogue.Named),
    ];

    public static bool ForbidsDivergence(this Limit limit) => limit.Max is 0 && Metrics.Contains(limit.Metric);
}
