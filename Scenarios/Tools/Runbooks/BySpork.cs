using FlowSim.Scenarios.Format;
using FlowSim.Scenarios.Reading;
using FlowSim.Upgrades;

namespace FlowSim.Scenarios.Runbooks;

/// <summary>A spork: all nodes stop, and start again from a new root snapshot.</summary>
/// <remarks>The simulation replaces every database, so it cannot test the nodes' steps. The runbook leaves them to
/// Flow's guide. The usual steps do not fit either: a backup has the old chain, and beacon keys come from the
/// bootstrap files.</remarks>
internal sealed class BySpork() : StrategyRunbook("spork")
{
    /// <summary>The delay that 1 in 1,000 starts exceeds. Sealing may need the slowest operator, and a run that ends
    /// before that start reads as a halt.</summary>
    private static SimDuration SlowestStartDelay =>
        new(OperatorSpec.Assumed.SwapDelay.Value(ulong.MaxValue / 1_000 * 999));

    internal override FleetSchedule PlanFor(RunbookRequest request)
    {
        Inventory inventory = request.Inventory;
        bool hasNothingToDo = inventory is { HasNoOlderNodes: true, IsDowngrade: false };
        PlanStep[] steps = hasNothingToDo ? []
            : [new PlanStep(StepKind.Spork, inventory.Nodes, inventory.Target, SimDuration.Zero, request.Window)];
        return new FleetSchedule(inventory, inventory.ReplacedVersion, steps) { IsDowngrade = inventory.IsDowngrade };
    }

    public override IReadOnlyList<RunbookScenario> Scenarios(RunbookRequest request)
    {
        if (PlanFor(request).Steps is not [var step]) return [];
        UpgradePlan upgrade = new("spork")
        {
            StrategyOptions = Yaml.Mapping(("image", RunbookScenario.ImageNameOf(step.Version)),
                ("at", RunbookScenario.FormatSeconds(StartTime + step.From)),
                ("preparation", RunbookScenario.FormatSeconds(step.Until - step.From))),
        };
        return [RunbookScenario.AsPlanned(upgrade,
            StartTime + step.Until + SlowestStartDelay + StateLoadingTime(request) + TimeAfterLastChange)];
    }
}
