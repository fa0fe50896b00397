using FlowSim.Scenarios.Format;

namespace FlowSim.Scenarios.Briefing;

/// <summary>When the operators of a role restart their nodes, from the moment that everybody's times count from.
/// </summary>
public sealed record Duty(Role Role, SimDuration From, SimDuration Until);

/// <summary>What the operators of some nodes do on the day.</summary>
/// <param name="Nodes">Which nodes, as a heading.</param>
/// <param name="Roles">The roles of these nodes.</param>
/// <param name="What">What they do.</param>
/// <param name="When">At what time or height.</param>
/// <param name="Worked">What they see when it worked.</param>
public sealed record Chore(string Nodes, IReadOnlyList<Role> Roles, string What, string When, string Worked);

/// <summary>How a network changes its software, as a brief plans it. A new one is a class and its place in the list.
/// </summary>
/// <param name="name">The strategy's name in scenarios.</param>
/// <param name="moment">The moment that everybody's times count from.</param>
public abstract class Playbook(string name, string moment)
{
    /// <summary>Leaves time to announce the change before anybody acts.</summary>
    protected static readonly SimDuration Start = SimDuration.FromSeconds(60);

    protected static readonly IReadOnlyList<Role> AllRoles = [.. NodesFormat.Roles.Select(role => role.Role)];

    /// <summary>What is watched after the last change.</summary>
    protected static readonly SimDuration Rest = SimDuration.FromSeconds(300);

    /// <summary>All of them.</summary>
    public static IReadOnlyList<Playbook> All { get; } =
        [new ByHeight(), new ByProtocolVersion(), new NodeByNode(), new BySpork()];

    public string Name => name;

    public string Moment => moment;

    /// <summary>What a reader has to know that no node list and no option says.</summary>
    public abstract IReadOnlyList<string> Assumed { get; }

    /// <summary>How somebody with several execution nodes keeps two from running the wrong version.</summary>
    public abstract string WithManyExecutionNodes { get; }

    /// <summary>How it goes, for somebody who has never seen one.</summary>
    public abstract string Told(BriefOrder order);

    /// <summary>Roles whose nodes stop, or refuse others' work, if they are late with the new version.</summary>
    public virtual IReadOnlyList<Role> Needed => AllRoles;

    /// <summary>The share of chunks that a late verification node does not approve.</summary>
    public virtual double ChunksRefused => 1;

    /// <summary>Whether nodes change over days, until governance sets the moment from which on all must have.</summary>
    public virtual bool HasDeadline => false;

    /// <summary>When the moment is that times count from, in a simulation.</summary>
    public virtual SimDuration MomentIn(BriefOrder order) => Start;

    /// <summary>How long after that moment a page is still of use: as long as nodes are left to change.</summary>
    public virtual SimDuration OpenFor(BriefOrder order) => SimDuration.Zero;

    /// <summary>Which roles change their nodes, and when.</summary>
    public abstract IReadOnlyList<Duty> Duties(BriefOrder order);

    /// <summary>Who does what on the day.</summary>
    public abstract IReadOnlyList<Chore> Day(BriefOrder order);

    /// <summary>Until when it can be called off, over what, and what that means for who has changed already.</summary>
    public abstract string CallOff(BriefOrder order);

    /// <summary>What everybody installs if the new version has a fault.</summary>
    public abstract string InsteadOfFaulty(BriefOrder order);

    /// <summary>Whether the old version does for all blocks, so that nodes can simply go back to it.</summary>
    public virtual bool IsOldSound => false;

    /// <summary>The upgrade as planned, and then with one thing otherwise at a time.</summary>
    public abstract IReadOnlyList<Rehearsal> Rehearsals(BriefOrder order);

    /// <summary>The view or height that the chain has come to at a time, by its targets.</summary>
    protected static long ViewAt(BriefOrder order, SimDuration at) =>
        (long)order.Lengths.ViewsIn((long)at.TotalSeconds);

    /// <summary>The change to the order's version, with new rules from a time on.</summary>
    private protected static PlannedChange ChangeOf(BriefOrder order, SimDuration at, double chunksAffected) =>
        new(order.Inventory.To.ToString(), ViewAt(order, at), chunksAffected);

    /// <summary>The upgrade as planned, without its rollouts and length.</summary>
    /// <remarks>A brief is for today's flow-go, so it leaves out the strategy's options.</remarks>
    private protected static Rehearsal Planned(StrategySetup setup, PlannedChange change) => new("as-planned", "")
    {
        Governance = setup.Governance(change),
        Old = setup.OldSupport,
        New = setup.NewImage(change),
        Strategy = $"name: {setup.Name}",
        Length = SimDuration.Zero,
    };

    /// <summary>Words that begin a cell.</summary>
    protected static string Sentence(string text) => $"{char.ToUpperInvariant(text[0])}{text[1..]}";

    /// <summary>All roles at the same time.</summary>
    protected static IReadOnlyList<Duty> Everybody(SimDuration from, SimDuration until) =>
        [.. NodesFormat.Roles.Select(role => new Duty(role.Role, from, until))];

