namespace FlowSim.Contracts;

/// <summary>The version beacon contract's table: the software version required from each height
/// (NodeVersionBeacon.cdc).</summary>
/// <remarks>
/// Immutable. The contract compares boundaries with the height being executed, and never checks whether nodes are ready
/// or have received a beacon.
/// </remarks>
internal sealed record VersionTable
{
    private VersionTable(IReadOnlyList<VersionBoundary> boundaries, ulong freezePeriod) =>
        (Boundaries, FreezePeriod) = (boundaries, freezePeriod);

    /// <summary>The version boundaries, ordered by height; the first is a placeholder with version 0.0.0.</summary>
    public IReadOnlyList<VersionBoundary> Boundaries { get; private init; }

    /// <summary>The index of the first boundary that execution has not reached; <c>Boundaries.Count</c> if it has
    /// reached them all.</summary>
    public int Upcoming { get; private init; } = 1;

    /// <summary>The number of blocks before a boundary during which it cannot change.</summary>
    public ulong FreezePeriod { get; private init; }

    /// <summary>The next beacon's sequence number.</summary>
    public ulong Sequence { get; private init; }

    /// <summary>Whether the boundaries changed since the last beacon.</summary>
    public bool IsDirty { get; private init; }

    /// <summary>A table without versions.</summary>
    public static VersionTable Empty(ulong freezePeriod) => new([new VersionBoundary(default, "0.0.0")], freezePeriod);

    /// <summary>The table of a chain at a height, as far as its latest beacon shows it.</summary>
    /// <param name="announced">The beacon's boundaries, by height.</param>
    public static VersionTable Of(IEnumerable<VersionBoundary> announced, Height at, ulong freezePeriod)
    {
        VersionTable empty = Empty(freezePeriod);
        VersionBoundary[] all = [.. empty.Boundaries.Concat(announced).DistinctBy(boundary => boundary.Height)];
        return empty with { Boundaries = all, Upcoming = all.Count(boundary => boundary.Height <= at) };
    }

    /// <summary>The table after a call. Returns this table if the call is reverted or is for another
    /// contract.</summary>
    internal VersionTable After(ContractCall call, Height at) => call switch
    {
        ContractCall.SetBoundary set => Set(set.Boundary, at),
        ContractCall.DeleteBoundary delete => Delete(delete.Height, at),
        ContractCall.SetFreezePeriod freeze => Freeze(freeze.Blocks, at),
        _ => this,
    };

    /// <summary>Adds or replaces a boundary. Ignored if the boundary is past or within the freeze period.</summary>
    public VersionTable Set(VersionBoundary boundary, Height at)
    {
        if (!IsBeyond(boundary.Height, at, FreezePeriod)) return this;
        List<VersionBoundary> next = [.. Boundaries.Where(other => other.Height != boundary.Height), boundary];
        next.Sort((a, b) => a.Height.CompareTo(b.Height));
        return this with { Boundaries = next, IsDirty = true };
    }

    /// <summary>Deletes a boundary. Ignored if the boundary is missing, past or within the freeze period.</summary>
    public VersionTable Delete(Height height, Height at)
    {
        if (!IsBeyond(height, at, FreezePeriod)) return this;
        VersionBoundary[] next = [.. Boundaries.Where(other => other.Height != height)];
        return next.Length < Boundaries.Count ? this with { Boundaries = next, IsDirty = true } : this;
    }

    /// <summary>Changes the freeze period. Ignored if an upcoming boundary is within the old or the new
    /// period.</summary>
    public VersionTable Freeze(ulong blocks, Height at) =>
        Upcoming == Boundaries.Count || IsBeyond(Boundaries[Upcoming].Height, at, ulong.Max(FreezePeriod, blocks))
            ? this with { FreezePeriod = blocks }
            : this;

    /// <summary>Runs in every block's system transaction. It emits a version beacon, the service event that announces
    /// the current and upcoming boundaries, if they changed or one was passed.</summary>
    /// <remarks>The contract does not check that versions rise, but the FVM validates each service event that is
    /// emitted (model/convert/service_event.go). Its error fails every transaction that the service account does not
    /// pay for (fvm/environment/event_emitter.go), and the system transaction has no payer.</remarks>
    /// <returns>The new table, with its beacon if it emits one. The whole result is null if an invalid beacon fails the
    /// transaction.</returns>
    public (VersionTable Next, ServiceEvent.VersionBeacon? Beacon)? Heartbeat(Height at)
    {
        int upcoming = Upcoming;
        while (upcoming < Boundaries.Count && Boundaries[upcoming].Height <= at) upcoming++;
        if (upcoming == Upcoming && !IsDirty) return (this, null);
        var beacon = new ServiceEvent.VersionBeacon([.. Boundaries.Skip(upcoming - 1)], Sequence);
        if (!BeaconValidity.IsValid(beacon)) return null;
        return (this with { Upcoming = upcoming, Sequence = Sequence + 1, IsDirty = false }, beacon);
    }

    private static bool IsBeyond(Height height, Height at, ulong blocks) =>
        height > at && height.Value - at.Value > blocks;
}
