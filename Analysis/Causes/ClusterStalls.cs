using FlowSim.Analysis.Measures;
using FlowSim.Specs;

namespace FlowSim.Analysis.Causes;

/// <summary>Records the stalls of the current epoch's clusters. Each cluster has a <see cref="StallTracker"/>, which
/// samples its blocker while it finalizes nothing. Periods in which too many members are absent are left to
/// <see cref="CollectionBlockers"/>, which knows their exact times.</summary>
internal sealed class ClusterStalls
{
    private readonly RunSpec spec;
    private readonly NodeConditions nodes;
    private readonly FinalityBlockers mainChain;
    private readonly CollectionBlockers collectionBlockers;
    private (ClusterId Id, ClusterBlockers Blockers, StallTracker Stalls)[] clusters = [];

    /// <summary>The epoch of the clusters; null during a spork.</summary>
    private int? epoch;

    public ClusterStalls(RunSpec spec, NodeConditions nodes, FinalityBlockers mainChain,
        CollectionBlockers collectionBlockers)
    {
        (this.spec, this.nodes, this.mainChain, this.collectionBlockers) = (spec, nodes, mainChain, collectionBlockers);
        FollowEpoch(SimTime.Zero);
    }

    public List<Disruption> Disruptions { get; } = [];

    /// <summary>The time of the next sample.</summary>
    public SimTime Due { get; private set; } = SimTime.Never;

    /// <summary>Handles a notice of a member's replica, and says whether its cluster finalized a new block.</summary>
    public bool Advances(int node, Notice.OfCluster ofCluster, SimTime at)
    {
        foreach ((ClusterId id, ClusterBlockers blockers, StallTracker stalls) in clusters)
        {
            if (id != ofCluster.Cluster || !blockers.Advances(node, ofCluster.Inner, at)) continue;
            stalls.OnProgress(at, mainChain.View);
            ScheduleNextSample();
            return true;
        }

        return false;
    }

    public void On(int node, Notice notice, SimTime at)
    {
        if (notice is Notice.Sporked) EndClusters(at);
        foreach ((_, ClusterBlockers blockers, _) in clusters) blockers.On(node, notice, at);
    }

    /// <summary>Moves on to the clusters of the finalized block's epoch, which take the new transactions.</summary>
    public void FollowEpoch(SimTime at)
    {
        int current = collectionBlockers.Plan.EpochOf(mainChain.FinalBlock);
        if (current == epoch) return;
        EndClusters(at);
        collectionBlockers.Plan.BeginEpoch(current, mainChain.FinalBlock.State);
        epoch = current;
        clusters = [.. collectionBlockers.Plan.ClustersOf(current).Select(CreateTracker)];
        foreach ((_, _, StallTracker stalls) in clusters) stalls.OnProgress(at, mainChain.View);
        ScheduleNextSample();
    }

    public void Sample(SimTime at)
    {
        foreach ((_, _, StallTracker stalls) in clusters)
        {
            if (stalls.NextSampleAt == at) stalls.Sample(at);
        }

        ScheduleNextSample();
    }

    public void End(SimTime at)
    {
        foreach ((_, _, StallTracker stalls) in clusters) stalls.End(at, isHalted: false, nodes);
    }

    private (ClusterId, ClusterBlockers, StallTracker) CreateTracker(ClusterId id, int clusterIndex)
    {
        ClusterBlockers blockers = new(spec, nodes, mainChain, collectionBlockers.Plan.EpochsOf(id), clusterIndex);
        return (id, blockers,
            new StallTracker(StalledStage.Collection, at => collectionBlockers.IsClusterBlocked(clusterIndex) ? null
                : blockers.BlockerAt(at), Disruptions));
    }

    /// <summary>Stops tracking the clusters, and ends any stall of theirs.</summary>
    private void EndClusters(SimTime at)
    {
        foreach ((_, _, StallTracker stalls) in clusters) stalls.OnProgress(at, mainChain.View);
        (clusters, epoch, Due) = ([], null, SimTime.Never);
    }

    private void ScheduleNextSample()
    {
        Due = SimTime.Never;
        foreach ((_, _, StallTracker stalls) in clusters) Due = SimTime.Min(Due, stalls.NextSampleAt);
    }
}
