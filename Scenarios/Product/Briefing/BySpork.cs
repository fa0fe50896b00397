using FlowSim.Analysis.Report.Page;
using FlowSim.Scenarios.Format;
using FlowSim.Scenarios.Reading;

namespace FlowSim.Scenarios.Briefing;

/// <summary>A spork: all nodes stop, and start again from a new root snapshot.</summary>
internal sealed class BySpork() : Playbook("spork", "the stop")
{
    public override IReadOnlyList<string> Assumed =>
    [
        "Assumed: the new root snapshot is ready when the window ends. Mainnet's sporks since November 2023 took 2.5 "
            + "to 19 h.",
        "Assumed: half of the operators start their nodes within 5 min after that.",
    ];

    /// <summary>No node runs during the wait, so it needs no compression.</summary>
    internal override BriefClock ClockFor(BriefOrder order) => BriefClock.RealTime;

    public override string WithManyExecutionNodes =>
        "Check the version and root snapshot of each before you start the first.";

    public override string Told(BriefOrder order) =>
        $"All nodes stop, and start again with {order.Inventory.To} once the new root snapshot is ready.";

    public override IReadOnlyList<Duty> Duties(BriefOrder order) => Everybody(order.Window, order.Window);

    internal override FleetSchedule PlanFor(BriefOrder order)
    {
        Inventory inventory = order.Inventory;
        return new FleetSchedule(inventory, inventory.Replaced, inventory is { IsDone: true, IsDowngrade: false } ? []
            : [new PlanStep(StepKind.Spork, inventory.Nodes, inventory.To, SimDuration.Zero, order.Window)])
        {
            IsDowngrade = inventory.IsDowngrade,
        };
    }

    public override IReadOnlyList<Chore> Day(BriefOrder order) =>
    [
        .. PlanFor(order).Steps.Select(step => Chore.Of(step, "All nodes",
            $"Stop the node. Start it with {step.Version} and the new root snapshot once that is announced.",
            $"Stop {order.Clock.Text(step.From)}. The snapshot is expected {order.Clock.Text(step.Until)}",
            NodeScripts.Passed)),
    ];

    public static SheetPart Steps(BriefOrder order) => new("How to spork?", "")
    {
        Steps =
        [
            new("Stop the node", Who.All, "Do so at the time in 'Who does what?', and keep its data.", null,
                "The node stays offline.", "Turn off what restarts it."),
            new("Announce the root snapshot", Who.Coordinator, "This runbook does not cover how to make it.", null,
                $"It is ready {order.Clock.Text(order.Window)}.", "Announce a later time, or cancel."),
            new("Start the node", Who.All, $"Use {order.Inventory.To} and the new root snapshot.", NodeScripts.State,
                "HEALTHY, once most nodes have started and loaded their state.", StallSteps.WaitOrGo),
        ],
    };

    public override string CallOff(BriefOrder order) =>
        "If the root snapshot is not ready, and only before any node has started from it. All nodes then start again "
            + "with their current version and data.";

    public override string InsteadOfFaulty(BriefOrder order) => "Wait for a fixed release.";

    public override IReadOnlyList<Rehearsal> Rehearsals(BriefOrder order)
    {
        if (PlanFor(order).Steps is not [var step]) return [];
        UpgradePlan upgrade = new("spork")
        {
            Options = Yaml.Mapping(("image", Rehearsal.ImageOf(step.Version)),
                ("at", Rehearsal.Text(Start + step.From)), ("preparation", Rehearsal.Text(step.Until - step.From))),
        };
        var planned = Rehearsal.AsPlanned(upgrade, Start + step.Until + Loading(order) + Rest.Times(3));
        return
        [
            planned,
            planned.Variant("slow-operators", "If operators take 15 min instead of 5 once the snapshot is ready",
                upgrade.With("operators", Slow("swap-delay", "15m", 0.6)), Rest.Times(4)),
        ];
    }
}
