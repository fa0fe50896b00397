using FlowSim.Analysis.Comparison;
using FlowSim.Analysis.Measures;
using FlowSim.Scenarios.Evaluation;
using FlowSim.Scenarios.Format;
using FlowSim.Scenarios.Planning;
using FlowSim.Scenarios.Records;
using FlowSim.Scenarios.Running;

namespace FlowSim.Scenarios.Storage;

/// <summary>A scenario with another build's stored runs, so that those can be evaluated as usual.</summary>
/// <remarks>A stored plan lists the runs' ids. Without one, the scenario file is planned again. An id is the hash of
/// all inputs of a run, so a file with other inputs matches none, and no run is evaluated with the wrong time window or
/// time compression.</remarks>
internal sealed class StoredScenario
{
    private readonly StoredBuild build;
    private readonly ScenarioFile file;

    /// <summary>The base case first, and then its conditions and model variants.</summary>
    private readonly Scenario[] variants;
    private readonly PlannedRun[] plan;
    private readonly Dictionary<RunKey, RunRecord> records = [];
    private readonly List<FinishedRun> violations = [];

    /// <param name="name">The scenario's name in its file.</param>
    /// <param name="storedRuns">Stored runs of that name.</param>
    /// <param name="idsOf">Gives the ids that are known without hashing the planned runs.</param>
    public StoredScenario(StoredBuild build, ScenarioFile file, string name, IReadOnlyList<Measurement> storedRuns,
        Func<PlannedRun[], IEnumerable<(UInt128 Id, RunKey Key)>> idsOf)
    {
        RunLimits.ValidatePlan(file);
        (this.build, this.file) = (build, file);
        variants = [.. file.Scenarios.Where(scenario => scenario.NameInFile == name)];
        // Runs made with --seed may use none of the file's seeds; plan with their seeds then.
        ulong[] seeds = [.. storedRuns.Select(run => run.Key.Seed).Distinct().Order()];
        if (!IsStratified && seeds.Length > 0 && !seeds.Intersect(BaseCase.Seeds).Any())
            variants = [.. variants.Select(scenario => scenario with { Seeds = seeds })];
        plan =
        [
            .. from scenario in variants
               from set in scenario.Sets
               from run in scenario.Seeds.Select(Plan.CreatePlannerForSet(scenario, set, checksInvariants: true))
               select run,
        ];
        ILookup<RunKey, UInt128> knownIds = idsOf(plan).ToLookup(entry => entry.Key, entry => entry.Id);
        foreach (PlannedRun run in plan)
        {
            IEnumerable<UInt128> ids = knownIds.Contains(run.Key) ? knownIds[run.Key] : build.IdsOf(run);
            if (TryAddRecord(run.Key, ids))
                records[run.Key] = HealthMigration.AddFromPlan(records[run.Key], run.Spec);
            else if (build.ViolationOf(ids) is { } violation)
                violations.Add(FinishedRun.Of(run, violation));
        }

        // These are runs under other seeds, and in variants that the file does not list.
        foreach (IGrouping<RunKey, UInt128> ids in knownIds.Where(ids => OlderNames.IsFolderName(ids.Key.Scenario)))
            TryAddRecord(ids.Key, ids);
    }

    /// <summary>The path of the scenario file; null if no file has this version of the scenario any more.</summary>
    public string? SourcePath { get; init; }

    /// <summary>The stored plan; null if the file was planned again.</summary>
    public StoredPlan? StoredPlan { get; init; }

    /// <summary>The scenario file's name.</summary>
    public string FileName => Path.GetFileName(SourcePath ?? file.Name);

    /// <summary>Whether this is a rare-cause study, whose seeds are sampled by stratum.</summary>
    public bool IsStratified => BaseCase.Study?.Strata is not null;

    public IEnumerable<string> Digests => records.Values.Select(record => record.Digest);

