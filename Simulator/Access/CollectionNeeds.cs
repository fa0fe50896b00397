using FlowSim.Contracts;
using FlowSim.HotStuff;
using FlowSim.Pipeline;

namespace FlowSim.Access;

/// <summary>Schedules an access node's requests for the collections of finalized blocks.</summary>
/// <remarks>
/// Until autumn 2025, flow-go's access nodes relied on the requester's timer: in each interval, they picked one
/// guarantor of a missing collection, and asked it for all the missing collections that it had. The other collections
/// waited for the next interval. Since then they request everything at once, as execution nodes always did.
/// </remarks>
/// <param name="interval">The interval between requests; zero requests everything at once.</param>
/// <param name="fetcher">Sends and retries the requests.</param>
internal sealed class CollectionNeeds(SimDuration interval, KeyedRandom.Purpose chance, CollectionFetcher fetcher)
{
    /// <summary>Maximum collections per request (requester/engine.go: batch threshold).</summary>
    private const int MaxPerRequest = 32;

    private readonly SimDuration phase = interval == SimDuration.Zero
        ? SimDuration.Zero
        : new SimDuration(KeyedRandom.Below(chance.Draw(0), interval.Nanoseconds));

    private readonly List<Guarantee> needed = [];
    private readonly List<Guarantee> requested = [];

    /// <summary>When <see cref="Ask"/> is next due.</summary>
    public SimTime Deadline { get; private set; } = SimTime.Never;

    /// <summary>Queues the collections of a finalized block.</summary>
    public void Add(SimTime now, IReadOnlyList<Guarantee> guarantees)
    {
        needed.AddRange(guarantees.Items());
        if (needed.Count > 0 && Deadline == SimTime.Never) Deadline = Next(now);
    }

    public void Ask(SimTime now, Effects into)
    {
        if (Deadline > now) return;
        if (interval == SimDuration.Zero)
        {
            fetcher.Want(now, needed, into);
            needed.Clear();
        }
        else
        {
            AskOne(now, into);
        }

        Deadline = needed.Count > 0 ? now + interval : SimTime.Never;
    }

    private void AskOne(SimTime now, Effects into)
    {
        ulong draw = chance.Draw(unchecked((ulong)now.Nanoseconds));
        IReadOnlyList<NodeId> guarantors = needed[(int)KeyedRandom.Below(draw, needed.Count)].Guarantors;
        if (guarantors.Count == 0)
        {
            needed.RemoveAll(guarantee => guarantee.Guarantors.Count == 0);
            return;
        }

        NodeId node = guarantors[(int)KeyedRandom.Below(Mix64.Then(draw, 1), guarantors.Count)];
        int kept = 0;
        for (int i = 0; i < needed.Count; i++)
        {
            if (requested.Count < MaxPerRequest && Participants.Contains(needed[i].Guarantors, node))
                requested.Add(needed[i]);
            else needed[kept++] = needed[i];
        }

        needed.RemoveRange(kept, needed.Count - kept);
        fetcher.Want(now, requested, into, node);
        requested.Clear();
    }

    /// <summary>Returns the next tick of the requester's periodic timer, which has a random phase per node.</summary>
    private SimTime Next(SimTime now)
    {
        if (interval == SimDuration.Zero) return now;
        long since = (now - SimTime.Zero - phase).Nanoseconds % interval.Nanoseconds;
        return now + new SimDuration(since <= 0 ? -since : interval.Nanoseconds - since);
    }
}
