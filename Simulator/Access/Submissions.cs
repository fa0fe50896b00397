using FlowSim.HotStuff;

namespace FlowSim.Access;

/// <summary>Submits each transaction to a collection node, and fails over to the next on an error.</summary>
/// <remarks>flow-go access/rpc/backend: a few random cluster members, tried in turn, with no later retry.</remarks>
/// <param name="isUnreachable">Whether a call to a node fails at once, rather than at its timeout.</param>
internal sealed class Submissions(AccessSpec spec, KeyedRandom.Purpose chance, Predicate<NodeId> isUnreachable)
{
    private readonly Dictionary<TransactionId, Open> open = [];
    private readonly Queue<Open> waiting = new();

    /// <summary>The earliest timeout. All timeouts are equal, so the oldest submission expires first.</summary>
    public SimTime Deadline
    {
        get
        {
            while (waiting.TryPeek(out Open? first) && first.IsClosed) waiting.Dequeue();
            return waiting.TryPeek(out Open? next) ? next.Until : SimTime.Never;
        }
    }

    /// <summary>Starts submitting a transaction, unless that is already in progress.</summary>
    /// <returns>False if none of the chosen nodes can be reached.</returns>
    public bool TrySubmit(SimTime now, Transaction transaction, IReadOnlyList<NodeId> cluster, Effects into) =>
        open.ContainsKey(transaction.Id)
        || TrySendToNext(now, new Open(transaction, Attempt: 0, Until: default, Chosen(transaction, cluster)), into);

    /// <summary>Handles a collection node's acceptance of a transaction.</summary>
    public void Accepted(TransactionId transaction)
    {
        if (open.Remove(transaction, out Open? done)) done.IsClosed = true;
    }

    /// <summary>Retries timed-out submissions on the next node.</summary>
    /// <param name="refused">Receives the transactions that no node accepted.</param>
    public void OnTimer(SimTime now, List<Transaction> refused, Effects into)
    {
        while (Deadline <= now)
        {
            Open late = waiting.Dequeue();
            if (TrySendToNext(now, late, into)) continue;
            if (open.Remove(late.Transaction.Id)) refused.Add(late.Transaction);
        }
    }

    private bool TrySendToNext(SimTime now, Open last, Effects into)
    {
        int tried = last.Attempt;
        while (tried < last.Nodes.Count && isUnreachable(last.Nodes[tried])) tried++;
        if (tried == last.Nodes.Count) return false;
        Open next = last with { Attempt = tried + 1, Until = now + spec.NodeTimeout };
        open[next.Transaction.Id] = next;
        waiting.Enqueue(next);
        into.Send(next.Nodes[tried], new Message.Pipeline.Submission(next.Transaction, next.Attempt));
        return true;
    }

    /// <summary>Picks the cluster members to submit the transaction to, distinct and in random order.</summary>
    private List<NodeId> Chosen(Transaction transaction, IReadOnlyList<NodeId> cluster)
    {
        KeyedRandom.Purpose draws = chance.About(transaction.Id.Value);
        List<NodeId> left = [.. cluster];
        List<NodeId> chosen = [];
        while (left.Count > 0 && chosen.Count < spec.MaxNodes)
        {
            int place = (int)KeyedRandom.Below(draws.Draw((ulong)chosen.Count), left.Count);
            chosen.Add(left[place]);
            left.RemoveAt(place);
        }

        return chosen;
    }

    /// <summary>A transaction's submission to one of the chosen nodes. It is closed once accepted.</summary>
    private sealed record Open(Transaction Transaction, int Attempt, SimTime Until, IReadOnlyList<NodeId> Nodes)
    {
        public bool IsClosed { get; set; }
    }
}
