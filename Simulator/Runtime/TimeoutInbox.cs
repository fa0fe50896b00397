namespace FlowSim;

/// <summary>A timeout object in flight to one node.</summary>
/// <param name="At">When it arrives.</param>
/// <param name="Sequence">Its arrival's event sequence number.</param>
internal readonly record struct Copy(SimTime At, long Sequence, Message.Timeout Message)
{
    /// <summary>Whether the timeout object arrives before an event.</summary>
    public bool IsBefore(in Event other) => other.FollowsArrival(At, Sequence);

    public Event ArrivalAt(int node) => new(At, EventClass.Arrival, Sequence, node, Message.Signer.Index, Message);
}

/// <summary>The timeout objects in flight to one node, and those it is validating.</summary>
internal sealed class TimeoutInbox
{
    /// <summary>The maximum number of timeout objects in flight to a node; also the index mask.</summary>
    public const ulong IndexMask = (1 << IndexBits) - 1;

    private const int IndexBits = 20;

    private Copy[] arrivals = new Copy[16];

    public int ArrivalCount { get; private set; }

    /// <summary>Pending events: validation completions, and the node's own timeout objects.</summary>
    public List<Event> Checks { get; } = [];

    /// <summary>No arrival or validation in the inbox is due before this time.</summary>
    public SimTime Earliest { get; set; } = SimTime.Never;

    public bool IsEmpty => ArrivalCount + Checks.Count == 0;

    public bool IsFull => ArrivalCount == arrivals.Length;

    public ref readonly Copy this[int index] => ref arrivals[index];

    public void Add(in Copy arrival)
    {
        if (IsFull) Array.Resize(ref arrivals, 2 * ArrivalCount);
        arrivals[ArrivalCount++] = arrival;
        Earliest = SimTime.Min(Earliest, arrival.At);
    }

    /// <summary>Adds a pending validation completion, or the node's own timeout object.</summary>
    public void Add(in Event check)
    {
        Checks.Add(check);
        Earliest = SimTime.Min(Earliest, check.At);
    }

    /// <summary>Finds the timeout objects that arrive before an event, in arrival order.</summary>
    /// <param name="sortKeys">Receives a sort key for each: arrival time in the high bits, index in the low
    /// bits.</param>
    /// <returns>How many there are.</returns>
    public int SortArrivalsBefore(in Event until, ref ulong[] sortKeys)
    {
        if (sortKeys.Length < ArrivalCount) sortKeys = new ulong[2 * ArrivalCount];
        int count = 0;
        for (int i = 0; i < ArrivalCount; i++)
        {
            // Equal times keep insertion order.
            if (arrivals[i].IsBefore(until))
                sortKeys[count++] = ((ulong)(arrivals[i].At - Earliest).Nanoseconds << IndexBits) | (uint)i;
        }

        sortKeys.AsSpan(0, count).Sort();
        return count;
    }

    /// <summary>Drops the arrivals before an event, and returns their number.</summary>
    public int DropArrivalsBefore(in Event until)
    {
        int keptCount = 0;
        Earliest = SimTime.Never;
        for (int i = 0; i < ArrivalCount; i++)
        {
            if (arrivals[i].IsBefore(until)) continue;
            Earliest = SimTime.Min(Earliest, arrivals[i].At);
            if (keptCount < i) arrivals[keptCount] = arrivals[i];
            keptCount++;
        }

        foreach (Event check in Checks.Items()) Earliest = SimTime.Min(Earliest, check.At);
        int dropped = ArrivalCount - keptCount;
        Array.Clear(arrivals, keptCount, dropped);
        ArrivalCount = keptCount;
        return dropped;
    }

    /// <summary>On process exit, drops pending validations and the arrivals before the exit. Returns the number of
    /// arrivals dropped.</summary>
    public int Abandon(in Event exit)
    {
        Checks.Clear();
        return DropArrivalsBefore(exit);
    }

    /// <summary>Moves everything to the main event queue.</summary>
    public void PutBack(int node, EventScheduler scheduler)
    {
        for (int i = 0; i < ArrivalCount; i++) scheduler.PutBack(arrivals[i].ArrivalAt(node));
        Array.Clear(arrivals, 0, ArrivalCount);
        ArrivalCount = 0;
        PutBackChecks(scheduler);
        Earliest = SimTime.Never;
    }

    /// <summary>Moves the validation completions to the main event queue.</summary>
    public void PutBackChecks(EventScheduler scheduler)
    {
        foreach (Event check in Checks.Items()) scheduler.PutBack(check);
        Checks.Clear();
    }

    /// <summary>The first validation that completes before an event; -1 if none does.</summary>
    public int FirstCheck(in Event until)
    {
        ReadOnlySpan<Event> checks = Checks.Items();
        int first = -1;
        for (int i = 0; i < checks.Length; i++)
        {
            ref readonly Event earliest = ref first < 0 ? ref until : ref checks[first];
            if (Event.IsBefore(checks[i], earliest)) first = i;
        }

        return first;
    }

    public Event TakeCheck(int check)
    {
        Event taken = Checks[check];
        // The list's order is irrelevant.
        Checks[check] = Checks[^1];
        Checks.RemoveAt(Checks.Count - 1);
        return taken;
    }
}
