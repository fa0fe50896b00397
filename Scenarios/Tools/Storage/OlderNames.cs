using FlowSim.Analysis.Comparison;
using FlowSim.Analysis.Measures;
using FlowSim.Scenarios.Planning;
using FlowSim.Scenarios.Records;
using FlowSim.Scenarios.Regression;

namespace FlowSim.Scenarios.Storage;

/// <summary>Finds the scenario, set and seed of runs cached by another FlowSim build.</summary>
/// <remarks>A record has only an id, the hash of its inputs, and so needs a name (a <see cref="RunKey"/>) from
/// elsewhere. The constructor first looks up a run's trace digest in exported tables and baseline files. It then reads
/// the run names that builds store, and the stored plans. Last, it matches run ids with the runs that scenario files
/// plan.</remarks>
internal sealed class OlderNames
{
    private readonly string resultsFolder;
    private readonly StoredBuild build;
    private readonly StoredScenarioFiles files;
    private readonly Dictionary<string, List<RunKey>> keysByRunId = [];
    private readonly Dictionary<RunKey, HashSet<string>> digestsByKey = [];
    private readonly List<string> setNamesInOrder;

    /// <param name="files">The scenario files that its runs may come from.</param>
    public OlderNames(string resultsFolder, StoredBuild build, StoredScenarioFiles files)
    {
        (this.resultsFolder, this.build, this.files) = (resultsFolder, build, files);
        IEnumerable<string> baselines = Directory
            .EnumerateFiles(resultsFolder, "*.baseline", SearchOption.AllDirectories)
            .Order(StringComparer.Ordinal).Concat(files.OwnerFilePaths.Select(Baseline.PathOf).Where(File.Exists));
        (string Digest, RunKey Key)[] exportedNames = [.. new RunNames(resultsFolder).All()
            .Concat(baselines.SelectMany(CheckSnapshots.RunsOf).Select(run => (run.Digest, run.Key))).Distinct()];
        setNamesInOrder = [.. exportedNames.Select(entry => entry.Key.Set).Distinct()];
        ILookup<string, RunKey> byDigest = exportedNames.ToLookup(entry => entry.Digest, entry => entry.Key);
        foreach (RunRecord record in build.Records)
        {
            foreach (RunKey key in record.HasStoredKey ? [record.Measurement.Key] : byDigest[record.Digest])
                Add(record, key);
        }

        AddConsistent(RecordsOf(new NameFiles(resultsFolder).ReadAll(build.Hash)));
        AddConsistent(build.RecordsWithDuplicates.SelectMany(record => record.Names, (record, key) => (record, key)));
        foreach ((RunRecord record, RunKey key) in RecordsOf(build.Plans.SelectMany(plan => plan.Ids())))
            Add(record, key);
        if (AreAllNamed) return;
        foreach (ScenarioFile file in files.All.TakeWhile(_ => !AreAllNamed))
            AddConsistent(StoredScenarioFiles.TryRead(() => MatchPlannedRuns(file)) ?? []);
    }

    /// <summary>
    /// The runs whose name (scenario, set and seed) is known, sorted by set and seed. A run with several names is
    /// listed under each, and different runs may share a name.
    /// </summary>
    public IReadOnlyList<Measurement> NamedRuns => [.. build.Records
        .SelectMany(KeysOf, (record, key) => record.Measurement with { Key = key })
        .OrderBy(run => PositionOf(run.Key)).ThenBy(run => run.Key.Seed)];

    private bool AreAllNamed => keysByRunId.Count == build.Records.Count;

    /// <summary>Every (scenario, set, seed) that a run is known by; empty if unknown.</summary>
    public IEnumerable<RunKey> KeysOf(RunRecord record) => keysByRunId.GetValueOrDefault(record.Id, []);

    /// <summary>
    /// Identifies the runs with a user's own rules by name if no plan was stored. Their ids cannot be recomputed, as
    /// they hash the rules' code. Empty unless the other runs' ids, or else the file's checksum or date, show that the
    /// names are of this scenario.
    /// </summary>
    public IEnumerable<(UInt128 Id, RunKey Key)> MatchRunsWithOwnRules(ScenarioFile file,
        IReadOnlyList<PlannedRun> plan)
    {
        PlannedRun[] withRules = [.. plan.Where(HasOwnRule)];
        if (!OldPlanning.StoredNoPlans || withRules.Length == 0) return [];
        ILookup<RunKey, UInt128> storedIds = new NameFiles(resultsFolder).ReadAll(build.Hash)
            .ToLookup(entry => entry.Key, entry => entry.Id);
        ILookup<RunKey, RunRecord> recordsByKey = build.Records.SelectMany(KeysOf, (record, key) => (record, key))
            .ToLookup(entry => entry.key, entry => entry.record);
        PlannedRun[] withoutRules = [.. plan.Where(run => !HasOwnRule(run) && IdsOf(run.Key).Any())];
        bool isSameScenario = withoutRules.Length > 0
            ? withoutRules.All(run => build.IdsOf(run).Intersect(IdsOf(run.Key)).Any())
            : files.IsUnedited(file, plan[0].Scenario.Name);
        return isSameScenario ? withRules.SelectMany(run => IdsOf(run.Key), (run, id) => (id, run.Key)) : [];

        static bool HasOwnRule(PlannedRun run) => OwnRules.UsedByRuns(run).Length > 0;

        IEnumerable<UInt128> IdsOf(RunKey key)
        {
            if (storedIds.Contains(key)) return storedIds[key];
            bool isUnambiguous = digestsByKey.GetValueOrDefault(key)?.Count == 1;
            return isUnambiguous ? recordsByKey[key].Select(record => RunId.First128Bits(record.Id)) : [];
        }
    }

