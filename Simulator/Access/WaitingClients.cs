using FlowSim.HotStuff;

namespace FlowSim.Access;

/// <summary>The clients that wait for their transactions at one access node.</summary>
/// <remarks>They are no part of the node, so they outlive its processes and its disks.</remarks>
internal sealed class WaitingClients
{
    private readonly Queue<WaitingClient> clients = new();

    public IEnumerable<WaitingClient> OldestFirst => clients.Where(client => !client.IsDone);

    public void Add(WaitingClient client)
    {
        while (clients.TryPeek(out WaitingClient? oldest) && oldest.IsDone) clients.Dequeue();
        clients.Enqueue(client);
    }
}

/// <summary>A client's transaction, and what the client knows of it.</summary>
/// <param name="calledAt">When the access node took the call.</param>
internal sealed class WaitingClient(ClientCall call, Transaction transaction, SimTime calledAt)
{
    private TransactionStatus? knownStatus;

    public ClientCall Call => call;

    public Transaction Transaction => transaction;

    /// <summary>Whether the node has sent the transaction to a collection node.</summary>
    public bool IsSent { get; set; }

    /// <summary>Whether a process sent the transaction, and stopped before it had the answer.</summary>
    public bool IsInDoubt { get; set; }

    /// <summary>Whether the client has been told that a collection node accepted the transaction.</summary>
    public bool IsAnswered { get; private set; }

    public bool IsDone =>
        knownStatus is TransactionStatus.Sealed or TransactionStatus.Expired or TransactionStatus.Refused;

    /// <summary>Whether the client submits its transaction again to a node that has come back.</summary>
    public bool ResubmitsAt(SimTime now) => !IsAnswered && !call.HasTimedOut(calledAt, now);

    /// <summary>Tells the client that a collection node has accepted the transaction.</summary>
    public void Confirm(SimTime now, Effects into)
    {
        if (IsAnswered) return;
        IsAnswered = true;
        into.Report(new Notice.StatusChanged(transaction.Id, TransactionStatus.Pending, now));
    }

    /// <summary>Tells the client a status, unless an earlier process has done so.</summary>
    public void Notify(TransactionStatus status, SimTime since, Effects into)
    {
        if (status <= knownStatus) return;
        knownStatus = status;
        into.Report(new Notice.StatusChanged(transaction.Id, status, since));
    }
}
