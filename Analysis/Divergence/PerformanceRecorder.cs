using FlowSim.Analysis.Measures;
using FlowSim.Specs;

namespace FlowSim.Analysis.Divergence;

/// <summary>Records finalization time and sealing lag over a run, so that periods of a rollout can be compared.
/// </summary>
/// <remarks>A block is timed until more than half of the consensus weight has finalized it, so nodes that catch up
/// after a restart do not count. With a pipeline, recording begins at the first seal: until then the lag only builds
/// up.</remarks>
internal sealed class PerformanceRecorder(RunSpec run)
{
    private readonly Dictionary<BlockId, Pending> pending = [];
    private readonly List<PerformanceBin> bins = [];

    /// <summary>When each transaction that is not yet sealed, expired or refused was first submitted.</summary>
    private readonly Dictionary<TransactionId, SimTime> submitted = [];

    /// <summary>The consensus committee, without Byzantine twins, for blocks that carry no protocol state to name
    /// it.</summary>
    private readonly NodeId[] participants = [.. Enumerable.Range(0, run.Nodes.Count)
        .Where(node => run.Nodes[node] is { IsParticipant: true, TwinOf: null }).Select(node => new NodeId(node))];

    private Height finalizedHeight;
    private bool hasBegun = run.Pipeline is null;

    public IReadOnlyList<PerformanceBin> Bins => bins;

    /// <summary>Creates the recorder; null unless a release may be faster or slower than its predecessor.</summary>
    public static PerformanceRecorder? Of(RunSpec run) => run.MayChangeSpeed ? new(run) : null;

    public void On(in TraceEvent entry)
    {
        switch (entry.Notice)
        {
            case Notice.Finalized { Block: var block }:
                if (block.Height > finalizedHeight) FirstFinalized(block, entry.At);
                if (pending.TryGetValue(block.Id, out Pending? open))
                    CountFinalization(entry.Node, block, open, entry.At);
                break;
            case Notice.Published { Block: var published }:
                pending.TryAdd(published.Id, new Pending(entry.At, published.Height));
                break;
            case Notice.Submitted or Notice.Unanswered or Notice.StatusChanged:
                TimeTransaction(entry.Notice, entry.At);
                break;
        }
    }

    private void TimeTransaction(Notice notice, SimTime at)
    {
        int index = BinIndexOf(at);
        TransactionBin bin = bins[index].Transactions;
        switch (notice)
        {
            case Notice.Submitted sent when submitted.TryAdd(sent.Transaction.Id, at):
            case Notice.Unanswered { Call: { IsScript: false } call }
                when submitted.TryAdd(new TransactionId(call.Id), at):
                bin = bin with { Submitted = bin.Submitted + 1 };
                break;
            case Notice.StatusChanged(var id, var status, _) when submitted.TryGetValue(id, out SimTime from):
                if (status is TransactionStatus.Finalized) bin = bin with { Finalized = bin.Finalized.Plus(at - from) };
                if (status is TransactionStatus.Sealed) bin = bin with { Sealed = bin.Sealed.Plus(at - from) };
                if (status is TransactionStatus.Sealed or TransactionStatus.Expired or TransactionStatus.Refused)
                    submitted.Remove(id);
                break;
        }

        bins[index] = bins[index] with { Transactions = bin };
    }

    private void FirstFinalized(Block block, SimTime at)
    {
        finalizedHeight = block.Height;
        // The other blocks of this height are orphaned.
        foreach ((BlockId id, Pending other) in pending)
        {
            if (other.Height == finalizedHeight && id != block.Id) pending.Remove(id);
        }

        ulong sealedHeight = (block.Payload as Payload.Main)?.LastSeal?.Height.Value ?? 0;
        if (sealedHeight == 0) return;
        hasBegun = true;
        long sealingLag = (long)(finalizedHeight.Value - sealedHeight);
        Add(at, new PerformanceBin(Timed: 0, FinalityMicroseconds: 0, Finalized: 1, sealingLag));
    }

    private void CountFinalization(NodeId node, Block block, Pending open, SimTime at)
    {
        if (run.Nodes[node.Index].Role != Role.Consensus) return;
        if (open.IsAwaited is null)
        {
            open.IsAwaited = new bool[run.Nodes.Count];
            foreach (NodeId member in block.State?.Active(Role.Consensus) ?? participants)
            {
                open.IsAwaited[member.Index] = true;
                open.TotalWeight += (long)run.Nodes[member.Index].Weight;
            }
        }

        if (open.IsAwaited[node.Index]) open.Weight += (long)run.Nodes[node.Index].Weight;
        open.IsAwaited[node.Index] = false;
        if (2 * open.Weight <= open.TotalWeight) return;
        pending.Remove(block.Id);
        if (!hasBegun) return;
        long microseconds = (at - open.Published).Nanoseconds / 1_000;
        Add(at, new PerformanceBin(Timed: 1, microseconds, Finalized: 0, SealingLag: 0, LastTimed: at));
    }

    /// <summary>The index of an instant's bin, which is added if necessary.</summary>
    private int BinIndexOf(SimTime at)
    {
        int index = (int)(at.Nanoseconds / PerformanceBin.Width.Nanoseconds);
        while (bins.Count <= index) bins.Add(default);
        return index;
    }

    private void Add(SimTime at, PerformanceBin more)
    {
        int index = BinIndexOf(at);
        PerformanceBin bin = bins[index];
        bins[index] = new PerformanceBin(bin.Timed + more.Timed, bin.FinalityMicroseconds + more.FinalityMicroseconds,
            bin.Finalized + more.Finalized, bin.SealingLag + more.SealingLag,
            SimTime.Max(bin.LastTimed, more.LastTimed))
        { Transactions = bin.Transactions };
    }

    /// <summary>A published block that a majority of the consensus weight has not yet finalized.</summary>
    private sealed class Pending(SimTime published, Height height)
    {
        public SimTime Published => published;

        public Height Height => height;

        /// <summary>The consensus nodes that have not finalized the block; null until one has.</summary>
        public bool[]? IsAwaited { get; set; }

        public long TotalWeight { get; set; }

        public long Weight { get; set; }
    }
}
