using FlowSim.HotStuff;
using FlowSim.Pipeline;

namespace FlowSim.Sealing;

/// <summary>Asks execution nodes for receipts that have not come.</summary>
/// <remarks>
/// flow-go engine/common/requester as engine/consensus/matching uses it: at fixed intervals one request leaves, to one
/// execution node, about the blocks that are due. What the node turns out to lack is due again at once.
/// </remarks>
internal sealed class ReceiptRequests(EngineStart start, SealingSpec spec, SimTime startedAt)
{
    private readonly Luck.Purpose choice = start.Luck.For("whom to ask for receipts").About(start.Key)
        .About(unchecked((ulong)startedAt.Nanoseconds));

    private readonly List<Wanted> wanted = [];
    private readonly HashSet<BlockId> blocks = [];
    private readonly OpenRequests<BlockId> requests = new(spec.ReceiptRetry);
    private SimTime? last;

    /// <summary>How many blocks are asked about.</summary>
    public int Count => wanted.Count;

    /// <summary>When <see cref="OnTimer"/> wants to be called next: at a multiple of the interval.</summary>
    public SimTime Deadline
    {
        get
        {
            SimTime earliest = SimTime.Never;
            foreach (Wanted entry in wanted.Items())
                if (entry.DueAt < earliest) earliest = entry.DueAt;
            if (earliest == SimTime.Never) return earliest;
            long interval = spec.ReceiptRequestInterval.Nanoseconds;
            long periods = (earliest - startedAt).Nanoseconds / interval;
            if ((earliest - startedAt).Nanoseconds % interval != 0) periods++;
            SimTime next = startedAt + new SimDuration(periods * interval);
            return last is { } before ? SimTime.Max(next, before + spec.ReceiptRequestInterval) : next;
        }
    }

    public void Want(SimTime now, Block block)
    {
        if (start.Roster.Of(Role.Execution).Count == 0 || !blocks.Add(block.Id)) return;
        wanted.Add(new Wanted(block) { DueAt = now, Wait = spec.ReceiptRetry });
    }

    /// <summary>A receipt for a block has come.</summary>
    public void Forget(BlockId block)
    {
        if (Count == 0 || !blocks.Remove(block)) return;
        for (int i = wanted.Count - 1; i >= 0; i--)
            if (wanted[i].Block.Id == block) wanted.RemoveAt(i);
    }

    /// <summary>Forgets blocks up to a sealed height.</summary>
    public void Prune(Height lastSealed)
    {
        int kept = 0;
        for (int i = 0; i < wanted.Count; i++)
        {
            if (wanted[i].Block.Height <= lastSealed) blocks.Remove(wanted[i].Block.Id);
            else wanted[kept++] = wanted[i];
        }

        wanted.RemoveRange(kept, wanted.Count - kept);
    }

    /// <summary>The time of a request has come.</summary>
    /// <param name="now">The node's clock.</param>
    /// <param name="finalized">The last finalized block: says who executes.</param>
    /// <param name="into">Gets the request.</param>
    public void OnTimer(SimTime now, Block finalized, Effects into)
    {
        if (now < Deadline) return;
        last = now;
        List<BlockId> due = [];
        foreach (Wanted entry in wanted.Items())
        {
            if (entry.DueAt > now || due.Count == spec.ReceiptRequestBatch) continue;
            due.Add(entry.Block.Id);
            entry.Wait = SimDuration.Min(entry.Wait + entry.Wait, spec.LongestReceiptRetry);
            entry.DueAt = now + entry.Wait;
        }

        IReadOnlyList<NodeId> executors = start.Roster.Of(Role.Execution, finalized.State);
        if (due.Count == 0 || executors.Count == 0) return;
        ulong occasion = unchecked((ulong)now.Nanoseconds);
        NodeId executor = executors[(int)Luck.Below(choice.Draw(occasion), executors.Count)];
        ulong nonce = choice.Draw(occasion, 1);
        requests.Open(now, nonce, due);
        into.Send(executor, new Message.Pipeline.ReceiptRequest(due, nonce));
    }

