using FlowSim.Scenarios.Format;
using FlowSim.Scenarios.Planning;
using FlowSim.Scenarios.Reading;
using FlowSim.Upgrades;
using static FlowSim.Scenarios.Reading.Yaml;

namespace FlowSim.Scenarios.Briefing;

/// <summary>A height-coordinated upgrade (HCU): execution nodes stop at a height and resume with the new version.
/// </summary>
/// <remarks>Verification nodes are changed by hand, as in flow-go: half of them before the height, so that on either
/// side of it few chunks find no verifier with the right software.</remarks>
public sealed class ByHeight() : Playbook("hcu", "the height")
{
    /// <summary>The share of chunks that the new rules change.</summary>
    /// <remarks>ASSUMPTION: it depends on the release. Were it ten times as much, every fourth of mainnet's updates
    /// would have left a chunk that nobody seals; two of 30 had to be untangled by hand.</remarks>
    public const double Sensitivity = 0.0001;

    /// <summary>The contract's usual freeze period of 1,000 blocks, with the time to have a transaction executed.
    /// </summary>
    private static readonly SimDuration Frozen = SimDuration.FromSeconds(900);

    /// <summary>When the first revert is in a simulation.</summary>
    private static readonly SimDuration Now = SimDuration.FromSeconds(10);

    /// <summary>From one batch of reverts to the next.</summary>
    private static readonly SimDuration Slot = SimDuration.FromSeconds(300);

    public override IReadOnlyList<string> Assumed =>
    [
        "Assumed: a script restarts a stopped execution node with the new version, and a ledger service keeps its "
            + "state. Mainnet's four HCUs since February 2026 worked this way, and paused execution for 8 s each.",
        "Assumed: the new rules change the result of 1 chunk in 10,000.",
    ];

    public override string WithManyExecutionNodes => "Start none of them with the new version before the height.";

    public override string Told(BriefOrder order) =>
        "Execution nodes stop automatically at "
        + (order.Height is { } height ? FormattableString.Invariant($"height {height}") : "the announced height")
        + $", and resume with {order.Inventory.To}. Consensus and collection nodes need no action.";

    public override IReadOnlyList<Role> Needed => [Role.Execution, Role.Verification];

    public override double ChunksRefused => Sensitivity;

    public override SimDuration MomentIn(BriefOrder order) =>
        SimDuration.Max(Start + Half(order), Now - PlanFor(order).Steps[0].From);

    public override IReadOnlyList<Duty> Duties(BriefOrder order) =>
    [
        new Duty(Role.Execution, SimDuration.Zero, SimDuration.Zero),
        new Duty(Role.Verification, SimDuration.Zero - Half(order), Half(order)),
        new Duty(Role.Access, SimDuration.Zero, Half(order)),
    ];

    internal override Playbook For(Inventory inventory) =>
        PreviousOf(inventory, Role.Execution, Role.Verification) is null && !inventory.IsDowngrade
            ? new AfterHeight()
            : this;

    /// <remarks>Nothing stops an execution node that is too new for a block, so each of those reverts first. Two stay
    /// online meanwhile where possible, as a seal needs two receipts.</remarks>
    internal override FleetSchedule PlanFor(BriefOrder order)
    {
        Inventory inventory = order.Inventory;
        if (inventory.IsDowngrade && PreviousOf(inventory, Role.Execution) is null)
            throw new ScenarioException($"{inventory.File}: {inventory.To} is a downgrade from {inventory.Replaced}, "
                + "and a version boundary stops only nodes that are too old; use --strategy rolling or spork");
        SemanticVersion previous = PreviousOf(inventory, Role.Execution, Role.Verification) ?? inventory.Usual;
        NodeSpec[] executors = [.. inventory.Of(Role.Execution)];
        NodeSpec[][] batches = [.. executors.Except(inventory.Older)
            .Chunk(Math.Max(1, executors.Count(node => node.Weight > 0) - 2))];
        SimDuration first = SimDuration.Zero - Half(order) - Slot.Times(batches.Length, 1);
        return new FleetSchedule(inventory, previous,
        [
            .. batches.Select((batch, i) =>
                new PlanStep(StepKind.Revert, batch, previous, first + Slot.Times(i, 1), first + Slot.Times(i, 1))),
            new PlanStep(StepKind.AtHeight, executors, inventory.To, SimDuration.Zero, SimDuration.Zero),
            .. base.PlanFor(order).Steps,
        ])
        {
            Boundary = BoundaryOf(inventory, previous),
        };
    }

