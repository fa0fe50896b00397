using FlowSim.Contracts;
using FlowSim.Scenarios.Format;

namespace FlowSim.Scenarios.Runbooks;

/// <summary>Predicts what happens when governance sets an HCU's version boundary (a height, and the version that is
/// required from it on), by running the version beacon contract on a snapshot of the real chain.</summary>
/// <remarks>A snapshot lacks the contract's freeze period, the least notice for a boundary, so the usual one is
/// assumed. The transaction is taken to be in the next block, the earliest possible.</remarks>
internal sealed class PlannedBoundary
{
    /// <summary>How far a height that follows from a time may be off: by a share of the distance, since views fail,
    /// and by a quarter of an hour, since announced times are rounded.</summary>
    private const double DriftShare = 0.05, RoundingSeconds = 900;

    /// <param name="version">The version that the plan's boundary requires.</param>
    public PlannedBoundary(Occasion occasion, SnapshotVersions snapshot, SemanticVersion version,
        Height snapshotHeight)
    {
        IsEstimated = occasion.Height is null;
        Height = occasion.Height is { } given ? new Height((ulong)given)
            : EstimateHeight(occasion, snapshot, version, snapshotHeight);
        ExistingVersion = snapshot.Boundaries.Where(boundary => boundary.Height == Height)
            .Select(boundary => SemanticVersion.Parse(boundary.Version)).FirstOrDefault();

        // Governance has set this very boundary already, so it need send nothing.
        if (ExistingVersion?.CompareTo(version) == 0) return;

        BoundaryCalls contract =
            new(VersionTable.Of(snapshot.Boundaries, snapshotHeight, ContractsSpec.DefaultFreezePeriod));
        Rejection =
            contract.Execute(new ContractCall.SetBoundary(new(Height, version.ToString())), snapshotHeight.Next);
        if (Rejection is not null) return;
        Beacon = contract.Table.Heartbeat(snapshotHeight.Next)?.Beacon;
        IsBeaconInvalid = Beacon is null;
    }

    public Height Height { get; }

    /// <summary>Whether the user gave no height, so that it follows from the upgrade's time.</summary>
    public bool IsEstimated { get; }

    /// <summary>The version of the snapshot's boundary at the same height; null for none.</summary>
    public SemanticVersion? ExistingVersion { get; }

    /// <summary>The transaction, if the contract reverts it.</summary>
    public RevertedCall? Rejection { get; }

    /// <summary>Whether the contract accepts the boundary but then emits no beacon, as versions would fall from one
    /// boundary to the next.</summary>
    public bool IsBeaconInvalid { get; }

    /// <summary>The beacon that announces the boundary; null if nodes keep the snapshot's.</summary>
    public ServiceEvent.VersionBeacon? Beacon { get; }

    /// <summary>Guesses the upgrade height. If the snapshot has a boundary with the plan's version at about the
    /// upgrade's time, that is it. Otherwise it is the height expected at that time or, without a time, the first that
    /// governance can set.</summary>
    private static Height EstimateHeight(Occasion occasion, SnapshotVersions snapshot,
        SemanticVersion version, Height snapshotHeight)
    {
        double? secondsUntilUpgrade = snapshot.SecondsUntil(occasion.At);
        foreach (VersionBoundary boundary in snapshot.Boundaries.Where(boundary => boundary.Height > snapshotHeight))
        {
            double seconds = occasion.ChainLengths.SecondsOf(boundary.Height.Value - snapshotHeight.Value);
            bool isOnTime = secondsUntilUpgrade is null
                || Math.Abs(seconds - secondsUntilUpgrade.Value) <= RoundingSeconds + (DriftShare * seconds);
            if (isOnTime && version.CompareTo(SemanticVersion.Parse(boundary.Version)) == 0) return boundary.Height;
        }

        return new Height(snapshotHeight.Value
            + (secondsUntilUpgrade is null ? ByHeight.MinNoticeBlocks
                : occasion.ChainLengths.ViewsIn((long)Math.Max(0, secondsUntilUpgrade.Value))));
    }
}
