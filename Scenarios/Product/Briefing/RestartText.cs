using FlowSim.Analysis.Report.Page;
using FlowSim.Scenarios.Format;
using FlowSim.Scenarios.Planning;
using static System.FormattableString;

namespace FlowSim.Scenarios.Briefing;

/// <summary>The <see cref="RestartRule"/> as a runbook states it.</summary>
internal static class RestartText
{
    public const string Question = "How many nodes may restart together?";

    /// <summary>The section with each role's batches; empty if the plan has none.</summary>
    public static SheetPart[] Part(FleetSchedule plan)
    {
        IReadOnlyList<string>[] rows = [.. plan.Steps.SelectMany(step => step.Batches).Select(Row)];
        if (rows.Length == 0) return [];
        string answer = "The limits hold for the whole network, and include nodes that are already offline.";
        if (!plan.Nodes(StepKind.Restart).All(RestartRule.Covers)) answer += " A node of weight 0 needs no batch.";
        SheetStep call = new("Call each batch", Who.Coordinator,
            $"Spread a role's batches evenly over its period. First collect the reports of '{CommonSteps.Checking}'.",
            null, "Every node of the previous batch is HEALTHY.",
            "Wait, even if that is late. If a node was offline before the upgrade and cannot return, restart one node "
                + "of its role at a time, and expect stalls.");
        return [new(Question, answer) { Table = [["Role", "At most", "Batches"], .. rows], Steps = [call] }];
    }

    /// <summary>A step's limits as a sentence, with a leading space; empty if each role is one batch.</summary>
    public static string Limits(PlanStep step)
    {
        string[] limits = [.. step.Batches.Where(role => role.Count > 1).Select(role => Nodes(role.Size, role.Role))];
        return limits.Length == 0 ? ""
            : $" In the whole network, at most {Words.List(limits)} may be offline or catching up.";
    }

    /// <summary>What opens a runbook if a role cannot spare a node that restarts; otherwise empty.</summary>
    public static string Warning(BriefOrder order)
    {
        if (order.Playbook is ByHeight) return "";
        RestartRule rule = order.RestartRule;
        string[] reasons = [.. order.Plan.Nodes(StepKind.Restart).Where(node => !rule.CanSpare(node))
            .GroupBy(node => node.Role).Select(needed => WhyNeeded([.. needed], order))];
        return reasons.Length == 0 ? ""
            : $"Warning: even one restart at a time can stall this network. {string.Join(' ', reasons)} ";
    }

    /// <summary>Says that the schedule exceeds the window; empty if it fits.</summary>
    public static IEnumerable<(string Name, string Text)> Overrun(BriefOrder order)
    {
        if (order.Playbook is not NodeByNode || order.Plan.End <= order.Window) yield break;
        yield return ("The window is too short", $"The schedule takes {RollingText.Exact(order.Plan.End)}, not "
            + $"{RollingText.Exact(order.Window)}. Keep every wait and every limit all the same.");
    }

    private static string WhyNeeded(NodeSpec[] needed, BriefOrder order)
    {
        Role role = needed[0].Role;
        (int count, int least) = (order.RestartRule.Count(role), RestartRule.LeastNodes(role));
        if (count >= least)
        {
            string committee = role == Role.Consensus ? "the consensus" : "a cluster's";
            return $"A restart of {Words.Nodes(needed)} can take "
                + Invariant($"over {RestartRule.AbsentPercent} % of {committee} weight offline.");
        }

        string whole = role == Role.Collection && order.Clusters > 1
            ? Invariant($"The smallest of its {order.Clusters} clusters (as in {order.Profile})")
            : "It";
        string counted = order.Inventory.Of(role).All(RestartRule.Covers) ? "" : " with a weight above 0";
        return Invariant($"{whole} has {Nodes(count, role)}{counted}, and needs {least} to spare one.");
    }

    private static string[] Row(RestartBatches batches) =>
        [batches.Role.ToString(), Invariant($"{batches.Size}"), Invariant($"{batches.Count}")];

    public static string Nodes(int count, Role role) => Words.Count(count, $"{NodesFormat.NameOf(role)} node");
}
