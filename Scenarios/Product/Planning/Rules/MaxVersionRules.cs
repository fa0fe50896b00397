using FlowSim.Scenarios.Format;
using FlowSim.Scenarios.Reading;
using FlowSim.Upgrades;
using static System.FormattableString;

namespace FlowSim.Scenarios.Planning;

/// <summary>Validates plans that use <c>max-version</c>, which stops a node whose image is too new for a block. Each
/// version boundary then begins a range of allowed versions; the initial range covers the blocks below the first
/// one.</summary>
internal static class MaxVersionRules
{
    /// <summary>
    /// Rejects a maximum version that the strategy does not enforce, or that other settings contradict.
    /// </summary>
    public static void RejectUnenforced(PlannedUpgrade plan)
    {
        WrittenStrategy text = plan.Written.WrittenStrategy;
        if (plan.Spec.Strategy is not HeightCoordinatedUpgrade { InitialRange: { } initial } hcu)
        {
            if (MaxVersionFormat.FirstCapped(plan.Scenario.Protocol) is not { } boundaryWithMaximum) return;
            throw boundaryWithMaximum.Written.At
                .Error($"under '{text.Name}' no node enforces a maximum version; remove "
                + $"'max-version'{OtherStrategy.SuggestIfValid(plan, "hcu")}");
        }

        Image first = plan.Spec.Images[0];
        if (first.Exceeds(initial))
            throw PositionOf(MaxVersionFormat.InitialKey)
                .Error($"the first image, '{first.Name}', defines the results below the "
                + $"first boundary, but its version {first.Version} is above this maximum; write "
                + $"{first.Version!.ToMaximum()} or higher");
        if (hcu.Learning == BeaconKnowledge.MemoryOnly)
            throw PositionOf(StrategyFormat.Knowledge)
                .Error("a maximum version needs snapshots that carry the version beacon, "
                + "or new nodes would take every block for one below the first boundary; remove 'knowledge'");
        bool hasStopHeight = hcu.VerifierFlag is not null;
        bool verifiersStopLater = hcu.Others?.Verification is { Last: > 0 };
        if (hasStopHeight || verifiersStopLater)
            throw PositionOf(hasStopHeight ? StrategyFormat.StopHeight : StrategyFormat.AlsoStop).Error(
                "under a maximum version, verification nodes stop at the boundary itself; remove "
                + (hasStopHeight ? "'verifiers' and 'stop-height'" : "'verification' from 'also-stop'"));

        SourcePosition PositionOf(Field key) => text.Find(key)?.At ?? text.At;
    }

    /// <summary>Warns if the maximum version lets an image with new rules execute blocks below its boundary.</summary>
    public static IEnumerable<Note> WarnOfTooWideRange(PlannedRun run)
    {
        // Under `specified`, the file states the correct rules, and they do not follow from the boundaries.
        if (run.Spec.Upgrade is not { Strategy.InitialRange: not null, Specified.Count: 0 } upgrade) yield break;
        foreach (VersionBoundary boundary in Boundaries(run))
        {
            VersionBoundary rangeBelow = RangeBelow(run, boundary.Height)!.Value;
            if (ImageRequiredBy(upgrade, boundary) is not { } newImage
                || ImageRequiredBy(upgrade, rangeBelow) is not { } oldImage
                || newImage.Exceeds(rangeBelow)
                || !BehaviourRules.Differ(newImage.ForEveryBlock, oldImage.ForEveryBlock)) continue;
            string advice = AdviseTighterMaximum(oldImage.Version!, newImage.Version!, rangeBelow, boundary);
            yield return new Note($"too wide {newImage.Name}",
                $"no maximum version keeps '{newImage.Name}' from the blocks "
                + Invariant($"below height {boundary.Height.Value}, so nodes can still diverge on them; {advice}"));
        }
    }

