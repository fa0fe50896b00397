namespace FlowSim.Upgrades;

/// <summary>Whether a node works and has caught up, as far as its operator can see.</summary>
/// <param name="executedHeightOf">The highest finalized height that a running execution node has executed; null while
/// it loads its state.</param>
/// <param name="lagsInCluster">Whether a node has yet to catch up with one of its clusters.</param>
/// <param name="caughtUpOverride">A test's own judgement of whether a working node has caught up; null for the usual
/// one.</param>
internal sealed class NodeStatus(IReadOnlyList<NodeSpec> nodes, Restarts restarts, ChainView chain,
    Func<int, Height?> executedHeightOf, Func<int, bool> lagsInCluster, Func<int, bool>? caughtUpOverride)
{
    /// <summary>How many blocks a node may lag. Healthy nodes differ by this much while a block spreads.</summary>
    private const ulong MaxLagBlocks = 2;

    /// <summary>Whether a node's process runs, and has its root block and any execution state.</summary>
    public bool IsWorking(int node) => restarts.IsUp(node) && chain.HasRoot(node)
        && (nodes[node].Role != Role.Execution || executedHeightOf(node) is not null);

    /// <summary>Whether a node works, has finalized and executed what the network has, and can vote in its clusters.
    /// </summary>
    public bool HasCaughtUp(int node) =>
        IsWorking(node) && (caughtUpOverride?.Invoke(node) ?? IsLevelWithNetwork(node));

    /// <summary>Forgets the rolled-back nodes that work again, and returns whether another is still loading its
    /// state.</summary>
    public bool CheckReloading()
    {
        restarts.RolledBack.RemoveWhere(IsWorking);
        return restarts.RolledBack.Any(node => restarts.IsUp(node) && chain.HasRoot(node));
    }

    private bool IsLevelWithNetwork(int node) =>
        IsNear(chain.FinalOf(node), chain.Final) && !LagsInExecution(node) && !lagsInCluster(node);

    private bool LagsInExecution(int node) => nodes[node].Role == Role.Execution
        && !IsNear(executedHeightOf(node)!.Value, ExecutedByOthers(node)) && !nodes[node].HasLeft(chain.FinalState);

    private static bool IsNear(Height height, Height networkHeight) =>
        height.Value + MaxLagBlocks >= networkHeight.Value;

    /// <summary>The highest height executed by the execution nodes that ran throughout a node's restart, or the
    /// finalized height if there are none. They are the yardstick because execution may lag behind finalization under
    /// load.</summary>
    private Height ExecutedByOthers(int node) => Enumerable.Range(0, nodes.Count)
        .Where(other => other != node && nodes[other].Role == Role.Execution && IsWorking(other)
            && restarts.StartedAt(other) <= restarts.StoppedAt(node))
        .Select(other => executedHeightOf(other)!.Value).DefaultIfEmpty(chain.Final).MaxBy(height => height.Value);
}
