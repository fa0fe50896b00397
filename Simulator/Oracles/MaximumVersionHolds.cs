using FlowSim.Specs;
using FlowSim.Upgrades;

namespace FlowSim.Oracles;

/// <summary>
/// Checks that no node executes a block, or reports a chunk fault, with an image above the maximum version. A boundary
/// may be refused, replaced or not yet known to a node. So an image counts as too new for a height only if it exceeds
/// both the initial maximum and every maximum that governance requests at or below that height.
/// </summary>
internal sealed class MaximumVersionHolds(CheckedNodes checkedNodes) : Oracle(
    "Under a maximum version, no node executes a block, or reports a chunk fault in it, with an image that is too new.",
    checkedNodes)
{
    private readonly Image?[] runningImages = new Image?[checkedNodes.NodeCount];

    /// <summary>The heights of the blocks for which some image exceeds the maximum version.</summary>
    private readonly Dictionary<BlockId, Height> cappedHeights = [];

    private readonly VersionBoundary[] ranges = RequestedRanges(checkedNodes.Spec);

    public override IReadOnlyList<Type> ObservedNotices =>
        ranges.Length > 0 ? [typeof(Notice.Runs), typeof(Notice.Executed), typeof(Notice.ChunkFault)] : [];

    public override void On(in TraceEvent entry)
    {
        switch (entry.Notice)
        {
            case Notice.Runs runs:
                runningImages[entry.Node.Index] = CheckedNodes.Spec.Upgrade!.Images[runs.Image];
                break;
            case Notice.Executed { Result: var result }:
                if (CheckedNodes.Spec.Upgrade!.Images.Any(image => IsTooNew(image, result.Height)))
                    cappedHeights[result.BlockId] = result.Height;
                Check(entry, result.BlockId, "executed");
                break;
            case Notice.ChunkFault fault:
                Check(entry, fault.BlockId, "reported a chunk fault at");
                break;
        }
    }

    /// <summary>The initial version range and all that governance requests; none in a run without a maximum.</summary>
    private static VersionBoundary[] RequestedRanges(RunSpec spec)
    {
        if (spec.Upgrade?.Strategy.InitialRange is not { } initial) return [];
        IEnumerable<ContractCall> calls = (spec.Protocol?.Governance ?? []).Select(act => act.Call);
        return [initial, .. calls.OfType<ContractCall.SetBoundary>().Select(set => set.Boundary)];
    }

    private void Check(in TraceEvent entry, BlockId block, string action)
    {
        if (cappedHeights.TryGetValue(block, out Height height) && runningImages[entry.Node.Index] is { } image
            && IsTooNew(image, height))
            throw Violation(entry, default, FormattableString.Invariant($"{action} height {height.Value}"),
                $"version {image.Version} is above the maximum for that height");
    }

    private bool IsTooNew(Image image, Height height) =>
        Array.TrueForAll(ranges, range => range.Height > height || image.Exceeds(range));
}
