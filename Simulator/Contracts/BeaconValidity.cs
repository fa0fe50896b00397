namespace FlowSim.Contracts;

/// <summary>Validation of version beacons (flow-go model/flow/version_beacon.go).</summary>
internal static class BeaconValidity
{
    /// <summary>Whether a version beacon is valid: it has a boundary, all versions parse, heights increase and versions
    /// never decrease.</summary>
    public static bool IsValid(ServiceEvent.VersionBeacon beacon)
    {
        if (beacon.Boundaries.Count == 0) return false;
        (Height height, SemanticVersion? version) = (default, null);
        foreach (VersionBoundary boundary in beacon.Boundaries)
        {
            if (SemanticVersion.Parse(boundary.Version) is not { } parsed) return false;
            if (version is not null && (boundary.Height <= height || parsed.CompareTo(version) < 0)) return false;
            (height, version) = (boundary.Height, parsed);
        }

        return true;
    }
}