    /// <summary>A run's sort key: its set's position in the scenario. Sets that the file no longer has come
    /// last.</summary>
    private (bool IsGone, int Index) PositionOf(RunKey run)
    {
        int position = ScenarioOf(run.Scenario)?.Sets.Select(set => set.Name).ToList().IndexOf(run.Set) ?? -1;
        return position >= 0 ? (false, position) : (true, setNamesInOrder.IndexOf(run.Set));
    }

    /// <summary>The primary metrics and margins of a scenario; null if its file was not found.</summary>
    public Criteria? CriteriaOf(string scenario) => ScenarioOf(scenario)?.Criteria;

    /// <summary>Whether a scenario of this name has a <c>tune</c> section.</summary>
    public bool IsSearch(string scenario) => files.OwnerFiles.SelectMany(file => file.Scenarios)
        .Any(candidate => candidate.Tune is not null && candidate.Name == scenario)
        || build.Plans.Any(plan => plan.IsSearch && plan.Name == scenario);

    /// <summary>
    /// Whether the runs are the stratified sample of a <c>rare-cause</c> study, judging by the scenario file, its
    /// reports or whether a seed has the form that such a study generates.
    /// </summary>
    public bool IsRareCauseSample(string scenario,
        IEnumerable<Measurement> runs) => ScenarioOf(scenario)?.Study?.Strata is not null
        || runs.Any(run => run.Divergence is not null && SeedScreening.IsCandidate(run.Key.Seed))
        || Directory.EnumerateDirectories(resultsFolder)
            .Any(folder => File.Exists(Path.Combine(folder, scenario, Analysis.Report.RareCauseCsv.RunsFile)));

    private Format.Scenario? ScenarioOf(string name) => files.All.SelectMany(file => file.Scenarios)
        .FirstOrDefault(scenario => scenario.Name == ScenarioVariants.SplitName(name).Scenario);

    /// <summary>Whether a scenario name is safe as a folder name. It may come from an untrusted bundle.</summary>
    public static bool IsFolderName(string scenario) =>
        scenario.Trim('.').Length > 0 && !scenario.AsSpan().ContainsAny('/', '\\');

    private void Add(RunRecord record, RunKey key)
    {
        if (!IsFolderName(key.Scenario)) return;
        if (!keysByRunId.TryGetValue(record.Id, out List<RunKey>? keys)) keysByRunId.Add(record.Id, keys = []);
        if (!keys.Contains(key)) keys.Add(key);
        if (!digestsByKey.TryGetValue(key, out HashSet<string>? knownDigests))
            digestsByKey.Add(key, knownDigests = new HashSet<string>());
        knownDigests.Add(record.Digest);
        if (!setNamesInOrder.Contains(key.Set)) setNamesInOrder.Add(key.Set);
    }

    /// <summary>
    /// Adds run names (scenario, set, seed) from one source. Skips scenarios in which one name would refer to two
    /// different runs: those come from two versions of the scenario, and must not be pooled.
    /// </summary>
    private void AddConsistent(IEnumerable<(RunRecord Record, RunKey Key)> source)
    {
        foreach (IGrouping<string, (RunRecord Record, RunKey Key)> scenario in
            source.GroupBy(entry => entry.Key.Scenario))
        {
            if (scenario.GroupBy(entry => entry.Key, entry => entry.Record.Digest).Any(IsAmbiguous)) continue;
            foreach ((RunRecord record, RunKey key) in scenario) Add(record, key);
        }

        bool IsAmbiguous(IGrouping<RunKey, string> newDigests) => newDigests.Distinct().Count() > 1
            || digestsByKey.GetValueOrDefault(newDigests.Key)?.Contains(newDigests.First()) == false;
    }

    /// <summary>
    /// The records that match a file's planned run ids. Planning is lazy, as a sharded study may be very large.
    /// </summary>
    private (RunRecord, RunKey)[] MatchPlannedRuns(ScenarioFile file) =>
    [
        .. RecordsOf(new IndexedPlan(file, new Selection(null, null, null), checksInvariants: true).All
            .SelectMany(planned => build.IdsOf(planned.Run), (planned, id) => (id, planned.Run.Key))),
    ];

    private IEnumerable<(RunRecord, RunKey)> RecordsOf(IEnumerable<(UInt128 Id, RunKey Key)> runs) =>
        from run in runs
        let record = build.RecordOf(run.Id)
        where record is not null
        select (record, run.Key);
}
