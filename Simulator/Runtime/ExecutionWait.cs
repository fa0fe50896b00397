using FlowSim.Specs;

namespace FlowSim;

/// <summary>Extends a run while execution nodes make progress on the blocks that its stop condition awaits.</summary>
/// <remarks>Only a node's first execution of a height is progress, so a crash loop cannot extend the run.</remarks>
internal sealed class ExecutionWait(RunSpec spec, AwaitedBlocks awaited)
{
    private readonly Height[] highestExecuted = new Height[spec.Nodes.Count];
    private SimTime latestPauseEnd;

    /// <summary>When the run ends unless there is more progress.</summary>
    public SimTime End { get; private set; } = spec.Stop.Open?.Earliest ?? spec.Stop.Time;

    /// <summary>Extends a run with a written length beyond a pause that operators end by starting nodes, and beyond a
    /// slow start after it. A run that ended in the pause would look halted.</summary>
    public void ExtendForPause(SimTime until)
    {
        const ulong Percentile99Draw = ulong.MaxValue / 100 * 99;
        if (until <= latestPauseEnd || spec.Stop.Open is not null) return;
        latestPauseEnd = until;
        SimDuration restartTime = spec.Upgrade!.StartUpAt(Percentile99Draw) + spec.LongestLoadTime(Percentile99Draw);
        End = SimTime.Max(End,
            SimTime.Min(until + restartTime + awaited.FollowUp, spec.Stop.Time + Upgrades.Runbook.LongestExtension));
    }

    public void On(in TraceEvent entry)
    {
        if (entry.Notice is not Notice.Executed { Result.Height: var height }
            || height > awaited.Last || height <= highestExecuted[entry.Node.Index]) return;
        highestExecuted[entry.Node.Index] = height;
        End = SimTime.Max(End, entry.At + awaited.FollowUp);
    }
}
