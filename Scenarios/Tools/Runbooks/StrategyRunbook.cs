using FlowSim.Scenarios.Format;

namespace FlowSim.Scenarios.Runbooks;

/// <summary>An upgrade strategy as <c>flowsim brief</c> plans it for a node list: it supplies the restart schedule, and
/// the scenario that simulates it. To add one, derive a class and list it in <see cref="All"/>.</summary>
/// <param name="name">The strategy's name in scenarios.</param>
internal abstract class StrategyRunbook(string name)
{
    /// <summary>When a simulated upgrade starts. The delay leaves time to announce it before operators act.</summary>
    protected static readonly SimDuration StartTime = SimDuration.FromSeconds(60);

    /// <summary>How long a run continues after the last version change.</summary>
    protected static readonly SimDuration TimeAfterLastChange = SimDuration.FromSeconds(300);

    public static IReadOnlyList<StrategyRunbook> All { get; } =
        [new ByHeight(), new ByProtocolVersion(), new NodeByNode(), new BySpork()];

    public string Name => name;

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

    /// <summary>The scenarios to simulate: the upgrade as planned, and then any variant of its schedule.</summary>
    public abstract IReadOnlyList<RunbookScenario> Scenarios(RunbookRequest request);

    /// <summary>
    /// The strategy to follow, given the nodes' current versions. An HCU returns another one if its execution and
    /// verification nodes are already upgraded.
    /// </summary>
    internal virtual StrategyRunbook For(Inventory inventory) => this;

    /// <summary>Which node starts which version, and when.</summary>
    /// <exception cref="ScenarioException">The strategy cannot bring this fleet to the target.</exception>
    internal abstract FleetSchedule PlanFor(RunbookRequest request);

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
}
