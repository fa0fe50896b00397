namespace FlowSim.Contracts;

/// <summary>The version beacon contract's table: the software version required from each height
/// (NodeVersionBeacon.cdc).</summary>
/// <remarks>
/// Immutable. The contract compares boundaries with the height being executed, and never checks whether nodes are ready
/// or have received a version beacon.
/// </remarks>
internal sealed record VersionTable
{
    private VersionTable(IReadOnlyList<VersionBoundary> boundaries, ulong freezePeriod) =>
        (Boundaries, FreezePeriod) = (boundaries, freezePeriod);

    /// <summary>The version boundaries, ordered by height; the first is a placeholder with version 0.0.0.</summary>
    public IReadOnlyList<VersionBoundary> Boundaries { get; private init; }

    /// <summary>The index of the first boundary that execution has not reached; <c>Boundaries.Count</c> if it has
    /// reached them all.</summary>
    public int UpcomingIndex { get; private init; } = 1;

    /// <summary>The number of blocks before a boundary during which it cannot change.</summary>
    public ulong FreezePeriod { get; private init; }

    /// <summary>The next version beacon's sequence number.</summary>
    public ulong Sequence { get; private init; }

    /// <summary>Whether the boundaries changed since the last version beacon.</summary>
    public bool IsDirty { get; private init; }

    /// <summary>A table without versions.</summary>
    public static VersionTable Empty(ulong freezePeriod) => new([new VersionBoundary(default, "0.0.0")], freezePeriod);

    /// <summary>The table of a chain at a height, as far as its latest version beacon shows it.</summary>
    /// <param name="announced">The beacon's boundaries, by height.</param>
    public static VersionTable Of(IEnumerable<VersionBoundary> announced, Height executedHeight, ulong freezePeriod)
    {
        VersionTable empty = Empty(freezePeriod);
        VersionBoundary[] boundaries = [.. empty.Boundaries.Concat(announced).DistinctBy(boundary => boundary.Height)];
        return empty with
        {
            Boundaries = boundaries,
            UpcomingIndex = boundaries.Count(boundary => boundary.Height <= executedHeight),
        };
    }

    /// <summary>The table after a call. Returns this table if the call is reverted or is for another
    /// contract.</summary>
    internal VersionTable AfterCall(ContractCall call, Height executedHeight) => call switch
    {
        ContractCall.SetBoundary set => Set(set.Boundary, executedHeight),
        ContractCall.DeleteBoundary delete => Delete(delete.Height, executedHeight),
        ContractCall.SetFreezePeriod freeze => SetFreezePeriod(freeze.Blocks, executedHeight),
        _ => this,
    };

    /// <summary>Adds or replaces a boundary. Ignored if the boundary is past or within the freeze period.</summary>
    public VersionTable Set(VersionBoundary boundary, Height executedHeight)
    {
        if (!IsMoreBlocksAhead(boundary.Height, executedHeight, FreezePeriod)) return this;
        List<VersionBoundary> boundaries = [.. Boundaries.Where(other => other.Height != boundary.Height), boundary];
        boundaries.Sort((a, b) => a.Height.CompareTo(b.Height));
        return this with { Boundaries = boundaries, IsDirty = true };
    }

    /// <summary>Deletes a boundary. Ignored if the boundary is missing, past or within the freeze period.</summary>
    public VersionTable Delete(Height height, Height executedHeight)
    {
        if (!IsMoreBlocksAhead(height, executedHeight, FreezePeriod)) return this;
        VersionBoundary[] boundaries = [.. Boundaries.Where(other => other.Height != height)];
        return boundaries.Length < Boundaries.Count ? this with { Boundaries = boundaries, IsDirty = true } : this;
    }

    /// <summary>Changes the freeze period. Ignored if an upcoming boundary is within the old or the new
    /// period.</summary>
    public VersionTable SetFreezePeriod(ulong blocks, Height executedHeight) =>
        UpcomingIndex == Boundaries.Count
            || IsMoreBlocksAhead(Boundaries[UpcomingIndex].Height, executedHeight, ulong.Max(FreezePeriod, blocks))
            ? this with { FreezePeriod = blocks }
            : this;

    /// <summary>Runs in every block's system transaction. It emits a version beacon, the service event that announces
    /// the current and upcoming boundaries, if they changed or one was passed.</summary>
    /// <remarks>The contract does not check that versions rise, but the FVM validates each service event that is
    /// emitted (model/convert/service_event.go). Its error fails every transaction that the service account does not
    /// pay for (fvm/environment/event_emitter.go), and the system transaction has no payer.</remarks>
    /// <returns>The new table, with its beacon if it emits one. The whole result is null if an invalid beacon fails the
    /// transaction.</returns>
    public (VersionTable Next, ServiceEvent.VersionBeacon? Beacon)? Heartbeat(Height executedHeight)
    {
        int upcoming = UpcomingIndex;
        while (upcoming < Boundaries.Count && Boundaries[upcoming].Height <= executedHeight) upcoming++;
        if (upcoming == UpcomingIndex && !IsDirty) return (this, null);
        var beacon = new ServiceEvent.VersionBeacon([.. Boundaries.Skip(upcoming - 1)], Sequence);
        if (!BeaconValidity.IsValid(beacon)) return null;
        return (this with { UpcomingIndex = upcoming, Sequence = Sequence + 1, IsDirty = false }, beacon);
    }

    private static bool IsMoreBlocksAhead(Height height, Height executedHeight, ulong blocks) =>
        height > executedHeight && height.Value - executedHeight.Value > blocks;
}
