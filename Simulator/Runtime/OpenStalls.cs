using FlowSim.Upgrades;

namespace FlowSim;

/// <summary>Tells whether finalization, sealing or a cluster is stalled, for the end of a run.</summary>
/// <param name="checkInterval">The longest time between two updates, by which an advance is seen too late.</param>
internal sealed class OpenStalls(ChainView chain, int clustersPerEpoch, SimDuration checkInterval)
{
    /// <summary>When each cluster last finalized a block.</summary>
    private readonly SortedList<int, SimTime> clusters = [];

    private (Height Height, SimTime At) finalization, sealing;
    private SimTime stalledBefore;

    public bool IsFinalizationStalled => finalization.At < stalledBefore;

    public bool IsChainStalled => IsFinalizationStalled || sealing.At < stalledBefore;

    /// <summary>When the youngest open stall began; null without one.</summary>
    public SimTime? Since { get; private set; }

    public void On(in TraceEvent entry)
    {
        if (entry.Notice is Notice.OfCluster { Inner: Notice.Finalized, Cluster.Index: var cluster })
            clusters[cluster] = entry.At;
    }

    public void Update(SimTime now)
    {
        if (chain.Final != finalization.Height) finalization = (chain.Final, now);
        if (chain.Sealed != sealing.Height) sealing = (chain.Sealed, now);
        stalledBefore = RestoreRate.SubtractClamped(now + checkInterval, StallLimits.Tolerance);
        Since = clusters.Values.TakeLast(clustersPerEpoch).Append(finalization.At).Append(sealing.At)
            .Where(at => at < stalledBefore).Max(at => (SimTime?)at);
    }
}
