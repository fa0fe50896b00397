using FlowSim.Faults;

namespace FlowSim.Upgrades;

/// <summary>Whether a node works and has caught up. Operators and observers all ask here.</summary>
/// <param name="chainOf">A node's finalized chain; null until it is bootstrapped.</param>
/// <param name="clock">The run's current time.</param>
internal sealed class NodeStatus(IReadOnlyList<NodeSpec> nodes, Func<int, Ledger?> chainOf, Func<SimTime> clock)
    : INodeStatus
{
    /// <summary>How many blocks a node may lag. Healthy nodes differ by this much while a block spreads.</summary>
    private const ulong MaxLagBlocks = 2;

    private readonly (bool IsUp, SimTime StartedAt, SimTime StoppedAt)[] processes =
        new (bool, SimTime, SimTime)[nodes.Count];

    public ChainView Chain { get; } = new(chainOf, nodes.Count);

    /// <summary>The highest finalized height that a running execution node has executed; null while it loads its
    /// state.</summary>
    public Func<int, Height?> ExecutedHeightOf { get; init; } = _ => null;

    /// <summary>How many of a running verification node's chunks wait for a worker.</summary>
    public Func<int, int> WaitingChunksOf { private get; init; } = _ => 0;

    /// <summary>Whether a node has yet to catch up with one of its clusters.</summary>
    public Func<int, bool> LagsInCluster { private get; init; } = _ => false;

    public IReadOnlyList<NodeFault> NodeFaults { private get; init; } = [];

    public IReadOnlyList<LinkFault> LinkFaults { private get; init; } = [];

    public void OnStarted(SimTime now, int node) => (processes[node].IsUp, processes[node].StartedAt) = (true, now);

    public void OnStopped(SimTime now, int node) => (processes[node].IsUp, processes[node].StoppedAt) = (false, now);

    /// <summary>Whether a node's process runs, and has its root block and any execution state.</summary>
    public bool IsWorking(int node) => processes[node].IsUp && Chain.HasRoot(node)
        && (nodes[node].Role != Role.Execution || ExecutedHeightOf(node) is not null);

    /// <remarks>In the instant of its start, a process may yet exit, and has not read its queue from disk.</remarks>
    public bool HasCaughtUp(int node) => IsWorking(node) && processes[node].StartedAt < clock()
        && IsNear(Chain.FinalOf(node), Chain.Final) && !LagsInRole(node);

    /// <summary>How many blocks and chunks a working node has yet to process.</summary>
    public ulong LagOf(int node)
    {
        Height reached = nodes[node].Role is Role.Execution ? ExecutedHeightOf(node)!.Value : Chain.FinalOf(node);
        ulong final = Chain.Final.Value;
        return final - ulong.Min(reached.Value, final) + (ulong)WaitingChunksOf(node);
    }

    private bool LagsInRole(int node) => nodes[node].Role switch
    {
        Role.Collection => LagsInCluster(node),
        Role.Execution => !IsNear(ExecutedHeightOf(node)!.Value, ExecutedByPeers(node))
            && !nodes[node].HasLeft(Chain.FinalState),
        Role.Verification => WaitingChunksOf(node) > PeersOf(node).Select(WaitingChunksOf).DefaultIfEmpty(0).Min(),
        _ => false,
    };

    private static bool IsNear(Height height, Height networkHeight) =>
        height.Value + MaxLagBlocks >= networkHeight.Value;

    private Height ExecutedByPeers(int node) => PeersOf(node).Select(peer => ExecutedHeightOf(peer)!.Value)
        .DefaultIfEmpty(Chain.Final).MaxBy(height => height.Value);

    /// <summary>The other nodes of a node's role that have worked ever since it last stopped. The best of them is the
    /// yardstick, because a whole role may lag under load.</summary>
    private IEnumerable<int> PeersOf(int node) => Enumerable.Range(0, nodes.Count)
        .Where(other => other != node && nodes[other].Role == nodes[node].Role && IsWorking(other)
            && processes[other].StartedAt <= processes[node].StoppedAt
            && !WasPausedOrCutOff(other, processes[node].StoppedAt));

    private bool WasPausedOrCutOff(int node, SimTime since) =>
        NodeFaults.Where(fault => fault.Effect.IsFrozen && fault.Nodes.Contains(node)).Select(fault => fault.During)
            .Concat(LinkFaults.Where(cut => cut.LosesAll && cut.Receivers.Contains(node)).Select(cut => cut.During))
            .Any(during => during.From <= clock() && during.Until > since);
}
