using FlowSim.Scenarios.Format;
using FlowSim.Scenarios.Planning;

namespace FlowSim.Scenarios.Runbooks;

/// <summary>A rolling upgrade or downgrade. Execution nodes restart in turns. In an upgrade, each then runs for a while
/// (the soak) before the next one follows (<see cref="RollingPlan"/>). The other roles restart in batches, by the
/// <see cref="RestartRule"/>.</summary>
/// <remarks><see cref="PlanFor"/> gives the schedule, <see cref="Day"/> the operators' tasks, and
/// <see cref="Rehearsals"/> the scenarios that simulate it. The other overrides are texts for the runbook.</remarks>
internal class NodeByNode(string name = "rolling") : StrategyRunbook(name, "the start")
{
    /// <summary>The name of the scenario in which a bug changes the state.</summary>
    public const string BugScenario = "bug";

    /// <summary>The share of chunks that a simulated bug affects, unless a soak is meant to find another.</summary>
    public const double DefaultBugShare = 0.002;

    /// <summary>Without a soak, time compression counts the window as this many waves.</summary>
    private const int WavesWithoutSoak = 4;

    private static readonly SimDuration SlowDowntime = SimDuration.FromSeconds(600);

    /// <summary>The other roles get this much of the window, even if the execution nodes need less.</summary>
    private static readonly SimDuration MinTimeForOtherRoles = SimDuration.FromSeconds(3_600);

    public override IReadOnlyList<string> Assumed => [DefaultDowntimeAssumption];

    public override string WithManyExecutionNodes => "Restart each only in its turn.";

    public override string Introduce(RunbookRequest request)
    {
        FleetSchedule plan = PlanFor(request);
        if (plan.IsDowngrade)
            return $"This runbook assumes that {plan.AbandonedVersions} is faulty. First compare each execution node's "
                + $"result with the seal, because reinstalling {request.Inventory.Target} repairs no diverged node.";
        string requirement = Release(request);
        if (plan.StepWithTurns?.Turns!.SoakPlan is not { } soakPlan)
            return $"{requirement} No execution node has to restart. Begin only once each has had its soak, and "
                + $"{NodeScripts.HealthyCondition} on it.";
        return $"{requirement} Execution nodes upgrade one at a time. Each catches up and runs for "
            + $"{RollingText.FormatDuration(soakPlan.Soak)} (the soak). The next node follows only if every node's own "
            + "result then matches the seal.";
    }

    public override IReadOnlyList<RestartWindow> Duties(RunbookRequest request)
    {
        IReadOnlyList<PlanStep> steps = PlanFor(request).Steps;
        return [.. WindowForAllRoles(SimDuration.Zero, request.Window).Select(window =>
            steps.FirstOrDefault(step => step.Roles.Contains(window.Role)) is { } planStep
                ? new RestartWindow(window.Role, planStep.From, planStep.Until)
                : window)];
    }

    public override SimDuration OpenFor(RunbookRequest request) =>
        SimDuration.Max(request.Window, PlanFor(request).End);

    public override IReadOnlyList<Role> Needed => [];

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
        PlanStep[] orderedSteps = [.. PlanOrderedSteps(request)];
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

    internal override BriefClock ClockFor(RunbookRequest request)
    {
        FleetSchedule plan = PlanFor(request);
        bool hasTurnsWithoutSoak = plan.StepWithTurns is { Turns.SoakPlan: null };
        if (hasTurnsWithoutSoak) return BriefClock.RealTime;
        SimDuration interval = plan.StepWithTurns?.Turns!.SoakPlan!.Soak ?? plan.End.Times(1, WavesWithoutSoak);
        return BriefClock.Of(plan.End, interval, new RestartTimes(request));
    }

    public override IReadOnlyList<OperatorTask> Day(RunbookRequest request) =>
        [.. PlanFor(request).Steps.Select(step => TaskOf(step, request))];

    public override string CallOff(RunbookRequest request)
    {
        FleetSchedule plan = PlanFor(request);
        if (plan.IsDowngrade)
            return $"The coordinator pauses the downgrade if {request.Inventory.Target} does not start, or if sealing "
                + $"stops. Nodes that work do not return to {plan.AbandonedVersions}.";
        return "The coordinator stops the rollout if a result differs from the seal, an upgraded node exits, or "
            + $"sealing stops. To return to {request.ReplacedVersionText}, write a runbook for that downgrade.";
    }

    public override string InsteadOfFaulty(RunbookRequest request)
    {
        string faulty = request.Suspicion.Faulty;
        return $"Stop the rollout. If only nodes on {faulty} match the seal, while the others print DIVERGED or keep "
            + $"exiting, its results are sealed: repair the others with {faulty}. In any other case, repair with "
            + $"{request.VersionAfterRepair}. A node of another role that exits needs only that version.";
    }

    public override IReadOnlyList<RunbookScenario> Rehearsals(RunbookRequest request)
    {
        FleetSchedule plan = CompressPlan(request, RestartTimes.DefaultDowntime);
        RunbookScenario planned = RolloutScenario(request, RestartTimes.DefaultDowntime);
        return
        [
            planned,
            .. plan.IsDowngrade ? RollingDowngrade.Variants(request, planned, plan, StartTime)
                : BugVariants(request, KeepFirstTurns(planned, plan)),
            RolloutScenario(request, SlowDowntime) with
            {
                Name = "slow-starts",
                Condition = "If a restart takes 10 min instead of 2",
                EarliestEnd = StartTime + plan.End,
            },
        ];
    }

