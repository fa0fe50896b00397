using FlowSim.Analysis.Measures;
using FlowSim.Faults;
using FlowSim.Specs;

namespace FlowSim.Analysis.Causes;

/// <summary>Finds which of the scenario's faults may explain a stall, because they disturb the nodes for which the
/// stalled stage waits.</summary>
internal static class ActiveFaults
{
    /// <summary>The kinds of fault that slow the given nodes, or affect their links to nodes of the peer
    /// roles.</summary>
    public static FaultKinds Affecting(RunSpec spec, SimTime at, int[] nodes, params Role[] peers)
    {
        FaultKinds found = FaultKinds.None;
        foreach (LinkFault fault in spec.LinkFaults)
        {
            if (!IsActiveOrJustEnded(fault.During, at)) continue;
            if (Connects(fault.Senders, fault.Receivers) || Connects(fault.Receivers, fault.Senders))
                found |= KindOf(fault);
        }

        bool areSlow = spec.NodeFaults.Any(fault =>
            SlowsNode(fault) && IsActiveOrJustEnded(fault.During, at) && nodes.Any(fault.Nodes.Contains));
        return areSlow ? found | FaultKinds.SlowNodes : found;

        bool Connects(NodeSet oneEnd, NodeSet otherEnd) =>
            nodes.Any(oneEnd.Contains) && otherEnd.Members.ToArray().Any(node => peers.Contains(spec.Nodes[node].Role));
    }

    /// <summary>Whether a fault that was blamed when a stall was sampled has ended since.</summary>
    public static bool HaveEnded(RunSpec spec, StallSample sample, SimTime now)
    {
        return spec.LinkFaults.Any(fault => HasEnded(KindOf(fault), fault.During))
            || spec.NodeFaults.Any(fault => SlowsNode(fault) && HasEnded(FaultKinds.SlowNodes, fault.During));

        bool HasEnded(FaultKinds kind, Window during) => (sample.Blocker.Faults & kind) is not FaultKinds.None
            && IsActiveOrJustEnded(during, sample.At) && !IsActiveOrJustEnded(during, now);
    }

    /// <summary>A fault that has just ended counts too, as a short one can begin a stall and end before the first
    /// sample.</summary>
    private static bool IsActiveOrJustEnded(Window during, SimTime at) =>
        during.From <= at && at - during.Until < StallTracker.Onset;

    private static bool SlowsNode(NodeFault fault) => fault.Effect.CostPerMillion > Impairment.NormalCost;

    /// <summary>How run records store a fault among the causes of a stall; none if it cannot cause one.</summary>
    public static FaultKinds KindOf(LinkFault fault) => fault switch
    {
        LinkFault.PacketLoss => FaultKinds.PacketLoss,
        LinkFault.Loss => FaultKinds.MessageLoss,
        LinkFault.Slow => FaultKinds.SlowLinks,
        LinkFault.Cut => FaultKinds.Partition,
        _ => FaultKinds.None,
    };
}
