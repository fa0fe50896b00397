using FlowSim.Faults;

namespace FlowSim.Upgrades;

/// <summary>Detects when sealing can never resume, because of faults that last beyond the latest possible end of the
/// run. The run is then not extended for operators' waits and repairs. The simulated operators do not know this, and do
/// not act on it.</summary>
/// <param name="limit">The latest end of the run.</param>
/// <param name="executors">How many execution nodes must agree for a seal.</param>
internal sealed class LastingFaults(IReadOnlyList<NodeSpec> nodes, IReadOnlyList<NodeFault> ofNodes,
    IReadOnlyList<LinkFault> ofLinks, SimTime limit, int executors)
{
    /// <summary>How long a stall must last under unchanged faults, to allow for nodes that load and catch up.</summary>
    private static readonly SimDuration Threshold = SimDuration.FromSeconds(3_600);

    /// <summary>From when too few execution nodes are left for a seal; never if enough remain. If a seal needs k nodes,
    /// this is the k-th latest time at which one goes offline for good.</summary>
    private readonly SimTime shortFrom = Enumerable.Range(0, nodes.Count)
        .Where(node => nodes[node].Role == Role.Execution)
        .Select(node => PermanentlyOfflineFrom(node, ofNodes, limit))
        .OrderDescending().Skip(executors - 1).DefaultIfEmpty(SimTime.Never).First();

    /// <summary>When the last fault begins or ends; never if all of them end.</summary>
    private readonly SimTime steadyFrom = SteadyFrom(
        [.. ofNodes.Select(fault => fault.During), .. ofLinks.Select(fault => fault.During)], limit);

    /// <summary>Whether a stall of sealing is taken to be permanent.</summary>
    /// <param name="triedSince">Since when operators have had nothing new to try; never if they still have.</param>
    public bool PreventSeals(SimTime now, SimTime triedSince)
    {
        if (now >= shortFrom) return true;
        SimTime unchangedSince = SimTime.Max(steadyFrom, triedSince);
        return unchangedSince < now && now - unchangedSince >= Threshold;
    }

    private static SimTime PermanentlyOfflineFrom(int node, IReadOnlyList<NodeFault> faults, SimTime limit) => faults
        .Where(fault => fault.Effect.KeepsAway && fault.During.Until > limit && fault.Nodes.Contains(node))
        .Select(fault => fault.During.From).Append(SimTime.Never).Min();

    private static SimTime SteadyFrom(Window[] faults, SimTime limit) => faults.Any(during => during.Contains(limit))
        ? faults.SelectMany(during => (SimTime[])[during.From, during.Until]).Where(at => at <= limit).Max()
        : SimTime.Never;
}
