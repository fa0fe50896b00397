namespace FlowSim.Upgrades;

/// <summary>Decides which execution and verification nodes a repair may restart while the chain is still
/// sealing.</summary>
/// <remarks>Nodes that contribute to sealing take turns: one restarts only when no other of its role is on its way back
/// from a repair. If a seal needs that node and no other will return, it restarts anyway, and sealing stalls.</remarks>
/// <param name="receipts">How many execution nodes must agree on a result for its seal.</param>
internal sealed class RepairTurns(OperatorContext context, IncidentDiagnosis diagnosis, int receipts)
{
    /// <summary>How long operators wait for a node to catch up.</summary>
    private static readonly SimDuration Timeout = SimDuration.FromSeconds(3_600);

    /// <summary>How long sealing may take to resume once a node has caught up.</summary>
    private static readonly SimDuration Resumption = SimDuration.FromSeconds(60);

    /// <summary>The repaired nodes that have not caught up yet, with when they stop.</summary>
    private readonly SortedList<int, SimTime> away = [];

    /// <summary>The node that restarted last although a seal needs it; null for none.</summary>
    private int? indispensable;

    private SimTime stallEnd;

    /// <summary>Since when an execution node's turn has waited for other nodes to return; null if none waits.</summary>
    private SimTime? heldSince;

    /// <summary>Whether a repaired node is still on its way back.</summary>
    public bool IsAnyAway => away.Count > 0;

    private IEnumerable<int> ExecutionNodes =>
        Enumerable.Range(0, context.Nodes.Count).Where(node => context.Nodes[node].Role == Role.Execution);

    /// <summary>Whether operators expect sealing to stall, because they restarted a node that it needs.</summary>
    public bool IsStallExpected(SimTime now) => now < stallEnd;

    public void Stops(int node, SimTime at)
    {
        if (context.Chain.HasRoot(node)) away[node] = at;
    }

    /// <summary>Checks which of the repaired nodes are back.</summary>
    public void Look(SimTime now)
    {
        foreach ((int node, SimTime at) in away.ToArray())
        {
            if (at < now && IsOver(node, at, now)) away.Remove(node);
        }

        if (indispensable is { } needed && away.ContainsKey(needed)) stallEnd = now + Resumption;
        else indispensable = null;
    }

    /// <summary>Whether a node can contribute to the next seal.</summary>
    public bool Contributes(int node)
    {
        if (!context.Status.IsWorking(node)) return false;
        if (context.Nodes[node].Role != Role.Execution) return true;
        return context.ExecutedBy(node) >= context.Chain.Sealed && diagnosis.Matches(node);
    }

    /// <summary>Whether sealing can continue as before if these execution nodes stop together.</summary>
    public bool CanSpare(IReadOnlyCollection<int> nodes) =>
        !nodes.Any(Contributes) || ExecutionNodes.Except(nodes).Count(Contributes) >= receipts;

    /// <summary>The nodes that may restart now: all that contribute nothing, or else one.</summary>
    /// <param name="due">The nodes of one role that await their restart.</param>
    public int[] Next(SimTime now, Role role, int[] due)
    {
        int[] idle = Array.FindAll(due, node => !Contributes(node));
        if (idle.Length > 0 || due.Length == 0) return idle;
        if (away.Keys.Any(node => context.Nodes[node].Role == role)) return [];
        int next = due[0];
        if (role != Role.Execution) return [next];
        if (!CanSpare([next]))
        {
            heldSince ??= now;
            if (now < heldSince + Timeout && ExecutionNodes.Any(node => IsReturning(node, now))) return [];
            indispensable = next;
        }

        heldSince = null;
        return [next];
    }

    /// <summary>Whether an execution node does not contribute now, but may do so soon.</summary>
    private bool IsReturning(int node, SimTime now) => !Contributes(node) && diagnosis.Matches(node)
        && !context.Restarts.IsAbandoned(node) && context.Restarts.CanStart(node, now + Timeout);

    /// <summary>Whether operators stop waiting for a repaired node: it has caught up or failed, is stuck, or took too
    /// long.</summary>
    private bool IsOver(int node, SimTime stoppedAt, SimTime now)
    {
        if (now >= stoppedAt + Timeout || context.Restarts.IsAbandoned(node)) return true;
        if (context.Restarts.DueAt(node) < now && context.Restarts.IsStuck(node, now)) return true;
        return context.Status.HasCaughtUp(node) || diagnosis.HasFailed(node);
    }
}
