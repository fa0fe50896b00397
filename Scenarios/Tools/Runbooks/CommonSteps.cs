using FlowSim.Analysis.Report.Html;
using FlowSim.Scenarios.Planning;
using static System.FormattableString;

namespace FlowSim.Scenarios.Runbooks;

/// <summary>The steps of every upgrade: the preparation, and what follows each restart. A step's arguments are its
/// name, who acts, the action, the command (or null), the expected result, and what to do otherwise.</summary>
internal static class CommonSteps
{
    /// <summary>Names of steps, by which other steps refer to them.</summary>
    public const string CheckNodeStep = "Check the node", StartWithoutKeyStep = "Allow a start without a key";

    public const string WatchSealingStep = "Watch sealing";

    /// <summary>What every turn and batch requires, as no node's check shows that others accept its work.</summary>
    public const string ProgressCondition =
        $"The chain progresses: '{WatchSealingStep}' has just shown that blocks and new transactions are sealed.";

    public const string StallCondition = "the chain does not progress for 2 min";

    /// <summary>What a consensus node logs as it exits (flow-go, cmd/consensus/main.go).</summary>
    public const string MissingKeyLogLine = "failed to find a valid beacon key";

    public static SheetPart Preparation(RunbookRequest request) =>
        new("How to prepare?", "") { Steps = [.. PreparationSteps(request)] };

    public static SheetPart AfterRestart(RunbookRequest request) => new("What follows every restart?",
        "Take the first two steps whenever another step restarts a node.")
    {
        Steps =
        [
            new("Restore the live settings", Actor.Owner, "Skip this if the node had none.", "sh settings.sh",
                "RESTORED.", "Repeat it once the node has started. If it still fails, call."),
            new(CheckNodeStep, Actor.Owner, $"Report the output to the coordinator.{DescribeSilentNodes(request)}",
                NodeScripts.StateCommand,
                "HEALTHY, with the version that you started.", RetryAdvice(request.Strategy)
                    + $" If a consensus node exits with '{MissingKeyLogLine}', call, "
                    + $"and go to '{StartWithoutKeyStep}'."),
            StartWithoutKey(request.RestartRule),
        ],
    };

    /// <summary>Whether the preparation stops the execution and verification nodes to copy their data.</summary>
    /// <remarks>A downgrade cannot wait a day, and might back up a diverged state.</remarks>
    public static bool BacksUp(RunbookRequest request) =>
        request is { HasNodeSteps: true, Plan: { IsDowngrade: false, Steps.Count: > 0 } };

    private static string RetryAdvice(StrategyRunbook strategy) => strategy is ByHeight
        ? "Repeat it while the node starts, or during the planned pause. Then see the table."
        : "Repeat it while the node starts. Then see the next table.";

    /// <summary>A sentence on the nodes whose work the script cannot see, with a leading space; empty for none.
    /// </summary>
    private static string DescribeSilentNodes(RunbookRequest request)
    {
        bool hasOneConsensusNode = request.RestartRule.CommitteeSize(Role.Consensus) == 1;
        string[] silentNodes = [.. request.Inventory.Nodes.Where(SendsNothing).Select(node => node.Name)];
        return silentNodes.Length == 0 ? ""
            : $" In every check of {Words.List(silentNodes, silentNodes.Length)}, add '{NodeScripts.ChainOnly}' to the "
                + $"command: a node of weight 0{(hasOneConsensusNode ? ", or the only consensus node," : "")} sends "
                + "no votes or approvals.";

        bool SendsNothing(NodeSpec node) => RestartRule.HasWeight(node)
            ? hasOneConsensusNode && node.Role == Role.Consensus
            : node.Role is Role.Consensus or Role.Collection or Role.Verification;
    }

    private static SheetStep StartWithoutKey(
        RestartRule rule) => new(StartWithoutKeyStep, "coordinator, only after that exit",
        "The node missed the last DKG, or lost its key. The release is not the cause, and any other version exits "
            + "too. Count the consensus nodes that hold a key: they are running without --require-beacon-key=false, "
            + "and did not restart during the last DKG.",
        null,
        Invariant(
            $"At least {rule.MinKeyHolders} of {rule.CommitteeSize(Role.Consensus)}. Then have this node started ")
            + "with --require-beacon-key=false, and checked: it votes without a key. Drop the flag in the next epoch."
            + (StopText.BeaconKeyRule(rule) is [_, ..] keyRule ? $"{keyRule} If fewer would, it waits for that epoch."
                : ""),
        "Stop no other consensus node, and call governance: finalization needs the keys of about half the nodes.");

