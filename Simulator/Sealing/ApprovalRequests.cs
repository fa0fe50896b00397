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
    private const int Attempts = 3;

    /// <summary>How many of the lowest unsealed heights never have their requests suspended.</summary>
    private const ulong ProbedHeights = 20;

    private readonly KeyedRandom.Purpose blackouts = start.Random.For("blackout of an approval request")
        .About(start.Key).About(unchecked((ulong)startedAt.Nanoseconds));

    private readonly PriorityQueue<Lack, (SimTime Until, long Order)> waiting = new();
    private readonly PriorityQueue<Suspended, (ulong Height, long Order)> suspended = new();
    private Height looked;
    private long order;
    private bool isAnswered;

    /// <summary>Records that a requested approval has arrived.</summary>
    public void Answered() => isAnswered = true;

    /// <summary>Handles a finalized block while sealing lags by more than the threshold.</summary>
    /// <param name="now">The node's own clock.</param>
    /// <param name="into">Receives the requests.</param>
    public void OnFinalized(SimTime now, BlockTree tree, Effects into)
    {
        var upTo = new Height(tree.Finalized.Height.Value - spec.ApprovalRequestThreshold);
        Height from = looked < tree.FinalChain[0].Height ? tree.FinalChain[0].Height : looked.Next;
        for (Height height = from; height <= upTo; height = height.Next)
        {
            foreach (IncorporatedResult incorporated in tree.FinalAt(height)!.Incorporated)
            {
                for (int chunk = 0; chunk < incorporated.Known.Result.Chunks.Count; chunk++)
                    Wait(now, new Lack(incorporated, chunk, 0), tree);
            }

            looked = height;
        }

        Resume(now, tree);
        while (waiting.TryPeek(out Lack? due, out (SimTime Until, long) key) && key.Until <= now)
        {
            waiting.Dequeue();
            if (IsLacking(due, tree)) Ask(now, due, tree, into);
        }
    }

    private static bool IsLacking(Lack lack, BlockTree tree) =>
        lack.In.Known.Height > tree.SealedHeight && lack.In.IsAssigned && lack.In.Lacks(lack.Chunk);

    private static bool IsProbed(Lack lack, BlockTree tree) =>
        lack.In.Known.Height.Value <= tree.SealedHeight.Value + ProbedHeights;

    private void Wait(SimTime now, Lack lack, BlockTree tree)
    {
        if (!IsLacking(lack, tree)) return;
        long span = spec.LongestBlackout.Nanoseconds - spec.ShortestBlackout.Nanoseconds;
        long drawn = KeyedRandom.Below(blackouts.Draw(lack.Key, (ulong)lack.Attempt), span + 1);
        SimDuration blackout = spec.ShortestBlackout + new SimDuration(drawn);
        if (lack.Attempt < Attempts || spec.RepeatsAllRequests || IsProbed(lack, tree))
            waiting.Enqueue(lack, (now + blackout, order++));
        else suspended.Enqueue(new Suspended(lack, now, blackout), (lack.In.Known.Height.Value, order++));
    }

    /// <summary>Resumes suspended requests after any answer, or when their height is among the lowest unsealed. After
    /// an answer, each keeps its retry schedule.</summary>
    private void Resume(SimTime now, BlockTree tree)
    {
        while (suspended.TryPeek(out Suspended? next, out (ulong, long Order) key)
            && (isAnswered || IsProbed(next.Lack, tree)))
        {
            suspended.Dequeue();
            long repeats = (now - next.Since).Nanoseconds / Math.Max(1, next.Blackout.Nanoseconds);
            SimTime due = next.Since + next.Blackout.Times(isAnswered ? repeats + 1 : 1);
            if (IsLacking(next.Lack, tree)) waiting.Enqueue(next.Lack, (due, key.Order));
        }

        isAnswered = false;
    }

    private void Ask(SimTime now, Lack lack, BlockTree tree, Effects into)
    {
        ulong nonce = blackouts.Draw(lack.Key, (ulong)lack.Attempt, 1);
        var request = new Message.Pipeline.ApprovalRequest(lack.In.Known.Result.Id, lack.Chunk, nonce);
        foreach (NodeId verifier in lack.In.VerifiersOf(lack.Chunk))
        {
            if (!lack.In.Known.IsApprovedBy(lack.Chunk, verifier)) into.Send(verifier, request);
        }

        Wait(now, lack with { Attempt = lack.Attempt + 1 }, tree);
    }

    /// <summary>A chunk with too few approvals.</summary>
    private sealed record Lack(IncorporatedResult In, int Chunk, int Attempt)
    {
        public ulong Key => Mix64.Then(
            Mix64.Then(In.Known.Result.Id.Value, In.Block.Block.Id.Value), (ulong)Chunk);
    }

    /// <summary>A suspended approval request, and the retry delay (blackout) that began with its last
    /// attempt.</summary>
    private sealed record Suspended(Lack Lack, SimTime Since, SimDuration Blackout);
}
