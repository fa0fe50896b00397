namespace FlowSim.Contracts;

/// <summary>Validation of version beacons (flow-go model/flow/version_beacon.go).</summary>
internal static class BeaconValidity
{
    /// <summary>Whether a version beacon is valid: it has a boundary, all versions parse, heights increase and versions
    /// never decrease.</summary>
    public static bool IsValid(ServiceEvent.VersionBeacon beacon)
    {
        if (beacon.Boundaries.Count == 0) return false;
        (Height previousHeight, SemanticVersion? previousVersion) = (default, null);
        foreach (VersionBoundary boundary in beacon.Boundaries)
        {
            if (SemanticVersion.Parse(boundary.Version) is not { } parsed) return false;
            if (previousVersion is not null
                && (boundary.Height <= previousHeight || parsed.CompareTo(previousVersion) < 0)) return false;
            (previousHeight, previousVersion) = (boundary.Height, parsed);
        }

        return true;
    }
}
