namespace FlowSim.Upgrades;

/// <summary>What a rollout's gate looks at, besides upgraded nodes that have exited or stay offline.</summary>
internal enum GateCheck : byte
{
    /// <summary>The chain's receipts and sealing lag, and the upgraded verifiers' chunk faults.</summary>
    Health,

    /// <summary>Only upgraded nodes that have exited or stay offline.</summary>
    Exit,

    /// <summary>As <see cref="Health"/>, and each upgraded execution node's own result.</summary>
    OwnResult,
}

/// <summary>The health check of a gated rollout. Operators can see all that it checks on the node or the chain.
/// </summary>
/// <remarks>Receipts do not show a node that diverged while it caught up: it sends none for a sealed block (flow-go
/// engine/execution/provider), and its later ones extend a result that no block has. Its own check compares only the
/// state (engine/execution/checker). The admin command <c>read-results</c> returns its own result, whose ID covers the
/// events and all earlier results.</remarks>
internal sealed class HealthGate(OperatorContext context, GateCheck check, Func<int, int> chunkFaultsOf)
{
    /// <summary>The upgraded nodes, with the chunk faults that each had reported before.</summary>
    private readonly SortedList<int, int> faultsBeforeUpgrade = [];

    private readonly SortedSet<int> exitedNodes = [];

    /// <summary>The upgraded execution nodes that have not been compared yet, with the finalized height at their
    /// upgrade.</summary>
    private readonly SortedList<int, Height> uncompared = [];

    private Height? firstUpgradeHeight;

    /// <summary>Whether an upgraded node has exited by itself.</summary>
    public bool HasAnyExited => exitedNodes.Count > 0;

    public void OnUpgraded(int node)
    {
        faultsBeforeUpgrade[node] = chunkFaultsOf(node);
        firstUpgradeHeight ??= context.Chain.Final;
        if (check is GateCheck.OwnResult && context.DatabaseOf(node) is not null)
            uncompared[node] = context.Chain.Final;
    }

    public void OnExited(int node)
    {
        if (faultsBeforeUpgrade.ContainsKey(node)) exitedNodes.Add(node);
    }

    public bool HasExited(int node) => exitedNodes.Contains(node);

    public bool HasFailed() => HasAnyExited || check switch
    {
        GateCheck.Exit => false,
        GateCheck.Health => IsUnhealthy(),
        GateCheck.OwnResult => IsUnhealthy() || faultsBeforeUpgrade.Keys.Any(ContradictsSeal),
        _ => throw new InvalidOperationException(),
    };

    /// <summary>Compares each upgraded execution node's own result with the seal, once the node has caught up and has
    /// executed a sealed block since its upgrade.</summary>
    /// <returns>Whether every upgraded execution node has matched a seal.</returns>
    public bool CompareResults()
    {
        foreach ((int node, Height upgradedAt) in uncompared.ToArray())
        {
            bool hasMatched = context.HasCaughtUp(node) && context.DatabaseOf(node)?.LastMatching > upgradedAt;
            if (hasMatched || context.Nodes[node].HasLeft(context.Chain.FinalState)) uncompared.Remove(node);
        }

        return uncompared.Count == 0;
    }

    private bool ContradictsSeal(int node) => context.DatabaseOf(node) is { ContradictsSeal: true };

    private bool IsUnhealthy() => faultsBeforeUpgrade.Any(pair => chunkFaultsOf(pair.Key) > pair.Value)
        || context.Chain.IsSealingLate
        || (firstUpgradeHeight is { } since
            && context.Chain.HasConflictingReceipt(faultsBeforeUpgrade.ContainsKey, since));
}
