using FlowSim.Faults;

namespace FlowSim.Upgrades;

/// <summary>Detects when sealing can never resume, because of faults that last beyond the latest possible end of the
/// run. The run is then not extended for operators' waits and repairs. The simulated operators do not know this, and do
/// not act on it.</summary>
/// <param name="latestEnd">The latest end of the run.</param>
/// <param name="requiredExecutors">How many execution nodes must agree for a seal.</param>
internal sealed class LastingFaults(IReadOnlyList<NodeSpec> nodes, IReadOnlyList<NodeFault> nodeFaults,
    IReadOnlyList<LinkFault> linkFaults, SimTime latestEnd, int requiredExecutors)
{
    /// <summary>How long a stall must last under unchanged faults, to allow for nodes that load and catch up.</summary>
    private static readonly SimDuration PermanentAfter = SimDuration.FromSeconds(3_600);

    /// <summary>From when too few execution nodes are left for a seal; never if enough remain. If a seal needs k nodes,
    /// this is the k-th latest time at which one goes offline for good.</summary>
    private readonly SimTime tooFewExecutorsFrom = Enumerable.Range(0, nodes.Count)
        .Where(node => nodes[node].Role == Role.Execution)
        .Select(node => PermanentlyOfflineFrom(node, nodeFaults, latestEnd))
        .OrderDescending().Skip(requiredExecutors - 1).DefaultIfEmpty(SimTime.Never).First();

    /// <summary>When the last fault begins or ends; never if all of them end.</summary>
    private readonly SimTime faultsUnchangedFrom = LastFaultChange(
        [.. nodeFaults.Select(fault => fault.During), .. linkFaults.Select(fault => fault.During)], latestEnd);

    /// <summary>Whether a stall of sealing is taken to be permanent.</summary>
    /// <param name="triedSince">Since when operators have had nothing new to try; never if they still have.</param>
    public bool PreventSeals(SimTime now, SimTime triedSince)
    {
        if (now >= tooFewExecutorsFrom) return true;
        SimTime unchangedSince = SimTime.Max(faultsUnchangedFrom, triedSince);
        return unchangedSince < now && now - unchangedSince >= PermanentAfter;
    }

    private static SimTime PermanentlyOfflineFrom(int node, IReadOnlyList<NodeFault> faults,
        SimTime latestEnd) => faults
        .Where(fault => fault.Effect.IsOffline && fault.During.Until > latestEnd && fault.Nodes.Contains(node))
        .Select(fault => fault.During.From).Append(SimTime.Never).Min();

    private static SimTime LastFaultChange(Window[] faults,
        SimTime latestEnd) => faults.Any(during => during.Contains(latestEnd))
        ? faults.SelectMany(during => (SimTime[])[during.From, during.Until]).Where(at => at <= latestEnd).Max()
        : SimTime.Never;
}
