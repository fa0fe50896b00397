namespace FlowSim.Scenarios.Format;

/// <summary>What a protocol snapshot requires of the nodes' software.</summary>
/// <param name="Protocol">The current protocol version; null if the snapshot lacks it.</param>
/// <param name="Height">The newest block's height; null if the snapshot lacks it.</param>
/// <param name="Boundaries">The version boundaries, past and future, by height.</param>
internal sealed record SnapshotVersions(
    ulong? Protocol, ulong? Height, IReadOnlyList<(ulong Height, SemanticVersion Version)> Boundaries)
{
    /// <exception cref="FormatException">A field is invalid.</exception>
    public static SnapshotVersions Of(SnapshotJson root, (SnapshotJson Header, SnapshotJson State) head)
    {
        SnapshotJson[] boundaries = root.Find("SealedVersionBeacon")?.Items("VersionBoundaries") ?? [];
        return new(head.State.Find("KVStore")?.Find("Version")?.Whole(0, int.MaxValue),
            head.Header.Find("Height")?.Whole(0, ulong.MaxValue),
            [.. boundaries.Select(BoundaryOf).OrderBy(one => one.Height)]);
    }

    private static (ulong Height, SemanticVersion Version) BoundaryOf(SnapshotJson boundary) =>
        (boundary["BlockHeight"].Whole(0, ulong.MaxValue), SemanticVersion.Parse(boundary["Version"].Text())
            ?? throw boundary["Version"].Invalid("a version such as 0.50.0"));
}
