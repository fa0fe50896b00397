using FlowSim.Scenarios.Format;
using FlowSim.Scenarios.Reading;
using FlowSim.Upgrades;
using static System.FormattableString;

namespace FlowSim.Scenarios.Planning;

/// <summary>Validates plans that use <c>max-version</c>.</summary>
internal static class MaxVersionRules
{
    /// <summary>
    /// Rejects a maximum version that the strategy does not enforce, or that other settings contradict.
    /// </summary>
    public static void Enforced(PlannedUpgrade plan)
    {
        WrittenStrategy text = plan.Text.WrittenStrategy;
        if (plan.Spec.Strategy is not HeightCoordinatedUpgrade { InitialRange: { } initial } hcu)
        {
            if (MaxVersionFormat.FirstCapped(plan.Scenario.Protocol) is not { } capped) return;
            throw capped.Written.At.Error($"under '{text.Name}' no node enforces a maximum version; remove "
                + $"'max-version'{OtherStrategy.Or(plan, "hcu")}");
        }

        if (plan.Spec.Images[0] is var first && first.Exceeds(initial))
            throw At(MaxVersionFormat.Initial).Error($"the first image, '{first.Name}', defines the results below the "
                + $"first boundary, but its version {first.Version} is above this maximum; write "
                + $"{first.Version!.ToMaximum()} or higher");
        if (hcu.Learning == BeaconKnowledge.MemoryOnly)
            throw At(StrategyFormat.Knowledge).Error("a maximum version needs snapshots that carry the version beacon, "
                + "or new nodes would take every block for one below the first boundary; remove 'knowledge'");
        if (hcu.VerifierFlag is not null || hcu.Others?.Verification is { Last: > 0 })
            throw At(hcu.VerifierFlag is null ? StrategyFormat.AlsoStop : StrategyFormat.StopHeight).Error(
                "under a maximum version, verification nodes stop at the boundary itself; remove "
                + (hcu.VerifierFlag is null ? "'verification' from 'also-stop'" : "'verifiers' and 'stop-height'"));

        SourcePosition At(Field key) => text.Find(key)?.At ?? text.At;
    }

    /// <summary>Warns if the maximum version lets an image with new rules execute blocks below its boundary.</summary>
    public static IEnumerable<Note> TooWide(PlannedRun run)
    {
        if (run.Spec.Upgrade is not { Strategy.InitialRange: not null, Specified.Count: 0 } upgrade) yield break;
        foreach (VersionBoundary boundary in Boundaries(run))
        {
            VersionBoundary before = RangeBelow(run, boundary.Height)!.Value;
            if (ImageOf(upgrade, boundary) is not { } next || ImageOf(upgrade, before) is not { } old
                || next.Exceeds(before) || !BehaviourRules.Differ(next.ForEveryBlock, old.ForEveryBlock)) continue;
            string maximum = old.Version!.ToMaximum();
            bool isPatch = !next.Version!.Exceeds(maximum);
            string write = isPatch ? MaxVersionFormat.Exact : maximum;
            string advice = !next.Version.Exceeds(old.Version.WithoutBuild().ToString()) ? "give it a higher version"
                : (isPatch ? "patches are free under a major and minor version, so " : "") + (before.Height.Value > 0
                    ? Invariant($"write 'max-version: {write}' in the boundary at height {before.Height.Value}")
                    : isPatch && !boundary.HasExactMax() ? $"write 'max-version: {write}'"
                    : $"write '{MaxVersionFormat.Initial.Key}: {write}'");
            yield return new Note($"too wide {next.Name}", $"no maximum version keeps '{next.Name}' from the blocks "
                + Invariant($"below height {boundary.Height.Value}, so nodes can still diverge on them; {advice}"));
        }
    }

    /// <summary>
    /// Warns if an image is newer than an exact maximum version, and no other version boundary allows it.
    /// </summary>
    public static IEnumerable<Note> NoBoundary(PlannedRun run)
    {
        if (run.Spec.Upgrade is not { Strategy.InitialRange: { } initial } upgrade) return [];
        VersionBoundary[] ranges = [initial, .. Boundaries(run)];
        return
            from index in PlannedOperations.Given(
                upgrade, node => run.Spec.Nodes[node].Role is Role.Execution or Role.Verification)
            let image = upgrade.Images[index]
            where !ranges.Any(image.Fits) && ranges.Any(range => range.HasExactMax() && image.Exceeds(range))
            select new Note($"no boundary {image.Name}", $"under an exact maximum, {MaxVersionFormat.Price}; none "
                + $"allows '{image.Name}', so such a node exits with it; add a boundary for version {image.Version}");
    }

    /// <summary>
    /// Warns if an image migrates the database before it finds that its own version exceeds the maximum. The node then
    /// cannot be downgraded.
    /// </summary>
    public static IEnumerable<Note> NoDowngrade(PlannedRun run)
    {
        if (run.Spec.Upgrade is not { Strategy.InitialRange: { } initial } upgrade) return [];
        return
            from image in upgrade.Images
            let ranges = Boundaries(run).Prepend(initial)
                .Where(range => image.Exceeds(range) && image.Schema > ImageOf(upgrade, range)?.Schema)
            where ranges.Any()
            select new Note($"no downgrade {image.Name}", $"'{image.Name}' migrates the database before it checks its "
                + $"version, so a node that stops as too new cannot start '{ImageOf(upgrade, ranges.First())!.Name}' "
                + "and stays offline until it is restored from a backup");
    }

    /// <summary>The version range that is planned for the block before a height; null without a maximum version.
    /// </summary>
    public static VersionBoundary? RangeBelow(PlannedRun run, Height height) =>
        run.Spec.Upgrade!.Strategy.InitialRange is { } initial
            ? Boundaries(run).LastOrDefault(boundary => boundary.Height < height, initial)
            : null;

    private static Image? ImageOf(UpgradeSpec upgrade, VersionBoundary range) =>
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
