using FlowSim.Faults;
using FlowSim.HotStuff;
using FlowSim.Oracles;
using FlowSim.Specs;

namespace FlowSim.Analysis.Causes;

/// <summary>Collects the evidence that a stall of a chain comes from a timeout that is too short.</summary>
/// <remarks>In an undisturbed network, a view with a quorum and two honest, available leaders fails for no other
/// reason.</remarks>
/// <param name="isMember">Whether a node votes on the chain.</param>
/// <param name="ampleTimeout">A timeout that suffices for any undisturbed view.</param>
internal sealed class ShortTimeouts(RunSpec spec, Func<int, bool> isMember, Lazy<SimDuration> ampleTimeout)
{
    /// <summary>How many such views must fail before a block is finalized.</summary>
    /// <remarks>A convention, so that an unlucky view or two do not put a stall down to the timeout.</remarks>
    private const int MinFailedViews = 4;

    /// <summary>The evidence lapses after this many other views.</summary>
    /// <remarks>A convention, so that old failures do not explain a stall that goes on for another reason.</remarks>
    private const ulong MaxViewsSince = 10;

    /// <summary>How long the nodes may take to catch up after a fault or a restart.</summary>
    private static readonly SimDuration RecoveryTime = SimDuration.FromSeconds(30);

    /// <summary>When faults may delay or drop the messages of an online member. A fault that keeps a node offline
    /// counts only by the instant of its return, and not at all if the node never returns.</summary>
    private readonly Window[] faultPeriods =
    [
        .. spec.LinkFaults.Where(fault => fault.Receivers.Members.ToArray().Any(isMember))
            .Select(fault => fault.During),
        .. spec.NodeFaults
            .Where(fault => !(fault.Effect.IsOffline && fault.During.Until == SimTime.Never)
                && fault.Nodes.Members.ToArray().Any(isMember))
            .Select(fault => fault.Effect.IsOffline ? fault.During with { From = fault.During.Until } : fault.During),
    ];

    private SimTime recoveredFromRestartAt;
    private int failedViews;
    private View lastFailedView;

    public static ShortTimeouts OfMainChain(RunSpec spec) =>
        new(spec, node => spec.Nodes[node].IsParticipant, new(() => Stabilization.AmpleTimeout(spec)));

    public static ShortTimeouts OfCluster(RunSpec spec, Committee cluster) =>
        new(spec, node => cluster.IndexOf(new NodeId(node)) >= 0, new(() => Stabilization.AmpleClusterTimeout(spec)));

    /// <summary>Forgets the failed views.</summary>
    public void Clear() => failedViews = 0;

    public void OnRestarted(int node, SimTime at)
    {
        if (isMember(node)) recoveredFromRestartAt = at + RecoveryTime;
    }

    /// <summary>Counts a view that ended by a TC.</summary>
    /// <param name="leaders">The leaders of that view and the next; null for one that is unavailable.</param>
    public void OnViewTimedOut(View view, SimDuration timeout, SimTime at, NodeId?[] leaders)
    {
        // The short timeout is blamed only if no disturbance or leader explains the failed view.
        if (IsUndisturbed(at) && leaders.All(IsAvailableAndHonest) && timeout < ampleTimeout.Value)
            (failedViews, lastFailedView) = (failedViews + 1, view);

        bool IsAvailableAndHonest(NodeId? leader) => leader is { Index: var node } && IsHonest(node);
    }

    /// <summary>Whether enough undisturbed views have failed recently to blame the timeout.</summary>
    public bool ExplainStall(View newest, SimTime at) =>
        failedViews >= MinFailedViews && newest.Value - lastFailedView.Value <= MaxViewsSince && IsUndisturbed(at);

    private bool IsUndisturbed(SimTime at) => at >= recoveredFromRestartAt
        && !Array.Exists(faultPeriods, during => during.From <= at
            && (at < during.Until || at - during.Until < RecoveryTime));

    /// <summary>Whether a node is not Byzantine, and no Byzantine node can leave it without a block.</summary>
    private bool IsHonest(int node) =>
        !spec.Liars.Any(behaviour => behaviour.WithholdsBlocks || behaviour.Nodes.Contains(node))
        && !spec.Nodes.Any(other => spec.Nodes[node].Name == other.TwinOf);
}
