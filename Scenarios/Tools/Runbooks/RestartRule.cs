using FlowSim.HotStuff;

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

    /// <summary>The fewest nodes of equal weight of which one may be offline.</summary>
    private const int SmallestCommittee = (100 + MaxOfflinePercent - 1) / MaxOfflinePercent;

    /// <summary>The rule covers only nodes with weight, as the network does not rely on the others.</summary>
    public static bool HasWeight(NodeSpec node) => node.Weight > 0;

    /// <summary>The fewest nodes with which a role can spare one; for collection nodes, per cluster.</summary>
    public static int MinNodesToSpareOne(Role role) => role switch
    {
        Role.Consensus or Role.Collection => SmallestCommittee,
        Role.Execution => ReceiptsPerSeal + 1,
        Role.Verification => Preparations.VerifiersPerChunk,
        _ => 2,
    };

    public static ulong WeightOf(IEnumerable<NodeSpec> nodes) =>
        nodes.Aggregate(0UL, (sum, node) => sum + (ulong)node.Weight);

    /// <summary>How many nodes of a role may restart together, whichever they are.</summary>
    public int MaxTogether(Role role) => Math.Max(1, role switch
    {
        Role.Consensus => MaxOfflineNodes(role),
        // Every chunk keeps a verifier.
        Role.Verification =>
            Math.Min(CommitteeSize(role) / Preparations.VerifiersPerChunk, Preparations.VerifiersPerChunk - 1),
        Role.Access => CommitteeSize(role) / 2,
        _ => 1,
    });

    /// <summary>Whether the role keeps working while this node alone is offline.</summary>
    public bool CanSpare(NodeSpec node)
    {
        if (!HasWeight(node)) return true;
        return node.Role is Role.Consensus or Role.Collection ? MayBeOffline([node])
            : CommitteeSize(node.Role) >= MinNodesToSpareOne(node.Role);
    }

    /// <summary>Whether the role keeps working while any one of its nodes is offline.</summary>
    public bool CanSpareAny(Role role) => inventory.NodesOf(role).All(CanSpare);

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

    /// <summary>The consensus weight that may be offline without losing the quorum.</summary>
    public ulong WeightAboveQuorum()
    {
        ulong total = WeightOf(inventory.NodesOf(Role.Consensus));
        return total - Quorum.ToCertify(total);
    }

    /// <summary>How many consensus nodes with a random beacon key must run. A QC needs the beacon signatures of about
    /// half the nodes (flow-go, module/signature/threshold.go).</summary>
    public int MinKeyHolders => (CommitteeSize(Role.Consensus) / 2) + 1;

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
