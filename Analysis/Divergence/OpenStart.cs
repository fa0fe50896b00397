using FlowSim.Analysis.Measures;

namespace FlowSim.Analysis.Divergence;

/// <summary>A process start whose outcome is still being recorded: its exposure to the wrong rules, its incorrect
/// results, their detection and the repair.</summary>
internal sealed class OpenStart(ProcessStart start)
{
    /// <summary>
    /// Incorrect blocks at most this many heights apart are stored as one range, to keep records small.
    /// </summary>
    internal const ulong MaxRangeGap = 10;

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
    private bool hasInheritedDivergence;

    public bool IsDiverged => firstWrong is not null && repairedAt is null;

    public bool HasWrongBlocks => wrongRanges.Count > 0;

    public bool IsFirstStart => start.Class == RejoinClass.First;

    /// <summary>Whether the process has executed or verified anything.</summary>
    public bool IsWorking => worksSince is not null;

    /// <summary>Records chunks executed or verified under rules other than the specified ones.</summary>
    /// <param name="perChunk">The probability that one chunk's result differs.</param>
    public void RecordExposure(BlockId block, int chunks, double perChunk)
    {
        exposedBlocks.Add(block);
        // A node that is still diverged cannot diverge again, so these chunks add no risk.
        if (hasInheritedDivergence) return;
        exposedChunks += chunks;
        logOfNone += chunks * Sensitivity.LogOfNone(perChunk);
    }

    /// <summary>Marks the process as diverged from its start, because it inherits a diverged state.</summary>
    /// <param name="head">The node's finalized height.</param>
    /// <param name="predecessor">The process that left the state; null if that was another node's.</param>
    public void InheritDivergence(Height head, SimTime at, OpenStart? predecessor)
    {
        (hasInheritedDivergence, inheritedFrom, firstWrong) = (true, predecessor, (head.Value, at));
        logOfNone = double.NegativeInfinity;
    }

    /// <summary>Counts an incorrect result that was inherited from its parent result.</summary>
    public void CountInheritedResult() => inheritedResults++;

    public void RecordWork(SimTime at) => worksSince ??= at;

    /// <summary>Records an incorrect result, whether caused by the process's own rules or inherited.</summary>
    public void RecordIncorrectResult(Height height, SimTime at)
    {
        firstWrong ??= (height.Value, at);
        (ulong number, double now) = (height.Value, at.TotalSeconds);
        if (wrongRanges.Count > 0 && wrongRanges[^1] is var last
            && number <= last.Last + MaxRangeGap && number + MaxRangeGap >= last.First)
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
    public void RecordDetection(Detector by, string node, SimTime at)
    {
        if (!detections.Exists(known => known.By == by)) detections.Add(new Detection(by, node, at.TotalSeconds));
    }

    public void RecordEnd(SimTime at, StopCause? by) => ended = (at, by);

    /// <summary>Records that the node executed a block correctly from a correct state.</summary>
    public void RecordCorrectResult(Height height, SimTime at)
    {
        hasInheritedDivergence = false;
        if (firstWrong is { } first && height.Value >= first.Height) repairedAt ??= at;
    }

    /// <summary>Reclassifies the start as a bootstrap from a snapshot, ignoring the disk's state.</summary>
    public void Reclassify(ProcessStart bootstrap)
    {
        start = bootstrap;
        (hasInheritedDivergence, inheritedFrom, firstWrong, logOfNone) = (false, null, null, 0);
    }

    public ProcessStart ToProcessStart() => start with
    {
        EndedAtSeconds = ended?.At.TotalSeconds ?? double.NaN,
        EndedBy = ended?.By,
        WorksSinceSeconds = worksSince?.TotalSeconds ?? double.NaN,
        ExposedBlocks = exposedBlocks.Count,
        ExposedChunks = exposedChunks,
        DivergenceChance = Sensitivity.ChanceOfAny(logOfNone),
        DivergenceHeight = firstWrong?.Height,
        DivergedAtSeconds = firstWrong?.At.TotalSeconds ?? double.NaN,
        InheritedResults = inheritedResults,
        IncorrectBlocks = wrongRanges,
        Detections = KnownDetections,
        RepairedAtSeconds = repairedAt?.TotalSeconds ?? double.NaN,
    };

    /// <summary>The detections since the process started. Without any, the detections of the process whose diverged
    /// state it inherited.</summary>
    private List<Detection> KnownDetections =>
        detections.Count > 0 || inheritedFrom is null ? detections : inheritedFrom.KnownDetections;
}
