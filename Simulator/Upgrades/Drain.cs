namespace FlowSim.Upgrades;

/// <summary>A procedure for a height-coordinated upgrade with one release, in which no verification node meets a chunk
/// of the other version. Operators stop the execution nodes at the boundary with a manual stop, wait for the last old
/// block's seal, upgrade the verification nodes, and only then the execution nodes. The properties add operators'
/// mistakes.</summary>
/// <param name="Window">Verification nodes stop within this time of the last old block's seal.</param>
/// <param name="Deadline">How long sealing may stall before operators stop waiting, for that seal or for
/// verification nodes that could halt sealing.</param>
/// <param name="Grace">How long after the window execution nodes wait for any late verification node.</param>
internal sealed record Drain(SimDuration Window, SimDuration Deadline, SimDuration Grace)
{
    /// <summary>The height to which operators move the stop to cancel a drain. flow-go has no command that removes a
    /// stop.</summary>
    public static readonly Height UnreachableHeight = new(999_999_999_999);

    /// <summary>The first version boundary, at whose height operators set the manual stop.</summary>
    public VersionBoundary Boundary { get; init; }

    /// <summary>If governance moves or deletes the boundary, how many execution nodes are restarted instead of being
    /// given a new stop.</summary>
    public int RestartsOnChange { get; init; }

    /// <summary>How many other execution nodes have an operator who learns of a moved or deleted boundary only when the
    /// node stops.</summary>
    public int MissedChanges { get; init; }

    /// <summary>How many execution nodes restart once the version beacon is sealed, and so lose the manual
    /// stop.</summary>
    public int LostStops { get; init; }

    /// <summary>How many other execution nodes lose the manual stop, and get the release automatically when they
    /// exit.</summary>
    public int AutoUpgrades { get; init; }

    /// <summary>How many verification nodes have an absent operator.</summary>
    public int Absent { get; init; }

    /// <summary>How late the absent operators stop their verification nodes.</summary>
    public SimDuration AbsentFor { get; init; }

    /// <summary>How long after the window opens execution waits for verification nodes that could halt sealing. It ends
    /// well before transactions expire, 600 blocks (8 min) after their sealed reference block.</summary>
    public SimDuration LongestWait =>
        SimDuration.Max(Window + Grace, SimDuration.Min(Deadline, SimDuration.FromSeconds(300)));

    /// <summary>The time from the last old seal until the last verification node stops.</summary>
    public SimDuration Length => Absent > 0 ? Window + AbsentFor : Window;

    /// <summary>The height from which a version beacon requires the release; null if it does not.</summary>
    public Height? BoundaryHeightIn(ServiceEvent.VersionBeacon beacon) => beacon.Boundaries
        .Where(boundary => boundary.Version == Boundary.Version).Min(boundary => (Height?)boundary.Height);
}