    /// <summary>A rollout for each role that restarts nodes at a time of its own.</summary>
    /// <param name="order">The order.</param>
    /// <param name="moment">When the moment is that their times count from.</param>
    /// <param name="without">Nodes that are never changed.</param>
    protected IReadOnlyList<string> Rollouts(BriefOrder order, SimDuration moment, params NodeSpec[] without) =>
    [
        .. from duty in Duties(order)
           where duty.From != duty.Until
           let nodes = order.Inventory.Of(duty.Role).Except(without).ToArray()
           where nodes.Except(order.Inventory.On(order.Inventory.To)).Any()
           let of = nodes.Length == order.Inventory.Of(duty.Role).Count()
               ? $"{{ role: {NodesFormat.NameOf(duty.Role)} }}"
               : Rehearsal.Named(nodes)
           select $"{{ image: {Rehearsal.ImageOf(order.Inventory.To)}, of: {of}, "
               + $"from: {Rehearsal.Text(moment + duty.From)}, window: {Rehearsal.Text(duty.Until - duty.From)} }}",
    ];
}

/// <summary>A rolling upgrade: the new version does the same as the old, and everybody changes as it suits.</summary>
internal sealed class NodeByNode() : Playbook("rolling", "the start")
{
    public override IReadOnlyList<string> Assumed =>
        ["Assumed: a node is off for 2 min in the median when it restarts."];

    public override string WithManyExecutionNodes => "Change one, look at it, and then the next.";

    public override string Told(BriefOrder order) =>
        $"{order.Inventory.To} does the same as what runs today, so that each operator changes when it suits.";

    public override IReadOnlyList<Duty> Duties(BriefOrder order) => Everybody(SimDuration.Zero, order.Window);

    public override SimDuration OpenFor(BriefOrder order) => order.Window;

    public override bool IsOldSound => true;

    public override IReadOnlyList<Role> Needed => [];

    public override IReadOnlyList<Chore> Day(BriefOrder order) =>
    [
        new Chore("All nodes", AllRoles, $"Restart with {order.Inventory.To}, one after the other.",
            Sentence(order.Clock.Text(SimDuration.Zero, order.Window)), "It follows new blocks"),
    ];

    public override string CallOff(BriefOrder order) =>
        $"At any time, if a changed node ends by itself or results are no longer sealed. Whoever has "
            + $"{order.Inventory.To} then goes back to {order.Inventory.Usual}.";

    public override string InsteadOfFaulty(BriefOrder order) => $"Install {order.Inventory.Usual} again.";

    public override IReadOnlyList<Rehearsal> Rehearsals(BriefOrder order)
    {
        Rehearsal planned = new("as-planned", "")
        {
            Strategy = "name: rolling",
            Rollouts = Rollouts(order, Start),
            Length = Start + order.Window + Rest,
        };
        return
        [
            planned,
            planned with
            {
                Name = "bug", New = ", bugs: [ { name: slip, chance: 0.002 } ]",
                If = "If the new version does not do the same after all, on one chunk in 500",
            },
            planned with
            {
                Name = "slow-starts", Operators = "{ downtime: { lognormal: { median: 10m, sigma: 0.5 } } }",
                Length = planned.Length + Rest + Rest + Rest,
                If = "If a restart takes 10 min in place of 2",
            },
        ];
    }
}

/// <summary>A new version of the protocol state: an image with both rules is rolled out, canaries first, and from a
/// view on the new rules hold.</summary>
internal sealed class ByProtocolVersion() : Playbook("protocol-version", "the start")
{
    /// <summary>How long the first nodes run alone.</summary>
    private static readonly SimDuration Soak = SimDuration.FromSeconds(300);

    /// <summary>Beyond flow-go's safety threshold of 1,000 views, with the time until the event is sealed.</summary>
    private static readonly SimDuration Soonest = SimDuration.FromSeconds(900);

    /// <summary>For the last restarts, or to have the switch postponed.</summary>
    private static readonly SimDuration Spare = SimDuration.FromSeconds(240);

    public override IReadOnlyList<string> Assumed =>
    [
        "Assumed: the new rules change the result of one chunk in 10,000. A chunk is a part of a block.",
    ];

    public override string WithManyExecutionNodes => "Change one, look at it, and then the next.";

    public override string Told(BriefOrder order) =>
        $"Every node gets {order.Inventory.To}, which knows the old rules and the new. One node of each role goes "
            + "first. When enough have it, governance sets the view from which on the new rules hold. Not possible "
            + "with today's flow-go: its execution nodes do not follow the protocol version yet.";

    public override bool HasDeadline => true;

    public override SimDuration OpenFor(BriefOrder order) => Duties(order)[0].Until;

    /// <summary>How long the first nodes have, and then run alone: a day each where there are many.</summary>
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

