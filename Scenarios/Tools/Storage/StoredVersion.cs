using FlowSim.Analysis.Measures;

namespace FlowSim.Scenarios.Storage;

/// <summary>The stored runs of one version of a scenario, in the base case and in its variants. Two files, or two
/// revisions of one file, can use the same scenario name, and their runs must not be compared as one sample.</summary>
/// <param name="Runs">The runs, with their time compression where it is known.</param>
/// <param name="Scenario">The scenario that plans all of them; null if no file does.</param>
/// <param name="Number">1 for the version that is most likely meant, then 2 and so on.</param>
internal sealed record StoredVersion(Measurement[] Runs, StoredScenario? Scenario, int Number)
{
    /// <summary>Whether the answer is printed. A version that no file has any more only gets report files, unless it is
    /// the first.</summary>
    public bool IsPrinted => Number == 1 || Scenario is null || Scenario.SourcePath is not null;

    /// <summary>The versions of every scenario that has identified runs.</summary>
    public static IEnumerable<StoredVersion> All(StoredBuild build, StoredScenarioFiles files, OlderNames names) =>
        names.NamedRuns.GroupBy(run => run.Key.Origin.NameInFile)
            .OrderBy(runs => runs.Key, StringComparer.Ordinal)
            .SelectMany(runs => FindAll(new PlanSearch(build, files, names, runs.Key), [.. runs]));

    /// <summary>Whether a run may have used time compression. Every compressed run has a divergence log.</summary>
    public static bool MayBeCompressed(Measurement run) => run.Divergence is not null;

    private static List<StoredVersion> FindAll(PlanSearch search, Measurement[] storedRuns)
    {
        List<StoredVersion> versions = [];
        Measurement[] remaining = storedRuns;
        HashSet<Measurement> renamed = new(ReferenceEqualityComparer.Instance);
        while (remaining.Length > 0 && search.NextVersion(remaining) is { } scenario)
        {
            Measurement[] runs = scenario.RunsWithOtherSeeds(remaining);
            versions.Add(new StoredVersion(
                [.. runs.Select(run => run with { CompressionFactor = scenario.Compression?.Factor ?? 1 })],
                scenario, versions.Count + 1));
            // Drop the runs that this scenario version covers. Runs of different sets can have the same digest, so
            // compare run keys too. A run of a set that it lacks was renamed, unless another file has that set.
            ILookup<string?, RunKey> coveredKeys = runs.ToLookup(run => run.Digest, run => run.Key);
            renamed
                .UnionWith(remaining.Where(run => coveredKeys.Contains(run.Digest) && !scenario.HasSet(run.Key.Set)));
            remaining = [.. remaining.Where(run =>
                !coveredKeys[run.Digest].Contains(run.Key)
                    && (!renamed.Contains(run) || search.HasUnusedFileWithSet(run.Key.Set)))];
        }

        remaining = [.. remaining.Where(run => !renamed.Contains(run))];
        if (remaining.Length == 0) return versions;
        // If the remaining runs belong to sets that were edited or removed later, report them together with the other
        // sets' runs, unless the scenario has a map or an upgrade.
        if (versions is [{ Scenario.Runs.Scenario.Map: null } only] && storedRuns.All(run => run.Upgrade is null))
        {
            bool shareSet = remaining.Select(run => run.Key.Set).Intersect(only.Runs.Select(run => run.Key.Set)).Any();
            if (!shareSet) (versions, remaining) = ([], storedRuns);
        }

        Measurement[] unplanned = [.. remaining.DistinctBy(run => run.Key)
            .Select(run => run with { CompressionFactor = MayBeCompressed(run) ? null : 1 })];
        versions.Add(new StoredVersion(unplanned, Scenario: null, versions.Count + 1));
        return versions;
    }
}
