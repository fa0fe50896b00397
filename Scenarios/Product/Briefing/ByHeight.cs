using FlowSim.Scenarios.Format;
using FlowSim.Scenarios.Planning;
using FlowSim.Upgrades;

namespace FlowSim.Scenarios.Briefing;

/// <summary>A height-coordinated update: execution nodes stop at a height and go on with the new version.</summary>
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

    public override IReadOnlyList<string> Assumed =>
    [
        "Assumed: a script starts a stopped execution node again with the new version, and a ledger service keeps its "
            + "state. So it was at mainnet's four updates since February 2026: execution was away for 8 s each time.",
        "Assumed: the new rules change the result of one chunk in 10,000. A chunk is a part of a block.",
    ];

    public override string WithManyExecutionNodes => "Start none with the new version before the height.";

    public override string Told(BriefOrder order) =>
        "Execution nodes stop by themselves at "
        + (order.Height is { } height ? FormattableString.Invariant($"height {height}") : "a height that is announced")
        + $", and go on with {order.Inventory.To}. Consensus and collection nodes have nothing to do.";

    public override IReadOnlyList<Role> Needed => [Role.Execution, Role.Verification];

    public override double ChunksRefused => Sensitivity;

    public override SimDuration MomentIn(BriefOrder order) => Start + Half(order);

    public override IReadOnlyList<Duty> Duties(BriefOrder order) =>
    [
        new Duty(Role.Execution, SimDuration.Zero, SimDuration.Zero),
        new Duty(Role.Verification, SimDuration.Zero - Half(order), Half(order)),
        new Duty(Role.Access, SimDuration.Zero, Half(order)),
    ];

    public override IReadOnlyList<Chore> Day(BriefOrder order)
    {
        (SemanticVersion old, SemanticVersion to) = (order.Inventory.Usual, order.Inventory.To);
        string height = order.Height is { } known ? FormattableString.Invariant($"height {known}") : "the height";
        string restart = $"Restart with {to}.";
        return
        [
            new Chore("Execution nodes", [Role.Execution],
                $"Keep {old} until the node stops at the height, also if it restarts before. Only then start {to}.",
                $"At {height}{(order.At is null ? "" : $", expected {order.Clock.Text(SimDuration.Zero)}")}",
                $"It executes blocks beyond {height}"),
            new Chore("Verification nodes", [Role.Verification], restart,
                Sentence(order.Clock.Text(SimDuration.Zero - Half(order), Half(order))), "It approves results again"),
            new Chore("Access nodes", [Role.Access], restart,
                Sentence(order.Clock.Text(SimDuration.Zero, Half(order))), "It answers calls about new blocks"),
        ];
    }

    public override string CallOff(BriefOrder order) =>
        $"Until {order.Clock.Time(SimDuration.Zero - Frozen)}, if results are not being sealed or fewer than two "
            + $"execution nodes are ready. Whoever has {order.Inventory.To} then goes back to {order.Inventory.Usual}. "
            + "Later the height cannot be moved.";

    public override string InsteadOfFaulty(BriefOrder order) =>
        $"Wait for a version without the fault: {order.Inventory.Usual} does not go beyond the height.";

    public override IReadOnlyList<Rehearsal> Rehearsals(BriefOrder order)
    {
        SimDuration height = MomentIn(order);
        string image = Rehearsal.ImageOf(order.Inventory.To);
        PlannedChange change = ChangeOf(order, height, Sensitivity);
        Rehearsal planned = Planned(StrategySetup.Hcu, change) with
        {
            Rollouts = Rollouts(order, height),
            Operators = "{ swap-delay: 0s }",
            Length = height + Half(order) + Rest,
        };
        IGrouping<string, NodeSpec> largest = order.Inventory.Of(Role.Execution)
            .GroupBy(node => node.Operator, StringComparer.Ordinal).OrderByDescending(own => own.Count())
            .ThenBy(own => own.Key, StringComparer.Ordinal).First();
        return
        [
            planned with { Choice = "If a script starts execution nodes again" },
            planned with
            {
                // What the pauses booked until 2026-02-13 come to: hcu-backtest in VALIDATION.md.
                Name = "by-hand", Operators = "{ swap-delay: { lognormal: { median: 13m, sigma: 0.6 } } }",
                Length = planned.Length + Rest + Rest + Rest,
                If = "If execution nodes are started by hand and load their state, as until February 2026",
                Choice = "If operators start them by hand and they load their state",
            },
            .. WithoutThoseBehind(order, planned, height),
            planned with
            {
                Name = "slow-blocks", Processing = "{ execute-block: 500ms }",
                If = "If a block takes 0.5 s to execute, five times as long as assumed",
            },
            planned with
            {
                Name = "too-early",
                Mistakes = $"{{ act: swap, of: {Rehearsal.Named(largest)}, at: {Rehearsal.Text(Start)}, "
                    + $"image: {image} }}",
                If = $"If {largest.Key} changes its execution nodes {Words.Time(Half(order))} too early",
            },
            planned with
            {
                // What is never sealed makes each further minute dearer to simulate.
                Length = height + Rest,
                Name = "bug", New = planned.New + ", bugs: [ { name: slip, chance: 0.002, effect: random-result } ]",
                If = "If the new version has a bug, and one chunk in 500 comes out differently on every node",
            },
        ];
    }

    /// <summary>Whoever missed the last change may miss this one. The new rules change many chunks here, so that
    /// minutes show what days do.</summary>
    private IEnumerable<Rehearsal> WithoutThoseBehind(BriefOrder order, Rehearsal planned, SimDuration height)
    {
        NodeSpec[] behind = [.. order.Inventory.LeftBehind.Where(node => node.Role == Role.Verification)];
        if (behind.Length == 0) yield break;
        yield return planned with
        {
            Name = "left-behind",
            New = StrategySetup.Hcu.NewImage(ChangeOf(order, height, 0.01)),
            Rollouts = Rollouts(order, height, behind),
            If = $"If {Words.Nodes(behind)} {(behind.Length == 1 ? "misses" : "miss")} this change too, and the new "
                + "rules change one chunk in 100",
        };
    }

    private static SimDuration Half(BriefOrder order) => new(order.Window.Nanoseconds / 2);
}
