namespace FlowSim.Upgrades;

/// <summary>Images carry the block timestamp from which on they execute by new rules, as for flow-go's EVM forks.
/// </summary>
/// <remarks>
/// The rules of a block follow from its own timestamp (fvm/evm/emulator/config.go, fvm/evm/handler/blockstore.go), not
/// from the clock of the node that executes it. So a node that catches up applies the old rules to old blocks. Nothing
/// on the chain announces the time, and a node with an older image does not stop.
/// </remarks>
public sealed record CompiledTimeUpgrade : Strategy
{
    public override IBehaviours BehavioursOf(Image image, SealedBeacons known) => new ByTimestamp(image);

    /// <remarks>As if every release came in time; a run goes by its <see cref="ForkSchedule"/>.</remarks>
    public override IReadOnlyList<SpecifiedChange> Changes(
        IReadOnlyList<Image> images, IReadOnlyList<ContractCall> asked) =>
        new ForkSchedule(images, isByTime: true, _ => 0).Activations;

    private sealed class ByTimestamp(Image image) : IBehaviours
    {
        public Behaviour Of(Height height, CommittedState? state) => Of(height, state, SimTime.Zero);

        public Behaviour Of(Height height, CommittedState? state, SimTime timestamp) =>
            image.SumOf(entry => entry.FromTime is not { } from || timestamp >= from);
    }
}