    /// <summary>An execution node has answered with what it has.</summary>
    public void Answered(SimTime now, Message.Pipeline.ReceiptResponse response)
    {
        IReadOnlyList<BlockId> asked = requests.Close(now, response.Nonce);
        foreach (Wanted entry in wanted.Items())
            if (asked.Contains(entry.Block.Id)) entry.DueAt = now;
    }

    private sealed class Wanted(Block block)
    {
        public Block Block => block;

        public SimTime DueAt { get; set; }

        /// <summary>How long the last request waits for an answer; half of the first one's wait before that.</summary>
        public SimDuration Wait { get; set; }
    }
}

/// <summary>Asks assigned verifiers for approvals that have not come, while sealing lags.</summary>
/// <remarks>
/// flow-go engine/consensus/sealing/core.go (requestPendingApprovals), approvals/request_tracker.go. It looks at each
/// finalized block. A chunk's first blackout begins when it is first found lacking, so nothing is asked for at once.
/// </remarks>
internal sealed class ApprovalRequests(EngineStart start, SealingSpec spec, SimTime startedAt)
{
    private readonly Luck.Purpose blackouts = start.Luck.For("blackout of an approval request").About(start.Key)
        .About(unchecked((ulong)startedAt.Nanoseconds));

    private readonly PriorityQueue<Lack, (SimTime Until, long Order)> waiting = new();
    private Height looked;
    private long order;

    /// <summary>A block became final while sealing lags by more than the threshold.</summary>
    /// <param name="now">The node's own clock.</param>
    /// <param name="tree">The chain.</param>
    /// <param name="into">Takes the requests.</param>
    public void OnFinalized(SimTime now, BlockTree tree, Effects into)
    {
        var upTo = new Height(tree.Finalized.Height.Value - spec.ApprovalRequestThreshold);
        Height from = looked < tree.FinalChain[0].Height ? tree.FinalChain[0].Height : looked.Next;
        for (Height height = from; height <= upTo; height = height.Next)
        {
            foreach (IncorporatedResult incorporated in tree.FinalAt(height)!.Incorporated)
            {
                for (int chunk = 0; chunk < incorporated.Of.Result.Chunks.Count; chunk++)
                    Wait(now, new Lack(incorporated, chunk, 0), tree);
            }

            looked = height;
        }

        while (waiting.TryPeek(out Lack? due, out (SimTime Until, long) key) && key.Until <= now)
        {
            waiting.Dequeue();
            if (IsLacking(due, tree)) Ask(now, due, tree, into);
        }
    }

    private static bool IsLacking(Lack lack, BlockTree tree) =>
        lack.In.Of.Height > tree.LastFinalSeal.Height && lack.In.IsAssigned && lack.In.Lacks(lack.Chunk);

    private void Wait(SimTime now, Lack lack, BlockTree tree)
    {
        if (!IsLacking(lack, tree)) return;
        long span = spec.LongestBlackout.Nanoseconds - spec.ShortestBlackout.Nanoseconds;
        long drawn = Luck.Below(blackouts.Draw(lack.Key, (ulong)lack.Attempt), span + 1);
        waiting.Enqueue(lack, (now + spec.ShortestBlackout + new SimDuration(drawn), order++));
    }

    private void Ask(SimTime now, Lack lack, BlockTree tree, Effects into)
    {
        ulong nonce = blackouts.Draw(lack.Key, (ulong)lack.Attempt, 1);
        var request = new Message.Pipeline.ApprovalRequest(lack.In.Of.Result.Id, lack.Chunk, nonce);
        foreach (NodeId verifier in lack.In.VerifiersOf(lack.Chunk))
        {
            if (!lack.In.Of.IsApprovedBy(lack.Chunk, verifier)) into.Send(verifier, request);
        }

        Wait(now, lack with { Attempt = lack.Attempt + 1 }, tree);
    }

    /// <summary>A chunk with too few approvals.</summary>
    private sealed record Lack(IncorporatedResult In, int Chunk, int Attempt)
    {
        public ulong Key => Mix64.Then(
            Mix64.Then(In.Of.Result.Id.Value, In.Block.Block.Id.Value), (ulong)Chunk);
    }
}
