using FlowSim.Analysis.Report.Html;
using FlowSim.Scenarios.Format;
using FlowSim.Scenarios.Reading;
using FlowSim.Upgrades;

namespace FlowSim.Scenarios.Runbooks;

/// <summary>A spork: all nodes stop, and start again from a new root snapshot.</summary>
/// <remarks>The simulation replaces every database, so it cannot test the nodes' steps. The runbook leaves them to
/// Flow's guide. The usual steps do not fit either: a backup has the old chain, and beacon keys come from the
/// bootstrap files.</remarks>
internal sealed class BySpork() : StrategyRunbook("spork", "the announced time")
{
    public const string Heading = "How to spork?";

    /// <summary>The page "Network Upgrade (Spork) Process" of onflow/docs.</summary>
    public const string GuideUrl = "https://developers.flow.com/protocol/node-ops/node-operation/network-upgrade";

    /// <summary>What shows that a node is on the new chain. HEALTHY does not, as the old chain passes too.</summary>
    public const string SuccessCheck = "The node began with an empty database, and finalizes new blocks";

    /// <summary>The delay that 1 in 1,000 starts exceeds. Sealing may need the slowest operator, and a run that ends
    /// before that start reads as a halt. Slow operators need three times as long.</summary>
    private static SimDuration SlowestStartDelay =>
        new(OperatorSpec.Assumed.SwapDelay.Value(ulong.MaxValue / 1_000 * 999));

    public override IReadOnlyList<string> Assumed =>
    [
        "Assumed: the new root snapshot is ready when the window ends. Mainnet's sporks since November 2023 took 2.5 "
            + "to 19 h.",
        "Assumed: half of the operators start their nodes within 5 min after that.",
    ];

    /// <summary>No node runs during the wait, so it needs no compression.</summary>
    internal override BriefClock ClockFor(RunbookRequest request) => BriefClock.RealTime;

    public override string WithManyExecutionNodes =>
        "Check the version and root snapshot of each before you start the first.";

    public override string Introduce(RunbookRequest request) =>
        $"All nodes stop, and start again with {request.Inventory.Target} on an empty database once the new root "
            + "snapshot is ready.";

    public override IReadOnlyList<RestartWindow> Duties(RunbookRequest request) =>
        WindowForAllRoles(request.Window, request.Window);

    internal override FleetSchedule PlanFor(RunbookRequest request)
    {
        Inventory inventory = request.Inventory;
        bool hasNothingToDo = inventory is { HasNoOlderNodes: true, IsDowngrade: false };
        PlanStep[] steps = hasNothingToDo ? []
            : [new PlanStep(StepKind.Spork, inventory.Nodes, inventory.Target, SimDuration.Zero, request.Window)];
        return new FleetSchedule(inventory, inventory.ReplacedVersion, steps) { IsDowngrade = inventory.IsDowngrade };
    }

    /// <summary>The operators' one task on upgrade day.</summary>
    public override IReadOnlyList<OperatorTask> Day(RunbookRequest request) =>
    [
        .. PlanFor(request).Steps.Select(step => OperatorTask.Of(step, "All nodes",
            $"Follow Flow's guide with {step.Version}, but copy the node's data before you clear it. See '{Heading}'",
            $"Stop {request.Clock.Phrase(step.From)}. The snapshot is expected {request.Clock.Phrase(step.Until)}",
            SuccessCheck)),
    ];

    /// <summary>The runbook's section that refers operators to Flow's guide.</summary>
    /// <remarks>flow-go reads the root snapshot only if its database has no state (initState in cmd/scaffold.go).
    /// </remarks>
    public static SheetPart GuideSection => new(Heading,
        "This runbook covers neither the root snapshot nor the nodes' steps. "
        + $"Operators follow Flow's guide: {GuideUrl}")
    {
        Points =
        [
            ("A spork needs an empty database", "A node that keeps its data ignores the new root snapshot, and "
                + $"resumes the old chain. {NodeScripts.CheckScript} cannot tell the two chains apart."),
        ],
    };

    public override string CallOff(RunbookRequest request) =>
        "If the root snapshot is not ready, and only before any node has started from it. The old chain can resume "
            + "only from its databases, which Flow's guide empties. Have operators copy them first.";

    public override string InsteadOfFaulty(RunbookRequest request) => "Wait for a fixed release.";

    /// <summary>The scenarios to simulate: the spork as planned, and with slow operators.</summary>
    public override IReadOnlyList<RunbookScenario> Rehearsals(RunbookRequest request)
    {
        if (PlanFor(request).Steps is not [var step]) return [];
        UpgradePlan upgrade = new("spork")
        {
            StrategyOptions = Yaml.Mapping(("image", RunbookScenario.ImageNameOf(step.Version)),
                ("at", RunbookScenario.FormatSeconds(StartTime + step.From)),
                ("preparation", RunbookScenario.FormatSeconds(step.Until - step.From))),
        };
        var planned = RunbookScenario.AsPlanned(upgrade, StartTime + step.Until + SlowestStartDelay
            + StateLoadingTime(request) + TimeAfterLastChange);
        return
        [
            planned,
            planned.Variant("slow-operators", "If operators take 15 min instead of 5 once the snapshot is ready",
                upgrade.With("operators", LogNormalDelay("swap-delay", "15m", sigma: 0.6)),
                extraTime: SlowestStartDelay.Times(2)),
        ];
    }
}
