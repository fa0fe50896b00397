using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Metrics;

namespace FlowSim.Analysis.Result;

/// <summary>The times that run from a transaction's submission.</summary>
internal static class ClientLatencies
{
    /// <summary>The finality that an answer shows beside any of them.</summary>
    public static MetricDefinition Finality => MetricCatalogue.Named("tx-finality-p50");

    /// <summary>What rises on a slower network, although the finality latency may fall.</summary>
    public static MetricDefinition[] BesideFinality => [PublicationDelays.ProtocolRuntime, Finality];

    public static bool Has(string metric) =>
        PeriodMetrics.KindOf(metric) is { } kind && (kind is LatencyKind.TxSubmission || kind.IncludesCollection());
}
