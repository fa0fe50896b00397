namespace FlowSim.Upgrades;

/// <summary>Hard fork at a compiled-in block timestamp, like flow-go's EVM forks.</summary>
/// <remarks>
/// A block's own timestamp selects its rules (fvm/evm/emulator/config.go, fvm/evm/handler/blockstore.go), not the
/// executing node's clock, so a node that catches up applies the old rules to old blocks. The time is not announced on
/// chain, and a node with an older image does not stop.
/// </remarks>
internal sealed record CompiledTimeUpgrade : Strategy
{
    public override IBehaviours BehavioursOf(Image image, SealedBeacons known) => new ByTimestamp(image);

    /// <summary>The fork activations, assuming that every release arrives in time. A run uses its own
    /// <see cref="ForkSchedule"/>.</summary>
    public override IReadOnlyList<SpecifiedChange> Changes(
        IReadOnlyList<Image> images, IReadOnlyList<ContractCall> calls) =>
        new ForkSchedule(images, activatesByTime: true, arrivalOf: _ => 0).Activations;

    private sealed class ByTimestamp(Image image) : IBehaviours
    {
        public Behaviour Get(Height height, CommittedState? state) => Get(height, state, SimTime.Zero);

        public Behaviour Get(Height height, CommittedState? state, SimTime timestamp) =>
            image.SumOf(entry => entry.FromTime is not { } from || timestamp >= from);
    }
}
