using FlowSim.Analysis.Comparison;
using FlowSim.Analysis.Measures;
using FlowSim.Scenarios.Checking;
using FlowSim.Scenarios.Planning;
using FlowSim.Scenarios.Records;

namespace FlowSim.Scenarios.Upkeep;

/// <summary>Finds the scenario, set and seed of another build's runs, and how their scenarios are judged.</summary>
/// <remarks>The sources, in this order: tables and baseline files, by digest; the names that builds since 0.3.0 store;
/// scenario files, by id, as long as that build planned a run as this one does; and <see cref="StudyNames"/>.</remarks>
internal sealed class OlderNames
{
    private readonly string results;
    private readonly string build;
    private readonly ScenarioFile[] files;
    private readonly Dictionary<string, List<RunKey>> names = new(StringComparer.Ordinal);
    private readonly Dictionary<RunKey, HashSet<string>> digests = [];
    private readonly List<string> sets;

    /// <param name="results">The results folder.</param>
    /// <param name="build">The fingerprint of the build.</param>
    /// <param name="stored">What the build has left, each file with its records.</param>
    /// <param name="given">The scenario file that the user named; null to look for one.</param>
    public OlderNames(
        string results, string build, IReadOnlyList<(StoredFile File, RunRecord[] Records)> stored, ScenarioFile? given)
    {
        (this.results, this.build) = (results, build);
        // A run may be in a shard too; its own record has the views.
        Records = [.. stored.SelectMany(one => one.Records).OrderBy(record => record.IsPacked)
            .DistinctBy(record => record.Id, StringComparer.Ordinal)];
        string[] paths = [.. ScenarioPaths(results).Prepend(given?.Name).OfType<string>().Select(Path.GetFullPath)
            .Distinct(StringComparer.Ordinal)];
        files = Loaded(paths);
        IEnumerable<string> baselines = Directory.EnumerateFiles(results, "*.baseline", SearchOption.AllDirectories)
            .Order(StringComparer.Ordinal).Concat(paths.Select(Baseline.PathOf).Where(File.Exists));
        (string Digest, RunKey Key)[] known = [.. new RunNames(results).All()
            .Concat(baselines.SelectMany(Nights.RunsOf).Select(run => (run.Digest, run.Key))).Distinct()];
        sets = [.. known.Select(one => one.Key.Set).Distinct(StringComparer.Ordinal)];
        ILookup<string, RunKey> byDigest = known.ToLookup(one => one.Digest, one => one.Key, StringComparer.Ordinal);
        foreach (RunRecord record in Records)
        {
            foreach (RunKey key in record.IsNamed ? [record.Measurement.Key] : byDigest[record.Digest])
                Add(record, key);
        }

        ILookup<UInt128, RunRecord> byId = Records.ToLookup(record => RunId.Short(record.Id));
        AddConsistent(new NameFiles(results).Of(build)
            .SelectMany(one => byId[one.Id], (one, record) => (record, one.Key)));
        AddConsistent(stored.SelectMany(one => one.Records).SelectMany(one => one.Names, (one, key) => (one, key)));
        Nearby = new Lazy<ScenarioFile[]>(() =>
            given is null ? Loaded(NearbyPaths(results).Except(paths, StringComparer.Ordinal)) : []);
        if (IsComplete) return;
        foreach (ScenarioFile file in files.Concat(Nearby.Value).TakeWhile(_ => !IsComplete))
            AddConsistent(OrNothing(() => Planned(file, byId)) ?? []);
        if (IsComplete) return;
        (RunRecord Record, RunKey Key, ScenarioFile File)[] inferred =
            OrNothing(() => new StudyNames(given is null ? [.. files, .. Nearby.Value] : [given]).Of(stored).ToArray())
            ?? [];
        (RunRecord Record, RunKey Key, ScenarioFile File)[] open = [.. inferred.Where(one => !Of(one.Record).Any())];
        AddConsistent(inferred.Select(one => (one.Record, one.Key)));
        InferredFrom = [.. open.Where(one => Of(one.Record).Any()).Select(one => Path.GetFileName(one.File.Name))
            .Distinct(StringComparer.Ordinal)];
    }

    /// <summary>The runs of the build, each once.</summary>
    public IReadOnlyList<RunRecord> Records { get; }

    /// <summary>The scenario files whose studies gave names without a matching id or digest.</summary>
    public IReadOnlyList<string> InferredFrom { get; } = [];

    /// <summary>The runs that have names, once under each, by set and seed.</summary>
    public IReadOnlyList<Measurement> Named => [.. Records
        .SelectMany(Of, (record, key) => record.Measurement with { Key = key })
        .OrderBy(run => PositionOf(run.Key)).ThenBy(run => run.Key.Seed).DistinctBy(run => run.Key)];

    /// <summary>Scenario files of which the results folder says nothing. Shards leave no trace of theirs.</summary>
    private Lazy<ScenarioFile[]> Nearby { get; }

    private bool IsComplete => names.Count == Records.Count;

    /// <summary>All names of a run; none if they are unknown.</summary>
    public IEnumerable<RunKey> Of(RunRecord record) => names.GetValueOrDefault(record.Id, []);

