using FlowSim.Analysis.Report.Html;
using FlowSim.Scenarios.Planning;

namespace FlowSim.Scenarios.Runbooks;

/// <summary>The runbook's steps for execution nodes that take turns in a rolling upgrade or downgrade, and the checks
/// before they leave a suspect version. A step has a name, who acts, the action, the command (or null), the expected
/// result, and what to do otherwise.</summary>
internal static class RollingSteps
{
    public const string FindDivergedHeading = "First, which execution nodes have diverged?";

    private const string CheckAllStep = "Check every execution node";

    /// <summary>The steps of one turn of an upgrade.</summary>
    public static IEnumerable<SheetStep> UpgradeTurnSteps(RunbookRequest request, RollingPlan soakPlan)
    {
        yield return new(CheckAllStep, Actor.Execution,
            "Do so before the first turn and at the end of every turn, whatever the node's version. Report the output.",
            NodeScripts.StateCommand, "HEALTHY.", "Repeat it after LAGGING. After any other answer, call at once.");
        yield return new("Call the next turn", Actor.Coordinator, "First collect those reports.", null,
            $"{CommonSteps.ProgressCondition} Every execution node is HEALTHY, and no upgraded node has exited or "
                + "stays offline.",
            $"Wait for a node that is LAGGING. If {CommonSteps.StallCondition}, and for anything else, stop the "
                + $"restarts of all roles. {StallSteps.GoToStallSection}");
        yield return new("Restart and soak", Actor.Owner,
            $"Restart with {request.Inventory.Target}. Let the node run until the end of its turn, and for at least "
                + $"{RollingText.FormatDuration(soakPlan.Soak)} after its first HEALTHY.", NodeScripts.StateCommand,
            "HEALTHY by the time in the table.",
            "If it is only late, all later times move by as much. If it exits or prints DIVERGED, call at once.");
    }

    /// <summary>The steps of one turn of a downgrade.</summary>
    public static IEnumerable<SheetStep> DowngradeTurnSteps(FleetSchedule plan, RestartRule rule)
    {
        yield return new("Call the next turn", Actor.Coordinator,
            $"Allow no soak: while two execution nodes run {plan.AbandonedVersions}, its bug can halt the network.",
            null,
            $"{CommonSteps.ProgressCondition} "
                + (rule.CanSpareAny(Role.Execution) ? "Two other execution nodes are" : "The other node is")
                + " HEALTHY.",
            $"Wait for that, also during a rollback. If {CommonSteps.StallCondition}, go to '{StallSteps.Heading}'");
        yield return new("Restart", Actor.Owner, $"Restart with {plan.Inventory.Target} when your turn is called.",
            NodeScripts.StateCommand, "HEALTHY.",
            "If the node exits or prints DIVERGED, roll it back and re-execute. If that happens again, call: results "
                + $"of {plan.AbandonedVersions} may have been sealed.");
    }

    /// <summary>The section with which a downgrade begins.</summary>
    public static SheetPart BeforeDowngrade(RunbookRequest request)
    {
        if (request.HasNodeSteps)
        {
            return FindDivergedSection(request, ReinstallWarning(request.Inventory.Target),
                CheckOlderVersionStep(request),
                JudgeReportsStep(request.Plan.AbandonedVersions, request.Inventory.Target));
        }

        // A spork's runbook has no preparation, which otherwise fetches the tool.
        return FindDivergedSection(request, "The new chain inherits any incorrect results in its root state.",
            NodeScripts.FetchTool(Actor.Execution, "your node's version", "Call."), CheckOlderVersionStep(request),
            new("Choose the root state", Actor.Coordinator, "Extract it only from a node that matches the last seal.",
                null, "The node prints HEALTHY or STALLED, or the tool finds no mismatch up to that seal.",
                "Take another node."));
    }

    /// <summary>The section with which an HCU begins if execution nodes run its release too early.</summary>
    public static SheetPart BeforeRevert(RunbookRequest request) => FindDivergedSection(request,
        ReinstallWarning(request.Plan.PreviousVersion),
        JudgeReportsStep(request.Inventory.Target.ToString(), request.Plan.PreviousVersion),
        new("Revert", Actor.Execution, $"Restart with {request.Plan.PreviousVersion}, as 'Who does what?' says. "
                + StopText.Condition(request.RestartRule, Role.Execution),
            NodeScripts.StateCommand, "HEALTHY.", "Begin no other batch. Call unless the node is LAGGING."));

    private static string ReinstallWarning(SemanticVersion target) =>
        $"Reinstalling {target} repairs no diverged node. Do not overwrite your backups.";

    private static SheetPart FindDivergedSection(RunbookRequest request, string introduction,
        params SheetStep[] furtherSteps) =>
        new(FindDivergedHeading, introduction)
        {
            Steps =
            [
                new(CheckAllStep, Actor.Execution, "Report the output, whatever the node's version.",
                    NodeScripts.StateCommand,
                    "HEALTHY.",
                    "If the node lacks --admin-addr or keeps exiting, "
                        + $"first take the step '{NodeScripts.FetchToolStep}'. "
                        + "Then stop the node on the coordinator's word, one working node at a time. "
                        + $"{StopText.Condition(request.RestartRule, Role.Execution)} Report the output of "
                        + $"'{RepairSteps.FindMismatchCommand}'. A mismatch counts as DIVERGED. "
                        + $"Without one, restart with {NodeScripts.AdminFlag}, and check again."),
                .. furtherSteps,
            ],
        };

    /// <summary>The step that confirms that the older version can run on this chain, which the simulation
    /// assumes.</summary>
    private static SheetStep CheckOlderVersionStep(RunbookRequest request)
    {
        string protocol = request.SnapshotVersions?.Protocol is { } known
            ? FormattableString.Invariant($"protocol version {known}") : "the current protocol version";
        string boundary = request.SnapshotVersions?.Boundaries.Count > 0 ? ""
            : " It is not below the version boundary, which --snapshot checks.";
        string compatibility = request.HasNodeSteps
            ? $"It supports {protocol}, and can open the data of {request.Plan.AbandonedVersions}."
            : $"It can start from a root snapshot and root state that come from {request.Plan.AbandonedVersions}.";
        return new("Check the older version", Actor.Coordinator, $"Ask the maintainers of {request.Inventory.Target}.",
            null, compatibility + boundary, "Do not downgrade.");
    }

    private static SheetStep JudgeReportsStep(string faulty, SemanticVersion target) =>
        new("Judge the reports", Actor.Coordinator, "Change no version until you have all of them.", null,
            "Every node is HEALTHY.",
            $"If nodes print STALLED or STUCK, reinstall nothing, and go to '{StallSteps.Heading}' If a node that "
                + $"never ran {faulty} prints DIVERGED, stop here: results may have been sealed that {target} cannot "
                + $"reproduce. If only others do, have them roll back and re-execute with {target}, instead of their "
                + "turn.");
}