    /// <summary>Says how to keep the new version from the blocks below its boundary.</summary>
    private static string AdviseTighterMaximum(
        SemanticVersion oldVersion, SemanticVersion newVersion, VersionBoundary rangeBelow, VersionBoundary boundary)
    {
        if (!newVersion.Exceeds(oldVersion.WithoutBuild().ToString())) return "give it a higher version";
        string majorAndMinor = oldVersion.ToMaximum();
        bool isPatch = !newVersion.Exceeds(majorAndMinor);
        string maximum = isPatch ? MaxVersionFormat.Exact : majorAndMinor;
        string reason = isPatch ? "patches are free under a major and minor version, so " : "";
        if (rangeBelow.Height.Value > 0)
            return Invariant(
                $"{reason}write 'max-version: {maximum}' in the boundary at height {rangeBelow.Height.Value}");
        string key = isPatch && !boundary.HasExactMax() ? "max-version" : MaxVersionFormat.InitialKey.Key;
        return $"{reason}write '{key}: {maximum}'";
    }

    /// <summary>
    /// Warns if an image is newer than an exact maximum version, and no other version boundary allows it.
    /// </summary>
    public static IEnumerable<Note> WarnOfMissingBoundary(PlannedRun run)
    {
        if (run.Spec.Upgrade is not { Strategy.InitialRange: { } initial } upgrade) return [];
        VersionBoundary[] ranges = [initial, .. Boundaries(run)];
        return
            from index in PlannedOperations.PossibleImages(
                upgrade, node => run.Spec.Nodes[node].Role is Role.Execution or Role.Verification)
            let image = upgrade.Images[index]
            where !ranges.Any(image.Fits) && ranges.Any(range => range.HasExactMax() && image.Exceeds(range))
            select new Note($"no boundary {image.Name}",
                $"under an exact maximum, {MaxVersionFormat.CostOfExact}; none "
                + $"allows '{image.Name}', so such a node exits with it; add a boundary for version {image.Version}");
    }

    /// <summary>
    /// Warns if an image migrates the database before it finds that its own version exceeds the maximum. The node then
    /// cannot be downgraded.
    /// </summary>
    public static IEnumerable<Note> WarnOfBlockedDowngrade(PlannedRun run)
    {
        if (run.Spec.Upgrade is not { Strategy.InitialRange: { } initial } upgrade) return [];
        return
            from image in upgrade.Images
            let ranges = Boundaries(run).Prepend(initial)
                .Where(range => image.Exceeds(range) && image.Schema > ImageRequiredBy(upgrade, range)?.Schema)
            where ranges.Any()
            select new Note($"no downgrade {image.Name}", $"'{image.Name}' migrates the database before it checks its "
                + "version, so a node that stops as too new cannot start "
                + $"'{ImageRequiredBy(upgrade, ranges.First())!.Name}' "
                + "and stays offline until it is restored from a backup");
    }

    /// <summary>The version range that is planned for the block before a height; null without a maximum version.
    /// </summary>
    public static VersionBoundary? RangeBelow(PlannedRun run, Height height) =>
        run.Spec.Upgrade!.Strategy.InitialRange is { } initial
            ? Boundaries(run).LastOrDefault(boundary => boundary.Height < height, initial)
            : null;

    private static Image? ImageRequiredBy(UpgradeSpec upgrade, VersionBoundary range) =>
        SpecifiedChange.ImageMeeting(upgrade.Images, range.Version) is { } image ? upgrade.Images[image] : null;

    /// <summary>The version boundaries that remain after all governance actions, by height.</summary>
    private static IList<VersionBoundary> Boundaries(PlannedRun run)
    {
        SortedList<Height, VersionBoundary> inForce = [];
        foreach (ContractCall call in BehaviourRules.GovernanceCalls(run))
        {
            if (call is ContractCall.SetBoundary { Boundary: var set }) inForce[set.Height] = set;
            else if (call is ContractCall.DeleteBoundary delete) inForce.Remove(delete.Height);
        }

        return inForce.Values;
    }
}
