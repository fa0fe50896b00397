using FlowSim.Analysis.Report.Html;
using FlowSim.Scenarios.Planning;
using static System.FormattableString;

namespace FlowSim.Scenarios.Runbooks;

/// <summary>The runbook's steps for an HCU, in chronological order: the announcement, the last checks, and the upgrade
/// at the height. In a drain, operators also set a manual stop on each execution node, at which it stays up without
/// executing until the coordinator's signal.</summary>
/// <remarks>The log lines are in flow-go's stop_control.go. Flow's guide runs nodes at --loglevel ERROR, which hides
/// them.</remarks>
internal sealed class HeightSteps(RunbookRequest request)
{
    /// <summary>The sealing lag that counts as a backlog, in blocks. ASSUMPTION: about twice the usual.</summary>
    private const int MaxLagBlocks = 25;

    private const string GiveSignalStep = "Give the signal", BypassVerifiersStep = "Bypass old verifiers";

    /// <summary>When a drain's stops are set, relative to the height. That leaves time to set the boundary, to check
    /// it, and to cancel.</summary>
    private static readonly SimDuration SetStopsAt = SimDuration.Zero - SimDuration.FromSeconds(3_600);

    /// <summary>When they are checked for the last time. That leaves time to set a lost one.</summary>
    private static readonly SimDuration CheckStopsAt = SimDuration.Zero - SimDuration.FromSeconds(600);

    private readonly FleetSchedule plan = request.Plan;
    private readonly SemanticVersion target = request.Inventory.Target;
    private readonly Upgrades.Drain drainTimes = VerifierTiming.DrainTimes;

    /// <summary>Whether the verification nodes restart only once the last old block is sealed, and the execution nodes
    /// wait for a signal. Otherwise each node restarts by height.</summary>
    private readonly bool drains = request.Timing.Drains;

    public SheetPart UpgradeSection => new("How to upgrade?",
        $"RESTART is your command that stops the node and starts {target}.")
    { Steps = [.. Announcement(), .. LastChecks(), .. AtHeight()] };

    /// <summary>The sections for contingencies: delays, changes of the plan, restores and joining nodes.</summary>
    public SheetPart[] Contingencies =>
    [
        .. request.MayDrain ? [DrainSection] : (SheetPart[])[],
        ChangeSteps.Section(request, plan),
        new("How to restore or add a node?", "") { Steps = [.. Restores()] },
    ];

    /// <summary>What an execution node that has lost its stop does in a drain.</summary>
    public static string LostStopAdvice(
        FleetSchedule plan) => "Before the coordinator's signal, start an execution node "
        + $"that exits at the height only with {plan.PreviousVersion} and --pause-execution.";

    private SheetPart DrainSection =>
        new("What if the plan slips?", "Take these steps only if another step sends you here.")
        { Steps = drains ? [BypassOldVerifiers] : [LateDrain, GiveSignal, BypassOldVerifiers] };

    /// <summary>What seals the blocks that old verifiers reject, if operators need not see to it.</summary>
    private string Bypass => request.RequiresApprovals ? "Emergency sealing" : "A leader that requires no approvals";

    private SheetStep GiveSignal => new(GiveSignalStep, Actor.Coordinator,
        Action: "Once the verification operators have reported the following, tell the execution operators to upgrade."
            + (drains ? "" : " Each node upgrades only after its exit at the height, and drops --pause-execution."),
        Command: null,
        Expected:
        $"All old verification nodes are down. From {Words.Time(drainTimes.Window + drainTimes.Grace)} after the seal "
            + "of the last old block, two may be old or offline.",
        Otherwise:
        $"Call their operators. Go to '{BypassVerifiersStep}' {Words.Time(drainTimes.LongestWait)} after "
            + "that seal, or at once if "
            + $"a node has executed the height. If sealing stalls for {Words.Time(drainTimes.Deadline)} before that "
            + "block and you find no cause, have the verification nodes restart anyway.");

    private SheetStep BypassOldVerifiers => new(BypassVerifiersStep, Actor.Coordinator,
        Action: "Give the signal. " + (RepairSteps.OffersEmergencySealing(request)
            ? $"Wait until the last old block is sealed, and two execution nodes on {target} have executed the height. "
            + $"Then have the consensus operator who stands by {RepairSteps.EmergencySealStep} (see the repairs)."
            : $"{Bypass} then seals the blocks that old verifiers reject, unverified."),
        Command: NodeScripts.StateCommand,
        Expected: "Sealing resumes: LAGGING, and HEALTHY once the verifiers are upgraded.",
        Otherwise: StallSteps.GoToStallSection);

    private SheetStep LateDrain => new("Drain the backlog", "all operators, on the coordinator's word",
        Action:
        $"Turn off all restart scripts and automatic upgrades. {LostStopAdvice(plan)} Restart each verification node "
            + "with this command.",
        Command: NodeScripts.WatchCommand($"sealed {HeightMinus(1)} && RESTART"),
        Expected: $"They restart within {Words.Time(drainTimes.Window)} after that seal. Go to '{GiveSignalStep}'.",
        Otherwise: "Call.");

