using FlowSim.Scenarios.Format;
using FlowSim.Scenarios.Reading;
using static FlowSim.Scenarios.Reading.Yaml;

namespace FlowSim.Scenarios.Runbooks;

/// <summary>The window in which a role's nodes restart, relative to the upgrade's reference time.</summary>
internal sealed record RestartWindow(Role Role, SimDuration From, SimDuration Until);

/// <summary>An operator task on upgrade day.</summary>
/// <param name="When">The time or height, in words.</param>
internal sealed record OperatorTask(string NodesHeading, IReadOnlyList<Role> Roles, string Action, string When,
    string SuccessCheck)
{
    /// <summary>The plan step that this task describes.</summary>
    internal PlanStep? Step { get; init; }

    internal static OperatorTask Of(PlanStep step, string nodes, string action, string when, string successCheck) =>
        new(nodes, step.Roles, action, when, successCheck) { Step = step };
}

/// <summary>
/// An upgrade strategy as <c>flowsim brief</c> plans it: it supplies the restart schedule, the runbook's texts and the
/// scenarios to simulate. The protected members help to build those. To add one, derive a class and list it in
/// <see cref="All"/>.
/// </summary>
/// <param name="name">The strategy's name in scenarios.</param>
/// <param name="moment">The name of the reference time, such as <c>the height</c>, from which all times are measured.
/// </param>
internal abstract class StrategyRunbook(string name, string moment)
{
    /// <summary>When a simulated upgrade starts. The delay leaves time to announce it before operators act.</summary>
    protected static readonly SimDuration StartTime = SimDuration.FromSeconds(60);

    protected static readonly IReadOnlyList<Role> AllRoles = [.. NodesFormat.Roles.Select(role => role.Role)];

    /// <summary>How long a run continues after the last version change.</summary>
    protected static readonly SimDuration TimeAfterLastChange = SimDuration.FromSeconds(300);

    public static IReadOnlyList<StrategyRunbook> All { get; } =
        [new ByHeight(), new ByProtocolVersion(), new NodeByNode(), new BySpork()];

    public string Name => name;

    public string ReferenceTimeName => moment;

    /// <summary>The assumptions that come from neither the node list nor the options.</summary>
    public abstract IReadOnlyList<string> Assumed { get; }

    private protected static string DefaultDowntimeAssumption => "Assumed: the median downtime of a restart is 2 min.";

    /// <summary>Advice that keeps an operator from running two execution nodes on the wrong version.</summary>
    public abstract string WithManyExecutionNodes { get; }

    /// <summary>An introduction to the procedure for first-time operators.</summary>
    public abstract string Introduce(RunbookRequest request);

    /// <summary>Roles whose outdated nodes stop, or reject other nodes' work.</summary>
    public virtual IReadOnlyList<Role> Needed => AllRoles;

    /// <summary>The share of chunks that an outdated verification node does not approve.</summary>
    public virtual double ChunksRefused => 1;

    /// <summary>
    /// Whether nodes upgrade over days, and governance then sets an activation view as their deadline.
    /// </summary>
    public virtual bool HasDeadline => false;

    /// <summary>The simulated time of the upgrade's reference moment, such as the upgrade height.</summary>
    public virtual SimDuration MomentIn(RunbookRequest request) => StartTime;

    /// <summary>
    /// How long after the upgrade's reference time nodes are still being upgraded, so that the runbook applies.
    /// </summary>
    public virtual SimDuration OpenFor(RunbookRequest request) => SimDuration.Zero;

    /// <summary>The restart window of each role that is upgraded.</summary>
    public abstract IReadOnlyList<RestartWindow> Duties(RunbookRequest request);

    /// <summary>The operator tasks on upgrade day.</summary>
    public abstract IReadOnlyList<OperatorTask> Day(RunbookRequest request);

    /// <summary>The deadline and grounds for cancelling, and the consequences for upgraded nodes.</summary>
    public abstract string CallOff(RunbookRequest request);

    /// <summary>What operators install if the new version has a bug.</summary>
    public abstract string InsteadOfFaulty(RunbookRequest request);

    /// <summary>The scenarios to simulate: the upgrade as planned, then variants that each change one thing.</summary>
    public abstract IReadOnlyList<RunbookScenario> Rehearsals(RunbookRequest request);

    /// <summary>
    /// The strategy to follow, given the nodes' current versions. An HCU returns another one if its execution and
    /// verification nodes are already upgraded.
    /// </summary>
    internal virtual StrategyRunbook For(Inventory inventory) => this;

