using FlowSim.Scenarios.Format;
using FlowSim.Scenarios.Planning;

namespace FlowSim.Scenarios.Runbooks;

/// <summary>How execution nodes take turns in a rolling upgrade or downgrade: in each turn, one restarts and then runs
/// for a while (the soak), after which all compare their results with the seal.</summary>
/// <param name="RestartTime">The time allowed for a node to restart, load its state and catch up.</param>
/// <param name="SoakPlan">The soak and the comparison. Null in a downgrade, where waiting would only prolong the
/// exposure to the faulty version.</param>
internal sealed record ExecutionTurns(SimDuration RestartTime, RollingPlan? SoakPlan)
{
    /// <summary>How many nodes have a turn of their own. The others share the last one.</summary>
    public int SingleNodeTurns { get; init; } = int.MaxValue;

    /// <summary>The length of one turn.</summary>
    public SimDuration TurnLength => RestartTime + (SoakPlan?.Soak ?? SimDuration.Zero);

    /// <summary>The turns of a downgrade. Nodes return one at a time only until sealing can do without the faulty
    /// version. While two still run it, they can cause an execution fork, so the rest then return together.</summary>
    public static ExecutionTurns OfDowngrade(RunbookRequest request, IEnumerable<NodeSpec> returning)
    {
        int trustedNodes = request.Inventory.NodesOf(Role.Execution).Except(returning).Count(RestartRule.HasWeight);
        SimDuration restart =
            RollingTimes.CeilingToMinutes(new RestartTimes(request).TimeUntilCaughtUp(RestartTimes.DefaultDowntime));
        return new ExecutionTurns(restart, SoakPlan: null)
        {
            SingleNodeTurns = Math.Max(0, RestartRule.ReceiptsPerSeal - trustedNodes),
        };
    }

    /// <summary>Orders nodes so that operators alternate. Each operator's platform then meets the release early.
    /// </summary>
    public static NodeSpec[] AlternateOperators(IEnumerable<NodeSpec> nodes) =>
    [
        .. nodes.GroupBy(node => node.Operator).SelectMany(group => group.Index())
            .OrderBy(entry => entry.Index).Select(entry => entry.Item),
    ];

    /// <summary>The nodes of each turn.</summary>
    public NodeSpec[][] SplitIntoTurns(IEnumerable<NodeSpec> nodes) =>
        [.. nodes.Index().GroupBy(entry => Math.Min(entry.Index, SingleNodeTurns), entry => entry.Item)
            .Select(turn => turn.ToArray())];

    public ExecutionTurns Compressed(BriefClock clock) => this with
    {
        RestartTime = clock.ToSimulated(RestartTime),
        SoakPlan = SoakPlan is null ? null : new RollingPlan(clock.ToSimulated(SoakPlan.Soak)),
    };

    /// <summary>One rollout per turn, each of which begins once the one before has passed.</summary>
    public IEnumerable<PlannedRollout> Rollouts(string image, PlanStep step, SimDuration from)
    {
        foreach ((int turn, NodeSpec[] members) in SplitIntoTurns(step.Nodes).Index())
        {
            PlannedRollout rollout = new(image, UpgradePlan.SelectorOfNames(members.Select(node => node.Name)),
                from, SimDuration.Zero)
            {
                AwaitsPrevious = turn > 0 || step.AwaitsPrevious,
                Waves = [new Upgrades.Wave.Rest(SimDuration.Zero)],
                WaitsForCatchUp = true,
            };
            yield return SoakPlan?.ApplyTo(rollout) ?? rollout;
        }
    }
}
