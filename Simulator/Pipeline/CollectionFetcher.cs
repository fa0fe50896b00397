using FlowSim.HotStuff;

namespace FlowSim.Pipeline;

/// <summary>Gets collections from those who guarantee them, and asks again until they come.</summary>
/// <remarks>
/// flow-go engine/common/requester. A need is asked for at once; what goes to the same guarantor shares a request. What
/// a guarantor turns out to lack is asked for again with the next request. A retry is due at its own time here; flow-go
/// looks at retries with the next need or batch interval.
/// </remarks>
/// <param name="chance">Draws about the node; those of a new process should differ from the old one's.</param>
/// <param name="retry">Half of the wait for the first answer; each further wait is twice as long as the one before.
/// </param>
/// <param name="longest">The longest wait.</param>
/// <param name="interval">When nothing new is needed, a request about what a guarantor lacked leaves after so long.
/// </param>
public sealed class CollectionFetcher(
    Luck.Purpose chance, SimDuration retry, SimDuration longest, SimDuration interval)
{
    /// <summary>Collections in a request at most (requester/engine.go: batch threshold).</summary>
    private const int MostPerRequest = 32;

    private readonly PriorityQueue<Wanted, Retry> retries = new();
    private readonly List<(NodeId To, Wanted Wanted)> due = [];
    private readonly OpenRequests<Guarantee> requests = new(retry);
    private readonly List<Wanted> lacked = [];
    private readonly List<Guarantee> batch = [];
    private IdMap<Wanted> wanted = new();
    private long order;

    /// <summary>Collections asked for that have not come.</summary>
    public int Missing => wanted.Count;

    /// <summary>When <see cref="OnTimer"/> wants to be called next.</summary>
    public SimTime Deadline
    {
        get
        {
            while (retries.TryPeek(out Wanted? next, out Retry due))
            {
                if (next.IsWaiting && next.RetryAt == due.At) return next.RetryAt;
                retries.Dequeue();
            }

            return SimTime.Never;
        }
    }

    /// <summary>Asks for the collections that have not been asked for.</summary>
    /// <param name="now">The time.</param>
    /// <param name="guarantees">Which ones.</param>
    /// <param name="into">Gets the requests.</param>
    /// <param name="from">Whom to ask first; if null, any guarantor of each.</param>
    public void Want(SimTime now, IReadOnlyList<Guarantee> guarantees, Effects into, NodeId? from = null)
    {
        foreach (Guarantee guarantee in guarantees.Items())
        {
            var want = new Wanted(guarantee);
            if (!guarantee.Guarantors.Items().IsEmpty && wanted.TryAdd(guarantee.CollectionId.Value, want))
                Ask(now, want, from);
        }

        Send(now, into);
    }

    /// <summary>Takes a response.</summary>
    /// <param name="now">The time.</param>
    /// <param name="response">What came.</param>
    /// <param name="arrived">Gets those of its collections that were missing.</param>
    public void Receive(SimTime now, Message.Pipeline.CollectionResponse response, List<Collection> arrived)
    {
        foreach (Collection collection in response.Collections.Items())
        {
            if (Remove(collection.Id)) arrived.Add(collection);
        }

        foreach (Guarantee guarantee in requests.Close(now, response.Nonce).Items())
        {
            if (wanted.Find(guarantee.CollectionId.Value) is not { } want) continue;
            lacked.Add(want);
            if (now + interval < want.RetryAt) Await(want, now + interval);
        }
    }

    /// <summary>Whether a response brings anything that is missing, or says that somebody lacks it.</summary>
    public bool IsAwaited(Message.Pipeline.CollectionResponse response)
    {
        if (requests.IsOpen(response.Nonce)) return true;
        foreach (Collection collection in response.Collections.Items())
        {
            if (wanted.Contains(collection.Id.Value)) return true;
        }

        return false;
    }

    /// <summary>Asks again for what has been missing for too long.</summary>
    public void OnTimer(SimTime now, Effects into)
    {
        while (Deadline <= now) Ask(now, retries.Dequeue());
        Send(now, into);
    }

    /// <summary>Nobody needs a collection any more.</summary>
    public void Forget(CollectionId collection) => Remove(collection);

    private bool Remove(CollectionId collection)
    {
        if (wanted.Remove(collection.Value) is not { } want) return false;
        want.IsWaiting = false;
        return true;
    }

    private void Ask(SimTime now, Wanted want, NodeId? from = null)
    {
        ReadOnlySpan<NodeId> guarantors = want.Guarantee.Guarantors.Items();
        ulong draw = chance.Draw(want.Guarantee.CollectionId.Value, want.Attempts, 0);
        due.Add((from ?? guarantors[(int)Luck.Below(draw, guarantors.Length)], want));
        SimDuration last = want.Attempts++ == 0 ? retry : want.Wait;
        want.Wait = SimDuration.Min(last + last, longest);
        Await(want, now + want.Wait);
    }

    private void Await(Wanted want, SimTime until)
    {
        want.RetryAt = until;
        retries.Enqueue(want, new Retry(until, order++));
    }

    /// <summary>One request per guarantor chosen, in the order in which they were first chosen.</summary>
    private void Send(SimTime now, Effects into)
    {
        if (due.Count == 0) return;
        if (lacked.Count > 0) AskForLacked(now);
        for (int i = 0; i < due.Count; i++)
        {
            NodeId to = due[i].To;
            if (to.Index < 0) continue;
            Wanted first = due[i].Wanted;
            batch.Clear();
            for (int k = i; k < due.Count && batch.Count < MostPerRequest; k++)
            {
                if (due[k].To != to) continue;
                batch.Add(due[k].Wanted.Guarantee);
                due[k] = due[k] with { To = new NodeId(-1) };
            }

            ulong nonce = chance.Draw(first.Guarantee.CollectionId.Value, first.Attempts, 1);
            var request = new Message.Pipeline.CollectionRequest(batch.ToArray(), nonce);
            requests.Open(now, nonce, request.Guarantees);
            into.Send(to, request);
        }

        due.Clear();
    }

    private void AskForLacked(SimTime now)
    {
        foreach (Wanted want in lacked)
        {
            if (want.IsWaiting && !due.Exists(asked => asked.Wanted == want)) Ask(now, want);
        }

        lacked.Clear();
    }

    private readonly record struct Retry(SimTime At, long Order) : IComparable<Retry>
    {
        public int CompareTo(Retry other) => At != other.At ? At.CompareTo(other.At) : Order.CompareTo(other.Order);
    }

    private sealed class Wanted(Guarantee guarantee)
    {
        public bool IsWaiting { get; set; } = true;

        public Guarantee Guarantee { get; } = guarantee;

        public ulong Attempts { get; set; }

        public SimDuration Wait { get; set; }

        public SimTime RetryAt { get; set; }
    }
}

