namespace FlowSim.Analysis.Metrics;

/// <summary>The section of the reference that lists a meter's metrics.</summary>
internal enum MetricTopic
{
    Health,
    Latency,
    Consensus,
    Pipeline,
    Load,
    Epochs,
    Upgrades,
    Recovery,
    HaltRisk,
}
