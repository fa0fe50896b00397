using FlowSim.Scenarios.Format;
using FlowSim.Scenarios.Planning;
using static System.FormattableString;

namespace FlowSim.Scenarios.Runbooks;

/// <summary>The runbook's sentences on stopping a working node: when the <see cref="RestartRule"/> allows it, and what
/// happens if the node is indispensable, meaning that its role cannot work without it.</summary>
internal static class StopText
{
    /// <summary>The roles whose nodes a backup stops.</summary>
    private static readonly Role[] BackedUpRoles = [Role.Execution, Role.Verification];

    /// <summary>The condition for stopping working nodes of a role, such as "A working execution node stops only while
    /// two others work."</summary>
    public static string Condition(RestartRule rule, Role role) =>
        DescribeLimit(rule, role) + (role == Role.Consensus ? BeaconKeyRule(rule) : "");

    /// <summary>The sentence that keeps enough beacon keys online, with a leading space; empty if the committee is so
    /// small that no node could ever stop.</summary>
    public static string BeaconKeyRule(RestartRule rule) => rule.MinKeyHolders >= rule.CommitteeSize(Role.Consensus)
        ? ""
        : Invariant($" A node with a beacon key stops only if {rule.MinKeyHolders} others with one keep running.");

    /// <summary>What opens a runbook if a step stops a node that its role cannot spare; otherwise empty.</summary>
    public static string Warning(RunbookRequest request) => RestartWarning(request) + BackupWarning(request);

    /// <summary>A summary line on the indispensable nodes that only a repair would restart; empty if there are
    /// none.</summary>
    public static IEnumerable<(string Name, string Text)> DescribeRepairCost(RunbookRequest request)
    {
        if (!request.HasNodeSteps) yield break;
        IEnumerable<Role> warnedRoles =
            FindRestarted(request).Concat(FindBackedUp(request)).Select(indispensable => indispensable.Key);
        string[] costs =
        [
            .. from indispensable in GroupIndispensable(request, request.Inventory.Nodes)
               where indispensable.Key is Role.Consensus or Role.Execution or Role.Verification
                   && !warnedRoles.Contains(indispensable.Key)
               select $"{ExplainIndispensable(indispensable, request, "The network")} If a repair restarts such a "
                   + $"node, {EffectOfStop(indispensable.Key)} until it is back.",
        ];
        if (costs.Length > 0) yield return ("Cost of a repair", string.Join(' ', costs));
    }

    private static string DescribeLimit(RestartRule rule, Role role)
    {
        string name = NodesFormat.NameOf(role);
        if (!rule.CanSpareAny(role))
        {
            return $"Announce each stop of {(role == Role.Execution ? "an" : "a")} {name} node, and stop it only "
                + $"while all others work: {EffectOfStop(role)} until it is back.";
        }

        if (role == Role.Execution) return "A working execution node stops only while two others work.";
        int max = rule.MaxTogether(role);
        return max == 1 ? $"A working {name} node stops only while all others work."
            : Invariant($"At most {max} {name} nodes may be offline, failing or catching up, including those that ")
                + "stop.";
    }

    private static string RestartWarning(RunbookRequest request)
    {
        string[] reasons =
            [.. FindRestarted(request).Select(indispensable => ExplainIndispensable(indispensable, request, "It"))];
        return reasons.Length == 0 ? ""
            : $"Warning: even one restart at a time can stall this network. {string.Join(' ', reasons)} ";
    }

    private static string BackupWarning(RunbookRequest request) => string
        .Concat(FindBackedUp(request).Select(indispensable =>
        $"Warning: during each {NodesFormat.NameOf(indispensable.Key)} node's backup, "
            + $"{EffectOfStop(indispensable.Key)} until the node has copied its data, restarted and caught up. "
            + $"{ExplainIndispensable(indispensable, request, "The network")} The expected "
            + "downtime leaves the backups out, so add at least the time of each copy. "));

    /// <summary>The nodes that the plan restarts, although they cannot be spared. At an HCU's height, nodes restart
    /// together by design, and the simulation gives that cost.</summary>
    private static IEnumerable<IGrouping<Role, NodeSpec>> FindRestarted(RunbookRequest request) =>
        GroupIndispensable(request, request.Plan.Steps
            .Where(step => step.Kind is StepKind.Restart or StepKind.Revert)
            .Where(step => request.Strategy is not ByHeight || step.Batches.Count > 0).SelectMany(step => step.Nodes));

    private static IEnumerable<IGrouping<Role, NodeSpec>> FindBackedUp(RunbookRequest request) =>
        GroupIndispensable(request, CommonSteps.BacksUp(request) ? BackedUpRoles.SelectMany(request.Inventory.NodesOf)
            : []);

    private static IEnumerable<IGrouping<Role, NodeSpec>> GroupIndispensable(
        RunbookRequest request, IEnumerable<NodeSpec> nodes)
    {
        RestartRule rule = request.RestartRule;
        return nodes.Where(node => !rule.CanSpare(node)).GroupBy(node => node.Role);
    }

    private static string EffectOfStop(Role role) => role switch
    {
        Role.Consensus => "finalization can stall",
        Role.Execution => "sealing stops",
        Role.Verification => "sealing can stall",
        _ => throw new ArgumentOutOfRangeException(nameof(role)),
    };

    /// <summary>Why a role cannot spare the nodes: their weight, or the role's size.</summary>
    private static string ExplainIndispensable(IGrouping<Role, NodeSpec> indispensable, RunbookRequest request,
        string networkName)
    {
        Role role = indispensable.Key;
        (int count, int min) = (request.RestartRule.CommitteeSize(role), RestartRule.MinNodesToSpareOne(role));
        if (count >= min)
        {
            string committee = role == Role.Consensus ? "the consensus" : "a cluster's";
            return $"A restart of {Words.Nodes(indispensable.ToArray())} can take "
                + Invariant($"over {RestartRule.MaxOfflinePercent} % of {committee} weight offline.");
        }

        string subject = role == Role.Collection && request.Clusters > 1
            ? Invariant($"The smallest of its {request.Clusters} clusters (as in {request.Profile})")
            : networkName;
        string weightNote = request.Inventory.NodesOf(role).All(RestartRule.HasWeight) ? "" : " with a weight above 0";
        return Invariant(
            $"{subject} has {RestartText.CountNodes(count, role)}{weightNote}, and needs {min} to spare one.");
    }
}
