using FlowSim.Analysis.Report.Page;

namespace FlowSim.Scenarios.Briefing;

/// <summary>The steps of every upgrade: the preparation, and what follows each restart.</summary>
internal static class CommonSteps
{
    public const string Checking = "Check the node";

    public static SheetPart Preparation(BriefOrder order) => new("How to prepare?", "") { Steps = [.. Before(order)] };

    public static SheetPart AfterRestart(BriefOrder order) => new("What follows every restart?",
        "Take these two steps whenever another step restarts a node.")
    {
        Steps =
        [
            new("Restore the live settings", Who.Owner, "Skip this if the node had none.", "sh settings.sh",
                "RESTORED.", "Repeat it once the node has started. If it still fails, call."),
            new(Checking, Who.Owner, "Report the output to the coordinator.", NodeScripts.State,
                "HEALTHY, with the version that you started.", order.Playbook switch
                {
                    ByHeight => "Repeat it while the node starts, or during the planned pause. Then see the table.",
                    BySpork => "Repeat it until most nodes have started. Then see the next table.",
                    _ => "Repeat it while the node starts. Then see the next table.",
                }),
        ],
    };

    private static SheetStep Backup => new("Back up", "execution and verification operators",
        "Do so the day before, one node at a time, on the coordinator's word. Stop the node and any ledger service. "
            + "Copy all their data, including any --triedir, and restart them with the same version.",
        NodeScripts.State, "HEALTHY.", "No other node stops, and the upgrade waits.");

    private static IEnumerable<SheetStep> Before(BriefOrder order)
    {
        FleetSchedule plan = order.Plan;
        bool startsAtHeight = order is { Playbook: ByHeight, Drains: false };
        string automatic = startsAtHeight ? "" : ", and turn automatic upgrades off";
        // flow-go's units in deploy/systemd-docker use the host's network, which ignores Docker's -p.
        yield return new("Configure the node", Who.All,
            $"Download {order.Inventory.To}{automatic}. Add {NodeScripts.AdminFlag} to all later starts. Keep "
                + "'localhost' in Docker too: anyone who reaches that port can stop the node.", null,
            "Before the node's time in the plan, a crash or reboot would start the current version.",
            "Correct that first.");
        yield return new("Save the live settings", Who.All,
            "A restart erases them. Use a folder per node, and save again after any set-config. The file also has "
                + "defaults, so delete the lines that the release or new flags should change.", NodeScripts.Settings,
            "SAVED.", "A node that runs without --admin-addr has none. For any other node, call.");

        // A spork stops sealing on purpose, and replaces every database.
        if (order.Playbook is BySpork) yield break;

        // A downgrade cannot wait a day, and might back up a diverged state.
        if (!plan.IsDowngrade) yield return Backup;

        // The backup's restart may be what first opens an admin port.
        yield return new("Watch sealing", Who.Coordinator, "Repeat this until the end, on a node with --admin-addr.",
            NodeScripts.State, "HEALTHY.", "If STALLED or STUCK lasts 2 min"
                + (order.Playbook is ByHeight ? " beyond the planned pause" : "") + $", go to '{StallSteps.Question}'");
    }
}
