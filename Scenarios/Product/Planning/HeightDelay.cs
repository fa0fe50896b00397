using FlowSim.Faults;
using FlowSim.Scenarios.Reading;
using FlowSim.Specs;

namespace FlowSim.Scenarios.Planning;

/// <summary>Estimates by how much faults delay the heights that the steps of a scripted upgrade wait for.</summary>
internal static class HeightDelay
{
    /// <summary>The delay, if the chain stalls throughout each fault of consensus nodes that begins before the last
    /// such height.</summary>
    /// <exception cref="ScenarioException">Such a fault never ends, so only a run can tell.</exception>
    public static SimDuration Estimate(PlannedRun run, SourcePosition scenarioPosition)
    {
        SimTime planned = PlannedWindow.EndOfHeights(run);
        SimDuration delay = SimDuration.Zero;
        foreach (Window fault in PeriodsThatMayStall(run.Spec).Distinct().OrderBy(window => window.From))
        {
            if (fault.From >= planned + delay) break;
            if (fault.Until == SimTime.Never)
                throw scenarioPosition
                    .Error("this scenario needs a 'duration': a step waits for a height or view, which "
                    + $"lasting faults of consensus nodes may delay beyond {PlannedLength.Format(planned)} in set "
                    + $"'{run.Set.Name}'; write an ample one, and check that no run has a 'plan-deviation'");
            delay += fault.Until - fault.From;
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

    /// <summary>The faults of consensus nodes, or the whole run if some are Byzantine or have random outages.</summary>
    private static IEnumerable<Window> PeriodsThatMayStall(RunSpec spec)
    {
        bool lastsAllRun = spec.Liars.Any(behaviour => IncludesConsensusNode(spec, behaviour.Nodes))
            || (spec.Outages is { } outages && IncludesConsensusNode(spec, outages.Nodes));
        return lastsAllRun ? [new Window(SimTime.Zero, SimTime.Never)] : FaultsOfConsensus(spec);
    }
}
