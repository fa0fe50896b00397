using FlowSim.Analysis.Measures;
using FlowSim.Scenarios.Reading;
using FlowSim.Scenarios.Records;

namespace FlowSim.Scenarios.Storage;

/// <summary>The <c>records</c> command: lists a results folder's cached runs by build, and prunes unused
/// ones.</summary>
/// <param name="buildsToKeep">Fingerprint prefixes of the builds to keep, besides this one.</param>
/// <param name="output">Receives the table.</param>
/// <param name="error">Receives errors.</param>
internal sealed class RecordsCommand(
    string resultsFolder, IReadOnlyList<string> buildsToKeep, TextWriter output, TextWriter error)
{
    /// <summary>Records used within this time are not pruned, as another job may still need them.</summary>
    private static readonly TimeSpan RecentUse = TimeSpan.FromDays(1);

    /// <summary>The scenario file of another build's runs; null to look for it.</summary>
    public string? ScenarioPath { get; init; }

    /// <summary>A build's runs whose scenario, set and seed are known.</summary>
    /// <param name="program">A prefix of its fingerprint.</param>
    /// <exception cref="ScenarioException">There is no such build.</exception>
    public IReadOnlyList<Measurement> RunsOf(string program)
    {
        BuildRecords entry = FindByName(program, ListBuilds());
        return OlderRuns.NamedRuns(entry.Build, entry.Files);
    }

    /// <summary>Lists the records, and optionally prunes them.</summary>
    /// <param name="shownBuild">The fingerprint prefix of a build whose runs to show instead; null for none.</param>
    /// <returns>One of <see cref="ExitCode"/>.</returns>
    /// <exception cref="ScenarioException">A requested build has no records; nothing was deleted.</exception>
    public int Run(bool prunes, string? shownBuild = null)
    {
        if (ScenarioPath is not null && shownBuild is null) throw new ScenarioException("--file requires --program");
        BuildRecords[] builds = ListBuilds();
        if (builds.Length == 0 && shownBuild is null)
        {
            output.Write($"{resultsFolder} has no cached runs\n");
            return ExitCode.Ok;
        }

        foreach (string name in buildsToKeep) RejectUnknown("--keep", name, builds);
        if (shownBuild is not null)
        {
            BuildRecords entry = FindByName(shownBuild, builds);
            return OlderRuns.Show(entry.Build, entry.Files);
        }

        DateTime recentSince = DateTime.UtcNow - RecentUse;
        Table(builds, recentSince).WriteText(output);
        BuildRecords[] prunable = [.. builds.Where(build => WhyKept(build, recentSince) is null)];
        StoredFile[] pruned = [.. prunable.SelectMany(build => build.Files)];
        // Read the run ids before deleting the files, as they are needed to count the runs.
        Dictionary<StoredFile, UInt128[]> ids = pruned.ToDictionary(file => file, file => file.ShortIds.ToArray());
        if (prunes) pruned = [.. pruned.Where(file => file.Delete())];
        foreach (BuildRecords emptiedBuild in prunable.Where(entry => prunes && entry.Build.Length > 0
            && !entry.Files.Any(file => File.Exists(file.Path))))
        {
            new NameFiles(resultsFolder).Delete(emptiedBuild.Build);
            new PlanFiles(resultsFolder, emptiedBuild.Build).Delete();
        }

        output.Write(pruned.Length == 0 ? "\nnothing to prune\n"
            : $"\n{(prunes ? "deleted" : "--prune would delete")}: {Summarize(pruned, file => ids[file])}\n");
        return ExitCode.Ok;
    }

    private OlderRuns OlderRuns => new(resultsFolder, output, error) { ScenarioPath = ScenarioPath };

    private BuildRecords[] ListBuilds() =>
    [
        .. RecordStore.In(resultsFolder, _ => { }).Files()
            // Files of an unknown build form two groups: damaged ones, and those in a newer format.
            .GroupBy(file => (file.Build, file is { Build: "", HasNewerFormat: true }))
            .Select(group => new BuildRecords(group.Key.Build, [.. group])).OrderByDescending(group => group.UsedAt)
            .ThenBy(group => group.Build, StringComparer.Ordinal),
    ];

    private BuildRecords FindByName(string name, BuildRecords[] builds)
    {
        if (builds.Length == 0) throw new ScenarioException($"{resultsFolder} has no cached runs");
        RejectUnknown("--program", name, builds);
        return builds.First(build => build.IsNamed(name));
    }

    private SummaryTable Table(BuildRecords[] builds, DateTime recentSince) => new(
        $"{resultsFolder}: {Summarize([.. builds.SelectMany(build => build.Files)], file => file.ShortIds)}",
        ["build", "runs", "violations", "size", "last used (UTC)", "with --prune"],
        [
            .. builds.Select(build => (IReadOnlyList<string>)
            [
                build.Name, FormatCount(build.Files, CacheFileKind.Run),
                FormatCount(build.Files, CacheFileKind.Violation),
                FormatSize(build.Files), $"{build.UsedAt:yyyy-MM-dd HH:mm}",
                WhyKept(build, recentSince) is { } why ? $"kept: {why}" : "deleted",
            ]),
        ], Notes: []);

    private string? WhyKept(BuildRecords build, DateTime recentSince)
    {
        if (build.Build == Build.Hash) return "this build";
        if (buildsToKeep.Any(build.IsNamed)) return "--keep";
        if (build.Files.Any(file => file.HasNewerFormat)) return "newer format";
        return build.UsedAt > recentSince ? "used within a day" : null;
    }

    private static void RejectUnknown(string option, string name, BuildRecords[] builds)
    {
        if (builds.Any(build => build.IsNamed(name))) return;
        string[] names = [.. builds.Where(build => build.Build.Length > 0).Select(build => build.Name)];
        throw new ScenarioException(
            $"{option}: no cached runs of build '{name}'; {Suggestions.ListAllowed(name, names)}");
    }

    private static string Summarize(IReadOnlyList<StoredFile> files, Func<StoredFile, IEnumerable<UInt128>> ids)
    {
        (int Number, string Noun)[] counts =
        [
            (CountRuns(files, CacheFileKind.Run, ids), "run"),
            (CountRuns(files, CacheFileKind.Violation, ids), "violation"),
            (CountRuns(files, CacheFileKind.Damaged, ids), "damaged record"),
            (files.Count(file => file.HasNewerFormat), "newer file"),
        ];
        IEnumerable<string> parts = counts.Where(count => count.Number > 0).Select(count =>
            FormattableString.Invariant($"{count.Number:N0} {count.Noun}{(count.Number == 1 ? "" : "s")}"));
        return $"{string.Join(", ", parts)}, {FormatSize(files)}";
    }

    private static string FormatCount(IReadOnlyList<StoredFile> files, CacheFileKind kind) =>
        CountRuns(files, kind, file => file.ShortIds).ToString("N0", CultureInfo.InvariantCulture);

    /// <summary>Counts distinct runs, as a repeated shard stores the same runs again.</summary>
    private static int CountRuns(IReadOnlyList<StoredFile> files, CacheFileKind kind,
        Func<StoredFile, IEnumerable<UInt128>> ids) =>
        kind == CacheFileKind.Damaged
            ? files.Count(file => file.Kind == kind && !file.HasNewerFormat)
            : files.Where(file => file.Kind == kind && !file.HasNewerFormat).SelectMany(ids).Distinct().Count();

    private static string FormatSize(IReadOnlyList<StoredFile> files) =>
        FormattableString.Invariant($"{files.Sum(file => file.Bytes) / 1e6:N1} MB");

    /// <summary>One build's stored files; the fingerprint is empty for damaged files.</summary>
    private sealed record BuildRecords(string Build, IReadOnlyList<StoredFile> Files)
    {
        public string Name { get; } = Build switch
        {
            "" when Files[0].HasNewerFormat => "(unknown)",
            "" => "(damaged)",
            _ => Scenarios.Build.ShortOf(Build),
        };

        public DateTime UsedAt { get; } = Files.Max(file => file.UsedAt);

        public bool IsNamed(string name) => name.Length > 0
            && (Build.StartsWith(name, StringComparison.Ordinal) || Scenarios.Build.IsIdOf(name, Build));
    }
}
