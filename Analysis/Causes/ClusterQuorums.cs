using FlowSim.Clusters;
using FlowSim.HotStuff;

namespace FlowSim.Analysis.Causes;

/// <summary>Records at which heights of the main chain a cluster lacked its quorum. Unlike the stalls of collection,
/// that includes the clusters of earlier epochs, which still hold transactions.</summary>
internal sealed class ClusterQuorums(NodeConditions nodes, FinalityBlockers mainChain, ClusterPlan plan,
    ulong expiryBlocks)
{
    /// <summary>The end of a range of heights that has not ended yet.</summary>
    private const ulong StillOpen = ulong.MaxValue;

    private readonly Dictionary<ClusterId, List<(ulong From, ulong Until)>> rangesWithoutQuorum = [];

    /// <summary>The clusters that may hold a transaction, with the height at which their last one expires.</summary>
    private readonly OrderedDictionary<ClusterId, ulong> expiryHeightByCluster = [];

    private ulong FinalizedHeight => mainChain.FinalBlock.Height.Value;

    public void OnIngested(ClusterId cluster, SimTime at)
    {
        bool isNew = !expiryHeightByCluster.ContainsKey(cluster);
        expiryHeightByCluster[cluster] = FinalizedHeight + expiryBlocks;
        if (isNew) Sample(cluster, at);
    }

    /// <summary>Handles a change of the nodes' availability.</summary>
    public void Sample(SimTime at)
    {
        foreach ((ClusterId cluster, ulong expiryHeight) in expiryHeightByCluster.ToArray())
        {
            if (expiryHeight < FinalizedHeight) expiryHeightByCluster.Remove(cluster);
            else Sample(cluster, at);
        }
    }

    /// <summary>Whether a cluster lacked its quorum for most of the life of a transaction with this reference height.
    /// </summary>
    public bool LackedQuorumForMostOf(ClusterId cluster, ulong referenceHeight)
    {
        if (!rangesWithoutQuorum.TryGetValue(cluster, out List<(ulong From, ulong Until)>? ranges)) return false;
        ulong blocksWithoutQuorum = 0;
        foreach ((ulong From, ulong Until) range in ranges)
        {
            ulong first = Math.Max(range.From, referenceHeight), end =
                Math.Min(range.Until, referenceHeight + expiryBlocks);
            if (first < end) blocksWithoutQuorum += end - first;
        }

        return 2 * blocksWithoutQuorum > expiryBlocks;
    }

    private void Sample(ClusterId cluster, SimTime at)
    {
        // A cluster of the next epoch can take a transaction before the plan knows its members.
        if (cluster.Index >= plan.Members.Count) return;
        Committee members = plan.CommitteeOf(cluster);
        var missing = nodes.MissingMembers(members, at, node => nodes.Absence(node, at));
        bool hasQuorum = NodeConditions.HasQuorum(members, missing.Keys);
        rangesWithoutQuorum.TryAdd(cluster, []);
        List<(ulong From, ulong Until)> ranges = rangesWithoutQuorum[cluster];
        bool isOpen = ranges is [.., (_, StillOpen)];
        if (hasQuorum && isOpen) ranges[^1] = ranges[^1] with { Until = FinalizedHeight };
        if (!hasQuorum && !isOpen) ranges.Add((FinalizedHeight, StillOpen));
    }
}