    /// <summary>The most common outdated version in the first of some roles that has one. Other roles skip HCUs, so
    /// their versions may be too old to execute today's blocks.</summary>
    private static SemanticVersion? PreviousOf(Inventory inventory, params Role[] roles) => roles
        .Select(role => Inventory.MostCommon(inventory.Older.Intersect(inventory.Of(role)).Select(inventory.Current)))
        .FirstOrDefault(version => version is not null);

    /// <summary>A minimum version that stops every execution node's old build and admits its new one, flavour
    /// included. Access nodes compare their version with it too, so it admits theirs if it can.</summary>
    private static SemanticVersion BoundaryOf(Inventory inventory, SemanticVersion previous)
    {
        NodeSpec[] executors = [.. inventory.Of(Role.Execution)];
        SemanticVersion newestOld = executors.SelectMany(IEnumerable<SemanticVersion> (node) =>
        {
            SemanticVersion before = inventory.Current(node) is var own && own.CompareTo(inventory.To) < 0
                ? own
                : previous;
            return [before, NodeImage.Reported(before, inventory.FlavourOf(node))];
        }).Max()!;
        SemanticVersion needed = OldestNew(executors), wide = OldestNew([.. executors, .. inventory.Of(Role.Access)]);
        return wide.CompareTo(newestOld) > 0 ? wide
            : needed.CompareTo(newestOld) > 0 ? needed
            : throw new ScenarioException($"{inventory.File}: no version boundary stops {newestOld} and admits "
                + $"{needed}, because flow-go compares a build suffix as a pre-release; upgrade to a higher patch "
                + "version");

        SemanticVersion OldestNew(NodeSpec[] nodes) => nodes
            .Select(node => NodeImage.Reported(inventory.To, inventory.FlavourOf(node))).Prepend(inventory.To).Min()!;
    }

    public override IReadOnlyList<Chore> Day(BriefOrder order)
    {
        IReadOnlyList<PlanStep> steps = PlanFor(order).Steps;
        string height = order.Height is { } known ? FormattableString.Invariant($"height {known}") : "the height";
        string old = steps[0].Kind == StepKind.Revert ? "the old version" : "the current version";
        return [.. steps.Select((step, i) => (step.Kind, step.Roles[0]) switch
        {
            (StepKind.Revert, _) => Chore.Of(step,
                "Execution nodes to revert"
                    + (steps[1].Kind == StepKind.Revert ? FormattableString.Invariant($", batch {i + 1}") : ""),
                $"Restart with {step.Version}.",
                (i == 0 ? "Now" : $"{Words.Time(Slot)} after the previous batch")
                    + $", at the latest {order.Clock.Text(step.From)}", "The node executes new blocks"),
            (StepKind.AtHeight, _) => Chore.Of(step, "Execution nodes",
                $"Keep {old}, also across restarts, until the node stops at the height. Then start {step.Version}.",
                $"At {height}{(order.At is null ? "" : $", expected {order.Clock.Text(step.From)}")}",
                $"The node executes blocks beyond {height}"),
            (_, var role) => Chore.Of(step, $"{Sentence(NodesFormat.NameOf(role))} nodes",
                $"Restart with {step.Version}.", Sentence(order.Clock.Text(step.From, step.Until)),
                role == Role.Access ? "The node serves new blocks" : "The node sends result approvals"),
        })];
    }

    /// <remarks>A version boundary stops only nodes that are too old, so nothing else prevents these mistakes.
    /// </remarks>
    internal override IReadOnlyList<(string Name, string Text)> Precautions(BriefOrder order)
    {
        (SemanticVersion old, SemanticVersion target) = (PlanFor(order).Previous, order.Inventory.To);
        return
        [
            ("Do not stage", $"Download {target}, but make sure that a crash or reboot does not start it before the "
                + "time in the table."),
            ("To restore an execution node", $"Never start {target} on a backup from before the height, even days "
                + $"later: the node would execute old blocks with the new rules. Start {old}, wait until it stops at "
                + $"the height, and then start {target}. Take a new backup once the height is sealed."),
            ("To join, or to restore a verification node", "Wait until the height is sealed. Then start "
                + $"{target} from a root snapshot or backup that was taken after that."),
        ];
    }

