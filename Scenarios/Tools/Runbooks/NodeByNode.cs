using FlowSim.Scenarios.Format;
using FlowSim.Scenarios.Planning;

namespace FlowSim.Scenarios.Runbooks;

/// <summary>A rolling upgrade or downgrade. Execution nodes restart in turns. In an upgrade, each then runs for a while
/// (the soak) before the next one follows (<see cref="RollingPlan"/>). The other roles restart in batches, by the
/// <see cref="RestartRule"/>.</summary>
internal class NodeByNode(string name = "rolling") : StrategyRunbook(name)
{
    /// <summary>Without a soak, time compression counts the window as this many waves.</summary>
    private const int WavesWithoutSoak = 4;

    private static readonly SimDuration SlowDowntime = SimDuration.FromSeconds(600);

    /// <summary>The other roles get this much of the window, even if the execution nodes need less.</summary>
    private static readonly SimDuration MinTimeForOtherRoles = SimDuration.FromSeconds(3_600);

    public static string SlowCondition => $"If a restart takes {Words.Time(SlowDowntime)}";

    public override SimDuration OpenFor(RunbookRequest request) =>
        SimDuration.Max(request.Window, PlanFor(request).End);

    /// <summary>The times of the rolling plan; null unless execution nodes upgrade in turns.</summary>
    internal static RollingTimes? RollingTimesOf(RunbookRequest request)
    {
        if (request.Strategy is not NodeByNode || request.IsRollingDowngrade) return null;
        int executors = NodesToRestart(request).Count(TakesTurn);
        return executors == 0
            ? null : new RollingTimes(request, executors, PlanVerifierStep(request)?.Until ?? SimDuration.Zero);
    }

    internal override FleetSchedule PlanFor(RunbookRequest request)
    {
        Inventory inventory = request.Inventory;
        PlanStep[] orderedSteps = PlanOrderedSteps(request);
        SimDuration periodForOthers = request.Window;
        if (orderedSteps.Length > 0 || request.IsRollingDowngrade)
            periodForOthers =
                SimDuration.Min(periodForOthers, orderedSteps.Select(step => step.Until).Append(MinTimeForOtherRoles)
                    .Max());
        // Collection nodes get a step of their own: they take the longest, and must not stretch the consensus nodes'
        // restarts into a DKG.
        IEnumerable<PlanStep> otherSteps = NodesToRestart(request).Except(orderedSteps.SelectMany(step => step.Nodes))
            .GroupBy(node => node.Role == Role.Collection).OrderByDescending(nodes => nodes.Key)
            .SelectMany(nodes => RestartsInBatches(request, nodes, periodForOthers, RestartTimes.DefaultDowntime));
        var previous = request.IsRollingDowngrade ? inventory.ReplacedVersion : inventory.CommonVersion;
        return new FleetSchedule(inventory, previous, [.. orderedSteps, .. otherSteps])
        {
            IsDowngrade = request.IsRollingDowngrade,
        };
    }

    /// <summary>How the scenarios compress time.</summary>
    private protected BriefClock ClockFor(RunbookRequest request)
    {
        FleetSchedule plan = PlanFor(request);
        bool hasTurnsWithoutSoak = plan.StepWithTurns is { Turns.SoakPlan: null };
        if (hasTurnsWithoutSoak) return BriefClock.RealTime;
        SimDuration interval = plan.StepWithTurns?.Turns!.SoakPlan!.Soak ?? plan.End.Times(1, WavesWithoutSoak);
        return BriefClock.Of(plan.End, interval, new RestartTimes(request));
    }

    /// <remarks>Slow restarts make a run several times as long, so they get one seed.</remarks>
    public override IReadOnlyList<RunbookScenario> Scenarios(RunbookRequest request) =>
    [
        RolloutScenario(request, RestartTimes.DefaultDowntime),
        RolloutScenario(request, SlowDowntime) with { Name = "slow-starts", Condition = SlowCondition },
    ];

