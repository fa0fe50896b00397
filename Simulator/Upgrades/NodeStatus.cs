namespace FlowSim.Upgrades;

/// <summary>Whether a node works and has caught up, as far as its operator can see.</summary>
/// <param name="executedBy">The highest finalized height that a running execution node has executed; null while it
/// loads its state.</param>
/// <param name="lagsInCluster">Whether a node has yet to catch up with one of its clusters.</param>
/// <param name="hasCaughtUp">A test's own judgement of whether a working node has caught up; null for the usual
/// one.</param>
internal sealed class NodeStatus(IReadOnlyList<NodeSpec> nodes, Restarts restarts, ChainView chain,
    Func<int, Height?> executedBy, Func<int, bool> lagsInCluster, Func<int, bool>? hasCaughtUp)
{
    /// <summary>How many blocks a node may lag. Healthy nodes differ by this much while a block spreads.</summary>
    private const ulong Tolerance = 2;

    /// <summary>Whether a node's process runs, and has its root block and any execution state.</summary>
    public bool IsWorking(int node) => restarts.IsUp(node) && chain.HasRoot(node)
        && (nodes[node].Role != Role.Execution || executedBy(node) is not null);

    /// <summary>Whether a node works, has finalized and executed what the network has, and can vote in its clusters.
    /// </summary>
    public bool HasCaughtUp(int node) => IsWorking(node) && (hasCaughtUp?.Invoke(node) ?? IsLevel(node));

    /// <summary>Forgets the rolled-back nodes that work again, and returns whether another is still loading its
    /// state.</summary>
    public bool CheckReloading()
    {
        restarts.RolledBack.RemoveWhere(IsWorking);
        return restarts.RolledBack.Any(node => restarts.IsUp(node) && chain.HasRoot(node));
    }

    private bool IsLevel(int node) =>
        IsNear(chain.FinalOf(node), chain.Final) && !LagsInExecution(node) && !lagsInCluster(node);

    private bool LagsInExecution(int node) => nodes[node].Role == Role.Execution
        && !IsNear(executedBy(node)!.Value, ExecutedWithout(node)) && !nodes[node].HasLeft(chain.FinalState);

    private static bool IsNear(Height height, Height network) => height.Value + Tolerance >= network.Value;

    /// <summary>The highest height executed by the execution nodes that ran throughout a node's restart, or the
    /// finalized height if there are none. They are the yardstick because execution may lag behind finalization under
    /// load.</summary>
    private Height ExecutedWithout(int node) => Enumerable.Range(0, nodes.Count)
        .Where(other => other != node && nodes[other].Role == Role.Execution && IsWorking(other)
            && restarts.StartedAt(other) <= restarts.StoppedAt(node))
        .Select(other => executedBy(other)!.Value).DefaultIfEmpty(chain.Final).MaxBy(height => height.Value);
}
