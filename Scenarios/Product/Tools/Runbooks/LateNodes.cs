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
    public const string MaySet = "May governance set the view today?";

    /// <summary>How long the network must stay live with outdated nodes.</summary>
    private const double Day = 86_400;

    /// <summary>The tolerated probability that the random cluster assignment stalls a cluster.</summary>
    private const double MaxStallChance = 0.01;

    /// <summary>The number of execution receipts that a seal needs.</summary>
    private const int Receipts = 2;

    private readonly Inventory inventory = request.Inventory;
    private readonly RestartRule rule = new(request.Inventory, clusters);

    /// <summary>
    /// The runbook's section on how many nodes may be outdated. If the strategy has a deadline, the section also says
    /// whether governance may set the activation view.
    /// </summary>
    public SheetPart Part
    {
        get
        {
            bool hasDeadline = request.Strategy.HasDeadline;
            SheetPart section = hasDeadline ? new(MaySet, Verdict) : new("How many nodes may miss the upgrade?", "");
            string[] headings = ["Role", "Nodes", .. IfDeadline("Outdated today"), "May be outdated", "With one more"];
            return section with { Table = [headings, .. Roles.Select(Row)] };

            string[] Row(Role role) =>
            [
                Name(role), FormatCount(role, [.. NodesOf(role)]),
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
            Role[] notReady = [.. Roles.Where(role => ExcessNodes(role) > 0 || ExcessWeight(role) > 0)];
            if (notReady.Length == 0)
                return Roles.Any(role => OutdatedNodes(role).Length > 0)
                    ? "Yes, after the last check. Outdated nodes stop at that view, and the network stays live."
                    : "Yes, after the last check. All nodes are upgraded.";
            return $"No. First upgrade {Words.List([.. notReady.Select(DescribeShortfall)])}.";
        }
    }

    private Role[] Roles => [.. request.Strategy.Needed.Where(role => NodesOf(role).Any())];

    /// <summary>A role's nodes with a weight above zero.</summary>
    private IEnumerable<NodeSpec> NodesOf(Role role) => inventory.NodesOf(role).Where(RestartRule.Covers);

    /// <summary>Whether a role's limit on outdated nodes is a weight rather than a node count.</summary>
    private bool IsWeighed(Role role) => (role == Role.Consensus || (role == Role.Collection && clusters == 1))
        && rule.AreWeighed(role);

    private string FormatCount(Role role, NodeSpec[] nodes) => Number(nodes.Length) + (IsWeighed(role)
        ? FormattableString.Invariant($" with a weight of {RestartRule.WeightOf(nodes)}")
        : "");

    /// <summary>The most outdated nodes with which the network works for a day without a long stall.</summary>
    public int MayBeLate(Role role)
    {
        int total = NodesOf(role).Count();
        return role switch
        {
            Role.Consensus => rule.AbsentNodes(role),
            Role.Collection =>
                Enumerable.Range(0, total + 1).Last(outdated => ClusterStallChance(outdated, total) <= MaxStallChance),
            Role.Execution => total - Receipts,
            Role.Verification => Enumerable.Range(0, total + 1).Last(outdated => SecondsToHalt(outdated, total) >= Day),
            Role.Access => total - 1,
            _ => throw new InvalidOperationException($"{role} has no words"),
        };
    }

    /// <summary>
    /// How many outdated nodes the runbook permits. After an HCU, verification nodes may stay outdated indefinitely. So
    /// their limit is one less than the number of verifiers per chunk, which is too few to halt sealing.
    /// </summary>
    private int Permitted(Role role) => role == Role.Verification && request is { Strategy: ByHeight, ChunkShare: > 0 }
        ? Preparations.PerChunk - 1
        : MayBeLate(role);

    private string DescribeLimit(Role role)
    {
        if (!IsWeighed(role)) return Number(Permitted(role));
        return FormattableString.Invariant($"a weight of {rule.AbsentWeight(role)}")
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
            Role.Verification when Permitted(role) == total => "",
            Role.Verification => "Sealing halts within "
                + $"{Words.Time(Math.Max(1, SecondsToHalt(Math.Min(total, Permitted(role) + 1), total)))} on average",
            Role.Access => "Clients have no node left to switch to",
            _ => throw new InvalidOperationException($"{role} has no words"),
        };
    }

    /// <summary>A union bound on the probability that some cluster has more outdated nodes than it can spare.</summary>
    private double ClusterStallChance(int outdated, int total)
    {
        int cluster = total / clusters, max = rule.AbsentNodes(Role.Collection);
        return outdated <= max ? 0 : clusters * (1 - Hypergeometric.CDF(total, outdated, cluster, max));
    }

    /// <summary>The mean time until a chunk is rejected by all its verifiers because they are outdated.</summary>
    private double SecondsToHalt(int outdated, int total) =>
        1 / (Preparations.ChunksPerSecond(request, clusters) * Preparations.AllAmong(outdated, total)
            * (request.Strategy is ByHeight ? request.ShareOfAllChunks : request.Strategy.ChunksRefused));

    private NodeSpec[] OutdatedNodes(Role role) =>
        [.. NodesOf(role).Except(inventory.On(inventory.To))];

    /// <summary>How many more nodes must upgrade.</summary>
    private int ExcessNodes(Role role)
    {
        int outdated = OutdatedNodes(role).Length;
        if (!IsWeighed(role)) return outdated - MayBeLate(role);
        // Under a limit by weight, only the random beacon also limits the number of nodes.
        return outdated - (role == Role.Consensus ? SpareKeyShares : NodesOf(role).Count());
    }

    /// <summary>How much more weight must upgrade; 0 if the limit is a node count.</summary>
    private long ExcessWeight(Role role) =>
        IsWeighed(role) ? (long)RestartRule.WeightOf(OutdatedNodes(role)) - (long)rule.AbsentWeight(role) : 0;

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

    private static string Name(Role role) => $"{char.ToUpperInvariant(NodesFormat.NameOf(role)[0])}"
        + NodesFormat.NameOf(role)[1..];

    private static string Number(int number) => number.ToString(CultureInfo.InvariantCulture);
}
