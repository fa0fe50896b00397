using FlowSim.Scenarios.Format;
using FlowSim.Scenarios.Reading;
using static FlowSim.Scenarios.Reading.Yaml;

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
public sealed record Chore(string Nodes, IReadOnlyList<Role> Roles, string What, string When, string Worked)
{
    /// <summary>The step of the plan that it describes.</summary>
    internal PlanStep? Step { get; init; }

    /// <summary>A step in words.</summary>
    internal static Chore Of(PlanStep step, string nodes, string what, string when, string worked) =>
        new(nodes, step.Roles, what, when, worked) { Step = step };
}

/// <summary>How a network changes its software, as a brief plans it. A new one is a class and its place in the list.
/// </summary>
/// <param name="name">The strategy's name in scenarios.</param>
/// <param name="moment">The moment that everybody's times count from.</param>
public abstract partial class Playbook(string name, string moment)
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

    /// <summary>How operators stage, restore and join without running the wrong version.</summary>
    internal virtual IReadOnlyList<(string Name, string Text)> Precautions(BriefOrder order) => [];

    /// <summary>The playbook that applies to a fleet: another one if this one has nothing left to coordinate.
    /// </summary>
    internal virtual Playbook For(Inventory inventory) => this;

    /// <summary>Which node starts which version, and when. By default outdated nodes restart as their duties say.
    /// </summary>
    /// <exception cref="ScenarioException">The strategy cannot bring this fleet to the target.</exception>
    internal virtual FleetSchedule PlanFor(BriefOrder order) => new(order.Inventory, order.Inventory.Usual,
    [
        .. Duties(order).Where(duty => duty.From != duty.Until).SelectMany(duty =>
            Restarts(order, order.Inventory.Older.Where(node => node.Role == duty.Role), duty.From, duty.Until)),
    ]);

    /// <summary>How many nodes of a role one operator may have offline at a time; null or 0 for no limit.</summary>
    private protected virtual int? MostOffline(Role role, Spares spares) => spares.Of(role);

    /// <summary>The step in which some nodes restart with the target version; none without nodes.</summary>
    private protected IEnumerable<PlanStep> Restarts(
        BriefOrder order, IEnumerable<NodeSpec> nodes, SimDuration begin, SimDuration end)
    {
        if (nodes.ToArray() is not { Length: > 0 } all) yield break;
        Spares spares = new(order.Inventory, order.Clusters);
        yield return new PlanStep(StepKind.Restart, all, order.Inventory.To, begin, end)
        {
            Limits =
            [
                .. from ofRole in all.GroupBy(node => node.Role)
                   let most = MostOffline(ofRole.Key, spares) ?? 0
                   from own in ofRole.GroupBy(node => node.Operator, StringComparer.Ordinal)
                   where most > 0 && own.Count() > most
                   select new BatchLimit([.. own], most),
            ],
        };
    }

    /// <summary>The heading of a step that may have nodes of every role.</summary>
    private protected static string Heading(PlanStep step, Inventory inventory) =>
        step.Nodes.Count == inventory.Nodes.Count ? "All nodes" : "Remaining nodes";

    /// <summary>The view or height that the chain has come to at a time, by its targets.</summary>
    protected static long ViewAt(BriefOrder order, SimDuration at) =>
        (long)order.Lengths.ViewsIn((long)at.TotalSeconds);

    /// <summary>The change to the order's version, with new rules from a time on.</summary>
    private protected static PlannedChange ChangeOf(BriefOrder order, SimDuration at, double chunksAffected) =>
        new(order.Inventory.To.ToString(), ViewAt(order, at), chunksAffected);

    /// <summary>The upgrade as planned, with slow execution.</summary>
    private protected static Rehearsal SlowBlocks(Rehearsal planned) =>
        (planned with { Costs = Mapping(("execute-block", "500ms")) }).Variant(
            "slow-blocks", "If a block takes 0.5 s to execute, five times as long as assumed", planned.Upgrade);

    /// <summary>An <c>operators</c> section with one log-normal time.</summary>
    private protected static YamlMapping Slow(string time, string median, double sigma) =>
        Mapping((time, Mapping(("lognormal", Mapping(("median", median), ("sigma", sigma))))));

    /// <summary>Words that begin a cell.</summary>
    protected static string Sentence(string text) => $"{char.ToUpperInvariant(text[0])}{text[1..]}";

    /// <summary>All roles at the same time.</summary>
    protected static IReadOnlyList<Duty> Everybody(SimDuration from, SimDuration until) =>
        [.. NodesFormat.Roles.Select(role => new Duty(role.Role, from, until))];
}