/// <summary>Requests that may still be answered, with what each asks for.</summary>
/// <remarks>
/// flow-go engine/common/requester: who is asked answers with what it has, be it nothing. The asker knows by its
/// request what was not there, but forgets it after half of the first wait for an answer.
/// </remarks>
/// <param name="memory">How long a request is known.</param>
public sealed class OpenRequests<T>(SimDuration memory)
{
    private readonly Queue<(ulong Nonce, SimTime Until)> byAge = new();
    private IdMap<IReadOnlyList<T>> open = new();

    public void Open(SimTime now, ulong nonce, IReadOnlyList<T> items)
    {
        Forget(now);
        open.At(nonce) = items;
        byAge.Enqueue((nonce, now + memory));
    }

    public bool IsOpen(ulong nonce) => open.Contains(nonce);

    /// <summary>A request is answered.</summary>
    /// <returns>What it asked for; nothing if it is forgotten.</returns>
    public IReadOnlyList<T> Close(SimTime now, ulong nonce)
    {
        Forget(now);
        return open.Remove(nonce) ?? [];
    }

    private void Forget(SimTime now)
    {
        while (byAge.TryPeek(out (ulong Nonce, SimTime Until) oldest) && oldest.Until <= now)
            open.Remove(byAge.Dequeue().Nonce);
    }
}
