using FlowSim.Analysis.Report.Page;
using FlowSim.Scenarios.Format;
using FlowSim.Scenarios.Planning;
using FlowSim.Scenarios.Reading;

namespace FlowSim.Scenarios.Briefing;

/// <summary>A protocol version upgrade: a rolling upgrade to an image with the old and the new rules, after which
/// governance sets the view from which the new rules apply.</summary>
internal sealed class ByProtocolVersion() : NodeByNode("protocol-version")
{
    /// <summary>How far ahead governance sets the view: flow-go's safety threshold of 1,000 views, plus time to seal
    /// the service event despite a stall of minutes.</summary>
    private static readonly SimDuration Lead = SimDuration.FromSeconds(1_200);

    /// <summary>What the scenario <c>slow-blocks</c> adds to a block's execution.</summary>
    private static readonly SimDuration Slower = SimDuration.FromMilliseconds(400);

    public override IReadOnlyList<string> Assumed =>
        ["Assumed: the new rules change the result of 1 chunk in 10,000.", .. base.Assumed];

    public override bool HasDeadline => true;

    public override bool IsOldSound => false;

    public override IReadOnlyList<Role> Needed => AllRoles;

    /// <summary>The section that follows the rollout.</summary>
    public static SheetPart Activation(BriefOrder order)
    {
        string when = order.Plan.Steps.Count == 0 ? "" : $", which is planned {order.Clock.Text(order.Plan.End)}";
        const string Check = "Last check";
        return new SheetPart("When does governance set the view?",
            $"Only after the last check{when}. If the rollout was stopped, governance sets no view.")
        {
            Points =
            [
                (Check, "The coordinator confirms that every execution node has had its soak, that all upgraded nodes "
                    + "have caught up and none has exited, and that sealing is live. Nodes that are outdated or "
                    + "offline must stay within the table below. This must print MATCH on every execution node."),
                .. order.Plan.InTurns is null ? RollingText.AboutScript : [],
                ("Set the view", FormattableString.Invariant($"Choose one at least {ViewAt(order, Lead):N0} views ")
                    + $"({Words.Time(Lead)}) after the transaction is sent, and name the current protocol version "
                    + "plus 1. Nodes ignore a view within 1,000 views of the transaction's seal, and log 'invalid "
                    + "service event detected'. Governance then sends it again. To postpone, it sends a later view, "
                    + "and that transaction must be sealed before the first view is reached."),
                ("After that view", "Confirm that consensus_compliance_protocol_state_version has risen, and that your "
                    + "nodes follow new blocks. Compare every execution node again, because no soak has tested the new "
                    + "rules."),
            ],
            Commands = new Dictionary<string, string>(StringComparer.Ordinal) { [Check] = RollingText.Comparison },
        };
    }

    public override string CallOff(BriefOrder order) => $"{base.CallOff(order)} Once the view is set, it can only be "
        + $"postponed, and nodes older than {order.Inventory.To} stop there.";

    public override string InsteadOfFaulty(BriefOrder order) =>
        $"{base.InsteadOfFaulty(order)} If the view is still ahead, have it postponed.";

    public override IReadOnlyList<Rehearsal> Rehearsals(BriefOrder order)
    {
        Rehearsal planned = Activated(order, Rollout(order, RestartTimes.UsualDowntime));
        UpgradePlan upgrade = planned.Upgrade;
        Rehearsal today = (planned with { Length = Lead + Rest }).Variant("today",
            "If governance sets the view today, and no further node is upgraded before it",
            upgrade with { Rollouts = [], Governance = ActivatingAt(order, Lead).Governance });
        return
        [
            planned, .. Bugs(order, planned),
            planned.Variant("forgotten", "If 10 % of the remaining nodes are never upgraded, and nobody notices",
                upgrade with { Rollouts = [.. upgrade.Rollouts.Select(one => one with { Never = 100_000 })] }),
            .. order.Inventory.On(order.Inventory.To).Any() ? [today] : (Rehearsal[])[],
            SlowBlocks(Activated(order, Rollout(order, RestartTimes.UsualDowntime, Slower))),
        ];
    }

    internal override FleetSchedule PlanFor(BriefOrder order)
    {
        Inventory inventory = order.Inventory;
        if (inventory.Newer.Count == inventory.Nodes.Count)
            throw new ScenarioException($"{inventory.File}: all nodes run versions newer than {inventory.To}, and a "
                + "protocol version cannot be lowered; to downgrade, use --strategy rolling or spork");
        return base.PlanFor(order);
    }

    private protected override string Release(BriefOrder order) =>
        $"Every node needs {order.Inventory.To} or newer, which supports the old and the new protocol version. After "
            + "the rollout and a last check, governance sets the activation view of the new version. Today's flow-go "
            + "supports this except for changes to execution, which do not follow the protocol version.";

    /// <summary>The rollout, followed by the activation.</summary>
    /// <remarks>A scenario fixes the view in advance, so it is one that a slow rollout would still allow.</remarks>
    private Rehearsal Activated(BriefOrder order, Rehearsal rollout)
    {
        SimDuration activation = rollout.Length - Rest + Lead;
        SimDuration lastCheck = Start + ClockFor(order).Simulated(order.Plan.End);
        UpgradePlan versions = ActivatingAt(order, activation);
        YamlMapping held = ((YamlMapping)versions.Governance.Single()).With("at", Rehearsal.Text(lastCheck))
            .With(GovernanceFormat.AfterRollouts.Key, true);
        return rollout with
        {
            Upgrade = rollout.Upgrade with
            {
                Strategy = versions.Strategy,
                Old = versions.Old,
                New = versions.New,
                Governance = [held],
            },
            Length = activation + Rest,
        };
    }

    private static UpgradePlan ActivatingAt(BriefOrder order, SimDuration at) =>
        StrategySetup.ProtocolVersion.PlanFor(ChangeOf(order, at, order.ChunkShare));
}