    /// <summary>
    /// Which node starts which version, and when. By default, outdated nodes restart in their role's window.
    /// </summary>
    /// <exception cref="ScenarioException">The strategy cannot bring this fleet to the target.</exception>
    internal virtual FleetSchedule PlanFor(RunbookRequest request)
    {
        Inventory inventory = request.Inventory;
        IEnumerable<PlanStep> steps = Duties(request).Where(window => window.From != window.Until).SelectMany(window =>
            RestartsAtRandomTimes(request, inventory.OlderNodes.Where(node => node.Role == window.Role), window.From,
                window.Until));
        return new FleetSchedule(inventory, inventory.CommonVersion, [.. steps]);
    }

    /// <summary>How the strategy compresses time in its scenarios; null if it cannot, so that a long window is
    /// simulated as a short one (<see cref="RunbookRequest.AsSimulated"/>).</summary>
    internal virtual BriefClock? ClockFor(RunbookRequest request) => null;

    /// <summary>
    /// The plan step in which the given nodes restart with the target version at random times, so that each operator
    /// can limit only how many of its own nodes are offline. Empty if there are no nodes.
    /// </summary>
    private protected static IEnumerable<PlanStep> RestartsAtRandomTimes(
        RunbookRequest request, IEnumerable<NodeSpec> nodes, SimDuration begin, SimDuration end)
    {
        if (nodes.ToArray() is not { Length: > 0 } stepNodes) yield break;
        RestartRule rule = request.RestartRule;
        yield return new PlanStep(StepKind.Restart, stepNodes, request.Inventory.Target, begin, end)
        {
            OperatorLimits =
            [
                .. from ofRole in stepNodes.Where(RestartRule.HasWeight).GroupBy(node => node.Role)
                   let max = rule.MaxTogether(ofRole.Key)
                   from ofOperator in ofRole.GroupBy(node => node.Operator)
                   where ofOperator.Count() > max
                   select new OperatorLimit([.. ofOperator], max),
            ],
        };
    }

    /// <summary>The plan step in which the given nodes restart by the <see cref="RestartRule"/>. It exceeds the period
    /// if its batches need longer. Empty if there are no nodes.</summary>
    private protected static IEnumerable<PlanStep> RestartsInBatches(
        RunbookRequest request, IEnumerable<NodeSpec> nodes, SimDuration period, SimDuration medianDowntime)
    {
        if (nodes.ToArray() is not { Length: > 0 } stepNodes) yield break;
        RestartBatches[] batches = RestartBatches.ByRole(stepNodes, request.RestartRule);
        SimDuration end = batches.Select(role => RollingTimes.CeilingToMinutes(role.LengthWith(medianDowntime)))
            .Aggregate(period, SimDuration.Max);
        yield return new(StepKind.Restart, stepNodes, request.Inventory.Target, SimDuration.Zero, end)
        {
            Batches = batches
        };
    }

    /// <summary>The view or height that the chain reaches by a given time at the target view time.</summary>
    protected static long ViewAt(RunbookRequest request, SimDuration at) =>
        (long)request.ProfileLengths.ViewsIn((long)at.TotalSeconds);

    /// <summary>The change to the target version, with new rules from the given time on.</summary>
    private protected static PlannedChange ChangeOf(RunbookRequest request, SimDuration at, double chunksAffected) =>
        new(request.Inventory.Target.ToString(), ViewAt(request, at), chunksAffected)
        {
            ChangesSystemChunk = request.ChangesSystemChunk,
        };

    /// <summary>The time that a run needs in addition if execution nodes load their state.</summary>
    private protected static SimDuration StateLoadingTime(RunbookRequest request) =>
        request.StateLoadTime is null ? SimDuration.Zero
            : new RestartTimes(request).TimeUntilCaughtUp(RestartTimes.DefaultDowntime);

    /// <summary>A variant of the planned upgrade in which blocks execute slowly.</summary>
    private protected static RunbookScenario SlowBlocksVariant(RunbookScenario planned) =>
        (planned with { Processing = Mapping(("execute-block", "500ms")) }).Variant(
            "slow-blocks", "If a block takes 0.5 s to execute, five times as long as assumed", planned.Upgrade);

    /// <summary>An <c>operators</c> section that gives one delay a log-normal distribution.</summary>
    private protected static YamlMapping LogNormalDelay(string key, string median, double sigma) =>
        Mapping((key, Mapping(("lognormal", Mapping(("median", median), ("sigma", sigma))))));

    protected static string Capitalize(string text) => $"{char.ToUpperInvariant(text[0])}{text[1..]}";

    /// <summary>Gives all roles one common restart window.</summary>
    protected static IReadOnlyList<RestartWindow> WindowForAllRoles(SimDuration from, SimDuration until) =>
        [.. NodesFormat.Roles.Select(role => new RestartWindow(role.Role, from, until))];
}
