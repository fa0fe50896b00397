using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Metrics;

namespace FlowSim.Analysis.Result;

/// <summary>The latencies that clients see, which are measured from a transaction's submission.</summary>
internal static class ClientLatencies
{
    /// <summary>The median time from submission to finality, which an answer shows beside any other client
    /// latency.</summary>
    public static MetricDefinition MedianTxFinality => MetricCatalogue.Named("tx-finality-p50");

    /// <summary>The metrics that rise on a slower network. A block's finality latency may fall there, so it would
    /// mislead alone.</summary>
    public static MetricDefinition[] SlownessIndicators => [PublicationDelays.ProtocolRuntime, MedianTxFinality];

    public static bool IsClientLatency(string metric) =>
        PeriodMetrics.KindOf(metric) is { } kind && (kind is LatencyKind.TxSubmission || kind.IncludesCollection());
}
