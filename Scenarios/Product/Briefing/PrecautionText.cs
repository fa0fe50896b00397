using FlowSim.Upgrades;

namespace FlowSim.Scenarios.Briefing;

/// <summary>What operators must do around an upgrade besides restarting their nodes.</summary>
/// <remarks>
/// The metrics are in flow-go's module/metrics/compliance.go, and the log line in its stop_control.go.
/// </remarks>
internal static class PrecautionText
{
    private const string FinalizedHeight = "consensus_compliance_finalized_height";
    private const string SealedHeight = "consensus_compliance_sealed_height";

    public static (string Name, string Text) BackUp => ("Back up", "Before the upgrade, back up each execution node. "
        + "Stop one verification node at a time, copy its --datadir, and restart it with the same version. A recovery "
        + "needs both.");

    public static (string Name, string Text) WatchSealing => ("Watch sealing",
        $"Call if {SealedHeight} does not rise for 2 min. Say which of your nodes are restarting.");

    /// <summary>An HCU's precautions, in chronological order.</summary>
    /// <remarks>A version boundary stops only execution nodes that are too old, so nothing else prevents these
    /// mistakes.</remarks>
    public static IReadOnlyList<(string Name, string Text)> OfHcu(BriefOrder order, FleetSchedule plan)
    {
        (SemanticVersion old, SemanticVersion target) = (plan.Previous, order.Inventory.To);
        return
        [
            ("Do not stage", $"Download {target}, but make sure that a crash or reboot does not start it before the "
                + "time in the table. Confirm which version each node runs."),
            BackUp,
            ("Set the boundary", $"Governance sets the version boundary to {plan.Boundary} for the upgrade height. "
                + "It does so well before the deadline for cancelling."),
            ("Check the boundary", "Execution nodes must have logged 'New version beacon found' with the upgrade "
                + "height as stop_height. If they have not, upgrade no node, start no script, and call."),
            ("To cancel", "Governance cancels, by the deadline above, if fewer than two execution nodes are ready. "
                + "Follow the plan until the cancellation is sealed. Then turn off all restart scripts, and return "
                + $"upgraded nodes to {old}."),
            .. plan.Steps.Where(step => step.IsScripted).Select(step => ("To restart a verification node",
                $"It does not stop by itself. Have a script read {FinalizedHeight} every second from the node's own "
                    + $"endpoint, not from Prometheus. Once it is at least {ByHeight.Trigger(order, step)}, the "
                    + $"script stops the node, starts {target} and ends. Do not go by the clock: stopping late "
                    + "risks a halt.")),
            WatchSealing,
            ("To restore an execution node", $"Never start {target} on a backup from before the height, even days "
                + $"later: the node would execute old blocks with the new rules. Start {old}, wait until it stops at "
                + $"the height, and then start {target}. Take a new backup once the height is sealed."),
            ("To join, or to restore a verification node", "Wait until the height is sealed. Then start "
                + $"{target} from a root snapshot or backup that was taken after that."),
        ];
    }
}
