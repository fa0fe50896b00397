using FlowSim.Faults;
using FlowSim.Specs;

namespace FlowSim.Scenarios.Planning;

/// <summary>Estimates by how much faults delay the heights that the steps of a scripted upgrade wait for.</summary>
internal static class HeightDelay
{
    /// <summary>The delay, if the chain stalls throughout each temporary fault of consensus nodes that begins before
    /// the last such height.</summary>
    public static SimDuration Estimate(PlannedRun run)
    {
        SimTime planned = PlannedWindow.EndOfHeights(run);
        SimDuration delay = SimDuration.Zero;
        foreach (Window fault in FaultsOfConsensus(run.Spec).Distinct().OrderBy(window => window.From))
        {
            if (fault.From >= planned + delay) break;
            if (fault.Until != SimTime.Never) delay += fault.Until - fault.From;
        }

        return delay;
    }

    /// <summary>The periods of the faults at or between consensus nodes.</summary>
    public static IEnumerable<Window> FaultsOfConsensus(RunSpec spec) =>
        spec.LinkFaults.Where(fault => IncludesConsensusNode(spec, fault.Senders)
            && IncludesConsensusNode(spec, fault.Receivers))
            .Select(fault => fault.During)
            .Concat(spec.NodeFaults.Where(fault => IncludesConsensusNode(spec, fault.Nodes))
                .Select(fault => fault.During));

    public static bool IncludesConsensusNode(RunSpec spec, NodeSet nodes) =>
        nodes.Members.ToArray().Any(node => spec.Nodes[node].Role == Role.Consensus);
}