    public override IReadOnlyList<Chore> Day(BriefOrder order)
    {
        Clock clock = order.Clock;
        Duty all = Duties(order)[0];
        return
        [
            new Chore("All nodes", AllRoles,
                $"Restart with {order.Inventory.To}. One node of each role goes first: agree whose. If one of them "
                    + "ends by itself, everybody else waits.",
                $"The first {clock.Text(SimDuration.Zero, First(order).Change)}, all others "
                    + clock.Text(all.From, all.Until),
                $"It follows new blocks, also after the switch {clock.Text(Switch(order) - Start)}"),
        ];
    }

    public override string CallOff(BriefOrder order) =>
        $"Until {order.Clock.Time(Switch(order) - Start - Spare)}, if one of the first nodes has failed or many nodes "
            + "are not changed: have the switch postponed. Later it comes, and a node with "
            + $"{order.Inventory.Usual} stops there.";

    public override string InsteadOfFaulty(BriefOrder order) =>
        $"Install {order.Inventory.Usual} again, and have the switch postponed.";

    public override IReadOnlyList<Rehearsal> Rehearsals(BriefOrder order)
    {
        string rollout = $"{{ image: {Rehearsal.ImageOf(order.Inventory.To)}, from: {Rehearsal.Text(Start)}, "
            + $"window: {Rehearsal.Text(order.Window)}, "
            + $"waves: [ {{ canaries: 1, soak: {Rehearsal.Text(Soak)} }}, {{ rest: true }} ], gate: true";
        PlannedChange change = ChangeOf(order, Switch(order), ByHeight.Sensitivity);
        Rehearsal planned = Planned(StrategySetup.ProtocolVersion, change) with
        {
            Rollouts = [rollout + " }"],
            Length = Switch(order) + Rest,
        };
        return
        [
            planned,
            planned with
            {
                Name = "bug", New = planned.New + ", bugs: [ { name: slip, chance: 0.002, protocol-version: 2 } ]",
                If = "If the new version has a bug, and executes one chunk in 500 wrongly under the old rules",
            },
            planned with
            {
                Name = "forgotten", Rollouts = [rollout + ", never: 10% }"],
                If = "If one node in ten is never changed",
            },
            .. WithThoseChanged(order, planned),
            planned with
            {
                Name = "slow-blocks", Processing = "{ execute-block: 500ms }",
                If = "If a block takes 0.5 s to execute, five times as long as assumed",
            },
        ];
    }

    /// <summary>The switch with the nodes as they are, where some have changed already.</summary>
    private static IEnumerable<Rehearsal> WithThoseChanged(BriefOrder order, Rehearsal planned)
    {
        if (order.Inventory.On(order.Inventory.To).Any())
            yield return planned with
            {
                Name = "today",
                Rollouts = [],
                If = "If governance sets the view today, and nobody changes before it",
            };
    }

    /// <summary>When the new rules hold, from the start of the run.</summary>
    private SimDuration Switch(BriefOrder order) =>
        SimDuration.Max(Start + Duties(order)[0].Until + Spare, Soonest);
}

/// <summary>A spork: everybody stops, and begins anew from one root.</summary>
internal sealed class BySpork() : Playbook("spork", "the stop")
{
    public override IReadOnlyList<string> Assumed =>
    [
        "Assumed: the new root is ready when the window ends. Mainnet's sporks since November 2023 took 2.5 to 19 h.",
        "Assumed: half of the operators start their nodes within 5 min after that.",
    ];

    public override string WithManyExecutionNodes => "Compare version and root of all before you start the first.";

    public override string Told(BriefOrder order) =>
        $"All nodes stop, and begin anew with {order.Inventory.To} as soon as the new root is ready.";

    public override IReadOnlyList<Duty> Duties(BriefOrder order) => Everybody(order.Window, order.Window);

    public override IReadOnlyList<Chore> Day(BriefOrder order) =>
    [
        new Chore("All nodes", AllRoles,
            $"Stop. Begin anew with {order.Inventory.To} and the new root, but only once that root is announced.",
            $"Stop {order.Clock.Text(SimDuration.Zero)}. The root is planned {order.Clock.Text(order.Window)}",
            "New blocks become final"),
    ];

    public override string CallOff(BriefOrder order) =>
        "Before anybody has begun with the new root, if it is not ready. Everybody then starts "
            + $"{order.Inventory.Usual} again as it was.";

    public override string InsteadOfFaulty(BriefOrder order) => "Wait for a version without the fault.";

    public override IReadOnlyList<Rehearsal> Rehearsals(BriefOrder order)
    {
        Rehearsal planned = new("as-planned", "")
        {
            Strategy = $"name: spork, image: {Rehearsal.ImageOf(order.Inventory.To)}, at: {Rehearsal.Text(Start)}, "
                + $"preparation: {Rehearsal.Text(order.Window)}",
            Length = Start + order.Window + Rest + Rest + Rest,
        };
        return
        [
            planned,
            planned with
            {
                Name = "slow-operators", Operators = "{ swap-delay: { lognormal: { median: 15m, sigma: 0.6 } } }",
                Length = planned.Length + Rest + Rest + Rest + Rest,
                If = "If operators take 15 min in place of 5 once the root is ready",
            },
        ];
    }
}
