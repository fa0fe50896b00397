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
    private readonly KeyedRandom.Purpose draws;
    private readonly long tickPhaseNanoseconds;
    private readonly List<NodeId> targets = [];
    private readonly List<NodeId> fallbackTargets = [];

    public ChunkRequester(EngineStart start, VerificationSpec spec)
    {
        this.spec = spec;
        roster = start.Roster;
        self = start.Self;
        draws = start.Random.For("executor to ask").About(start.Key).About(start.Disk.Finalized.Id.Value);
        tickPhaseNanoseconds = KeyedRandom.Below(draws.Draw(0), spec.RequestInterval.Nanoseconds);
    }

    /// <summary>The first tick after an instant.</summary>
    public SimTime TickAfter(SimTime now)
    {
        long interval = spec.RequestInterval.Nanoseconds;
        long sincePhase = now.Nanoseconds - tickPhaseNanoseconds;
        // Rounds down, also for an instant before the first tick.
        long ticks = sincePhase >= 0 ? sincePhase / interval : -1 - ((-sincePhase - 1) / interval);
        return new SimTime((ticks + 1) * interval + tickPhaseNanoseconds);
    }

    /// <summary>Requests a chunk data pack, if due.</summary>
    public void RequestIfDue(SimTime now, ChunkJob job, VerifierResults results, Effects effects)
    {
        if (job.HasData || (job.Attempts > 0 && job.RetryAt >= now)) return;
        ulong chunkKey = Mix64.Then(job.Result.Id.Value, (ulong)job.Chunk);
        if (job.Attempts == 0) effects.Stages?.ChunkReached(self, job.Result, job.Chunk, ChunkStep.Requested);
        job.Attempts++;
        job.Backoff = job.Attempts == 1
            ? spec.RequestRetry
            : SimDuration.Min(job.Backoff + job.Backoff, spec.LongestRequestRetry);
        job.RetryAt = now + job.Backoff;
        ChooseTargets(job, results, chunkKey);
        var request = new Message.Pipeline.ChunkDataRequest(
            job.Result.Id, job.Chunk, draws.Draw(chunkKey, job.Attempts));
        foreach (NodeId target in targets) effects.Send(target, request);
    }

    private void ChooseTargets(ChunkJob job, VerifierResults results, ulong chunkKey)
    {
        targets.Clear();
        fallbackTargets.Clear();
        ResultRecord? record = results.Find(job.Result.Id);
        foreach (NodeId executor in roster.NodesOf(Role.Execution).Items())
        {
            // flow-go asks any node that is listed at the executed block, whatever its status
            // (engine/verification/fetcher, requestChunkDataPack).
            if (!Roster.IsListed(executor, job.Result.State)) continue;
            if (record?.IsSignedBy(executor) == true) targets.Add(executor);
            else if (!results.HasSignedOtherResult(executor, job.Result)) fallbackTargets.Add(executor);
        }

        Sample(targets, spec.RequestTargets, chunkKey, job.Attempts, SignersKey);
        Sample(fallbackTargets, spec.RequestTargets - targets.Count, chunkKey, job.Attempts, OthersKey);
        targets.AddRange(fallbackTargets);
    }

    /// <summary>Reduces a list to a random sample.</summary>
    private void Sample(List<NodeId> nodes, int count, ulong chunkKey, ulong attempt, ulong listKey)
    {
        int kept = int.Min(count, nodes.Count);
        for (int i = 0; i < kept; i++)
        {
            ulong draw = draws.Draw(chunkKey, attempt, Mix64.Then(listKey, (ulong)i));
            int pick = i + (int)KeyedRandom.Below(draw, nodes.Count - i);
            (nodes[i], nodes[pick]) = (nodes[pick], nodes[i]);
        }

        nodes.RemoveRange(kept, nodes.Count - kept);
    }
}
