using FlowSim.Specs;

namespace FlowSim;

/// <summary>Extends a run while execution nodes make progress on the blocks that its stop condition awaits.</summary>
/// <remarks>Only a node's first execution of a height is progress, so a crash loop cannot extend the run.</remarks>
internal sealed class ExecutionWait(RunSpec spec, AwaitedBlocks awaited)
{
    private readonly Height[] executed = new Height[spec.Nodes.Count];

    /// <summary>When the run ends unless there is more progress.</summary>
    public SimTime End { get; private set; } = spec.Stop.Time;

    public void On(in TraceEvent entry)
    {
        if (entry.Notice is not Notice.Executed { Result.Height: var height }
            || height > awaited.Last || height <= executed[entry.Node.Index]) return;
        executed[entry.Node.Index] = height;
        End = SimTime.Max(End, entry.At + awaited.FollowUp);
    }
}
