namespace FlowSim.Upgrades;

/// <summary>A procedure for a height-coordinated upgrade with one release, in which no verification node meets a chunk
/// of the other version.</summary>
/// <param name="Window">Verification nodes stop within this time of the last old block's seal.</param>
/// <param name="Deadline">How long sealing may stall before operators stop waiting, for that seal or for
/// verification nodes that could halt sealing.</param>
/// <param name="Grace">How long after the window execution nodes wait for any late verification node.</param>
internal sealed record Drain(SimDuration Window, SimDuration Deadline, SimDuration Grace)
{
    /// <summary>The version boundary, at whose height operators set the manual stop.</summary>
    public VersionBoundary Boundary { get; init; }

    /// <summary>How many execution nodes restart once the beacon is sealed, and so lose the manual stop.</summary>
    public int LostStops { get; init; }

    /// <summary>How many more lose it, and get the release automatically when they exit.</summary>
    public int AutoUpgrades { get; init; }

    /// <summary>How many verification nodes have an absent operator.</summary>
    public int Absent { get; init; }

    /// <summary>How late those operators are.</summary>
    public SimDuration AbsentFor { get; init; }

    /// <summary>How long after the window opens execution waits for verification nodes that could halt sealing. It ends
    /// well before transactions expire, 600 blocks (8 min) after their sealed reference block.</summary>
    public SimDuration LongestWait =>
        SimDuration.Max(Window + Grace, SimDuration.Min(Deadline, SimDuration.FromSeconds(300)));

    /// <summary>The time from the last old seal until the last verification node stops.</summary>
    public SimDuration Length => Absent > 0 ? Window + AbsentFor : Window;
}