    /// <summary>The scenario of the whole schedule, with the given median downtime.</summary>
    private protected RunbookScenario RolloutScenario(RunbookRequest request, SimDuration downtime)
    {
        FleetSchedule plan = CompressPlan(request, downtime);
        UpgradePlan upgrade = new(StrategySetup.Rolling.Name) { Rollouts = plan.Rollouts(StartTime) };
        SimDuration length = StartTime + plan.LengthWith(new RestartTimes(request)) + TimeAfterLastChange;
        return ClockFor(request).WithDowntime(RunbookScenario.AsPlanned(upgrade, length), downtime);
    }

    private FleetSchedule CompressPlan(RunbookRequest request, SimDuration downtime)
    {
        BriefClock clock = ClockFor(request);
        return PlanFor(request).Compressed(clock) with { Downtime = clock.SimulatedDowntime(downtime) };
    }

    private static IEnumerable<NodeSpec> NodesToRestart(RunbookRequest request) => request.IsRollingDowngrade
        ? request.Inventory.Nodes.Where(node => request.Inventory.CurrentVersionOf(node)
            .CompareTo(request.Inventory.Target) != 0)
        : request.Inventory.OlderNodes;

    private static bool TakesTurn(NodeSpec node) => node is { Role: Role.Execution, Weight: > 0 };

    /// <summary>The steps of execution and verification nodes; empty if no execution node restarts.</summary>
    /// <remarks>Where seals wait for verifiers, these keep the trusted version for as long as possible: they upgrade
    /// last, and downgrade at once. Elsewhere they go first, and so test the release before an execution node has it.
    /// </remarks>
    private static PlanStep[] PlanOrderedSteps(RunbookRequest request)
    {
        NodeSpec[] executors = ExecutionTurns.AlternateOperators(NodesToRestart(request).Where(TakesTurn));
        if (request.IsRollingDowngrade)
            executors = [.. executors.OrderByDescending(request.Inventory.CurrentVersionOf)];
        if (executors.Length == 0) return [];
        RollingTimes? times = RollingTimesOf(request);
        ExecutionTurns turns = times?.Turns ?? ExecutionTurns.OfDowngrade(request, executors);
        SimDuration length = turns.TurnLength.Times(turns.SplitIntoTurns(executors).Length);
        PlanStep inTurns = new(StepKind.Restart, executors, request.Inventory.Target, SimDuration.Zero, length)
        {
            Turns = turns,
        };
        if (PlanVerifierStep(request) is not { } verifiers) return [inTurns];
        if (times is null) return [inTurns, verifiers];

        SimDuration end = times.LengthOf(times.Plan);
        return request.RequiresApprovals
            ? [inTurns, verifiers with { From = length, Until = end, AwaitsPrevious = true }]
            :
            [
                verifiers with { Until = end - length, Gate = RolloutGate.Shared },
                inTurns with { From = end - length, Until = end, AwaitsPrevious = true },
            ];
    }

    /// <summary>The verification nodes' step at its shortest; null if none restarts.</summary>
    private static PlanStep? PlanVerifierStep(RunbookRequest request) => RestartsInBatches(request,
        NodesToRestart(request).Where(node => node is { Role: Role.Verification, Weight: > 0 }), SimDuration.Zero,
        RestartTimes.DefaultDowntime).SingleOrDefault();
}

/// <summary>The rest of an HCU once all execution and verification nodes have the new version: access nodes restart.
/// </summary>
internal sealed class AfterHeight() : NodeByNode("hcu")
{
    internal override FleetSchedule PlanFor(RunbookRequest request)
    {
        NodeSpec[] nodes = [.. request.Inventory.OlderNodes.Where(node => node.Role == Role.Access)];
        if (nodes.Length == 0 && !request.Inventory.HasNoOlderNodes)
            throw new ScenarioException($"{request.Inventory.File}: all execution, verification and access nodes run "
                + $"{request.Inventory.Target} or newer, and an HCU restarts no others; upgrade the rest with "
                + "--strategy rolling");
        return new FleetSchedule(request.Inventory,
            Inventory.MostCommon(nodes.Select(request.Inventory.CurrentVersionOf)) ?? request.Inventory.Target,
            [.. RestartsInBatches(request, nodes, request.Window, RestartTimes.DefaultDowntime)]);
    }
}
