using FlowSim.Analysis.Measures;
using FlowSim.Faults;
using FlowSim.Specs;
using FlowSim.Upgrades;

namespace FlowSim.Analysis.Metrics;

/// <summary>Finds the events that single out a node for <see cref="FateObserver"/> to follow, such as its going
/// offline, being restored or joining. Rollouts, and random outages and crashes of all nodes, do not count.</summary>
internal sealed class SingledOutNodes(RunSpec spec)
{
    public static readonly Requirement AnyNode = new(
        "a node that is offline, cut off, late or restored, or that joins or leaves",
        spec => HasOfflineOrCutOffNode(spec) || ChangesMembers(spec)
            || (spec.Upgrade is { } upgrade && SinglesOutNodes(upgrade)));

    private readonly NodeFault[] offlineFaults = [.. spec.NodeFaults.Where(fault => fault.Effect.IsOffline)];

    private IReadOnlyList<OperatorAct> Acts => spec.Upgrade?.Acts ?? [];

    /// <summary>The events whose times the inputs give, in order.</summary>
    public IEnumerable<(SimTime At, int Node, FateKind Kind)> ListPlannedEvents() =>
        Enumerable.Range(0, spec.Nodes.Count)
            .SelectMany(ListPlannedEvents, (node, planned) => (planned.At, node, planned.Kind))
            .OrderBy(planned => planned.At);

    /// <summary>When paused nodes resume, in order. They emit no notice for that.</summary>
    public IEnumerable<(SimTime At, int Node)> ListResumptions() =>
        from fault in offlineFaults
        where fault.Effect.IsFrozen
        from node in fault.Nodes.Members.ToArray()
        orderby fault.During.Until
        select (fault.During.Until, node);

    public bool IsHeldOffline(int node, SimTime at) =>
        offlineFaults.Any(fault => fault.Nodes.Contains(node) && fault.During.Contains(at));

    public bool IsCutOff(int node, SimTime at) => CutsOf(node).Any(cut => cut.During.Contains(at));

    private IEnumerable<LinkFault> CutsOf(int node) =>
        spec.LinkFaults.Where(fault => fault.LosesAll && fault.Receivers.Contains(node));

    /// <summary>The event that a node's notice begins, and whether such events are random; null for none.</summary>
    public (FateKind Kind, bool IsRandom)? FindEvent(int node, Notice notice, SimTime at)
    {
        if (spec.Upgrade is not { } upgrade) return null;
        RestartPlan? restarts = upgrade.Operators.Restarts;
        if (restarts?.Nodes.Contains(node) is not true) restarts = null;
        bool restartsAtRandom = restarts?.MeanUptime is not null;
        bool hasRandomRestores = upgrade.Operators.Restores is not null;
        return notice switch
        {
            Notice.Restored { Backup: not null } or Notice.Cloned when IsPlannedRestore() =>
                (FateKind.Restored, IsRandom: false),
            Notice.Restored { Backup: not null } when hasRandomRestores => (FateKind.Restored, IsRandom: true),
            Notice.Ending when HasAct(act => act.Restarts && act.At == at) => (FateKind.Offline, IsRandom: false),
            Notice.Ending { Cause: StopCause.Outage } => (FateKind.Offline, restartsAtRandom),
            // Restarts of all nodes are background, like random crashes.
            Notice.Ending { Cause: StopCause.Crash } when restarts?.Nodes.Members.Length < spec.Nodes.Count =>
                (FateKind.Offline, restartsAtRandom),
            Notice.Ending { Cause: StopCause.Outdated } when MayMissWave(upgrade, node) =>
                (FateKind.Late, IsRandom: false),
            _ => null,
        };

        // If restores also occur at random, only the time tells a planned one from those.
        bool IsPlannedRestore() => HasAct(act => act.ReplacesDisk && act.At <= at)
            && (!hasRandomRestores || notice is Notice.Cloned || HasAct(act => act.At == at));

        bool HasAct(Func<OperatorAct, bool> matches) => Acts.Any(act => act.Nodes.Contains(node) && matches(act));
    }

    private static bool HasOfflineOrCutOffNode(RunSpec spec) =>
        spec.NodeFaults.Any(fault => fault.Effect.IsOffline) || spec.LinkFaults.Any(fault => fault.LosesAll);

    /// <summary>Whether a node joins in a later epoch, leaves or is ejected.</summary>
    private static bool ChangesMembers(RunSpec spec) =>
        spec.Nodes.Any(node => node is { FirstEpoch: > 0 } or { LastEpoch: < int.MaxValue })
        || spec.Protocol?.Governance.Any(act => act.Call is ContractCall.Emit { Event: ServiceEvent.EjectNode })
            is true;

    private static bool SinglesOutNodes(UpgradeSpec upgrade) => upgrade.Acts.Any(act => act.Restarts)
        || upgrade is { Late: not null } or { Operators: { Restores: not null } or { Restarts: not null } }
        || upgrade.Rollouts.Any(rollout => rollout.NeverPerMillion > 0);

    /// <summary>Whether the node is in a rollout that some nodes never follow.</summary>
    private static bool MayMissWave(UpgradeSpec upgrade, int node) => upgrade.Rollouts.Any(rollout =>
        rollout is { NeverPerMillion: > 0, Restarts: true } && rollout.Nodes.Contains(node));

    /// <summary>A node's planned events. A network cut is dated by its end, as only then is it known which side fell
    /// behind.</summary>
    private IEnumerable<(SimTime At, FateKind Kind)> ListPlannedEvents(int node)
    {
        bool duplicatesAnotherNode = spec.Nodes[node].TwinOf is not null;
        if (duplicatesAnotherNode) yield break;
        if (spec.Nodes[node].FirstEpoch > 0) yield return (SimTime.Zero, FateKind.Joining);
        if (spec.Upgrade?.Late?.Nodes.Contains(node) is true) yield return (SimTime.Zero, FateKind.Late);
        foreach (NodeFault fault in offlineFaults.Where(fault => fault.Nodes.Contains(node)))
            yield return (fault.During.From, FateKind.Offline);
        foreach (SimTime end in CutsOf(node).Select(cut => cut.During.Until).Distinct())
        {
            if (!IsCutOff(node, end)) yield return (end, FateKind.CutOff);
        }
    }
}
