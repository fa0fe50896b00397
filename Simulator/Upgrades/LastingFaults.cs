using FlowSim.Faults;

namespace FlowSim.Upgrades;

/// <summary>Tells from the faults that outlast a run's longest extension when sealing cannot resume, so that operators'
/// waits and repairs need not extend the run. Operators do not act on it.</summary>
/// <param name="limit">The latest end of the run.</param>
/// <param name="executors">How many execution nodes must agree for a seal.</param>
internal sealed class LastingFaults(IReadOnlyList<NodeSpec> nodes, IReadOnlyList<NodeFault> ofNodes,
    IReadOnlyList<LinkFault> ofLinks, SimTime limit, int executors)
{
    /// <summary>How long a stall must last under unchanged faults, to allow for nodes that load and catch up.</summary>
    private static readonly SimDuration Threshold = SimDuration.FromSeconds(3_600);

    /// <summary>From when too few execution nodes are left for a seal; never if enough remain.</summary>
    private readonly SimTime shortFrom = Enumerable.Range(0, nodes.Count)
        .Where(node => nodes[node].Role == Role.Execution)
        .Select(node => ofNodes
            .Where(fault => fault.Effect.KeepsAway && fault.During.Until > limit && fault.Nodes.Contains(node))
            .Select(fault => fault.During.From).Append(SimTime.Never).Min())
        .OrderDescending().Skip(executors - 1).DefaultIfEmpty(SimTime.Never).First();

    /// <summary>When the last fault begins or ends; never if all of them end.</summary>
    private readonly SimTime steadyFrom = SteadyFrom(
        [.. ofNodes.Select(fault => fault.During), .. ofLinks.Select(fault => fault.During)], limit);

    /// <summary>Whether a stall of sealing is taken to be permanent.</summary>
    /// <param name="triedSince">Since when operators have had nothing new to try; never if they still have.</param>
    public bool PreventSeals(SimTime now, SimTime triedSince) => now >= shortFrom
        || (SimTime.Max(steadyFrom, triedSince) is var since && since < now && now - since >= Threshold);

    private static SimTime SteadyFrom(Window[] faults, SimTime limit) => faults.Any(during => during.Contains(limit))
        ? faults.SelectMany(during => (SimTime[])[during.From, during.Until]).Where(at => at <= limit).Max()
        : SimTime.Never;
}