    private static IEnumerable<SheetStep> PreparationSteps(RunbookRequest request)
    {
        if (request.Plan.Steps.Count == 0)
        {
            yield return FetchTool(request);
            yield break;
        }

        // Without a drain, an HCU relies on scripts that start the new version at the height.
        bool startsAtHeight = request is { Strategy: ByHeight, Drains: false };
        string automaticUpgradesClause = startsAtHeight ? "" : ", and turn automatic upgrades off";
        // flow-go's units in deploy/systemd-docker use the host's network, which ignores Docker's -p.
        yield return new("Configure the node", Actor.All,
            $"Download {request.Inventory.Target}{automaticUpgradesClause}. Keep the current image, "
                + "and install curl and awk. Add "
                + $"{NodeScripts.AdminFlag} to all later starts. Keep 'localhost' in Docker too: anyone who reaches "
                + $"that port can stop the node. Give verification nodes {NodeScripts.LogFlag} too, as a quieter log "
                + "hides chunk faults.", null,
            "Before the node's time in the plan, a crash or reboot would start the current version.",
            "Correct that first.");
        yield return FetchTool(request);
        yield return new("Save the live settings", Actor.All,
            "A restart erases them. Use a folder per node, and save again after any set-config. The file also has "
                + "defaults, so delete the lines that the release or new flags should change.",
                NodeScripts.SaveSettingsCommand,
            "SAVED.", "A node that runs without --admin-addr has none. For any other node, call.");
        if (BacksUp(request))
        {
            yield return CallBackup(request);
            yield return Backup;
        }

        if (request.Plan.IsDowngrade) yield return FindBackup(request.Plan);

        // The backup's restart may be what first opens an admin port.
        yield return new(WatchSealingStep, Actor.Coordinator,
            $"Repeat this until the end, on {NodeScripts.WitnessNode}. The script "
                + "sees no transactions, so each time also send a few of your own, through an access node on "
                + $"{request.Inventory.Target} if there is one.", NodeScripts.StateCommand,
            "HEALTHY, and those transactions are sealed.", "If STALLED, STUCK or an unsealed transaction lasts 2 min"
                + (request.Strategy is ByHeight ? " beyond the planned pause" : "")
                + $", go to '{StallSteps.Heading}'");
    }

    private static SheetStep FetchTool(RunbookRequest request) =>
        NodeScripts.FetchTool("consensus and execution operators",
            $"your node's version and for {request.Inventory.Target}",
            "Do not begin: a repair would have to wait for it.");

    private static SheetStep CallBackup(RunbookRequest request) => new("Call each backup", Actor.Coordinator,
        $"{StopText.Condition(request.RestartRule, Role.Execution)} "
            + $"{StopText.Condition(request.RestartRule, Role.Verification)} So first have the "
            + "role's other nodes checked. A node without --admin-addr counts if its metric "
            + "execution_runtime_last_executed_block_height or verification_verifier_result_approvals_total rises. "
            + "That does not show whether it has diverged or rejects chunks, so back up such nodes first.",
        null, "Enough other nodes work.",
        $"{(request.RequiresApprovals ? "The" : "An execution")} node does not stop, as sealing could stall for the "
            + "whole copy. If another execution node cannot return, write the runbook again without it: the verdict "
            + "then states any cost. " + (request.RequiresApprovals
                ? "A verification node that cannot return is still assigned chunks, so each other one's backup can "
                    + "stall sealing for the whole copy. Announce those stalls, or postpone the upgrade."
                : "A verification node may stop all the same, but some chunks then go unchecked."));

    private static SheetStep FindBackup(FleetSchedule plan) => new("Find your backup",
        "execution and verification operators",
        "A downgrade takes no backup, but 'Re-verify' and a failed rollback need one.", null,
        $"You have a backup from before the node ran {plan.AbandonedVersions}.",
        "Tell the coordinator, and continue: the downgrade does not wait. Those repairs are not possible on this "
            + "node.");

    private static SheetStep Backup => new("Back up", "execution and verification operators",
        "Do so the day before, one node at a time, on the coordinator's word. Stop the node and any ledger service. "
            + "Copy all their data, including any --triedir, and restart them with the same version.",
        NodeScripts.StateCommand, "HEALTHY.", "No other node stops, and the upgrade waits.");
}
