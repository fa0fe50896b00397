using FlowSim.Analysis.Report.Html;
using FlowSim.Scenarios.Format;
using FlowSim.Scenarios.Planning;
using static System.FormattableString;

namespace FlowSim.Scenarios.Runbooks;

/// <summary>The runbook's text on restarting nodes in batches, within the limits of the
/// <see cref="RestartRule"/>.</summary>
internal static class RestartText
{
    public const string Heading = "How many nodes may restart together?";
    public const string RecheckStep = "Check the role again";

    /// <summary>The section with each role's batches; empty if the plan has none.</summary>
    public static SheetPart[] Section(FleetSchedule plan, RestartRule rule)
    {
        IReadOnlyList<string>[] rows = [.. plan.Steps.SelectMany(step => step.Batches).Select(Row)];
        if (rows.Length == 0) return [];
        string answer = "The limits hold for the whole network, and include nodes that are already offline.";
        if (!plan.NodesIn(StepKind.Restart).All(RestartRule.HasWeight)) answer += " A node of weight 0 needs no batch.";
        SheetStep[] recheckSteps = RecheckSteps(plan);
        SheetStep callBatchStep = new("Call each batch", Actor.Coordinator,
            "Spread a role's batches evenly over its period. "
                + $"First collect the reports of '{CommonSteps.CheckNodeStep}'"
                + (recheckSteps.Length > 0 ? $" and '{RecheckStep}'." : ".")
                + (plan.RestartingNodes(Role.Consensus).Count > 0 ? StopText.BeaconKeyRule(rule) : ""),
            Command: null,
            Expected: $"{CommonSteps.ProgressCondition} Every node of the previous batch is HEALTHY"
                + (recheckSteps.Length > 0 ? ", and so is every node that was checked again." : "."),
            Otherwise: $"If {CommonSteps.StallCondition}, or a node {NodeScripts.NotVotingPhrase} or "
                + "reports a chunk fault, stop "
                + $"the restarts of all roles, and go to '{StallSteps.Heading}' For any other node, wait, even if "
                + "that is late. If a node was offline before the upgrade and cannot return, restart one node of its "
                + "role at a time, and expect stalls. Even then, over two thirds of the consensus weight and of each "
                + "cluster must stay online, and one node of each other role. A restart that would leave less waits "
                + "until the offline node is replaced.");
        IReadOnlyList<string> headings = ["Role", "At most", "Batches"];
        return [new(Heading, answer) { Table = [headings, .. rows], Steps = [.. recheckSteps, callBatchStep] }];
    }

    /// <summary>A step's limits as a sentence, with a leading space; empty if each role is one batch.</summary>
    public static string DescribeLimits(PlanStep step)
    {
        string[] limits =
            [.. step.Batches.Where(batches => batches.BatchCount > 1)
                .Select(batches => CountNodes(batches.MaxBatchSize, batches.Role))];
        return limits.Length == 0 ? ""
            : $" In the whole network, at most {Words.List(limits)} may be offline or catching up.";
    }

    /// <summary>Says that the schedule exceeds the window; empty if it fits.</summary>
    public static IEnumerable<(string Name, string Text)> DescribeOverrun(RunbookRequest request)
    {
        if (request.Strategy is not NodeByNode || request.Plan.End <= request.Window) yield break;
        yield return ("The window is too short",
            $"The schedule takes {RollingText.FormatDuration(request.Plan.End)}, not "
            + $"{RollingText.FormatDuration(request.Window)}. Keep every wait and every limit all the same.");
    }

    /// <summary>The step that checks consensus and verification nodes again, as a fault may show only minutes after the
    /// first check; none if neither role restarts.</summary>
    private static SheetStep[] RecheckSteps(FleetSchedule plan)
    {
        string[] roles = [.. ((Role[])[Role.Consensus, Role.Verification])
            .Where(role => plan.RestartingNodes(role).Any(RestartRule.HasWeight)).Select(NodesFormat.NameOf)];
        if (roles.Length == 0) return [];
        return
        [
            new(RecheckStep, $"{Words.List(roles)} operators", "Do so just before each batch of your node's role, and "
                    + $"after the last. Check every node of that role that has {plan.Inventory.Target} and "
                    + "--admin-addr, and report the output.", NodeScripts.StateCommand, "HEALTHY.",
                $"If the node {NodeScripts.NotVotingPhrase}, call at once. If it {NodeScripts.UnapprovedPhrase}, "
                    + "search its log as the "
                    + "table of answers says. Repeat the check after any other LAGGING, or else call."),
        ];
    }

    private static string[] Row(RestartBatches batches) =>
        [batches.Role.ToString(), Invariant($"{batches.MaxBatchSize}"), Invariant($"{batches.BatchCount}")];

    public static string CountNodes(int count, Role role) => Words.Count(count, $"{NodesFormat.NameOf(role)} node");
}
