namespace FlowSim.Scenarios.Runbooks;

/// <summary>How many nodes of each role may restart together in the whole network without stalling it.</summary>
/// <remarks>The limits come from the studies in Library/Studies: late-operators.yaml for consensus nodes,
/// cluster-restarts.yaml for collection nodes, and rolling-plan.yaml for execution nodes.</remarks>
/// <param name="clusters">The number of collection clusters.</param>
internal sealed class RestartRule(Inventory inventory, int clusters)
{
    /// <summary>The weight of the consensus nodes, or of a cluster, that may be offline, in percent. With more,
    /// timeouts back off and the chain stalls for minutes, long before the quorum is lost.</summary>
    public const int MaxOfflinePercent = 15;

    /// <summary>The number of execution receipts that a seal needs.</summary>
    public const int ReceiptsPerSeal = 2;

    /// <summary>The number of verification nodes assigned to each chunk (flow-go, model/flow/constants.go).</summary>
    public const int VerifiersPerChunk = 3;

    /// <summary>The fewest nodes of equal weight of which one may be offline.</summary>
    public const int SmallestCommittee = (100 + MaxOfflinePercent - 1) / MaxOfflinePercent;

    /// <summary>The rule covers only nodes with weight, as the network does not rely on the others.</summary>
    public static bool HasWeight(NodeSpec node) => node.Weight > 0;

    public static ulong WeightOf(IEnumerable<NodeSpec> nodes) =>
        nodes.Aggregate(0UL, (sum, node) => sum + (ulong)node.Weight);

    /// <summary>How many nodes of a role may restart together, whichever they are.</summary>
    public int MaxTogether(Role role) => Math.Max(1, role switch
    {
        Role.Consensus => MaxOfflineNodes(role),
        // Every chunk keeps a verifier.
        Role.Verification =>
            Math.Min(CommitteeSize(role) / VerifiersPerChunk, VerifiersPerChunk - 1),
        Role.Access => CommitteeSize(role) / 2,
        _ => 1,
    });

    /// <summary>The number of a role's nodes with weight; for collection nodes, in the smallest cluster.</summary>
    public int CommitteeSize(Role role) =>
        inventory.NodesOf(role).Count(HasWeight) / (role == Role.Collection ? clusters : 1);

    /// <summary>How many consensus nodes, or members of a cluster, may stay offline, whichever they are.</summary>
    public int MaxOfflineNodes(Role role)
    {
        NodeSpec[] heaviest = [.. inventory.NodesOf(role).OrderByDescending(node => node.Weight)];
        return Enumerable.Range(1, CommitteeSize(role)).TakeWhile(count => MayBeOffline(heaviest[..count])).Count();
    }

    /// <summary>The weight that may stay offline, if the whole role is one committee.</summary>
    public ulong MaxOfflineWeight(Role role) =>
        (ulong)((UInt128)WeightOf(inventory.NodesOf(role)) * MaxOfflinePercent / 100);

    /// <summary>Whether a role's nodes have unequal weights.</summary>
    public bool HasUnequalWeights(Role role) =>
        inventory.NodesOf(role).Select(node => node.Weight).Distinct().Count() > 1;

    /// <summary>Whether some nodes of one committee may be offline together. Cluster members are unknown, so it assumes
    /// the worst case, in which the role's lightest nodes fill the committee.</summary>
    private bool MayBeOffline(NodeSpec[] offline)
    {
        Role role = offline[0].Role;
        IEnumerable<NodeSpec> others = inventory.NodesOf(role).Where(HasWeight).Except(offline)
            .OrderBy(node => node.Weight)
            .Take(CommitteeSize(role) - offline.Length);
        return (UInt128)WeightOf(offline) * 100 <= (UInt128)WeightOf(offline.Concat(others)) * MaxOfflinePercent;
    }
}
