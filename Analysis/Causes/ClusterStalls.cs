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
    private readonly FinalityBlockers main;
    private readonly CollectionBlockers absences;
    private (ClusterId Id, ClusterBlockers Blockers, StallTracker Stalls)[] clusters = [];

    /// <summary>The epoch of the clusters; null during a spork.</summary>
    private int? epoch;

    public ClusterStalls(RunSpec spec, NodeConditions nodes, FinalityBlockers main, CollectionBlockers absences)
    {
        (this.spec, this.nodes, this.main, this.absences) = (spec, nodes, main, absences);
        FollowEpoch(SimTime.Zero);
    }

    public List<Disruption> Found { get; } = [];

    /// <summary>The time of the next sample.</summary>
    public SimTime Due { get; private set; } = SimTime.Never;

    /// <summary>Handles a notice of a member's replica, and says whether its cluster finalized a new block.</summary>
    public bool Advances(int node, Notice.OfCluster ofCluster, SimTime at)
    {
        foreach ((ClusterId id, ClusterBlockers blockers, StallTracker stalls) in clusters)
        {
            if (id != ofCluster.Cluster || !blockers.Advances(node, ofCluster.Inner, at)) continue;
            stalls.Advance(at, main.View);
            Schedule();
            return true;
        }

        return false;
    }

    public void On(int node, Notice notice, SimTime at)
    {
        if (notice is Notice.Sporked) Dissolve(at);
        foreach ((_, ClusterBlockers blockers, _) in clusters) blockers.On(node, notice, at);
    }

    /// <summary>Moves on to the clusters of the finalized block's epoch, which take the new transactions.</summary>
    public void FollowEpoch(SimTime at)
    {
        int current = absences.Plan.EpochOf(main.Final);
        if (current == epoch) return;
        Dissolve(at);
        absences.Plan.Begin(current, main.Final.State);
        epoch = current;
        clusters = [.. absences.Plan.ClustersOf(current).Select(Watched)];
        foreach ((_, _, StallTracker stalls) in clusters) stalls.Advance(at, main.View);
        Schedule();
    }

    public void Sample(SimTime at)
    {
        foreach ((_, _, StallTracker stalls) in clusters)
        {
            if (stalls.Due == at) stalls.Sample(at);
        }

        Schedule();
    }

    public void End(SimTime at)
    {
        foreach ((_, _, StallTracker stalls) in clusters) stalls.End(at, isHalted: false, nodes);
    }

    private (ClusterId, ClusterBlockers, StallTracker) Watched(ClusterId id, int place)
    {
        ClusterBlockers blockers = new(spec, nodes, main, absences.Plan.EpochsOf(id), place);
        return (id, blockers,
            new StallTracker(StalledStage.Collection, at => absences.HoldsUp(place) ? null : blockers.At(at), Found));
    }

    /// <summary>Stops tracking the clusters, and ends any stall of theirs.</summary>
    private void Dissolve(SimTime at)
    {
        foreach ((_, _, StallTracker stalls) in clusters) stalls.Advance(at, main.View);
        (clusters, epoch, Due) = ([], null, SimTime.Never);
    }

    private void Schedule()
    {
        Due = SimTime.Never;
        foreach ((_, _, StallTracker stalls) in clusters) Due = SimTime.Min(Due, stalls.Due);
    }
}
