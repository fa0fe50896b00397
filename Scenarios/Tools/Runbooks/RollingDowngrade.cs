using FlowSim.Scenarios.Format;
using FlowSim.Scenarios.Reading;
using static FlowSim.Scenarios.Reading.Yaml;

namespace FlowSim.Scenarios.Runbooks;

/// <summary>The turns and variants of a rolling downgrade, in which the abandoned version is the faulty one.</summary>
internal static class RollingDowngrade
{
    public const string RolledBackScenario = "diverged", ReinstalledScenario = "reinstall-only";

    /// <summary>The block at which a node has diverged before the downgrade begins.</summary>
    private const int DivergenceHeight = 10;

    /// <summary>The time allowed for a rollback, without the restart.</summary>
    private static readonly SimDuration RollbackTime = SimDuration.FromSeconds(20 * 60);

    /// <summary>Execution nodes return one at a time only until sealing can do without the faulty version. While two
    /// still run it, they can cause an execution fork, so the rest then return together.</summary>
    public static ExecutionTurns Turns(RunbookRequest request, IEnumerable<NodeSpec> returning)
    {
        int trustedNodes = request.Inventory.NodesOf(Role.Execution).Except(returning).Count(node => node.Weight > 0);
        SimDuration restart =
            RollingTimes.CeilingToMinutes(new RestartTimes(request).TimeUntilCaughtUp(RestartTimes.DefaultDowntime));
        return new ExecutionTurns(restart, SoakPlan: null)
        {
            SingleNodeTurns = Math.Max(0, RestartRule.ReceiptsPerSeal - trustedNodes)
        };
    }

    /// <summary>Three variants: the abandoned version has a random bug; one node has already diverged and is rolled
    /// back; and that node only gets the older version.</summary>
    /// <param name="plan">The schedule, in simulated time.</param>
    public static IEnumerable<RunbookScenario> Variants(
        RunbookRequest request, RunbookScenario planned, FleetSchedule plan, SimDuration start)
    {
        YamlList recoverySteps = List(Mapping(("when", "node-failure"), ("diagnosis", "0s"), ("steps", List(
            Mapping(("act", "install"), ("image", RunbookScenario.ImageNameOf(plan.Inventory.Target))),
            Mapping(("act", "roll-back"))))));
        SimDuration reloadTime = RollingTimes.CeilingToMinutes(new RestartTimes(request).ExtraTimeAfterRollback);
        UpgradePlan faulty = WithBug(planned.Upgrade, ("chance", NodeByNode.DefaultBugShare));
        yield return planned
            .BugVariant(NodeByNode.BugScenario, $"If {plan.PreviousVersion} executes 1 chunk in 500 differently",
            faulty.With(RunbookFormat.Key, recoverySteps), reloadTime);

        NodeSpec? divergedNode = plan.StepWithTurns?.Nodes
            .LastOrDefault(candidate => plan.Inventory.CurrentVersionOf(candidate)
                .CompareTo(plan.PreviousVersion) == 0);
        if (divergedNode is null) yield break;
        UpgradePlan diverged = WithBug(planned.Upgrade, ("chance", 1), ("from-height", DivergenceHeight),
            ("below-height", DivergenceHeight + 1), ("of", UpgradePlan.SelectorOfNames([divergedNode.Name])));
        string condition = $"If {divergedNode.Name} has diverged under {plan.PreviousVersion}, and";
        SimDuration repairTime = RollbackTime + plan.StepWithTurns!.Turns!.RestartTime;
        int otherExecutors = plan.Inventory.NodesOf(Role.Execution).Count(candidate => candidate.Weight > 0) - 1;
        bool hasSpare = otherExecutors > RestartRule.ReceiptsPerSeal;
        // With a spare node, the other nodes' turns need not wait for the repair.
        if (!hasSpare) repairTime += reloadTime;
        UpgradePlan rolloutOfOthers =
            diverged with { Rollouts = plan.Rollouts(hasSpare ? start : start + repairTime, divergedNode) };
        yield return planned.Variant(
            RolledBackScenario, $"{condition} is rolled back", rolloutOfOthers.With(RunbookFormat.Key, recoverySteps),
            repairTime);
        yield return planned.Variant(ReinstalledScenario, $"{condition} only gets {plan.Inventory.Target}", diverged);
    }

    private static UpgradePlan WithBug(UpgradePlan upgrade, params IReadOnlyList<(string, object?)> keys) =>
        upgrade with { OldImageKeys = Mapping(("bugs", List(Mapping([("name", "slip"), .. keys])))) };
}
