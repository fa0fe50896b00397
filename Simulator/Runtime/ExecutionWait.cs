using FlowSim.Specs;

namespace FlowSim;

/// <summary>Extends a run while execution nodes make progress on the blocks that its stop condition awaits.</summary>
/// <remarks>Only a node's first execution of a height is progress, so a crash loop cannot extend the run.</remarks>
internal sealed class ExecutionWait(RunSpec spec, AwaitedBlocks awaited)
{
    private readonly Height[] executed = new Height[spec.Nodes.Count];
    private SimTime allowed;

    /// <summary>When the run ends unless there is more progress.</summary>
    public SimTime End { get; private set; } = spec.Stop.Time;

    /// <summary>Extends the run beyond a pause that operators end by starting nodes, and beyond a slow start after it.
    /// A run that ended in the pause would look halted.</summary>
    public void Allow(SimTime until)
    {
        const ulong Slow = ulong.MaxValue / 100 * 99;
        if (until <= allowed) return;
        allowed = until;
        SimDuration start = spec.Upgrade!.StartUpAt(Slow) + spec.LongestLoad(Slow);
        End = SimTime.Max(End,
            SimTime.Min(until + start + awaited.FollowUp, spec.Stop.Time + Upgrades.Runbook.LongestExtension));
    }

    public void On(in TraceEvent entry)
    {
        if (entry.Notice is not Notice.Executed { Result.Height: var height }
            || height > awaited.Last || height <= executed[entry.Node.Index]) return;
        executed[entry.Node.Index] = height;
        End = SimTime.Max(End, entry.At + awaited.FollowUp);
    }
}
