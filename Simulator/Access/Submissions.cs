using FlowSim.HotStuff;

namespace FlowSim.Access;

/// <summary>Submits each transaction to a collection node, and fails over to the next on an error.</summary>
/// <remarks>flow-go access/rpc/backend: a few random cluster members, tried in turn, with no later retry.</remarks>
/// <param name="isUnreachable">Whether a call to a node fails at once, rather than at its timeout.</param>
internal sealed class Submissions(AccessSpec spec, KeyedRandom.Purpose chance, Predicate<NodeId> isUnreachable)
{
    private readonly Dictionary<TransactionId, Attempt> openAttempts = [];
    private readonly Queue<Attempt> attemptsByTimeout = new();

    /// <summary>The earliest timeout. All timeouts are equal, so the oldest submission expires first.</summary>
    public SimTime Deadline
    {
        get
        {
            while (attemptsByTimeout.TryPeek(out Attempt? first) && first.IsClosed) attemptsByTimeout.Dequeue();
            return attemptsByTimeout.TryPeek(out Attempt? next) ? next.TimeoutAt : SimTime.Never;
        }
    }

    /// <summary>Starts submitting a transaction, unless that is already in progress.</summary>
    /// <returns>False if none of the chosen nodes can be reached.</returns>
    public bool TrySubmit(SimTime now, Transaction transaction, IReadOnlyList<NodeId> cluster, Effects into) =>
        openAttempts.ContainsKey(transaction.Id)
        || TrySendToNext(now,
            new Attempt(transaction, TriedNodes: 0, TimeoutAt: default, ChooseNodes(transaction, cluster)), into);

    /// <summary>Handles a collection node's acceptance of a transaction.</summary>
    public void OnAccepted(TransactionId transaction)
    {
        if (openAttempts.Remove(transaction, out Attempt? done)) done.IsClosed = true;
    }

    /// <summary>Retries timed-out submissions on the next node.</summary>
    /// <param name="refused">Receives the transactions that no node accepted.</param>
    public void OnTimer(SimTime now, List<Transaction> refused, Effects into)
    {
        while (Deadline <= now)
        {
            Attempt timedOut = attemptsByTimeout.Dequeue();
            if (TrySendToNext(now, timedOut, into)) continue;
            if (openAttempts.Remove(timedOut.Transaction.Id)) refused.Add(timedOut.Transaction);
        }
    }

    private bool TrySendToNext(SimTime now, Attempt previous, Effects into)
    {
        int tried = previous.TriedNodes;
        while (tried < previous.Nodes.Count && isUnreachable(previous.Nodes[tried])) tried++;
        if (tried == previous.Nodes.Count) return false;
        Attempt next = previous with { TriedNodes = tried + 1, TimeoutAt = now + spec.NodeTimeout };
        openAttempts[next.Transaction.Id] = next;
        attemptsByTimeout.Enqueue(next);
        into.Send(next.Nodes[tried], new Message.Pipeline.Submission(next.Transaction, next.TriedNodes));
        return true;
    }

    /// <summary>Picks the cluster members to submit the transaction to, distinct and in random order.</summary>
    private List<NodeId> ChooseNodes(Transaction transaction, IReadOnlyList<NodeId> cluster)
    {
        KeyedRandom.Purpose draws = chance.About(transaction.Id.Value);
        List<NodeId> candidates = [.. cluster];
        List<NodeId> chosen = [];
        while (candidates.Count > 0 && chosen.Count < spec.MaxNodes)
        {
            int index = (int)KeyedRandom.Below(draws.Draw((ulong)chosen.Count), candidates.Count);
            chosen.Add(candidates[index]);
            candidates.RemoveAt(index);
        }

        return chosen;
    }

    /// <summary>A transaction's submission to one of the chosen nodes. It is closed once accepted.</summary>
    private sealed record Attempt(Transaction Transaction, int TriedNodes, SimTime TimeoutAt,
        IReadOnlyList<NodeId> Nodes)
    {
        public bool IsClosed { get; set; }
    }
}
