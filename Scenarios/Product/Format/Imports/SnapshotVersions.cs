using FlowSim.ProtocolState;
using static System.FormattableString;

namespace FlowSim.Scenarios.Format;

/// <summary>What a protocol snapshot requires of the nodes' software, now and later.</summary>
/// <param name="Protocol">The current protocol version; null if the snapshot lacks it.</param>
/// <param name="Height">The newest block's height; null if the snapshot lacks it.</param>
/// <param name="Boundaries">The version boundaries, past and future, by height.</param>
internal sealed record SnapshotVersions(ulong? Protocol, ulong? Height, IReadOnlyList<VersionBoundary> Boundaries)
{
    /// <summary>The newest block's view.</summary>
    public ulong View { get; init; }

    /// <summary>The newest block's timestamp, UTC.</summary>
    public DateTime Time { get; init; }

    /// <summary>The protocol version that activates after the newest block; null for none.</summary>
    public VersionUpgrade? Pending { get; init; }

    /// <summary>The boundaries in words, without the contract's placeholder for height 0.</summary>
    public string BoundaryList => Boundaries.Where(boundary => boundary.Height.Value > 0)
        .Select(boundary => Invariant($"{boundary.Version} at height {boundary.Height.Value}")).ToArray() switch
    {
        [] => "no version boundary",
        [var only] => $"version boundary {only}",
        var all => $"version boundaries {string.Join(", ", all[..^1])} and {all[^1]}",
    };

    /// <summary>The versions in words, as in "protocol version 2; no version boundary".</summary>
    public string Summary => $"protocol version {Protocol?.ToString(CultureInfo.InvariantCulture) ?? "unknown"}"
        + (Pending is { } next ? Invariant($", and {next.Version} from view {next.ActivationView.Value}") : "")
        + $"; {BoundaryList}";

    /// <summary>Reads the versions from a snapshot's JSON.</summary>
    /// <param name="head">The newest block's header, and the protocol state that it commits to.</param>
    /// <param name="upgrade">The last upgrade that the key-value store has accepted; null for none.</param>
    /// <exception cref="FormatException">A field is invalid.</exception>
    public static SnapshotVersions Of(SnapshotJson root, (SnapshotJson Header, SnapshotJson State) head,
        ProtocolSnapshot snapshot, VersionUpgrade? upgrade)
    {
        SnapshotJson[] boundaries = root.Find("SealedVersionBeacon")?.Items("VersionBoundaries") ?? [];
        return new(
            Protocol: head.State.Find("KVStore")?.Find("Version")?.ReadInteger(0, int.MaxValue),
            Height: head.Header.Find("Height")?.ReadInteger(0, long.MaxValue),
            [.. boundaries.Select(BoundaryOf).OrderBy(boundary => boundary.Height)])
        {
            View = snapshot.View,
            Time = DateTime.UnixEpoch.AddSeconds(snapshot.Seconds),

            // The store keeps an upgrade after its activation.
            Pending = upgrade?.ActivationView.Value > snapshot.View ? upgrade : null,
        };
    }

    /// <summary>The seconds from the newest block until a time; null without a time.</summary>
    public double? SecondsUntil(DateTime? time) => (time - Time)?.TotalSeconds;

    private static VersionBoundary BoundaryOf(SnapshotJson boundary) =>
        new(new Height(boundary["BlockHeight"].ReadInteger(0, ulong.MaxValue)),
            SemanticVersion.Parse(boundary["Version"].Text())?.ToString()
                ?? throw boundary["Version"].Invalid("a version such as 0.50.0"));
}
