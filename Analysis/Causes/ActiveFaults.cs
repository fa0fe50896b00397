using FlowSim.Analysis.Measures;
using FlowSim.Faults;
using FlowSim.Specs;

namespace FlowSim.Analysis.Causes;

/// <summary>Finds the scenario's faults that disturb the nodes for which a stage waits.</summary>
internal static class ActiveFaults
{
    /// <summary>The faults at some nodes, and on their links with the roles that they need.</summary>
    public static FaultKinds Around(RunSpec spec, SimTime at, int[] nodes, params Role[] peers)
    {
        FaultKinds found = FaultKinds.None;
        foreach (LinkFault fault in spec.LinkFaults)
        {
            if (!IsRecent(fault.During)) continue;
            if (Joins(fault.Senders, fault.Receivers) || Joins(fault.Receivers, fault.Senders)) found |= KindOf(fault);
        }

        bool areSlow = spec.NodeFaults.Any(fault => fault.Effect.CostPerMillion > Impairment.UsualCost
            && IsRecent(fault.During) && nodes.Any(fault.Nodes.Contains));
        return areSlow ? found | FaultKinds.SlowNodes : found;

        // A short fault can begin a stall, and end before the first sample.
        bool IsRecent(Window during) => during.From <= at && at - during.Until < StallTracker.Onset;

        bool Joins(NodeSet own, NodeSet other) =>
            nodes.Any(own.Contains) && other.Members.ToArray().Any(node => peers.Contains(spec.Nodes[node].Role));
    }

    private static FaultKinds KindOf(LinkFault fault) => fault switch
    {
        LinkFault.PacketLoss => FaultKinds.PacketLoss,
        LinkFault.Loss => FaultKinds.MessageLoss,
        LinkFault.Slow => FaultKinds.SlowLinks,
        LinkFault.Cut => FaultKinds.Partition,
        _ => FaultKinds.None,
    };
}