    /// <summary>What the runbook requires of the release.</summary>
    private protected virtual string Release(RunbookRequest request) =>
        $"{request.Inventory.Target} must be compatible with the "
            + "current versions, and must not be meant to change any execution result.";

    /// <summary>The scenario of the whole schedule, with the given median downtime.</summary>
    /// <param name="extraBlockTime">The additional time per block for which the run's length allows.</param>
    private protected RunbookScenario RolloutScenario(RunbookRequest request,
        SimDuration downtime, SimDuration extraBlockTime = default)
    {
        FleetSchedule plan = CompressPlan(request, downtime);
        UpgradePlan upgrade = new(StrategySetup.Rolling.Name) { Rollouts = plan.Rollouts(StartTime) };
        SimDuration length =
            StartTime + plan.LengthWith(new RestartTimes(request, extraBlockTime)) + TimeAfterLastChange;
        return ClockFor(request).WithDowntime(RunbookScenario.AsPlanned(upgrade, length), downtime);
    }

    /// <summary>The variants with the rarest bug that the soak should find.</summary>
    private protected static IEnumerable<RunbookScenario> BugVariants(RunbookRequest request, RunbookScenario planned)
    {
        if (RollingTimesOf(request) is not { } times)
        {
            return [planned.BugVariant(BugScenario,
                $"If {request.Inventory.Target} executes 1 chunk in 500 differently",
                planned.Upgrade.WithBug("slip", DefaultBugShare))];
        }

        double share = times.Plan.SmallestDetectedShare(times.ChunksPerSecond);
        RunbookScenario CreateVariant(string name, string what, string? difference) => planned.BugVariant(name,
            $"If a bug of {request.Inventory.Target} changes {what} of {RollingText.FormatShare(share)} of chunks",
            planned.Upgrade.WithBug("slip", share, ("difference", difference)));
        return [CreateVariant(BugScenario, "the state", difference: null),
            CreateVariant("events-bug", "only the events", difference: "events")];
    }

    /// <summary>A scenario up to the end of the third turn, by when a bug has stopped the rollout or reached two nodes.
    /// </summary>
    private static RunbookScenario KeepFirstTurns(RunbookScenario planned, FleetSchedule plan)
    {
        if (plan.StepWithTurns is not { Turns: { } turns }) return planned;
        SimDuration end = SimDuration.Min(planned.Length, StartTime + turns.TurnLength.Times(3));
        PlannedRollout[] begun = [.. planned.Upgrade.Rollouts.Where(rollout => rollout.From + StartTime < end)];
        return planned with { Length = end, Upgrade = planned.Upgrade with { Rollouts = begun } };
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
    /// <remarks>Verifiers keep the trusted version for as long as possible: they upgrade last, and downgrade at once.
    /// </remarks>
    private static IEnumerable<PlanStep> PlanOrderedSteps(RunbookRequest request)
    {
        NodeSpec[] executors = ExecutionTurns.AlternateOperators(NodesToRestart(request).Where(TakesTurn));
        if (request.IsRollingDowngrade)
            executors = [.. executors.OrderByDescending(request.Inventory.CurrentVersionOf)];
        if (executors.Length == 0) yield break;
        RollingTimes? times = RollingTimesOf(request);
        ExecutionTurns turns = times?.Turns ?? RollingDowngrade.Turns(request, executors);
        SimDuration end = turns.TurnLength.Times(turns.SplitIntoTurns(executors).Length);
        yield return new(StepKind.Restart, executors, request.Inventory.Target, SimDuration.Zero,
            end)
        { Turns = turns };
        if (PlanVerifierStep(request) is not { } verifiers) yield break;
        yield return times is null ? verifiers
            : verifiers with { From = end, Until = times.LengthOf(times.Plan), AwaitsPrevious = true };
    }

    /// <summary>The verification nodes' step at its shortest; null if none restarts.</summary>
    private static PlanStep? PlanVerifierStep(RunbookRequest request) => RestartsInBatches(request,
        NodesToRestart(request).Where(node => node is { Role: Role.Verification, Weight: > 0 }), SimDuration.Zero,
        RestartTimes.DefaultDowntime).SingleOrDefault();

    private static OperatorTask TaskOf(PlanStep step, RunbookRequest request)
    {
        string period = Capitalize(request.Clock.Phrase(step.From, step.Until));
        if (!request.HasShortWindow && step.Roles.Contains(Role.Consensus)) period += ", but not during a DKG";
        if (step.Turns is not null)
        {
            return OperatorTask.Of(step, "Execution nodes", $"Restart with {step.Version}, each node only in its turn.",
                period, $"{NodeScripts.HealthyCondition} at the end of the turn");
        }

        string action = $"Restart with {step.Version} on the coordinator's word.{RestartText.DescribeLimits(step)}";
        string nodes = Capitalize($"{Words.List([.. step.Roles.Select(NodesFormat.NameOf)])} nodes");
        if (step.AwaitsPrevious) period += ", once the last execution node has passed";
        return OperatorTask.Of(step, nodes, action, period, NodeScripts.HealthyCondition);
    }
}

/// <summary>The rest of an HCU once all execution and verification nodes have the new version: access nodes restart.
/// </summary>
internal sealed class AfterHeight() : NodeByNode("hcu")
{
    public override string Introduce(RunbookRequest request) =>
        $"All execution and verification nodes already run {request.Inventory.Target} or newer, so the upgrade height "
            + $"is taken to have passed. Only {Words.Count(PlanFor(request).Steps[0].Nodes.Count, "access node")} must "
            + "restart.";

    public override IReadOnlyList<RestartWindow> Duties(RunbookRequest request) =>
        [new RestartWindow(Role.Access, SimDuration.Zero, OpenFor(request))];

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
