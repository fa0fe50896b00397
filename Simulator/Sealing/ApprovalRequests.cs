using FlowSim.HotStuff;
using FlowSim.Pipeline;

namespace FlowSim.Sealing;

/// <summary>Requests missing approvals from the assigned verifiers while sealing lags.</summary>
/// <remarks>
/// <para>flow-go engine/consensus/sealing/core.go (requestPendingApprovals), approvals/request_tracker.go. It runs on
/// each finalized block. A blackout is the random delay before a chunk's next request. The first begins when its
/// approvals are first found missing, so no request is sent immediately.</para>
/// <para>flow-go repeats every request for as long as a stall lasts, so their number grows with the square of its
/// length. Here a request is suspended after some attempts, unless it is for one of the lowest unsealed heights, which
/// sealing needs first. Any answer shows that asking works again, and resumes all suspended requests.</para>
/// </remarks>
internal sealed class ApprovalRequests(EngineStart start, SealingSpec spec, SimTime startedAt)
{
    /// <summary>The attempts after which a request is suspended.</summary>
    private const int AttemptsBeforeSuspension = 3;

    /// <summary>How many of the lowest unsealed heights never have their requests suspended.</summary>
    private const ulong NeverSuspendedHeights = 20;

    private readonly KeyedRandom.Purpose draws = start.Random.For("blackout of an approval request")
        .About(start.Key).About(unchecked((ulong)startedAt.Nanoseconds));

    private readonly PriorityQueue<MissingApproval, (SimTime Until, long Order)> waiting = new();
    private readonly PriorityQueue<Suspended, (ulong Height, long Order)> suspended = new();
    private Height lastScannedHeight;
    private long nextOrder;
    private bool hasNewAnswer;

    /// <summary>Records that a requested approval has arrived.</summary>
    public void OnAnswer() => hasNewAnswer = true;

    /// <summary>Handles a finalized block while sealing lags by more than the threshold.</summary>
    /// <param name="now">The node's own clock.</param>
    /// <param name="into">Receives the requests.</param>
    public void OnFinalized(SimTime now, BlockTree tree, Effects into)
    {
        var upTo = new Height(tree.Finalized.Height.Value - spec.ApprovalRequestThreshold);
        Height from =
            lastScannedHeight < tree.FinalChain[0].Height ? tree.FinalChain[0].Height : lastScannedHeight.Next;
        for (Height height = from; height <= upTo; height = height.Next)
        {
            foreach (IncorporatedResult incorporated in tree.FinalAt(height)!.Incorporated)
            {
                for (int chunk = 0; chunk < incorporated.Known.Result.Chunks.Count; chunk++)
                    ScheduleRequest(now, new MissingApproval(incorporated, chunk, 0), tree);
            }

            lastScannedHeight = height;
        }

        Resume(now, tree);
        while (waiting.TryPeek(out MissingApproval? due, out (SimTime Until, long) key) && key.Until <= now)
        {
            waiting.Dequeue();
            if (IsLacking(due, tree)) SendRequest(now, due, tree, into);
        }
    }

    private static bool IsLacking(MissingApproval missing, BlockTree tree) =>
        missing.Incorporated.Known.Height > tree.SealedHeight && missing.Incorporated.IsAssigned
            && missing.Incorporated.Lacks(missing.Chunk);

    private static bool IsNeverSuspended(MissingApproval missing, BlockTree tree) =>
        missing.Incorporated.Known.Height.Value <= tree.SealedHeight.Value + NeverSuspendedHeights;

    private void ScheduleRequest(SimTime now, MissingApproval missing, BlockTree tree)
    {
        if (!IsLacking(missing, tree)) return;
        long blackoutRange = spec.LongestBlackout.Nanoseconds - spec.ShortestBlackout.Nanoseconds;
        long drawn = KeyedRandom.Below(draws.Draw(missing.Key, (ulong)missing.Attempt), blackoutRange + 1);
        SimDuration blackout = spec.ShortestBlackout + new SimDuration(drawn);
        if (missing.Attempt < AttemptsBeforeSuspension || spec.RepeatsAllRequests || IsNeverSuspended(missing, tree))
            waiting.Enqueue(missing, (now + blackout, nextOrder++));
        else suspended
            .Enqueue(new Suspended(missing, now, blackout), (missing.Incorporated.Known.Height.Value, nextOrder++));
    }

    /// <summary>Resumes suspended requests after any answer, or when their height is among the lowest unsealed. After
    /// an answer, each keeps its retry schedule.</summary>
    private void Resume(SimTime now, BlockTree tree)
    {
        while (suspended.TryPeek(out Suspended? next, out (ulong, long Order) key)
            && (hasNewAnswer || IsNeverSuspended(next.MissingApproval, tree)))
        {
            suspended.Dequeue();
            long repeats = (now - next.Since).Nanoseconds / Math.Max(1, next.Blackout.Nanoseconds);
            SimTime due = next.Since + next.Blackout.Times(hasNewAnswer ? repeats + 1 : 1);
            if (IsLacking(next.MissingApproval, tree)) waiting.Enqueue(next.MissingApproval, (due, key.Order));
        }

        hasNewAnswer = false;
    }

    private void SendRequest(SimTime now, MissingApproval missing, BlockTree tree, Effects into)
    {
        ulong nonce = draws.Draw(missing.Key, (ulong)missing.Attempt, 1);
        var request = new Message.Pipeline.ApprovalRequest(missing.Incorporated.Known.Result.Id, missing.Chunk, nonce);
        foreach (NodeId verifier in missing.Incorporated.VerifiersOf(missing.Chunk))
        {
            if (!missing.Incorporated.Known.IsApprovedBy(missing.Chunk, verifier)) into.Send(verifier, request);
        }

        ScheduleRequest(now, missing with { Attempt = missing.Attempt + 1 }, tree);
    }

    /// <summary>A chunk with too few approvals.</summary>
    private sealed record MissingApproval(IncorporatedResult Incorporated, int Chunk, int Attempt)
    {
        public ulong Key => Mix64.Then(
            Mix64.Then(Incorporated.Known.Result.Id.Value, Incorporated.Block.Block.Id.Value), (ulong)Chunk);
    }

    /// <summary>A suspended approval request, and the retry delay (blackout) that began with its last
    /// attempt.</summary>
    private sealed record Suspended(MissingApproval MissingApproval, SimTime Since, SimDuration Blackout);
}
