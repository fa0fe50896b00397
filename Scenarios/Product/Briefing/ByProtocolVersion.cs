using FlowSim.Scenarios.Format;
using FlowSim.Scenarios.Planning;

namespace FlowSim.Scenarios.Briefing;

/// <summary>A protocol version upgrade: an image with the old and the new rules is rolled out, canaries first, and the
/// new rules apply from an activation view on.</summary>
internal sealed class ByProtocolVersion() : Playbook("protocol-version", "the start")
{
    /// <summary>How long the canary nodes run the new version before the others restart.</summary>
    private static readonly SimDuration Soak = SimDuration.FromSeconds(300);

    /// <summary>The earliest activation: flow-go's safety threshold of 1,000 views, plus time to seal the service
    /// event.</summary>
    private static readonly SimDuration Soonest = SimDuration.FromSeconds(900);

    /// <summary>Slack for the last restarts, or for postponing the activation.</summary>
    private static readonly SimDuration Spare = SimDuration.FromSeconds(240);

    public override IReadOnlyList<string> Assumed =>
        ["Assumed: the new rules change the result of 1 chunk in 10,000.", DefaultDowntime];

    public override string WithManyExecutionNodes => "Restart one, check it, and only then restart the next.";

    public override string Told(BriefOrder order) =>
        $"Every node needs {order.Inventory.To} or newer, which supports the old and the new protocol version. Once "
            + "enough nodes are upgraded, governance sets the activation view of the new version. Today's flow-go "
            + "supports this except for changes to execution, which do not follow the protocol version.";

    public override bool HasDeadline => true;

    public override SimDuration OpenFor(BriefOrder order) => Duties(order)[0].Until;

    /// <summary>The canaries' restart window and soak time: up to a day each if the upgrade window is long.</summary>
    private static (SimDuration Change, SimDuration Soak) First(BriefOrder order)
    {
        if (order.IsShort) return (order.Window, Soak);
        SimDuration day = SimDuration.Min(SimDuration.FromSeconds(86_400), order.Window.Times(1, 4));
        return (day, day);
    }

    public override IReadOnlyList<Duty> Duties(BriefOrder order)
    {
        (SimDuration change, SimDuration soak) = First(order);
        return Everybody(change + soak, order.IsShort ? change + soak + order.Window : order.Window);
    }

    /// <summary>The restart schedule of the outdated nodes.</summary>
    /// <remarks>
    /// Canaries go first if some role has no upgraded node yet, and some role has several outdated nodes. The other
    /// nodes' restart window is the same with or without canaries, so times do not shift as the node list is updated.
    /// </remarks>
    internal override FleetSchedule PlanFor(BriefOrder order)
    {
        Inventory inventory = order.Inventory;
        if (inventory.Newer.Count == inventory.Nodes.Count)
            throw new ScenarioException($"{inventory.File}: all nodes run versions newer than {inventory.To}, and a "
                + "protocol version cannot be lowered; to downgrade, use --strategy rolling or spork");
        NodeSpec[] older = [.. inventory.Older];
        IGrouping<Role, NodeSpec>[] roles = [.. older.GroupBy(node => node.Role)];
        bool needsCanaries = roles.Any(role => role.Count() == inventory.Of(role.Key).Count())
            && roles.Any(role => role.Count() > 1);
        Duty main = Duties(order)[0];
        return new FleetSchedule(inventory, inventory.Usual,
        [
            // With canaries, the outdated nodes form a single rollout, which cannot have per-operator limits, so drop
            // the limits.
            .. Restarts(order, older, main.From, main.Until)
                .Select(step => needsCanaries ? step with { Soak = First(order).Soak, Limits = [] } : step),
        ]);
    }

    public override IReadOnlyList<Chore> Day(BriefOrder order) =>
        [.. PlanFor(order).Steps.Select(step => Describe(step, order))];

    private Chore Describe(PlanStep step, BriefOrder order)
    {
        Clock clock = order.Clock;
        string window = clock.Text(step.From, step.Until);
        (string what, string when) = step.Soak is { } soak
            ? (" Agree on one canary per role to go first. The others wait until all canaries have run for "
                    + $"{Words.Time(soak)}, and do not restart if one fails.",
                $"Canaries {clock.Text(SimDuration.Zero, step.From - soak)}; the others {window}")
            : ("", Sentence(window));
        return Chore.Of(step, Heading(step, order.Inventory), $"Restart with {step.Version}.{what}", when,
            $"The node follows new blocks, also after the activation {clock.Text(Activation(order) - Start)}");
    }

    public override string CallOff(BriefOrder order) =>
        $"Until {order.Clock.Time(Activation(order) - Start - Spare)}, if an upgraded node has failed or too few are "
            + "upgraded: have the activation postponed. After that it takes place, and nodes older than "
            + $"{order.Inventory.To} stop.";

    public override string InsteadOfFaulty(BriefOrder order) =>
        $"Before the activation, execution and verification nodes revert to {order.Inventory.Usual}. After it, wait "
            + "for a fixed release. Also wait, and continue the rollout, if sealing goes on and the activation may "
            + "come before the fix is installed.";

    internal override BriefClock ClockFor(BriefOrder order) =>
        BriefClock.Of(order.Window, First(order).Soak, new RestartTimes(order));

    public override IReadOnlyList<Rehearsal> Rehearsals(BriefOrder order)
    {
        BriefClock clock = ClockFor(order);
        FleetSchedule plan = PlanFor(order).Compressed(clock);
        SimDuration activation = Activation(order, clock);
        UpgradePlan upgrade = StrategySetup.ProtocolVersion.PlanFor(ChangeOf(order, activation, order.ChunkShare));
        Rehearsal planned = clock.WithDowntime(Rehearsal.AsPlanned(upgrade with { Rollouts = plan.Rollouts(Start) },
            activation + plan.Overrun + Loading(order) + Rest), RestartTimes.UsualDowntime);
        upgrade = planned.Upgrade;
        Rehearsal today = planned.Variant("today",
            "If governance sets the view today, and no further node is upgraded before it",
            upgrade with { Rollouts = [] });
        return
        [
            planned,
            planned.Variant("bug",
                $"If {order.Inventory.To} has a bug, and executes 1 chunk in 500 incorrectly under the old rules",
                upgrade.WithBug("slip", 0.002, ("protocol-version", 2))),
            planned.Variant("forgotten", "If 10 % of the remaining nodes are never upgraded",
                upgrade with { Rollouts = [.. upgrade.Rollouts.Select(one => one with { Never = 100_000 })] }),
            .. order.Inventory.On(order.Inventory.To).Any() ? [today] : (Rehearsal[])[],
            SlowBlocks(planned),
        ];
    }

    /// <summary>The activation time, measured from the start of the run.</summary>
    private SimDuration Activation(BriefOrder order, BriefClock? clock = null) =>
        SimDuration.Max(Start + (clock ?? BriefClock.RealTime).Simulated(Duties(order)[0].Until) + Spare, Soonest);
}
