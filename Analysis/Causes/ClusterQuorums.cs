using FlowSim.Clusters;
using FlowSim.HotStuff;

namespace FlowSim.Analysis.Causes;

/// <summary>Records at which heights of the main chain a cluster lacked its quorum. Unlike the stalls of collection,
/// that includes the clusters of earlier epochs, which still hold transactions.</summary>
internal sealed class ClusterQuorums(NodeConditions nodes, FinalityBlockers chain, ClusterPlan plan, ulong expiry)
{
    /// <summary>The end of a range of heights that has not ended yet.</summary>
    private const ulong Open = ulong.MaxValue;

    private readonly Dictionary<ClusterId, List<(ulong From, ulong Until)>> lacks = [];

    /// <summary>The clusters that may hold a transaction, with the height at which their last one expires.</summary>
    private readonly OrderedDictionary<ClusterId, ulong> watched = [];

    private ulong Height => chain.Final.Height.Value;

    public void Ingested(ClusterId cluster, SimTime at)
    {
        bool isNew = !watched.ContainsKey(cluster);
        watched[cluster] = Height + expiry;
        if (isNew) Sample(cluster, at);
    }

    /// <summary>Handles a change of the nodes' availability.</summary>
    public void Sample(SimTime at)
    {
        foreach ((ClusterId cluster, ulong until) in watched.ToArray())
        {
            if (until < Height) watched.Remove(cluster);
            else Sample(cluster, at);
        }
    }

    /// <summary>Whether a cluster lacked its quorum for most of the life of a transaction with this reference height.
    /// </summary>
    public bool HeldUp(ClusterId cluster, ulong reference)
    {
        if (!lacks.TryGetValue(cluster, out List<(ulong From, ulong Until)>? entries)) return false;
        ulong blocksWithoutQuorum = 0;
        foreach ((ulong From, ulong Until) lack in entries)
        {
            ulong first = Math.Max(lack.From, reference), end = Math.Min(lack.Until, reference + expiry);
            if (first < end) blocksWithoutQuorum += end - first;
        }

        return 2 * blocksWithoutQuorum > expiry;
    }

    private void Sample(ClusterId cluster, SimTime at)
    {
        // A cluster of the next epoch can take a transaction before the plan knows its members.
        if (cluster.Index >= plan.Members.Count) return;
        Committee members = plan.CommitteeOf(cluster);
        var missing = nodes.Missing(members, at, node => nodes.Absence(node, at));
        bool hasQuorum = NodeConditions.HasQuorum(members, missing.Keys);
        lacks.TryAdd(cluster, []);
        List<(ulong From, ulong Until)> entries = lacks[cluster];
        bool isOpen = entries is [.., (_, Open)];
        if (hasQuorum && isOpen) entries[^1] = entries[^1] with { Until = Height };
        if (!hasQuorum && !isOpen) entries.Add((Height, Open));
    }
}
