using FlowSim.Scenarios.Format;
using FlowSim.Upgrades;

namespace FlowSim.Scenarios.Planning;

/// <summary>Checks that an upgrade can have a drain, in which execution nodes wait at the version boundary while the
/// verification nodes upgrade.</summary>
internal static class DrainRules
{
    /// <summary>A drain needs flow-go's height-coordinated upgrade, to one release at one boundary at a time.</summary>
    public static void OneBoundary(PlannedUpgrade plan)
    {
        if (plan is not { Spec.Drain: { } drain, Written.Drain.Written.At: var at }) return;
        if (plan.Spec.Strategy is not HeightCoordinatedUpgrade hcu)
            throw at
                .Error($"'drain' is a procedure for 'hcu', not for '{plan.Written.WrittenStrategy.Name}'; remove it");
        if (hcu.InitialRange is not null)
            throw at.Error("under a maximum version, nodes exit at the boundary; remove 'drain' or 'max-version'"
                + (plan.Scenario.IsArmStudy ? "" : ", the latter with any 'initial-max-version'"));
        bool verifiersStopThemselves = hcu.VerifierFlag is not null || hcu.Others?.Verification is not null;
        if (verifiersStopThemselves)
            throw at.Error("in a drain, operators restart the verification nodes; remove their stop from 'strategy'");
        if (!HasOneBoundary(plan.Scenario.Protocol) || !HasOneReleaseFor(drain.Boundary, plan.Spec))
            throw at.Error("'drain' needs exactly one 'version-boundary' under 'governance', above the first image's "
                + "version, and one entry of 'releases' that meets it; to move the boundary, add a "
                + "'delete-boundary' for the old height");
    }

    /// <summary>Whether all boundaries are the same but for their height, and governance leaves at most one
    /// undeleted.</summary>
    private static bool HasOneBoundary(WrittenProtocol? protocol) =>
        DrainFormat.BoundariesEverSet(protocol).DistinctBy(boundary => boundary with { Height = default }).Count() == 1
        && DrainFormat.StandingBoundaryHeights(protocol).Count() <= 1;

    /// <summary>Whether there is exactly one release, and it meets the boundary's version while the first image does
    /// not.</summary>
    private static bool HasOneReleaseFor(VersionBoundary boundary, UpgradeSpec upgrade) =>
        upgrade.Releases is [var release] && upgrade.Images[release.Image].Meets(boundary.Version)
        && !upgrade.Images[0].Meets(boundary.Version);

    /// <summary>Rejects mishaps of a drain, such as <c>lost-stops</c>, that affect more nodes than the role
    /// has.</summary>
    public static void RejectExcessMishaps(PlannedUpgrade plan)
    {
        if (plan is not { Spec.Drain: { } drain, Written.Drain.Written.At: var at }) return;
        Validate(Role.Execution, drain.LostStops + drain.AutoUpgrades, "'lost-stops' and 'auto-upgrades' together");
        Validate(Role.Execution, drain.RestartsOnChange + drain.MissedChanges,
            "'restarts-on-change' and 'missed-changes' together");
        Validate(Role.Verification, drain.Absent, "'absent-verifiers'");

        void Validate(Role role, int affectedNodes, string keys)
        {
            int count = plan.Nodes.Count(node => node.Role == role && node.FirstEpoch == 0);
            if (affectedNodes > count)
                throw at.Error($"the first epoch has {Words.Count(count, $"{NodesFormat.NameOf(role)} node")}; write "
                    + $"at most that many for {keys}");
        }
    }
}
