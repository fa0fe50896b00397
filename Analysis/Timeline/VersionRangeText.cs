using FlowSim.Specs;
using FlowSim.Upgrades;

namespace FlowSim.Analysis.Timeline;

/// <summary>Describes which software versions may execute a block, for an upgrade strategy that sets a maximum version
/// as well as a minimum. It follows the version beacons that finalized blocks seal.</summary>
internal sealed class VersionRangeText(RunSpec spec)
{
    private readonly VersionBoundary? initialRange = spec.Upgrade?.Strategy.InitialRange;
    private readonly SealedBeacons beacons = new();
    private Height finalizedHeight;

    public void OnFinalized(Block block)
    {
        if (initialRange is null || block.Height <= finalizedHeight || block.Payload is not Payload.Main payload)
            return;
        finalizedHeight = block.Height;
        beacons.AddLastOf(finalizedHeight, [.. payload.Seals.SelectMany(seal => seal.Result.ServiceEvents)]);
    }

    /// <summary>A sentence on the versions that may execute a block; null without a maximum version.</summary>
    public string? Describe(Block block)
    {
        if (initialRange is null) return null;
        VersionBoundary range = beacons.RangeOf(block.Height, initialRange.Value);
        string from = range == initialRange ? "" : $" from {range.Version}";
        string upTo = range.MaxText() is { } maximum ? $" up to {maximum}" : " on";
        return FormattableString.Invariant($"At height {block.Height.Value}, only versions")
            + $"{from}{upTo} may execute or verify the block.";
    }
}