    public override string CallOff(BriefOrder order) =>
        $"Until {order.Clock.Time(SimDuration.Zero - Frozen)}, if sealing has stalled or fewer than two execution "
            + $"nodes are ready. Upgraded nodes then return to {PlanFor(order).Previous}. After that the boundary is "
            + "frozen.";

    public override string InsteadOfFaulty(BriefOrder order) =>
        $"Wait for a fixed release: {PlanFor(order).Previous} cannot execute beyond the height.";

    public override IReadOnlyList<Rehearsal> Rehearsals(BriefOrder order)
    {
        FleetSchedule plan = PlanFor(order);
        SimDuration height = MomentIn(order);
        PlannedChange change = ChangeOf(order, height, Sensitivity) with { Version = plan.Boundary!.ToString() };
        UpgradePlan upgrade = StrategySetup.Hcu.PlanFor(change).With("operators", Mapping(("swap-delay", "0s"))) with
        {
            // A brief is for today's flow-go, which lacks the strategy's options.
            Options = Mapping(),
            Rollouts = plan.Rollouts(height),
            // A node ignores a release that is older than the last rollout that it followed.
            ReleaseAt = plan.Nodes(StepKind.Revert).Any() ? height - Half(order) : SimDuration.Zero,
        };
        var planned = Rehearsal.AsPlanned(upgrade, height + Half(order) + plan.Overrun + Rest);
        IGrouping<string, NodeSpec> largest = order.Inventory.Of(Role.Execution)
            .GroupBy(node => node.Operator, StringComparer.Ordinal).OrderByDescending(own => own.Count())
            .ThenBy(own => own.Key, StringComparer.Ordinal).First();
        return
        [
            planned with { Choice = "If a script restarts the execution nodes" },
            // What the pauses booked until 2026-02-13 come to: hcu-backtest in VALIDATION.md.
            (planned with { Choice = "If they are restarted manually and load their state" }).Variant("by-hand",
                "If execution nodes are restarted manually and load their state, as until February 2026",
                upgrade.With("operators", Slow("swap-delay", "13m", 0.6)), Rest.Times(3)),
            .. WithoutThoseBehind(order, planned, height),
            SlowBlocks(planned),
            planned.Variant("too-early",
                $"If {largest.Key} upgrades its execution nodes {Words.Time(Half(order))} too early",
                upgrade.With("mistakes", List(Mapping(("act", "swap"),
                    ("of", UpgradePlan.Named(largest.Select(node => node.Name))),
                    ("at", Rehearsal.Text(height - Half(order))), ("image", Rehearsal.ImageOf(order.Inventory.To)))))),
            // What is never sealed makes each further minute dearer to simulate.
            (planned with { Length = height + Rest }).Variant("bug",
                $"If {order.Inventory.To} has a bug, and executes 1 chunk in 500 non-deterministically",
                upgrade.WithBug("slip", 0.002, ("effect", "random-result"))),
        ];
    }

    /// <summary>Whoever missed the last change may miss this one. The new rules change many chunks here, so that
    /// minutes show what days do.</summary>
    private IEnumerable<Rehearsal> WithoutThoseBehind(BriefOrder order, Rehearsal planned, SimDuration height)
    {
        NodeSpec[] behind = [.. order.Inventory.LeftBehind.Where(node => node.Role == Role.Verification)];
        if (behind.Length == 0) yield break;
        YamlMapping rules = ChangeOf(order, height, 0.01).Rules();
        yield return planned.Variant("left-behind",
            $"If {Words.Nodes(behind)} {(behind.Length == 1 ? "misses" : "miss")} this upgrade too, and the new "
                + "rules change 1 chunk in 100",
            planned.Upgrade with { New = rules, Rollouts = PlanFor(order).Rollouts(height, behind) });
    }

    private static SimDuration Half(BriefOrder order) => new(order.Window.Nanoseconds / 2);
}