    private IEnumerable<SheetStep> Announcement()
    {
        if (drains)
        {
            yield return new("Set the stop", Actor.Execution,
                Action: $"Send this by {request.Clock.Time(SetStopsAt)}, and report.",
                Command: NodeScripts.StopAtCommand(Height), Expected: "'ok'.", Otherwise: "Call.");
        }

        yield return new("Raise the log level", Actor.Execution,
            Action: drains ? "Send this, and report that automatic upgrades are off." : "Send this, and report.",
            Command: NodeScripts.AdminCommand("set-log-level", "\"info\""), Expected: "'ok'.", Otherwise: "Call.");
        yield return new("Set the boundary", Actor.Governance,
            Action: $"After those reports, set the version boundary to "
                + $"{plan.Boundary} for the upgrade height.",
            Command: null, Expected: "It is sealed well before the deadline for cancelling.",
            Otherwise: "Move the upgrade.");
        yield return new("Check the boundary", Actor.Execution,
            Action: "Read the node's log once the boundary is sealed.", Command: null,
            Expected: "'New version beacon found', with the upgrade height as stop_height." + (!drains ? ""
                : " Two lines that look like errors confirm the stop: 'cannot set stopHeight' with the old_stop "
                + $"stop@{Height}[manual], and 'Cannot change stop boundary'."),
            Otherwise: "Upgrade no node, start no script, and call.");
    }

    private IEnumerable<SheetStep> LastChecks()
    {
        if (plan.Steps.Any(step => step.IsScripted))
        {
            string trigger =
                drains ? $"sealed {HeightMinus(1)}" : $"finalized {HeightMinus(ByHeight.VerifierLeadBlocks(request))}";
            yield return new("Start the restart script", Actor.Verification,
                Action:
                "Start it for each node in 'Who does what?', before the deadline for cancelling. Report when it runs, "
                    + "when the old version is down, and when the new one is up.",
                Command: NodeScripts.WatchCommand($"{trigger} && RESTART"),
                Expected: "A rising height, and then the restart.", Otherwise: "Call. Do not restart by the clock.");
        }

        string lagCommand = NodeScripts.WatchCommand(Invariant($"lag {MaxLagBlocks}"));
        yield return new("Decide", Actor.Coordinator,
            Action: "Run this shortly before the deadline for cancelling."
                + (RepairSteps.OffersEmergencySealing(request) ? " Name a consensus operator who stands by." : ""),
            Command: lagCommand, Expected: Invariant($"A lag of at most {MaxLagBlocks} blocks, and all reports."),
            Otherwise:
            "Call for missing reports. Have governance cancel or move the upgrade if sealing is live with a larger "
                + "lag, or if fewer than two execution nodes are ready."
                + (drains || !request.MayDrain ? " If the lag rises after the deadline, keep to the plan." : ""));
        // Without a drain to order, a backlog after the deadline leaves nothing to decide.
        if (!request.MayDrain) yield break;
        yield return drains
            ? new("Check the stop", Actor.Execution,
                Action: "A restart erases the stop. Unless this height was moved or "
                    + "cancelled, send it again after any restart before the height, and as a last check "
                    + $"{request.Clock.Phrase(CheckStopsAt)}.",
                Command: NodeScripts.StopAtCommand(Height), Expected: "'ok'.",
                Otherwise: $"Send it with {HeightMinus(1)}, and at once with {Height}. Call unless both answer 'ok'. "
                    + LostStopAdvice(plan))
            : new("Watch the lag", Actor.Coordinator,
                Action: "Repeat this until the height.", Command: lagCommand,
                Expected: Invariant($"A lag of at most {MaxLagBlocks} blocks."),
                Otherwise:
                $"Order '{LateDrain.Name}'. If three verification nodes have already restarted, it is too late: keep "
                    + "to the plan, and expect a stall.");
    }

    private IEnumerable<SheetStep> AtHeight()
    {
        if (drains)
        {
            yield return GiveSignal;
            yield return new("Upgrade the execution nodes", Actor.Execution,
                Action: "Run this only on the coordinator's signal"
                    + (request.RequiresApprovals ? ": one earlier node can halt sealing" : "")
                    + ". Leave out --pause-execution.",
                Command: NodeScripts.WatchCommand($"executed {HeightMinus(1)} && RESTART"),
                Expected: "The node restarts.",
                Otherwise: "Call.");
        }

        string nodes = drains ? "access nodes" : "the nodes that have no restart script";
        yield return new("Finish the upgrade", Actor.All,
            Action: $"Restart {nodes} as 'Who does what?' says. Check every upgraded node.",
            Command: NodeScripts.StateCommand,
            Expected: $"HEALTHY, with {target}, once two execution nodes have loaded their state.",
            Otherwise: RepairSteps.AfterLastCheck(request));
    }

    private IEnumerable<SheetStep> Restores()
    {
        yield return new("Restore an execution node", Actor.Owner,
            Action:
            $"Never start {target} on a backup from before the height, even days later. Start {plan.PreviousVersion}, "
                + $"wait until it stops at the height, and then start {target}"
                + (drains ? ", but not before the signal." : "."),
            Command: NodeScripts.StateCommand,
            Expected: "HEALTHY. Then take a new backup, when the coordinator calls it.",
            Otherwise: "Repeat the check while it prints LAGGING, or else call.");
        yield return new("Join, or restore a verification node", Actor.Owner,
            Action: $"Start {target} from a root snapshot or backup that was taken after the height was sealed.",
            Command: NodeScripts.StateCommand, Expected: "HEALTHY.",
            Otherwise: "Repeat the check while it prints LAGGING, or else call.");
    }

    private string Height => HeightMinus(0);

    /// <summary>A height before the upgrade height, as text; if that is unknown, a placeholder that no command
    /// accepts.</summary>
    private string HeightMinus(long blocks) => (request.Height, blocks) switch
    {
        ({ } givenHeight, _) => Invariant($"{Math.Max(1, givenHeight - blocks)}"),
        (_, 0) => "HEIGHT",
        _ => Invariant($"HEIGHT_MINUS_{blocks}"),
    };
}
