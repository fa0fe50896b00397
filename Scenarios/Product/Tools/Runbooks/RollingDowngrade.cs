using FlowSim.Scenarios.Format;
using FlowSim.Scenarios.Reading;
using static FlowSim.Scenarios.Reading.Yaml;

namespace FlowSim.Scenarios.Runbooks;

/// <summary>The turns and variants of a rolling downgrade, in which the abandoned version is the faulty one.</summary>
internal static class RollingDowngrade
{
    public const string Repaired = "diverged", Reinstalled = "reinstall-only";

    private const int ReceiptsPerSeal = 2;

    /// <summary>The block at which a node has diverged before the downgrade begins.</summary>
    private const int DivergedAt = 10;

    /// <summary>The time allowed for a rollback, without the restart.</summary>
    private static readonly SimDuration Repair = SimDuration.FromSeconds(20 * 60);

    /// <summary>Execution nodes return one at a time only until sealing can do without the faulty version. While two
    /// still run it, they can cause an execution fork, so the rest then return together.</summary>
    public static ExecutionTurns Turns(RunbookRequest request, IEnumerable<NodeSpec> returning)
    {
        int trusted = request.Inventory.NodesOf(Role.Execution).Except(returning).Count(node => node.Weight > 0);
        SimDuration restart = RollingTimes.Minutes(new RestartTimes(request).CaughtUp(RestartTimes.DefaultDowntime));
        return new ExecutionTurns(restart, Plan: null) { Alone = Math.Max(0, ReceiptsPerSeal - trusted) };
    }

    /// <summary>Three variants: the abandoned version has a random bug; one node has already diverged and is rolled
    /// back; and that node only gets the older version.</summary>
    /// <param name="plan">The schedule, in simulated time.</param>
    public static IEnumerable<RunbookScenario> Variants(
        RunbookRequest request, RunbookScenario planned, FleetSchedule plan, SimDuration start)
    {
        YamlList repair = List(Mapping(("when", "node-failure"), ("diagnosis", "0s"), ("steps", List(
            Mapping(("act", "install"), ("image", RunbookScenario.ImageOf(plan.Inventory.To))),
            Mapping(("act", "roll-back"))))));
        SimDuration reload = RollingTimes.Minutes(new RestartTimes(request).Reload);
        UpgradePlan faulty = WithBug(planned.Upgrade, ("chance", NodeByNode.DefaultBugShare));
        yield return planned.Variant(NodeByNode.Bug, $"If {plan.Previous} executes 1 chunk in 500 differently",
            faulty.With(RunbookFormat.Key, repair), reload);

        NodeSpec? node = plan.InTurns?.Nodes
            .LastOrDefault(candidate => plan.Inventory.Current(candidate).CompareTo(plan.Previous) == 0);
        if (node is null) yield break;
        UpgradePlan diverged = WithBug(planned.Upgrade, ("chance", 1), ("from-height", DivergedAt),
            ("below-height", DivergedAt + 1), ("of", UpgradePlan.Named([node.Name])));
        string condition = $"If {node.Name} has diverged under {plan.Previous}, and";
        SimDuration rollback = Repair + plan.InTurns!.Turns!.Restart;
        int otherExecutors = plan.Inventory.NodesOf(Role.Execution).Count(candidate => candidate.Weight > 0) - 1;
        bool hasSpare = otherExecutors > ReceiptsPerSeal;
        // With a spare node, the other nodes' turns need not wait for the repair.
        if (!hasSpare) rollback += reload;
        UpgradePlan withoutNode = diverged with { Rollouts = plan.Rollouts(hasSpare ? start : start + rollback, node) };
        yield return planned.Variant(
            Repaired, $"{condition} is rolled back", withoutNode.With(RunbookFormat.Key, repair), rollback);
        yield return planned.Variant(Reinstalled, $"{condition} only gets {plan.Inventory.To}", diverged);
    }

    private static UpgradePlan WithBug(UpgradePlan upgrade, params IReadOnlyList<(string, object?)> keys) =>
        upgrade with { Old = Mapping(("bugs", List(Mapping([("name", "slip"), .. keys])))) };
}
