using FlowSim.Analysis.Report.Html;
using FlowSim.HotStuff;
using FlowSim.Scenarios.Format;
using FlowSim.Scenarios.Planning;
using MathNet.Numerics.Distributions;

namespace FlowSim.Scenarios.Runbooks;

/// <summary>How many nodes of each role may still be outdated when the new version is needed, and the effect of one
/// more.</summary>
/// <param name="clusters">The number of collection clusters.</param>
internal sealed class LateNodes(RunbookRequest request, int clusters)
{
    /// <summary>
    /// The heading of this runbook section when nodes upgrade over days and governance then sets an activation view.
    /// </summary>
    public const string ActivationQuestion = "May governance set the view today?";

    /// <summary>How long the network must stay live with outdated nodes.</summary>
    private const double SecondsPerDay = 86_400;

    /// <summary>The tolerated probability that the random cluster assignment stalls a cluster.</summary>
    private const double MaxStallChance = 0.01;

    private readonly Inventory inventory = request.Inventory;
    private readonly RestartRule rule = new(request.Inventory, clusters);

    /// <summary>
    /// The runbook's section on how many nodes may be outdated. If the strategy has a deadline, the section also says
    /// whether governance may set the activation view.
    /// </summary>
    public SheetPart Section
    {
        get
        {
            bool hasDeadline = request.Strategy.HasDeadline;
            SheetPart section =
                hasDeadline ? new(ActivationQuestion, Verdict) : new("How many nodes may miss the upgrade?", "");
            string[] headings = ["Role", "Nodes", .. IfDeadline("Outdated today"), "May be outdated", "With one more"];
            return section with { Table = [headings, .. NeededRoles.Select(Row)] };

            string[] Row(Role role) =>
            [
                Capitalized(role), FormatCount(role, [.. NodesOf(role)]),
                .. IfDeadline(FormatCount(role, OutdatedNodes(role))), DescribeLimit(role), DescribeOneMore(role),
            ];

            string[] IfDeadline(string cell) => hasDeadline ? [cell] : [];
        }
    }

    /// <summary>Whether governance may set the activation view, given the nodes' current versions.</summary>
    public string Verdict
    {
        get
        {
            Role[] notReady = [.. NeededRoles.Where(role => ExcessNodes(role) > 0 || ExcessWeight(role) > 0)];
            if (notReady.Length == 0)
                return NeededRoles.Any(role => OutdatedNodes(role).Length > 0)
                    ? "Yes, after the last check. Outdated nodes stop at that view, and the network stays live."
                    : "Yes, after the last check. All nodes are upgraded.";
            return $"No. First upgrade {Words.List([.. notReady.Select(DescribeShortfall)])}.";
        }
    }

    private Role[] NeededRoles => [.. request.Strategy.Needed.Where(role => NodesOf(role).Any())];

    /// <summary>A role's nodes with a weight above zero.</summary>
    private IEnumerable<NodeSpec> NodesOf(Role role) => inventory.NodesOf(role).Where(RestartRule.HasWeight);

    /// <summary>Whether a role's limit on outdated nodes is a weight rather than a node count.</summary>
    private bool IsLimitedByWeight(Role role) => (role == Role.Consensus || (role == Role.Collection && clusters == 1))
        && rule.HasUnequalWeights(role);

    private string FormatCount(Role role, NodeSpec[] nodes) => Number(nodes.Length) + (IsLimitedByWeight(role)
        ? FormattableString.Invariant($" with a weight of {RestartRule.WeightOf(nodes)}")
        : "");

