using FlowSim.Analysis.Measures;

namespace FlowSim.Analysis.Divergence;

/// <summary>A process start whose outcome is still being recorded: its exposure to the wrong rules, its incorrect
/// results, their detection and the repair.</summary>
internal sealed class OpenStart(ProcessStart start)
{
    /// <summary>
    /// Incorrect blocks at most this many heights apart are stored as one range, to keep records small.
    /// </summary>
    internal const ulong Near = 10;

    private readonly HashSet<BlockId> exposedBlocks = [];
    private readonly List<Detection> detections = [];
    private readonly List<WrongBlocks> wrongRanges = [];
    private long exposedChunks;

    /// <summary>The log probability that no exposed chunk gets an incorrect result.</summary>
    private double logOfNone;
    private OpenStart? inheritedFrom;
    private (ulong Height, SimTime At)? firstWrong;
    private long inheritedResults;
    private (SimTime At, StopCause? By)? ended;
    private SimTime? worksSince;
    private SimTime? repairedAt;
    private bool hasWrongHistory;

    public bool IsWrong => firstWrong is not null && repairedAt is null;

    public bool HasWrongBlocks => wrongRanges.Count > 0;

    public bool IsFirst => start.Class == RejoinClass.First;

    /// <summary>Whether the process has executed or verified anything.</summary>
    public bool IsWorking => worksSince is not null;

    /// <summary>Records chunks executed or verified under rules other than the specified ones.</summary>
    /// <param name="perChunk">The probability that one chunk's result differs.</param>
    public void Exposed(BlockId block, int count, double perChunk)
    {
        exposedBlocks.Add(block);
        // A node that is still diverged cannot diverge again, so these chunks add no risk.
        if (hasWrongHistory) return;
        exposedChunks += count;
        logOfNone += count * Sensitivity.LogOfNone(perChunk);
    }

    /// <summary>Marks the process as diverged from its start, because it inherits a diverged state.</summary>
    /// <param name="head">The node's finalized height.</param>
    /// <param name="start">The process that left the state; null if that was another node's.</param>
    public void BeginsWrong(Height head, SimTime at, OpenStart? start)
    {
        (hasWrongHistory, inheritedFrom, firstWrong) = (true, start, (head.Value, at));
        logOfNone = double.NegativeInfinity;
    }

    /// <summary>Counts an incorrect result that was inherited from its parent result.</summary>
    public void Inherited() => inheritedResults++;

    public void Works(SimTime at) => worksSince ??= at;

    /// <summary>Records an incorrect result, whether caused by the process's own rules or inherited.</summary>
    public void Wrong(Height height, SimTime at)
    {
        firstWrong ??= (height.Value, at);
        (ulong number, double now) = (height.Value, at.TotalSeconds);
        if (wrongRanges.Count > 0 && wrongRanges[^1] is var last
            && number <= last.Last + Near && number + Near >= last.First)
        {
            wrongRanges[^1] = last with
            {
                First = ulong.Min(last.First, number),
                Last = ulong.Max(last.Last, number),
                UntilSeconds = now,
            };
        }
        else
        {
            wrongRanges.Add(new WrongBlocks(number, number, now, now));
        }
    }

    /// <summary>Records each detector's first detection.</summary>
    public void Found(Detector by, string node, SimTime at)
    {
        if (!detections.Exists(known => known.By == by)) detections.Add(new Detection(by, node, at.TotalSeconds));
    }

    public void Ended(SimTime at, StopCause? by) => ended = (at, by);

    /// <summary>Records that the node executed a block correctly from a correct state.</summary>
    public void Right(Height height, SimTime at)
    {
        hasWrongHistory = false;
        if (firstWrong is { } first && height.Value >= first.Height) repairedAt ??= at;
    }

    /// <summary>Reclassifies the start as a bootstrap from a snapshot, ignoring the disk's state.</summary>
    public void Becomes(ProcessStart other)
    {
        start = other;
        (hasWrongHistory, inheritedFrom, firstWrong, logOfNone) = (false, null, null, 0);
    }

    public ProcessStart Closed() => start with
    {
        EndedAtSeconds = ended?.At.TotalSeconds ?? double.NaN,
        EndedBy = ended?.By,
        WorksSinceSeconds = worksSince?.TotalSeconds ?? double.NaN,
        ExposedBlocks = exposedBlocks.Count,
        ExposedChunks = exposedChunks,
        ManifestChance = Sensitivity.OfAny(logOfNone),
        ManifestHeight = firstWrong?.Height,
        ManifestAtSeconds = firstWrong?.At.TotalSeconds ?? double.NaN,
        Heirs = inheritedResults,
        Wrong = wrongRanges,
        Detections = KnownDetections,
        RepairedAtSeconds = repairedAt?.TotalSeconds ?? double.NaN,
    };

    /// <summary>The detections since the process started; if none, those of the inherited diverged state.</summary>
    private List<Detection> KnownDetections =>
        detections.Count > 0 || inheritedFrom is null ? detections : inheritedFrom.KnownDetections;
}
