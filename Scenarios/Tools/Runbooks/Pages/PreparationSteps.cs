using FlowSim.Analysis.Report.Html;

namespace FlowSim.Scenarios.Runbooks;

/// <summary>The steps that precede any plan. They are not simulated.</summary>
internal static class PreparationSteps
{
    public const string AfterRestart = "Limits hold for the whole network, and include nodes that are already offline. "
        + "RESTART stands for your command that stops the node and starts the release. After every restart, run 'sh "
        + $"settings.sh' if you saved settings, and then '{NodeScripts.StateCommand}'. {NodeScripts.RepairsPage} says "
        + "what to do after any answer but HEALTHY.";

    /// <summary>What a step does if the chain or a node fails.</summary>
    public const string SeeStall = $"Call, and follow 'In a stall' in {NodeScripts.RepairsPage}.";

    public const string WatchStep = "Watch sealing";

    public static IEnumerable<SheetStep> List(TestedPlan plan)
    {
        bool isDowngrade = BriefText.IsDowngrade(plan);
        bool leavesRelease = plan.Upgrade.Rollouts.Any(rollout => rollout.Image != plan.ReleaseIndex
            && plan.NodesIn(rollout.Nodes).Any(node => node.Role is Role.Execution));
        if (isDowngrade || leavesRelease)
        {
            yield return new("Find diverged nodes", Actor.Coordinator,
                $"Follow 'Before a downgrade' in {NodeScripts.RepairsPage}. Reinstalling repairs no diverged node.",
                Command: null, "Every execution node is HEALTHY.", "Go on only as that section says.");
        }

        if (!isDowngrade && plan.FindUpgrading(Role.Execution).Length > 0) yield return Replay(plan);

        // A spork's backups would hold the old chain, and Flow's guide has its other steps.
        if (plan.Upgrade.Strategy.Spork is not null) yield break;
        yield return new("Configure the node", Actor.All,
            $"Download {plan.Release.Version}, keep the current image, and install curl and awk. Add "
                + $"{NodeScripts.AdminFlag} to later starts, with 'localhost' in Docker too: anyone who reaches that "
                + "port can stop the node. Execution and verification nodes need --loglevel info."
                + (plan is { SwapsAtHeight: true, Upgrade.Drain: null } ? "" : " Turn automatic upgrades off."),
            Command: null,
            "Until a step says otherwise, a crash or reboot starts the current version.", "Correct that first.");
        yield return new("Get the tool", "consensus and execution operators",
            $"Repairs need flow-go's 'util' of both versions on the PATH. {NodeScripts.RepairsPage} says where it is.",
            "util --help", "A list of commands.", "Do not begin.");
        yield return new("Save the live settings", Actor.All,
            "A restart erases them. Use a folder per node, save again after any set-config, and delete the lines that "
                + "the release should change.",
            NodeScripts.SaveSettingsCommand, "SAVED.", "Call, unless the node runs without --admin-addr.");

        // A downgrade cannot wait a day, and might back up a diverged state.
        if (!isDowngrade) yield return Backup;
        yield return new(WatchStep, Actor.Coordinator,
            $"Repeat this until the end, on {NodeScripts.WitnessNode}. Each time, also send a few transactions, "
                + "through an upgraded access node if there is one.",
            NodeScripts.StateCommand, "HEALTHY, and they are sealed.",
            $"Allow 2 min beyond any planned pause. {SeeStall}");
    }

    private static SheetStep Backup => new("Back up", "execution and verification operators",
        "Do so the day before, one node at a time, on the coordinator's word and as 'When a node may stop' in "
            + $"{NodeScripts.RepairsPage} allows. Stop the node and any ledger service, copy all their data, and start "
            + "the same version.", Command: null,
        "HEALTHY.", "No other node stops, and the upgrade waits.");

    private static SheetStep Replay(TestedPlan plan) => new("Replay sealed blocks", Actor.Coordinator,
        "Run the release's 'util verify-execution-result' on a copy of an execution node's data. "
            + (plan.RequiresApprovals ? "Verifiers that share a bug" : "On this network, verifiers")
            + " cannot stop an incorrect seal.", Command: null,
        plan.Change is null || plan.View is not null
            ? "No mismatch. In flow-go, a release that changes results needs an HCU."
            : "Every mismatch is intended.",
        "Do not begin.");
}
