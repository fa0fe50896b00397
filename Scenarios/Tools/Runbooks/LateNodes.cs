using FlowSim.HotStuff;
using FlowSim.Scenarios.Format;
using FlowSim.Scenarios.Planning;
using MathNet.Numerics.Distributions;

namespace FlowSim.Scenarios.Runbooks;

/// <summary>How many nodes of each role may still be outdated when a protocol version activates.</summary>
internal sealed class LateNodes(RunbookRequest request)
{
    /// <summary>The tolerated probability that the random cluster assignment stalls a cluster.</summary>
    private const double MaxStallChance = 0.01;

    private readonly Inventory inventory = request.Inventory;
    private readonly RestartRule rule = request.RestartRule;

    /// <summary>Whether governance may set the activation view, given the nodes' current versions.</summary>
    public string Verdict
    {
        get
        {
            Role[] roles = [.. NodesFormat.Roles.Select(entry => entry.Role)];
            Role[] notReady = [.. roles.Where(role => ExcessNodes(role) > 0 || ExcessWeight(role) > 0)];
            if (notReady.Length > 0) return $"No. First upgrade {Words.List([.. notReady.Select(DescribeShortfall)])}.";
            return roles.Any(role => OutdatedNodes(role).Length > 0)
                ? "Yes, after the last checks, if no other node is offline. Outdated nodes stop at that view."
                : "Yes, after the last checks. All nodes are upgraded.";
        }
    }

    /// <summary>How many consensus nodes the random beacon can spare. Each holds one key share, regardless of weight.
    /// </summary>
    private int SpareKeyShares =>
        NodesOf(Role.Consensus).Count() - Quorum.BeaconShares(NodesOf(Role.Consensus).Count());

    /// <summary>The most outdated nodes with which the network works without a long stall.</summary>
    public int MaxOutdated(Role role)
    {
        int total = NodesOf(role).Count();
        return role switch
        {
            Role.Consensus => rule.MaxOfflineNodes(role),
            Role.Collection =>
                Enumerable.Range(0, total + 1).Last(outdated => ClusterStallChance(outdated, total) <= MaxStallChance),
            Role.Execution => total - RestartRule.ReceiptsPerSeal,
            Role.Verification => request.RequiresApprovals ? RestartRule.VerifiersPerChunk - 1 : total,
            _ => total - 1,
        };
    }

    /// <summary>A role's nodes with a weight above zero.</summary>
    private IEnumerable<NodeSpec> NodesOf(Role role) => inventory.NodesOf(role).Where(RestartRule.HasWeight);

    /// <summary>Whether a role's limit on outdated nodes is a weight rather than a node count.</summary>
    private bool IsLimitedByWeight(Role role) =>
        (role == Role.Consensus || (role == Role.Collection && request.Clusters == 1)) && rule.HasUnequalWeights(role);

    /// <summary>A union bound on the probability that some cluster has more outdated nodes than it can spare.</summary>
    private double ClusterStallChance(int outdated, int total)
    {
        int clusterSize = total / request.Clusters, maxOffline = rule.MaxOfflineNodes(Role.Collection);
        return outdated <= maxOffline ? 0
            : request.Clusters * (1 - Hypergeometric.CDF(total, outdated, clusterSize, maxOffline));
    }

    private NodeSpec[] OutdatedNodes(Role role) => [.. NodesOf(role).Except(inventory.NodesOn(inventory.Target))];

    /// <summary>How many more nodes must upgrade.</summary>
    private int ExcessNodes(Role role)
    {
        int outdated = OutdatedNodes(role).Length;
        if (!IsLimitedByWeight(role)) return outdated - MaxOutdated(role);

        // Under a limit by weight, only the random beacon also limits the number of nodes.
        return outdated - (role == Role.Consensus ? SpareKeyShares : NodesOf(role).Count());
    }

    /// <summary>How much more weight must upgrade; 0 if the limit is a node count.</summary>
    private long ExcessWeight(Role role) =>
        IsLimitedByWeight(role) ? (long)RestartRule.WeightOf(OutdatedNodes(role)) - (long)rule.MaxOfflineWeight(role)
            : 0;

    private string DescribeShortfall(Role role)
    {
        (int nodes, long weight, string name) = (ExcessNodes(role), ExcessWeight(role), NodesFormat.NameOf(role));
        if (weight <= 0) return Words.Count(nodes, $"more {name} node");
        return (nodes > 0 ? FormattableString.Invariant($"{nodes} or more ") : "")
            + FormattableString.Invariant($"{name} nodes with a total weight of at least {weight}");
    }
}
