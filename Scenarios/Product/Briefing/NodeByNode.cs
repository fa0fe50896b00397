using FlowSim.Scenarios.Format;
using FlowSim.Scenarios.Planning;

namespace FlowSim.Scenarios.Briefing;

/// <summary>A rolling upgrade or downgrade: the versions are compatible, so each node restarts at its own time.
/// </summary>
internal class NodeByNode(string name = "rolling") : Playbook(name, "the start")
{
    public override IReadOnlyList<string> Assumed => [DefaultDowntime];

    public override string WithManyExecutionNodes => "Restart one, check it, and only then restart the next.";

    public override string Told(BriefOrder order) =>
        $"{order.Inventory.To} must be compatible with the current versions. Operators restart their nodes "
            + "independently, spread over the window.";

    public override IReadOnlyList<Duty> Duties(BriefOrder order) => Everybody(SimDuration.Zero, order.Window);

    public override SimDuration OpenFor(BriefOrder order) => order.Window;

    public override bool IsOldSound => true;

    public override IReadOnlyList<Role> Needed => [];

    internal override FleetSchedule PlanFor(BriefOrder order)
    {
        Inventory inventory = order.Inventory;
        IEnumerable<NodeSpec> nodes = inventory.IsDowngrade
            ? inventory.Nodes.Where(node => inventory.Current(node).CompareTo(inventory.To) != 0)
            : inventory.Older;
        return new FleetSchedule(inventory, inventory.Replaced,
            [.. Restarts(order, nodes, SimDuration.Zero, order.Window)])
        {
            IsDowngrade = inventory.IsDowngrade,
        };
    }

    private protected override int? MostOffline(Role role, Spares spares) =>
        role == Role.Execution ? 1 : spares.Of(role);

    public override IReadOnlyList<Chore> Day(BriefOrder order) =>
    [
        .. PlanFor(order).Steps.Select(step => Chore.Of(step, Heading(step, order.Inventory),
            $"Restart with {step.Version}, each node at a different time.",
            Sentence(order.Clock.Text(step.From, step.Until)), "The node follows new blocks")),
    ];

    public override string CallOff(BriefOrder order) =>
        "At any time, if a restarted node crashes or sealing stops. Restarted nodes then return to "
            + $"{PlanFor(order).Previous}.";

    public override string InsteadOfFaulty(BriefOrder order) =>
        $"Call the upgrade off, and reinstall {PlanFor(order).Previous}. If no node with that version matches the "
            + "seals, it is too late: upgrade all nodes.";

    public override IReadOnlyList<Rehearsal> Rehearsals(BriefOrder order)
    {
        FleetSchedule plan = PlanFor(order);
        UpgradePlan upgrade = new(StrategySetup.Rolling.Name) { Rollouts = plan.Rollouts(Start) };
        var planned = Rehearsal.AsPlanned(upgrade, Start + order.Window + plan.Overrun + Rest);
        return
        [
            planned,
            planned.Variant("bug", $"If {order.Inventory.To} executes 1 chunk in 500 differently",
                upgrade.WithBug("slip", 0.002)),
            planned.Variant("slow-starts", "If a restart takes 10 min instead of 2",
                upgrade.With("operators", Slow("downtime", "10m", 0.5)), plan.Overrun.Times(4, 1) + Rest.Times(3)),
        ];
    }
}

/// <summary>The rest of an HCU once all execution and verification nodes have the new version: access nodes restart.
/// </summary>
internal sealed class AfterHeight() : NodeByNode("hcu")
{
    public override string Told(BriefOrder order) =>
        $"All execution and verification nodes already run {order.Inventory.To} or newer, so the upgrade height is "
            + $"taken to have passed. Only {Words.Count(PlanFor(order).Steps[0].Nodes.Count, "access node")} must "
            + "restart.";

    public override IReadOnlyList<Duty> Duties(BriefOrder order) =>
        [new Duty(Role.Access, SimDuration.Zero, order.Window)];

    internal override FleetSchedule PlanFor(BriefOrder order)
    {
        NodeSpec[] nodes = [.. order.Inventory.Older.Where(node => node.Role == Role.Access)];
        if (nodes.Length == 0 && !order.Inventory.IsDone)
            throw new ScenarioException($"{order.Inventory.File}: all execution, verification and access nodes run "
                + $"{order.Inventory.To} or newer, and an HCU restarts no others; upgrade the rest with --strategy "
                + "rolling");
        return new FleetSchedule(order.Inventory,
            Inventory.MostCommon(nodes.Select(order.Inventory.Current)) ?? order.Inventory.To,
            [.. Restarts(order, nodes, SimDuration.Zero, order.Window)]);
    }
}