    /// <summary>The position of a set among those of its scenario; the baseline set is first.</summary>
    private (bool IsGone, int Index) PositionOf(RunKey run)
    {
        int position = ScenarioOf(run.Scenario)?.Sets.Select(set => set.Name).ToList().IndexOf(run.Set) ?? -1;
        return position >= 0 ? (false, position) : (true, sets.IndexOf(run.Set));
    }

    /// <summary>The primary metrics and margins of a scenario; null if its file was not found.</summary>
    public Criteria? CriteriaOf(string scenario) => ScenarioOf(scenario)?.Criteria;

    /// <summary>Whether a scenario has a rare cause, by its file or by the reports that it left.</summary>
    public bool IsScreened(string scenario) => ScenarioOf(scenario)?.Strata is not null
        || Directory.EnumerateDirectories(results)
            .Any(folder => File.Exists(Path.Combine(folder, scenario, Analysis.Report.RareCauseCsv.RunsFile)));

    private Format.Scenario? ScenarioOf(string name) => Find(files, name) ?? Find(Nearby.Value, name);

    private static Format.Scenario? Find(ScenarioFile[] among, string name) => among.SelectMany(file => file.Scenarios)
        .FirstOrDefault(one => one.Name.Equals(OtherWorlds.Parts(name).Scenario, StringComparison.Ordinal));

    private void Add(RunRecord record, RunKey key)
    {
        // Names become folders, and a bundle may come from anyone.
        if (key.Scenario.Trim('.').Length == 0 || key.Scenario.AsSpan().ContainsAny('/', '\\')) return;
        if (!names.TryGetValue(record.Id, out List<RunKey>? own)) names.Add(record.Id, own = []);
        if (!own.Contains(key)) own.Add(key);
        if (!digests.TryGetValue(key, out HashSet<string>? runs))
            digests.Add(key, runs = new HashSet<string>(StringComparer.Ordinal));
        runs.Add(record.Digest);
        if (!sets.Contains(key.Set, StringComparer.Ordinal)) sets.Add(key.Set);
    }

    /// <summary>Adds the names of a source, except in scenarios where one of them would stand for two different runs.
    /// Those are runs of two versions of the scenario, which must not be compared as one.</summary>
    private void AddConsistent(IEnumerable<(RunRecord Record, RunKey Key)> source)
    {
        foreach (IGrouping<string, (RunRecord Record, RunKey Key)> scenario in
            source.GroupBy(one => one.Key.Scenario, StringComparer.Ordinal))
        {
            if (scenario.GroupBy(one => one.Key, one => one.Record.Digest).Any(run =>
                run.Distinct(StringComparer.Ordinal).Count() > 1
                || digests.GetValueOrDefault(run.Key)?.Contains(run.First()) == false)) continue;
            foreach ((RunRecord record, RunKey key) in scenario) Add(record, key);
        }
    }

    /// <summary>The records whose ids a file's runs have. A sharded study may be too large to plan at once.</summary>
    private (RunRecord, RunKey)[] Planned(ScenarioFile file, ILookup<UInt128, RunRecord> byId) =>
    [
        .. from planned in new IndexedPlan(file, new Selection(null, null, null), isWatched: true).All
           let run = planned.Run
           from asked in run.AskedByAnyRelease.Distinct(StringComparer.Ordinal)
           from isWatched in (bool[])[true, false]
           from record in byId[RunId.Short(RunId.Recorded(build, asked, isWatched))]
           select (record, run.Key),
    ];

    private static ScenarioFile[] Loaded(IEnumerable<string> paths) =>
        [.. paths.Select(path => OrNothing(() => ScenarioFile.Load(path))).OfType<ScenarioFile>()];

    /// <summary>The YAML files beside the results folder and in the current folder.</summary>
    private static IEnumerable<string> NearbyPaths(string results) =>
        ((string[])[Path.Combine(results, ".."), "."]).Select(Path.GetFullPath)
        .SelectMany(folder => Directory.EnumerateFiles(folder, "*.y*ml", new EnumerationOptions()))
        .Order(StringComparer.Ordinal);

    /// <summary>The files whose reports are in the folder, and that of the bundle which the folder came with.</summary>
    private static IEnumerable<string> ScenarioPaths(string results)
    {
        string whole = Path.TrimEndingDirectorySeparator(Path.GetFullPath(results));
        foreach (string made in Directory.EnumerateDirectories(whole).Order(StringComparer.Ordinal)
            .Select(folder => Path.Combine(folder, "made.txt")).Where(File.Exists))
        {
            if (File.ReadLines(made).FirstOrDefault() is { Length: > 0 } owner) yield return Path.Combine(whole, owner);
        }

        for (string? top = Path.GetDirectoryName(whole); top is not null; top = Path.GetDirectoryName(top))
        {
            string path = Path.Combine(top, Bundle.Name);
            if (File.Exists(path) && Bundle.Read(File.ReadAllText(path)) is { } bundle
                && Path.GetFullPath(bundle.Results, top).Equals(whole, StringComparison.Ordinal))
                yield return Path.Combine(top, bundle.Scenario);
        }
    }

    /// <remarks>A scenario file may be gone or broken by now; the runs are shown without it.</remarks>
    private static T? OrNothing<T>(Func<T> read)
        where T : class
    {
        try
        {
            return read();
        }
        catch (ScenarioException)
        {
            return null;
        }
    }
}
