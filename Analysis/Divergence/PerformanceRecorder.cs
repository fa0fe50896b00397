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
    private readonly Dictionary<BlockId, PendingBlock> pendingBlocks = [];
    private readonly List<PerformanceBin> bins = [];

    /// <summary>When each transaction that is not yet sealed, expired or refused was first submitted.</summary>
    private readonly Dictionary<TransactionId, SimTime> submissionTimes = [];

    /// <summary>The consensus committee, without Byzantine twins, for blocks that carry no protocol state to name
    /// it.</summary>
    private readonly NodeId[] participants = [.. Enumerable.Range(0, run.Nodes.Count)
        .Where(node => run.Nodes[node] is { IsParticipant: true, TwinOf: null }).Select(node => new NodeId(node))];

    private Height finalizedHeight;
    private bool isRecording = run.Pipeline is null;

    public IReadOnlyList<PerformanceBin> Bins => bins;

    /// <summary>Creates the recorder; null unless a release may be faster or slower than its predecessor.</summary>
    public static PerformanceRecorder? Of(RunSpec run) => run.MayChangeSpeed ? new(run) : null;

    public void On(in TraceEvent entry)
    {
        switch (entry.Notice)
        {
            case Notice.Finalized { Block: var block }:
                if (block.Height > finalizedHeight) OnFirstFinalization(block, entry.At);
                if (pendingBlocks.TryGetValue(block.Id, out PendingBlock? pendingBlock))
                    CountFinalization(entry.Node, block, pendingBlock, entry.At);
                break;
            case Notice.Published { Block: var published }:
                pendingBlocks.TryAdd(published.Id, new PendingBlock(entry.At, published.Height));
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
            case Notice.Submitted sent when submissionTimes.TryAdd(sent.Transaction.Id, at):
            case Notice.Unanswered { Call: { IsScript: false } call }
                when submissionTimes.TryAdd(new TransactionId(call.Id), at):
                bin = bin with { Submitted = bin.Submitted + 1 };
                break;
            case Notice.StatusChanged(var id, var status,
                _) when submissionTimes.TryGetValue(id, out SimTime submittedAt):
                if (status is TransactionStatus.Finalized)
                    bin = bin with { Finalized = bin.Finalized.Plus(at - submittedAt) };
                if (status is TransactionStatus.Sealed) bin = bin with { Sealed = bin.Sealed.Plus(at - submittedAt) };
                if (status is TransactionStatus.Sealed or TransactionStatus.Expired or TransactionStatus.Refused)
                    submissionTimes.Remove(id);
                break;
        }

        bins[index] = bins[index] with { Transactions = bin };
    }

    private void OnFirstFinalization(Block block, SimTime at)
    {
        finalizedHeight = block.Height;
        // The other blocks of this height are orphaned.
        foreach ((BlockId id, PendingBlock other) in pendingBlocks)
        {
            if (other.Height == finalizedHeight && id != block.Id) pendingBlocks.Remove(id);
        }

        ulong sealedHeight = (block.Payload as Payload.Main)?.LastSeal?.Height.Value ?? 0;
        if (sealedHeight == 0) return;
        isRecording = true;
        long sealingLag = (long)(finalizedHeight.Value - sealedHeight);
        Add(at, new PerformanceBin(TimedBlocks: 0, FinalityMicroseconds: 0, FinalizedBlocks: 1, sealingLag));
    }

    private void CountFinalization(NodeId node, Block block, PendingBlock pendingBlock, SimTime at)
    {
        if (run.Nodes[node.Index].Role != Role.Consensus) return;
        if (pendingBlock.IsAwaited is null)
        {
            pendingBlock.IsAwaited = new bool[run.Nodes.Count];
            foreach (NodeId member in block.State?.Active(Role.Consensus) ?? participants)
            {
                pendingBlock.IsAwaited[member.Index] = true;
                pendingBlock.TotalWeight += (long)run.Nodes[member.Index].Weight;
            }
        }

        if (pendingBlock.IsAwaited[node.Index]) pendingBlock.FinalizedWeight += (long)run.Nodes[node.Index].Weight;
        pendingBlock.IsAwaited[node.Index] = false;
        if (2 * pendingBlock.FinalizedWeight <= pendingBlock.TotalWeight) return;
        pendingBlocks.Remove(block.Id);
        if (!isRecording) return;
        long microseconds = (at - pendingBlock.Published).Nanoseconds / 1_000;
        Add(at, new PerformanceBin(TimedBlocks: 1, microseconds, FinalizedBlocks: 0, SealingLagSum: 0, LastTimed: at));
    }

    /// <summary>The index of an instant's bin, which is added if necessary.</summary>
    private int BinIndexOf(SimTime at)
    {
        int index = PeriodSums.BinIndexOf(at);
        while (bins.Count <= index) bins.Add(default);
        return index;
    }

    private void Add(SimTime at, PerformanceBin addend)
    {
        int index = BinIndexOf(at);
        PerformanceBin bin = bins[index];
        bins[index] = new PerformanceBin(bin.TimedBlocks + addend.TimedBlocks, bin.FinalityMicroseconds
            + addend.FinalityMicroseconds,
            bin.FinalizedBlocks + addend.FinalizedBlocks, bin.SealingLagSum + addend.SealingLagSum,
            SimTime.Max(bin.LastTimed, addend.LastTimed))
        { Transactions = bin.Transactions };
    }

    /// <summary>A published block that a majority of the consensus weight has not yet finalized.</summary>
    private sealed class PendingBlock(SimTime published, Height height)
    {
        public SimTime Published => published;

        public Height Height => height;

        /// <summary>The consensus nodes that have not finalized the block; null until one has.</summary>
        public bool[]? IsAwaited { get; set; }

        public long TotalWeight { get; set; }

        public long FinalizedWeight { get; set; }
    }
}
