using FlowSim.Upgrades;

namespace FlowSim;

/// <summary>Tells whether finalization, sealing or a cluster is stalled, for the end of a run.</summary>
/// <param name="checkInterval">The longest time between two updates, by which an advance is seen too late.</param>
internal sealed class OpenStalls(ChainView chain, int clustersPerEpoch, SimDuration checkInterval)
{
    private readonly SortedList<int, ClusterProgress> clusters = [];

    private (Height Height, SimTime At) finalization, sealing;
    private SimTime stalledBefore;

    public bool IsFinalizationStalled => finalization.At < stalledBefore;

    public bool IsChainStalled => IsFinalizationStalled || sealing.At < stalledBefore;

    /// <summary>When the chain's stall began, or else the youngest one of a cluster; null without any. Stalls that
    /// begin during a halt cannot change it.</summary>
    public SimTime? Since { get; private set; }

    public void On(in TraceEvent entry)
    {
        if (entry.Notice is not Notice.OfCluster { Inner: Notice.Finalized, Cluster.Index: var cluster }) return;
        clusters[cluster] = clusters.TryGetValue(cluster, out ClusterProgress progress)
            ? progress.After(entry.At)
            : new ClusterProgress(entry.At, entry.At, ResumedAt: null);
    }

    public void Update(SimTime now)
    {
        if (chain.Final != finalization.Height) finalization = (chain.Final, now);
        if (chain.Sealed != sealing.Height) sealing = (chain.Sealed, now);
        stalledBefore = RestoreRate.SubtractClamped(now + checkInterval, StallLimits.Tolerance);
        Since = IsChainStalled ? SimTime.Min(finalization.At, sealing.At)
            : clusters.Values.TakeLast(clustersPerEpoch).Select(cluster => cluster.WorkedAt)
                .Where(at => at < stalledBefore).Max(at => (SimTime?)at);
    }

    /// <param name="WorkedAt">When the cluster last worked. A few blocks within a stall need not have a collection, so
    /// it works again only after finalizing for as long as a stall takes.</param>
    /// <param name="ResumedAt">When those blocks began; null outside a stall.</param>
    private readonly record struct ClusterProgress(SimTime FinalizedAt, SimTime WorkedAt, SimTime? ResumedAt)
    {
        public ClusterProgress After(SimTime now)
        {
            SimTime? resumedAt = now - FinalizedAt > StallLimits.Tolerance ? now : ResumedAt;
            return now - resumedAt < StallLimits.Tolerance ? new(now, WorkedAt, resumedAt) : new(now, now, null);
        }
    }
}
