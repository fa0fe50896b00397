using FlowSim.HotStuff;
using FlowSim.Pipeline;
using FlowSim.Upgrades;

namespace FlowSim.Epochs;

/// <summary>Stops a collection, consensus or access node when it finalizes the first height for which its software is
/// too old.</summary>
/// <remarks>flow-go has no such mechanism. It reuses the execution nodes' <see cref="StopControl"/>, to which it
/// reports every block as executed. An old image exits again immediately after a restart.</remarks>
internal sealed class FinalityStop(StopControl initial, EngineStart start) : IEpochPart, IExecutionKnowledge
{
    private readonly SealedBeacons beacons = start.Beacons!;
    private StopControl control = initial;

    public object? Saved => null;

    public void Start(SimTime now, Effects into) => ExitIfAtBoundary(start.Disk.Finalized, into);

    public void Finalized(SimTime now, Block block, CommittedState before, Effects into) =>
        ExitIfAtBoundary(block, into);

    public void Receive(SimTime now, NodeId from, Message message, Effects into)
    {
    }

    public void OnTimer(SimTime now, Effects into)
    {
    }

    public SealedBeacon? Highest(Height height) => beacons.Highest(height);

    /// <summary>Returns a placeholder: this node executes nothing, so stop control needs no real block ID.</summary>
    public BlockId? FinalizedAt(Height height) => start.Root.Id;

    public bool IsExecuted(BlockId block) => true;

    private void ExitIfAtBoundary(Block block, Effects into)
    {
        StopStep step = control.OnFinalized(block.Height, block.ParentId, this);
        control = step.Control;
        if (step.Effect != StopEffect.Exit) return;
        into.Report(new Notice.StoppedAtBoundary(control.Boundary.BeforeHeight!.Value));
        into.Exit(StopCause.Outdated);
    }
}
