using FlowSim.Analysis.Report.Html;
using FlowSim.Scenarios.Planning;
using static System.FormattableString;

namespace FlowSim.Scenarios.Runbooks;

/// <summary>The runbook's section on an HCU that is moved or cancelled. In a drain, execution nodes also have a manual
/// stop at the height, which must move too.</summary>
/// <remarks><see cref="Upgrades.DrainChanges"/> simulates a drain's steps. The quoted error messages are from flow-go's
/// stop_control.go.</remarks>
internal static class ChangeSteps
{
    public const string Heading = "What if the upgrade is moved or cancelled?";

    public static SheetPart Section(RunbookRequest request, FleetSchedule plan) =>
        new(Heading, "Follow the plan until the coordinator says that the change is sealed, or that no boundary will "
            + "be set. Then act before the chain reaches the old height, or an earlier new one.")
        { Steps = [.. Steps(request, plan)] };

    private static IEnumerable<SheetStep> Steps(RunbookRequest request, FleetSchedule plan)
    {
        string[] alreadyUpgradedVerifiers = [.. plan.Inventory.NodesOf(Role.Verification)
            .Except(plan.Inventory.OlderNodes)
            .Except(plan.NodesIn(StepKind.Revert)).Select(node => $"{node.Name} ({node.Operator})")];
        yield return new("Change the boundary", Actor.Governance,
            Invariant(
                $"Delete it. For a move, also set the new one, at least {ByHeight.MinNoticeBlocks:N0} blocks ahead."),
            Command: null, Expected: "All of that is sealed. For a move, the coordinator sends a new runbook.",
            Otherwise: "Keep to the plan.");
        yield return new("Call off the restarts", "all operators, verification first",
            $"End {NodeScripts.WatchScript} and any other restart script"
                + (request.RequiresApprovals ? ": a restart at the old height can halt sealing" : "")
                + $". If you have already upgraded a node, return it to {plan.PreviousVersion}."
                + (alreadyUpgradedVerifiers.Length > 0
                    ? " If it is cancelled, also return "
                        + $"{Words.List(alreadyUpgradedVerifiers, alreadyUpgradedVerifiers.Length)}." : "")
                + $" {StopText.Condition(request.RestartRule, Role.Verification)}",
            Command: null, Expected: "No restart is set for the old height. After a move, set it for the new one.",
            Otherwise: "Call.");
        if (request.Timing.Drains)
        {
            yield return new("Move the stop", Actor.Execution,
                "Send this only on the coordinator's word, and without a restart. "
                    + Invariant(
                        $"If the upgrade is cancelled, NEW_HEIGHT is {Upgrades.Drain.UnreachableHeight.Value}."),
                NodeScripts.StopAtCommand("NEW_HEIGHT"), Expected: "'ok'.",
                Otherwise: "After 'new stop height is later', send it with NEW_HEIGHT minus 1, and at once with "
                    + "NEW_HEIGHT. After 'already stopped' or 'stopping commenced', "
                    + $"restart with {plan.PreviousVersion}, "
                    + "without --pause-execution, and send it again. Call unless that ends in 'ok'.");
        }

        yield return new("Collect the reports", Actor.Coordinator, "Ask the operators.", Command: null,
            Expected: "A report for every verification node and every execution node.",
            Otherwise: "Call each operator who is missing.");
    }
}
