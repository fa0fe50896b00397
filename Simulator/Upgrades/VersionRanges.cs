namespace FlowSim.Upgrades;

/// <summary>The maximum-version safeguard: which blocks an image may execute or verify. flow-go has no such
/// safeguard.</summary>
/// <remarks>The boundary in force for a block gives a minimum and a maximum. Both are checked per block, because a node
/// that replays old blocks with an old image must stop at every boundary on its way, also at one that the newest
/// version beacon no longer lists.</remarks>
/// <param name="image">What the process runs.</param>
/// <param name="initial">The range of the blocks below the first boundary.</param>
/// <param name="beacons">The node's version beacon index, which keeps growing.</param>
internal sealed class VersionRanges(Image image, VersionBoundary initial, SealedBeacons beacons)
{
    private VersionBoundary? lastFittingRange;

    /// <summary>Why the image must not process a block; null if it may.</summary>
    public Notice.OutsideVersionRange? Refusal(Height height)
    {
        VersionBoundary inForce = beacons.RangeOf(height, initial);
        if (inForce != lastFittingRange && !image.Fits(inForce))
            return new Notice.OutsideVersionRange(height, inForce, image.Exceeds(inForce));
        lastFittingRange = inForce;
        return null;
    }
}

/// <summary>The images that each operator can install when a node stops outside its version range.</summary>
/// <remarks>The candidates are the releases, the node's earlier images, and the first image. The operator takes the
/// most recently available one within the range, so a downgraded node gets its former image back.</remarks>
internal sealed class AvailableImages(UpgradeSpec spec)
{
    private readonly List<(int Node, Choice Choice)> installed = [];

    /// <summary>Records an image installed by a rollout, a scripted action or a recovery.</summary>
    public void OnInstalled(SimTime now, int node, int image) => installed.Add((node, new Choice(image, now)));

    /// <summary>The latest available image within a version range, or else the first future release within it; null for
    /// neither.</summary>
    public Choice? Choose(int node, VersionBoundary range, SimTime now)
    {
        Choice[] candidates =
        [
            new(Image: 0, SimTime.Zero), new(spec.InitialIndexOf(node), SimTime.Zero),
            .. spec.Releases.Select((release, index) => new Choice(release.Image, release.At, index)),
            .. installed.Where(entry => entry.Node == node).Select(entry => entry.Choice),
        ];
        Choice[] suitable =
            [.. candidates.Where(choice => spec.Images[choice.Image].Fits(range)).OrderBy(choice => choice.Since)];
        return suitable.LastOrDefault(choice => choice.Since <= now) ?? suitable.FirstOrDefault();
    }

    /// <summary>An image that an operator can install.</summary>
    /// <param name="Image">Its index.</param>
    /// <param name="Since">When it becomes available.</param>
    /// <param name="Release">The index of its release; null if the operator has it from elsewhere.</param>
    internal sealed record Choice(int Image, SimTime Since, int? Release = null);
}
