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

    /// <remarks>The newest version has the times that are meant: moving one takes another image.</remarks>
    public override IReadOnlyList<SpecifiedChange> Changes(
        IReadOnlyList<Image> images, IReadOnlyList<ContractCall> asked)
    {
        SortedList<SimTime, SpecifiedChange> changes = [];
        foreach (ImageBehaviour meant in images.MaxBy(image => image.Version)!.Behaviours)
        {
            if (meant.FromTime is { } time)
                changes[time] = new SpecifiedChange.FromTime(time, CompiledHeightUpgrade.FirstWith(meant, images));
        }

        return [.. changes.Values];
    }

    private sealed class ByTimestamp(Image image) : IBehaviours
    {
        public Behaviour Of(Height height, CommittedState? state) => Of(height, state, SimTime.Zero);

        public Behaviour Of(Height height, CommittedState? state, SimTime timestamp) =>
            image.FirstOf(entry => entry.FromTime is not { } from || timestamp >= from);
    }
}