    /// <summary>
    /// The runs of the base case, and of the scenario's <c>conditions</c> and <c>challenge</c> entries.
    /// </summary>
    public ScenarioRuns Runs => field ??= ScenarioRuns
        .LoadWithVariants(BaseCase, variants.Where(IsListed), plan, run => records.GetValueOrDefault(run.Key),
            violations, requested: null)
        .WithControl(control => FindRecord(control.Key, build.IdsOf(control)));

    /// <summary>How many of the scenario's runs violated an invariant, and so have no record.</summary>
    public int ViolationCount => violations.Count;

    public bool HasOtherStrataThan(StoredPlan stored) => BaseCase.Study?.Strata is { } strata
        && stored.Designs.GetValueOrDefault(stored.Name)?.Strata is { } storedStrata
        && !storedStrata.HasSameSeedsAndWeights(StoredDesign.Sample.Of(strata));

    /// <summary>The plan that was made again; null if it is stored, or if runs are missing.</summary>
    public StoredPlan? PlanToStore(OlderNames names)
    {
        if (StoredPlan is not null) return null;
        bool lacksRuns = Runs.Variants.Prepend(Runs)
            .Any(variant => variant.Completed.Count + variant.Failures.Count < variant.Planned);
        if (lacksRuns) return null;
        return StoredPlan.Of(
            file, BaseCase.Name, records.Select(run => (run.Value.Id, run.Key)), names.IsSearch(BaseCase.Name));
    }

    /// <summary>
    /// This scenario's stored runs, plus the given runs that differ from its plan only in the seed, sorted by set and
    /// seed.
    /// </summary>
    public Measurement[] RunsWithOtherSeeds(IEnumerable<Measurement> others)
    {
        List<string> sets = [.. BaseCase.Sets.Select(set => set.Name)];
        return
        [
            .. records.Values.Select(record => record.Measurement)
                .Concat(others.Select(run => run.Key).Distinct().Where(key => !records.ContainsKey(key))
                    .Select(FindWithOtherSeed).OfType<Measurement>())
                .OrderBy(run => sets.IndexOf(run.Key.Set)).ThenBy(run => run.Key.Seed),
        ];
    }

    public bool HasSet(string set) => BaseCase.Sets.Any(parameterSet => parameterSet.Name == set);

    /// <summary>The time compression of the scenario and its variants; null for none.</summary>
    public TimeCompression? Compression => BaseCase.Compression;

    private Scenario BaseCase => variants[0];

    /// <summary>Whether the base case lists a variant as a condition, as a challenge, or as a condition under
    /// one.</summary>
    private bool IsListed(Scenario scenario) => BaseCase.Conditions.Concat(BaseCase.Challenge)
        .Concat(BaseCase.Challenge.SelectMany(scenario.Chances.VariantsUnder)).Contains(scenario.Variant);

    /// <summary>The stored run that this scenario would plan for a key whose seed it does not list; null for
    /// none.</summary>
    private Measurement? FindWithOtherSeed(RunKey key)
    {
        Scenario? scenario = Array.Find(variants, variant => variant.Name == key.Scenario);
        if (scenario?.Sets.FirstOrDefault(set => set.Name == key.Set) is not { } parameterSet) return null;
        PlannedRun? run =
            StoredScenarioFiles
                .TryRead(() => Plan.CreatePlannerForSet(scenario, parameterSet, checksInvariants: true)(key.Seed));
        if (run is null || build.RecordOf(build.IdsOf(run)) is not { } record) return null;
        return record.Measurement with { Key = key };
    }

    private bool TryAddRecord(RunKey key, IEnumerable<UInt128> ids) =>
        FindRecord(key, ids) is { } record && records.TryAdd(key, record);

    /// <summary>The record with one of the ids, labelled with the key, which it does not store; null for none.
    /// </summary>
    private RunRecord? FindRecord(RunKey key, IEnumerable<UInt128> ids) => build.RecordOf(ids) is { } record
        ? record with { Measurement = record.Measurement with { Key = key } }
        : null;
}