    /// <summary>The most outdated nodes with which the network works for a day without a long stall.</summary>
    public int MaxOutdated(Role role)
    {
        int total = NodesOf(role).Count();
        return role switch
        {
            Role.Consensus => rule.MaxOfflineNodes(role),
            Role.Collection =>
                Enumerable.Range(0, total + 1).Last(outdated => ClusterStallChance(outdated, total) <= MaxStallChance),
            Role.Execution => total - RestartRule.ReceiptsPerSeal,
            Role.Verification when !request.RequiresApprovals => total,
            Role.Verification =>
                Enumerable.Range(0, total + 1).Last(outdated => SecondsToHalt(outdated, total) >= SecondsPerDay),
            Role.Access => total - 1,
            _ => throw new InvalidOperationException($"{role} has no words"),
        };
    }

    /// <summary>
    /// How many outdated nodes the runbook permits. After an HCU, verification nodes may stay outdated indefinitely. So
    /// their limit is one less than the number of verifiers per chunk, which is too few to halt sealing.
    /// </summary>
    private int PermittedOutdated(Role role) => role == Role.Verification
        && request is { Strategy: ByHeight, ChunkShare: > 0, RequiresApprovals: true }
        ? Preparations.VerifiersPerChunk - 1
        : MaxOutdated(role);

    private string DescribeLimit(Role role)
    {
        if (!IsLimitedByWeight(role)) return Number(PermittedOutdated(role));
        return FormattableString.Invariant($"a weight of {rule.MaxOfflineWeight(role)}")
            + (role == Role.Consensus ? $", and {Words.Count(SpareKeyShares, "node")} at most" : "");
    }

    private string DescribeOneMore(Role role)
    {
        int total = NodesOf(role).Count();
        return role switch
        {
            Role.Consensus => "Finalization may stall; it halts without a quorum",
            Role.Collection => "A cluster may stall",
            Role.Execution => "Sealing halts",
            Role.Verification when PermittedOutdated(role) == total => "",
            Role.Verification => "Sealing halts within "
                + $"{Words.Time(Math.Max(1, SecondsToHalt(Math.Min(total, PermittedOutdated(role) + 1), total)))} on "
                + "average",
            Role.Access => "Clients have no node left to switch to",
            _ => throw new InvalidOperationException($"{role} has no words"),
        };
    }

    /// <summary>A union bound on the probability that some cluster has more outdated nodes than it can spare.</summary>
    private double ClusterStallChance(int outdated, int total)
    {
        int clusterSize = total / clusters, maxOffline = rule.MaxOfflineNodes(Role.Collection);
        return outdated <= maxOffline ? 0
            : clusters * (1 - Hypergeometric.CDF(total, outdated, clusterSize, maxOffline));
    }

    /// <summary>The mean time until a chunk is rejected by all its verifiers because they are outdated.</summary>
    private double SecondsToHalt(int outdated, int total) =>
        1 / (Preparations.ChunksPerSecond(request, clusters) * Preparations.ChanceAllVerifiersAmong(outdated, total)
            * (request.Strategy is ByHeight ? request.ShareOfAllChunks : request.Strategy.ChunksRefused));

    private NodeSpec[] OutdatedNodes(Role role) =>
        [.. NodesOf(role).Except(inventory.NodesOn(inventory.Target))];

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

    /// <summary>How many consensus nodes the random beacon can spare. Each holds one key share, regardless of weight.
    /// </summary>
    private int SpareKeyShares =>
        NodesOf(Role.Consensus).Count() - Quorum.BeaconShares(NodesOf(Role.Consensus).Count());

    private string DescribeShortfall(Role role)
    {
        (int nodes, long weight, string name) = (ExcessNodes(role), ExcessWeight(role), NodesFormat.NameOf(role));
        if (weight <= 0) return $"{Number(nodes)} more {name} node{(nodes == 1 ? "" : "s")}";
        return (nodes > 0 ? $"{Number(nodes)} or more " : "")
            + FormattableString.Invariant($"{name} nodes with a total weight of at least {weight}");
    }

    private static string Capitalized(Role role) => $"{char.ToUpperInvariant(NodesFormat.NameOf(role)[0])}"
        + NodesFormat.NameOf(role)[1..];

    private static string Number(int number) => number.ToString(CultureInfo.InvariantCulture);
}
