using FlowSim.HotStuff;
using FlowSim.Pipeline;

namespace FlowSim.Verification;

/// <summary>Requests chunk data packs from execution nodes on a periodic tick, and retries until they arrive.</summary>
/// <remarks>
/// flow-go engine/verification/requester. It asks nodes with on-chain receipts for the result and, if these are too
/// few, others that have not signed a different result. The tick has a random phase. A request is timestamped just
/// after its tick, so the tick at which its backoff would end is too early for a retry.
/// </remarks>
internal sealed class ChunkRequester
{
    /// <summary>Keys that make the samples of signers and of other executors independent.</summary>
    private const ulong SignersKey = 1, OthersKey = 2;

    private readonly VerificationSpec spec;
    private readonly Roster roster;
    private readonly NodeId self;
    private readonly KeyedRandom.Purpose chance;
    private readonly long phase;
    private readonly List<NodeId> targets = [];
    private readonly List<NodeId> others = [];

    public ChunkRequester(EngineStart start, VerificationSpec spec)
    {
        this.spec = spec;
        roster = start.Roster;
        self = start.Self;
        chance = start.Random.For("executor to ask").About(start.Key).About(start.Disk.Finalized.Id.Value);
        phase = KeyedRandom.Below(chance.Draw(0), spec.RequestInterval.Nanoseconds);
    }

    /// <summary>The first tick after an instant.</summary>
    public SimTime TickAfter(SimTime now)
    {
        long interval = spec.RequestInterval.Nanoseconds;
        long since = now.Nanoseconds - phase;
        // Rounds down, also for an instant before the first tick.
        long ticks = since >= 0 ? since / interval : -1 - ((-since - 1) / interval);
        return new SimTime((ticks + 1) * interval + phase);
    }

    /// <summary>Requests a chunk data pack, if due.</summary>
    public void Ask(SimTime now, ChunkJob job, ResultFiles files, Effects into)
    {
        if (job.HasData || (job.Attempts > 0 && job.RetryAt >= now)) return;
        ulong key = Mix64.Then(job.Result.Id.Value, (ulong)job.Chunk);
        if (job.Attempts == 0) into.Stages?.ChunkReached(self, job.Result, job.Chunk, ChunkStep.Requested);
        job.Attempts++;
        job.Wait = job.Attempts == 1
            ? spec.RequestRetry
            : SimDuration.Min(job.Wait + job.Wait, spec.LongestRequestRetry);
        job.RetryAt = now + job.Wait;
        Choose(job, files, key);
        var request = new Message.Pipeline.ChunkDataRequest(
            job.Result.Id, job.Chunk, chance.Draw(key, job.Attempts));
        foreach (NodeId target in targets) into.Send(target, request);
    }

    private void Choose(ChunkJob job, ResultFiles files, ulong key)
    {
        targets.Clear();
        others.Clear();
        ResultRecord? file = files.Find(job.Result.Id);
        foreach (NodeId executor in roster.NodesOf(Role.Execution).Items())
        {
            // flow-go asks any node that is listed at the executed block, whatever its status
            // (engine/verification/fetcher, requestChunkDataPack).
            if (!Roster.IsListed(executor, job.Result.State)) continue;
            if (file?.IsSignedBy(executor) == true) targets.Add(executor);
            else if (!files.Contradicts(executor, job.Result)) others.Add(executor);
        }

        Sample(targets, spec.RequestTargets, key, job.Attempts, SignersKey);
        Sample(others, spec.RequestTargets - targets.Count, key, job.Attempts, OthersKey);
        targets.AddRange(others);
    }

    /// <summary>Reduces a list to a random sample.</summary>
    private void Sample(List<NodeId> nodes, int count, ulong key, ulong attempt, ulong list)
    {
        int kept = int.Min(count, nodes.Count);
        for (int i = 0; i < kept; i++)
        {
            ulong draw = chance.Draw(key, attempt, Mix64.Then(list, (ulong)i));
            int pick = i + (int)KeyedRandom.Below(draw, nodes.Count - i);
            (nodes[i], nodes[pick]) = (nodes[pick], nodes[i]);
        }

        nodes.RemoveRange(kept, nodes.Count - kept);
    }
}
