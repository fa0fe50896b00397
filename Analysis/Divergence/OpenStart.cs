using FlowSim.Analysis.Measures;

namespace FlowSim.Analysis.Divergence;

/// <summary>A process start whose outcome is still being recorded.</summary>
internal sealed class OpenStart(ProcessStart start)
{
    /// <summary>
    /// Incorrect blocks at most this many heights apart are stored as one range, to keep records small.
    /// </summary>
    internal const ulong Near = 10;

    private readonly HashSet<BlockId> blocks = [];
    private readonly List<Detection> detections = [];
    private readonly List<WrongBlocks> wrong = [];
    private long chunks;
    private double logOfNone;
    private OpenStart? before;
    private (ulong Height, SimTime At)? manifest;
    private long heirs;
    private (SimTime At, StopCause? By)? ended;
    private SimTime? worksSince;
    private SimTime? repairedAt;
    private bool hasWrongHistory;

    public bool IsWrong => manifest is not null && repairedAt is null;

    public bool HasWrongBlocks => wrong.Count > 0;

    public bool IsFirst => start.Class == RejoinClass.First;

    /// <summary>Whether the process has executed or verified anything.</summary>
    public bool IsWorking => worksSince is not null;

    /// <summary>Records chunks executed or verified under rules other than the specified ones.</summary>
    /// <param name="perChunk">The probability that one chunk's result differs.</param>
    public void Exposed(BlockId block, int count, double perChunk)
    {
        blocks.Add(block);
        if (hasWrongHistory) return;
        chunks += count;
        logOfNone += count * Sensitivity.LogOfNone(perChunk);
    }

    /// <summary>Marks the process as diverged from its start, because it inherits a diverged state.</summary>
    /// <param name="head">The node's finalized height.</param>
    /// <param name="start">The process that left the state; null if that was another node's.</param>
    public void BeginsWrong(Height head, SimTime at, OpenStart? start)
    {
        (hasWrongHistory, before, manifest) = (true, start, (head.Value, at));
        logOfNone = double.NegativeInfinity;
    }

    /// <summary>Counts an incorrect result that was inherited from its parent result.</summary>
    public void Inherited() => heirs++;

    public void Works(SimTime at) => worksSince ??= at;

    /// <summary>Records an incorrect result, whether caused by the process's own rules or inherited.</summary>
    public void Wrong(Height height, SimTime at)
    {
        manifest ??= (height.Value, at);
        (ulong here, double now) = (height.Value, at.TotalSeconds);
        if (wrong.Count > 0 && wrong[^1] is var last && here <= last.Last + Near && here + Near >= last.First)
        {
            wrong[^1] = last with
            {
                First = ulong.Min(last.First, here),
                Last = ulong.Max(last.Last, here),
                UntilSeconds = now,
            };
        }
        else
        {
            wrong.Add(new WrongBlocks(here, here, now, now));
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
        if (manifest is { } first && height.Value >= first.Height) repairedAt ??= at;
    }

    /// <summary>Reclassifies the start as a bootstrap from a snapshot, ignoring the disk's state.</summary>
    public void Becomes(ProcessStart other)
    {
        start = other;
        (hasWrongHistory, before, manifest, logOfNone) = (false, null, null, 0);
    }

    public ProcessStart Closed() => start with
    {
        EndedAtSeconds = ended?.At.TotalSeconds ?? double.NaN,
        EndedBy = ended?.By,
        WorksSinceSeconds = worksSince?.TotalSeconds ?? double.NaN,
        ExposedBlocks = blocks.Count,
        ExposedChunks = chunks,
        ManifestChance = Sensitivity.OfAny(logOfNone),
        ManifestHeight = manifest?.Height,
        ManifestAtSeconds = manifest?.At.TotalSeconds ?? double.NaN,
        Heirs = heirs,
        Wrong = wrong,
        Detections = Known,
        RepairedAtSeconds = repairedAt?.TotalSeconds ?? double.NaN,
    };

    /// <summary>The detections since the process started; if none, those of the inherited diverged state.</summary>
    private List<Detection> Known => detections.Count > 0 || before is null ? detections : before.Known;
}
