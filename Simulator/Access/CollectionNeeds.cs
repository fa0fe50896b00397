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

    private readonly List<Guarantee> unrequested = [];
    private readonly List<Guarantee> batch = [];

    /// <summary>When <see cref="RequestIfDue"/> is next due.</summary>
    public SimTime Deadline { get; private set; } = SimTime.Never;

    /// <summary>Queues the collections of a finalized block.</summary>
    public void Add(SimTime now, IReadOnlyList<Guarantee> guarantees)
    {
        unrequested.AddRange(guarantees.Items());
        if (unrequested.Count > 0 && Deadline == SimTime.Never) Deadline = NextTick(now);
    }

    public void RequestIfDue(SimTime now, Effects into)
    {
        if (Deadline > now) return;
        if (interval == SimDuration.Zero)
        {
            fetcher.Want(now, unrequested, into);
            unrequested.Clear();
        }
        else
        {
            RequestFromOneGuarantor(now, into);
        }

        Deadline = unrequested.Count > 0 ? now + interval : SimTime.Never;
    }

    private void RequestFromOneGuarantor(SimTime now, Effects into)
    {
        ulong draw = chance.Draw(unchecked((ulong)now.Nanoseconds));
        IReadOnlyList<NodeId> guarantors = unrequested[(int)KeyedRandom.Below(draw, unrequested.Count)].Guarantors;
        if (guarantors.Count == 0)
        {
            unrequested.RemoveAll(guarantee => guarantee.Guarantors.Count == 0);
            return;
        }

        NodeId guarantor = guarantors[(int)KeyedRandom.Below(Mix64.Then(draw, 1), guarantors.Count)];
        int keptCount = 0;
        for (int i = 0; i < unrequested.Count; i++)
        {
            if (batch.Count < MaxPerRequest && Participants.Contains(unrequested[i].Guarantors, guarantor))
                batch.Add(unrequested[i]);
            else unrequested[keptCount++] = unrequested[i];
        }

        unrequested.RemoveRange(keptCount, unrequested.Count - keptCount);
        fetcher.Want(now, batch, into, guarantor);
        batch.Clear();
    }

    /// <summary>Returns the next tick of the requester's periodic timer, which has a random phase per node.</summary>
    private SimTime NextTick(SimTime now)
    {
        if (interval == SimDuration.Zero) return now;
        long sinceTickNanoseconds = (now - SimTime.Zero - phase).Nanoseconds % interval.Nanoseconds;
        return now + new SimDuration(sinceTickNanoseconds <= 0 ? -sinceTickNanoseconds
            : interval.Nanoseconds - sinceTickNanoseconds);
    }
}
