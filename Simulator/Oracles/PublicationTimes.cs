using FlowSim.HotStuff;

namespace FlowSim.Oracles;

/// <summary>
/// Checks when leaders publish. If the parent is the controller's newest observed block, the target publication time
/// counts from that observation; otherwise it is the build time. A disabled controller uses the build time plus its
/// fallback delay. A node that is ever paused or has a clock offset is not checked, as its local time differs.
/// Building late must not move the target, and must leave the lead time. A live change takes effect with the next
/// observed block, so the settings before it are accepted for a parent that the leader may have observed earlier.
/// </summary>
internal sealed class PublicationTimes(CheckedNodes checkedNodes) : Oracle(
    "A leader publishes its proposal at the controller's target, or as soon as it is ready after that.", checkedNodes)
{
    private readonly ByView<(NodeId Node, SimTime Target, SimTime At)> plansByView = new();
    private readonly BlockId[] lastObserved = new BlockId[checkedNodes.NodeCount];
    private readonly BlockId[] nextToObserve = new BlockId[checkedNodes.NodeCount];
    private readonly SimTime[] targetAfterObserved = new SimTime[checkedNodes.NodeCount];

    /// <summary>The shortest time before publication at which any image builds late; the maximum if none
    /// does.</summary>
    private readonly long shortestLeadNanoseconds = checkedNodes.Spec.AllRules
        .Select(rules => rules.BuildLead.Nanoseconds)
        .Where(lead => lead > 0).Append(long.MaxValue).Min();

    private readonly ReplacedTimings replaced = new(checkedNodes);

    public override IReadOnlyList<Type> ObservedNotices { get; } =
    [
        typeof(Notice.Started), typeof(Notice.Incorporated), typeof(Notice.ControllerUpdated), typeof(Notice.Built),
        typeof(Notice.Published), .. checkedNodes.Spec.LiveChanges.Count > 0 ? ReplacedTimings.ObservedNotices : [],
    ];

    public override void On(in TraceEvent entry)
    {
        int node = entry.Node.Index;
        switch (entry.Notice)
        {
            case Notice.Incorporated { Block: var block }:
                nextToObserve[node] = block.Id;
                break;
            case Notice.ControllerUpdated { Observation: var observation }:
                lastObserved[node] = nextToObserve[node];
                targetAfterObserved[node] = observation.At + observation.Target;
                break;
            case Notice.Started:
                lastObserved[node] = default;
                break;
            case Notice.Built built:
                if (CheckedNodes.IsPunctual(entry.Node)) Judge(entry, built);
                // If the node observes its own block at construction, the next controller update concerns this block.
                nextToObserve[node] = built.Block.Id;
                break;
            case Notice.Published published when CheckedNodes.IsPunctual(entry.Node):
                Judge(entry, published);
                break;
            default:
                replaced.On(entry);
                break;
        }
    }

    private void Judge(in TraceEvent entry, Notice.Built notice)
    {
        Block block = notice.Block;
        plansByView.TryAdd(block.View, (entry.Node, notice.Target, entry.At), out _);
        plansByView.Prune(block.View);
        SimTime earliestBuild = entry.At - notice.Wait;
        CruiseControlConfig current = CheckedNodes.ParametersOf(entry.Node).CruiseControl;
        SimTime expected = TargetUnder(current, entry.Node, block, earliestBuild);
        foreach (CruiseControlConfig earlier in replaced.Since(entry.Node, block.Qc.View))
        {
            if (TargetUnder(earlier, entry.Node, block, earliestBuild) == notice.Target) expected = notice.Target;
        }

        if (notice.Wait > SimDuration.Zero && expected > earliestBuild
            && (expected - entry.At).Nanoseconds < shortestLeadNanoseconds)
            throw Violation(entry, block.View, $"defers building until {entry.At.Nanoseconds} ns",
                $"that leaves less than its lead time before the target of {expected.Nanoseconds} ns");
        if (notice.Target != expected)
            throw Violation(entry, block.View, $"schedules publication for {notice.Target.Nanoseconds} ns",
                $"the controller's target is {expected.Nanoseconds} ns");
    }

    private SimTime TargetUnder(CruiseControlConfig config, NodeId leader, Block block, SimTime earliestBuild)
    {
        if (!config.Enabled) return earliestBuild + config.FallbackProposalDelay;
        return block.ParentId == lastObserved[leader.Index] ? targetAfterObserved[leader.Index] : earliestBuild;
    }

    private void Judge(in TraceEvent entry, Notice.Published published)
    {
        if (!plansByView.TryGet(published.Block.View, out (NodeId Node, SimTime Target, SimTime At) plan)
            || plan.Node != entry.Node) return;
        SimTime due = SimTime.Max(plan.Target, published.Ready);
        if (entry.At != due || published.Ready < plan.At)
            throw Violation(entry, published.Block.View, $"publishes at {entry.At.Nanoseconds} ns",
                $"its target is {plan.Target.Nanoseconds} ns and it is ready at {published.Ready.Nanoseconds} ns");
    }
}
