using FlowSim.HotStuff;
using FlowSim.Pipeline;
using FlowSim.Upgrades;

namespace FlowSim.Execution;

/// <summary>Stops an execution node at a version boundary or a manual stop height, by applying the decisions of its
/// <see cref="StopControl"/>. Without one, the node never stops.</summary>
/// <remarks>
/// The process exits once the blocks in progress are executed. flow-go waits at most ten minutes for that, longer than
/// any block takes. flow-go checks the latest finalized block only after loading its state; here the node checks at
/// startup, so a node that must exit again always does so at the same height.
/// </remarks>
internal sealed class BoundaryStop(StopControl? initial, EngineStart start, ExecutionPlan plan)
    : IExecutionKnowledge, IAdminPort
{
    private readonly SealedBeacons beacons = start.Beacons ?? new SealedBeacons();
    private StopControl? control = initial;
    private bool isExitPending;
    private bool hasExited;

    public StopControl Control => control!;

    /// <summary>The latest version beacon that the stop control has seen; null for none.</summary>
    public SealedBeacon? LoggedBeacon => control?.LastBeaconSealHeight is { } height ? Highest(height) : null;

    public bool TryStopAt(Height height)
    {
        if (control?.Set(height, exits: false) is not { } next) return false;
        control = next;
        return true;
    }

    /// <summary>Whether a block at a height may be executed; the call may lock in the stop height.</summary>
    public bool MayExecute(Height height)
    {
        if (control is null) return true;
        bool isAllowed = control.MayExecute(height, out StopControl next);
        control = next;
        return isAllowed;
    }

    /// <summary>Handles a newly finalized block, or the last one at startup.</summary>
    public void Finalized(Block block, Effects into)
    {
        if (control?.OnFinalized(block.Height, block.ParentId, this) is { } step) Apply(step, into);
    }

    public void Executed(Block block, Effects into)
    {
        if (control?.OnExecuted(block.Id, block.Height) is { } step) Apply(step, into);
    }

    /// <summary>Exits if a stop is pending and no block is being executed.</summary>
    public void ExitWhenIdle(int blocksInProgress, Effects into)
    {
        if (!isExitPending || hasExited || blocksInProgress > 0) return;
        hasExited = true;
        into.Report(new Notice.StoppedAtBoundary(control!.Boundary.BeforeHeight!.Value));
        into.Exit(StopCause.Outdated);
    }

    public SealedBeacon? Highest(Height height) => beacons.Highest(height);

    public BlockId? FinalizedAt(Height height) =>
        height < start.Ledger.Lowest ? null : start.Ledger.At(height)?.Block.Id;

    public bool IsExecuted(BlockId block) => plan.Find(block)?.Result is not null;

    private void Apply(StopStep step, Effects into)
    {
        StopBoundary boundary = step.Control.Boundary;
        bool hasJustStopped = step.Control.IsStopped && !control!.IsStopped;
        if (hasJustStopped && boundary is { Source: StopSource.Manual, Exits: false })
            into.Report(new Notice.Draining(DrainStep.Stopped, boundary.BeforeHeight!.Value));
        control = step.Control;

        // A failure at a boundary also counts as outdated: like a planned exit, it shows that the image is too old.
        isExitPending |= step.Effect is StopEffect.Exit or StopEffect.Fail;
    }
}
