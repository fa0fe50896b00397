using FlowSim.HotStuff;
using FlowSim.Pipeline;

namespace FlowSim.Sealing;

/// <summary>Requests missing receipts from execution nodes.</summary>
/// <remarks>
/// flow-go engine/common/requester, as engine/consensus/matching uses it: at fixed intervals, one request for the due
/// blocks goes to one execution node. Blocks missing from its response are due again at once.
/// </remarks>
internal sealed class ReceiptRequests(EngineStart start, SealingSpec spec, SimTime startedAt)
{
    private readonly KeyedRandom.Purpose draws = start.Random.For("whom to ask for receipts").About(start.Key)
        .About(unchecked((ulong)startedAt.Nanoseconds));

    private readonly List<Wanted> wanted = [];
    private readonly HashSet<BlockId> wantedIds = [];
    private readonly OpenRequests<BlockId> requests = new(spec.ReceiptRetry);
    private SimTime? lastRequestAt;

    /// <summary>The number of blocks whose receipts are being requested.</summary>
    public int Count => wanted.Count;

    /// <summary>When <see cref="OnTimer"/> is next due: at a multiple of the interval.</summary>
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
            return lastRequestAt is { } before ? SimTime.Max(next, before + spec.ReceiptRequestInterval) : next;
        }
    }

    public void Want(SimTime now, Block block)
    {
        if (start.Roster.NodesOf(Role.Execution).Count == 0 || !wantedIds.Add(block.Id)) return;
        wanted.Add(new Wanted(block) { DueAt = now, Timeout = spec.ReceiptRetry });
    }

    /// <summary>Stops requesting a block whose receipt has arrived.</summary>
    public void Forget(BlockId block)
    {
        if (Count == 0 || !wantedIds.Remove(block)) return;
        for (int i = wanted.Count - 1; i >= 0; i--)
            if (wanted[i].Block.Id == block) wanted.RemoveAt(i);
    }

    /// <summary>Stops requesting blocks up to a sealed height.</summary>
    public void Prune(Height lastSealed)
    {
        int keptCount = 0;
        for (int i = 0; i < wanted.Count; i++)
        {
            if (wanted[i].Block.Height <= lastSealed) wantedIds.Remove(wanted[i].Block.Id);
            else wanted[keptCount++] = wanted[i];
        }

        wanted.RemoveRange(keptCount, wanted.Count - keptCount);
    }

    /// <summary>Sends a request, if one is due.</summary>
    /// <param name="now">The node's clock.</param>
    /// <param name="finalized">The last finalized block, whose state lists the execution nodes to ask.</param>
    /// <param name="into">Receives the request.</param>
    public void OnTimer(SimTime now, Block finalized, Effects into)
    {
        if (now < Deadline) return;
        lastRequestAt = now;
        List<BlockId> due = [];
        foreach (Wanted entry in wanted.Items())
        {
            if (entry.DueAt > now || due.Count == spec.ReceiptRequestBatch) continue;
            due.Add(entry.Block.Id);
            entry.Timeout = SimDuration.Min(entry.Timeout + entry.Timeout, spec.LongestReceiptRetry);
            entry.DueAt = now + entry.Timeout;
        }

        List<NodeId> executors =
            [.. start.Roster.NodesOf(Role.Execution).Where(node => Roster.MayRequestFrom(node, finalized.State))];
        if (due.Count == 0 || executors.Count == 0) return;
        ulong randomKey = unchecked((ulong)now.Nanoseconds);
        NodeId executor = executors[(int)KeyedRandom.Below(draws.Draw(randomKey), executors.Count)];
        ulong nonce = draws.Draw(randomKey, 1);
        requests.Open(now, nonce, due);
        into.Send(executor, new Message.Pipeline.ReceiptRequest(due, nonce));
    }

    /// <summary>Handles a response: the blocks still missing are due again, unless the request has expired.</summary>
    public void OnResponse(SimTime now, Message.Pipeline.ReceiptResponse response)
    {
        IReadOnlyList<BlockId> requested = requests.Close(now, response.Nonce);
        foreach (Wanted entry in wanted.Items())
            if (requested.Contains(entry.Block.Id)) entry.DueAt = now;
    }

    private sealed class Wanted(Block block)
    {
        public Block Block => block;

        public SimTime DueAt { get; set; }

        /// <summary>The last request's timeout; it doubles before each request, including the first.</summary>
        public SimDuration Timeout { get; set; }
    }
}
