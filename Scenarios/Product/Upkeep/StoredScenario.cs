using FlowSim.Analysis.Comparison;
using FlowSim.Analysis.Measures;
using FlowSim.Scenarios.Format;
using FlowSim.Scenarios.Planning;
using FlowSim.Scenarios.Records;
using FlowSim.Scenarios.Running;
using FlowSim.Scenarios.Workers;

namespace FlowSim.Scenarios.Upkeep;

/// <summary>
/// A scenario whose planned run ids match another build's stored runs, so that those can be evaluated as usual.
/// </summary>
/// <remarks>An id is the hash of all inputs of a run. A scenario file that was edited after the runs, or that this
/// build plans differently, therefore matches none of them. So no run is evaluated with the wrong time window or time
/// compression.</remarks>
internal sealed class StoredScenario
{
    private readonly StoredBuild build;
    private readonly Scenario[] variants;
    private readonly PlannedRun[] plan;
    private readonly Dictionary<RunKey, RunRecord> records = [];
    private readonly List<FinishedRun> violations = [];

    private StoredScenario(StoredBuild build, string file, Scenario[] variants)
    {
        (this.build, Source, this.variants) = (build, file, variants);
        plan =
        [
            .. from scenario in variants
               from set in scenario.Sets
               from run in scenario.Seeds.Select(Plan.BySeed(scenario, set, isWatched: true))
               select run,
        ];
        foreach (PlannedRun run in plan)
        {
            if (build.RecordOf(run) is { } record)
                records[run.Key] = record with { Measurement = record.Measurement with { Key = run.Key } };
            else if (build.ViolationOf(run) is { } broken)
                violations.Add(new FinishedRun(run, 0, new Failure(broken.Line, broken.Digest, "", IsResult: true),
                    IsReused: true, TimeSpan.Zero));
        }
    }

    /// <summary>The path of the scenario file.</summary>
    public string Source { get; }

    /// <summary>The scenario file's name.</summary>
    public string File => Path.GetFileName(Source);

    /// <summary>
    /// The runs of the base case, and of the scenario's <c>conditions</c> and <c>challenge</c> entries.
    /// </summary>
    public OnRecord Runs => field ??= OnRecord.Of(variants[0],
        variants.Where(one => variants[0].Conditions.Concat(variants[0].Challenge)
            .Concat(variants[0].Challenge.SelectMany(one.Chances.WorldsUnder))
            .Contains(one.World, StringComparer.Ordinal)),
        plan, run => records.GetValueOrDefault(run.Key), violations, asked: null);

    /// <summary>How many of the scenario's runs violated an invariant, and so have no record.</summary>
    public int Violations => violations.Count;

    /// <summary>
    /// Finds a scenario that plans some of the stored runs; null if none does. A later file replaces the first match
    /// only if it plans the same runs and more. A match in the user's file is final.
    /// </summary>
    /// <param name="build">The build's stored records.</param>
    /// <param name="files">The files that may have the scenario.</param>
    /// <param name="name">The scenario's name in its file.</param>
    /// <param name="named">Stored runs of that name, in the base case and in any variants.</param>
    /// <param name="taken">The files to skip, by <see cref="Source"/>.</param>
    public static StoredScenario? Find(StoredBuild build, StoredScenarioFiles files, string name,
        IReadOnlyList<Measurement> named, IReadOnlySet<string> taken)
    {
        HashSet<string?> wanted = new(named.Select(run => run.Digest), StringComparer.Ordinal);
        (StoredScenario? best, HashSet<string?> covered) = (null, new(StringComparer.Ordinal));
        foreach (ScenarioFile file in files.All.Where(one => !taken.Contains(one.Name)))
        {
            if (VariantsIn(file, name).Length == 0) continue;
            if (StoredScenarioFiles.OrNothing(() => In(build, files, file, name, named)) is not { } found) continue;
            HashSet<string?> own = new(found.records.Values.Select(record => record.Digest).Where(wanted.Contains),
                StringComparer.Ordinal);
            if (!own.IsProperSupersetOf(covered)) continue;
            (best, covered) = (found, own);
            if (ReferenceEquals(file, files.Given) || covered.Count == wanted.Count) break;
        }

        return best;
    }

    /// <summary>
    /// This scenario's stored runs, plus the given runs that differ from its plan only in the seed, sorted by set and
    /// seed.
    /// </summary>
    public Measurement[] RunsAmong(IEnumerable<Measurement> others)
    {
        List<string> sets = [.. variants[0].Sets.Select(set => set.Name)];
        return
        [
            .. records.Values.Select(record => record.Measurement)
                .Concat(others.Select(run => run.Key).Distinct().Where(key => !records.ContainsKey(key))
                    .Select(UnderOtherSeed).OfType<Measurement>())
                .OrderBy(run => sets.IndexOf(run.Key.Set)).ThenBy(run => run.Key.Seed),
        ];
    }

    /// <summary>Whether the scenario has the named parameter set.</summary>
    public bool Has(string set) => variants[0].Sets.Any(one => one.Name.Equals(set, StringComparison.Ordinal));

    /// <summary>The time compression of the scenario and its variants; null for none.</summary>
    public TimeCompression? Compression => variants[0].Compression;

    private Measurement? UnderOtherSeed(RunKey key) =>
        Array.Find(variants, one => one.Name.Equals(key.Scenario, StringComparison.Ordinal)) is { } scenario
        && scenario.Sets.FirstOrDefault(set => set.Name.Equals(key.Set, StringComparison.Ordinal)) is { } own
        && StoredScenarioFiles.OrNothing(() => Plan.BySeed(scenario, own, isWatched: true)(key.Seed)) is { } run
        && build.RecordOf(run) is { } record
            ? record.Measurement with { Key = key }
            : null;

    private static StoredScenario In(
        StoredBuild build, StoredScenarioFiles files, ScenarioFile file, string name, IReadOnlyList<Measurement> named)
    {
        // 'sensitivity' and 'robustness' simulate variants that the file does not list.
        string[] others = [.. named.Select(run => run.Key.Scenario)
            .Except(file.Scenarios.Select(one => one.Name), StringComparer.Ordinal)];
        if (others.Length > 0) file = files.With(file, others) ?? file;
        RunLimits.RefusePlan(file);
        Scenario[] variants = VariantsIn(file, name);
        // Runs made with --seed may use none of the file's seeds; plan with their seeds then.
        ulong[] seeds = [.. named.Select(run => run.Key.Seed).Distinct().Order()];
        if (variants[0].Strata is null && seeds.Length > 0 && !seeds.Intersect(variants[0].Seeds).Any())
            variants = [.. variants.Select(one => one with { Seeds = seeds })];
        return new StoredScenario(build, file.Name, variants);
    }

    /// <summary>The named scenario's base case, then its variants.</summary>
    private static Scenario[] VariantsIn(ScenarioFile file, string name) =>
        [.. file.Scenarios.Where(one => one.NameInFile.Equals(name, StringComparison.Ordinal))];
}
