namespace FlowSim.HotStuff;

/// <summary>Makes a leader wait with building its block until shortly before its publication time
/// (<see cref="ConsensusRules.BuildLead"/>).</summary>
/// <remarks>It waits once per view and parent. Nothing is signed before the wait ends, so nothing is persisted.
/// </remarks>
internal sealed class LateBuilding
{
    private (View View, BlockId Parent) plannedBlock;
    private SimTime waitBeganAt;
    private SimDuration wait;
    private bool isWaiting;

    /// <summary>Whether a block must not be built yet. The first call for it sets the timer.</summary>
    public bool Defers(SimTime now, View view, BlockId parent, SimTime buildAt, Effects into)
    {
        if (plannedBlock == (view, parent)) return isWaiting;
        (plannedBlock, waitBeganAt, isWaiting) = ((view, parent), now, buildAt > now);
        wait = isWaiting ? buildAt - now : SimDuration.Zero;
        if (isWaiting) into.SetTimer(TimerKind.Build, buildAt);
        return isWaiting;
    }

    /// <summary>Ends the wait. Returns false if the leader is not waiting in this view.</summary>
    public bool TryEndWait(SimTime now, View view)
    {
        if (!isWaiting || plannedBlock.View != view) return false;
        // A pause of the process or a step of its clock does not lengthen the wait.
        wait = SimDuration.Max(SimDuration.Min(wait, now - waitBeganAt), SimDuration.Zero);
        isWaiting = false;
        return true;
    }

    /// <summary>How long the leader waited before it built a block.</summary>
    public SimDuration WaitOf(Block block) => plannedBlock == (block.View, block.ParentId) ? wait : SimDuration.Zero;
}
