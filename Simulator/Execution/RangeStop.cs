using FlowSim.HotStuff;
using FlowSim.Upgrades;

namespace FlowSim.Execution;

/// <summary>Prevents an execution node from executing blocks whose version range excludes its image.</summary>
/// <remarks>The process exits once the next block to execute is finalized and excludes the image. For an old image at a
/// boundary, that is the instant at which flow-go's stop control ends the process.</remarks>
internal sealed class RangeStop(VersionRanges ranges, ExecutionPlan plan)
{
    /// <summary>Blocks held back because their version range excludes this node's image. Until they are finalized, a
    /// new version beacon may change that range.</summary>
    private readonly List<PlannedBlock> held = [];
    private bool hasExited;

    /// <summary>Whether a block that is ready may be executed; if not, it is held back.</summary>
    public bool Admits(PlannedBlock planned)
    {
        if (ranges.Refusal(planned.Block.Height) is null) return true;
        held.Add(planned);
        return false;
    }

    /// <summary>Reconsiders the held-back blocks after a finalization, which may have sealed a new version
    /// version beacon.</summary>
    public void OnFinalized()
    {
        foreach (PlannedBlock planned in held.Items())
        {
            planned.IsQueued = false;
            plan.QueueIfReady(planned);
        }

        held.Clear();
    }

    /// <summary>Exits if the next finalized block is out of range and no block is being executed.</summary>
    public void ExitWhenIdle(int blocksInProgress, Effects into)
    {
        if (hasExited || blocksInProgress > 0 || plan.NextFinalized is not { } next
            || ranges.Refusal(next.Block.Height) is not { } refusal) return;
        hasExited = true;
        into.Report(refusal);
        into.Exit(StopCause.Outdated);
    }
}
