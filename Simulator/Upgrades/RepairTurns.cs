namespace FlowSim.Upgrades;

/// <summary>Decides which execution and verification nodes a repair may restart while the chain is still
/// sealing.</summary>
/// <remarks>Nodes that contribute to sealing take turns: one restarts only when no other of its role is on its way back
/// from a repair. If a seal needs that node and no other will return, it restarts anyway, and sealing stalls.</remarks>
/// <param name="requiredReceipts">How many execution nodes must agree on a result for its seal.</param>
internal sealed class RepairTurns(OperatorContext context, IncidentDiagnosis diagnosis, int requiredReceipts)
{
    /// <summary>How long operators wait for a node to catch up.</summary>
    private static readonly SimDuration CatchUpTimeout = SimDuration.FromSeconds(3_600);

    /// <summary>How long sealing may take to resume once a node has caught up.</summary>
    private static readonly SimDuration ResumptionTime = SimDuration.FromSeconds(60);

    /// <summary>The repaired nodes that have not caught up yet, with when they stop.</summary>
    private readonly SortedList<int, SimTime> stopTimesOfOffline = [];

    /// <summary>The node that restarted last although a seal needs it; null for none.</summary>
    private int? indispensable;

    private SimTime stallExpectedUntil;

    /// <summary>Since when an execution node's turn has waited for other nodes to return; null if none waits.</summary>
    private SimTime? heldSince;

    /// <summary>Whether a repaired node is still on its way back.</summary>
    public bool IsAnyOffline => stopTimesOfOffline.Count > 0;

    private IEnumerable<int> ExecutionNodes =>
        Enumerable.Range(0, context.Nodes.Count).Where(node => context.Nodes[node].Role == Role.Execution);

    /// <summary>Whether operators expect sealing to stall, because they restarted a node that it needs.</summary>
    public bool IsStallExpected(SimTime now) => now < stallExpectedUntil;

    public void RecordStop(int node, SimTime at)
    {
        if (context.Chain.HasRoot(node)) stopTimesOfOffline[node] = at;
    }

    /// <summary>Checks which of the repaired nodes are back.</summary>
    public void Poll(SimTime now)
    {
        foreach ((int node, SimTime at) in stopTimesOfOffline.ToArray())
        {
            if (at < now && IsWaitOver(node, at, now)) stopTimesOfOffline.Remove(node);
        }

        if (indispensable is { } needed && stopTimesOfOffline.ContainsKey(needed))
            stallExpectedUntil = now + ResumptionTime;
        else indispensable = null;
    }

    /// <summary>Whether a node can contribute to the next seal.</summary>
    public bool Contributes(int node)
    {
        if (!context.Status.IsWorking(node)) return false;
        if (context.Nodes[node].Role != Role.Execution) return true;
        return context.Status.ExecutedHeightOf(node) >= context.Chain.Sealed && diagnosis.MatchesSeals(node);
    }

    /// <summary>Whether sealing can continue as before if these execution nodes stop together.</summary>
    public bool CanSpare(IReadOnlyCollection<int> nodes) =>
        !nodes.Any(Contributes) || ExecutionNodes.Except(nodes).Count(Contributes) >= requiredReceipts;

    /// <summary>The nodes that may restart now: all that contribute nothing, or else one.</summary>
    /// <param name="dueNodes">The nodes of one role that await their restart.</param>
    public int[] SelectNext(SimTime now, Role role, int[] dueNodes)
    {
        int[] idle = Array.FindAll(dueNodes, node => !Contributes(node));
        if (idle.Length > 0 || dueNodes.Length == 0) return idle;
        if (stopTimesOfOffline.Keys.Any(node => context.Nodes[node].Role == role)) return [];
        int next = dueNodes[0];
        if (role != Role.Execution) return [next];
        if (!CanSpare([next]))
        {
            heldSince ??= now;
            if (now < heldSince + CatchUpTimeout && ExecutionNodes.Any(node => IsReturning(node, now))) return [];
            indispensable = next;
        }

        heldSince = null;
        return [next];
    }

    /// <summary>Whether an execution node does not contribute now, but may do so soon.</summary>
    private bool IsReturning(int node, SimTime now) => !Contributes(node) && diagnosis.MatchesSeals(node)
        && !context.Restarts.IsAbandoned(node) && context.Restarts.CanStart(node, now + CatchUpTimeout);

    /// <summary>Whether operators stop waiting for a repaired node: it has caught up or failed, is stuck, or took too
    /// long.</summary>
    private bool IsWaitOver(int node, SimTime stoppedAt, SimTime now)
    {
        if (now >= stoppedAt + CatchUpTimeout || context.Restarts.IsAbandoned(node)) return true;
        if (context.Restarts.DueAt(node) < now && context.Restarts.IsStuck(node, now)) return true;
        return context.HasCaughtUp(node) || diagnosis.HasFailed(node);
    }
}
