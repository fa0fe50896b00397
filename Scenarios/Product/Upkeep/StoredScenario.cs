using FlowSim.Analysis.Comparison;
using FlowSim.Analysis.Measures;
using FlowSim.Scenarios.Format;
using FlowSim.Scenarios.Planning;
using FlowSim.Scenarios.Records;
using FlowSim.Scenarios.Running;
using FlowSim.Scenarios.Workers;

namespace FlowSim.Scenarios.Upkeep;

/// <summary>A scenario whose plan gives the ids of another build's runs, so that they can be evaluated like any others.
/// </summary>
/// <remarks>An id is the hash of all inputs of a run. A file that was edited since, or that this build plans
/// differently, therefore matches no run, and cannot lend its window or its time compression to one.</remarks>
internal sealed class StoredScenario
{
    private readonly StoredBuild build;
    private readonly Scenario[] variants;
    private readonly PlannedRun[] plan;
    private readonly Dictionary<RunKey, RunRecord> records = [];
    private readonly Dictionary<RunKey, Measurement?> unlisted = [];
    private readonly List<FinishedRun> violations = [];

    private StoredScenario(StoredBuild build, string file, Scenario[] variants)
    {
        (this.build, File, this.variants) = (build, file, variants);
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

    /// <summary>The name of its scenario file.</summary>
    public string File { get; }

    /// <summary>The runs of the base case, with those under its conditions and challenges.</summary>
    public OnRecord Runs => field ??= OnRecord.Of(variants[0],
        variants.Where(one => variants[0].Conditions.Concat(variants[0].Challenge)
            .Contains(one.World, StringComparer.Ordinal)),
        plan, run => records.GetValueOrDefault(run.Key), violations, asked: null);

    /// <summary>Whether some of its runs violated an invariant, and so have no record.</summary>
    public bool HasViolations => violations.Count > 0;

    /// <summary>The scenario that plans the most stored runs of a name; null if no file plans any.</summary>
    /// <param name="build">What the build has stored.</param>
    /// <param name="files">The files that may have the scenario.</param>
    /// <param name="name">The scenario's name in its file.</param>
    /// <param name="named">The stored runs of that name, in the base case and in any variants.</param>
    public static StoredScenario? Find(
        StoredBuild build, StoredScenarioFiles files, string name, IReadOnlyList<RunKey> named)
    {
        StoredScenario? best = null;
        foreach (ScenarioFile file in files.All.Where(file => VariantsIn(file, name).Length > 0))
        {
            StoredScenario? found = StoredScenarioFiles.OrNothing(() => In(build, files, file, name, named));
            if (found?.Count > (best?.Count ?? 0)) best = found;
            if (best is not null && (ReferenceEquals(file, files.Given) || named.All(best.records.ContainsKey))) break;
        }

        return best;
    }

    /// <summary>A stored run as the scenario plans it, under any seed; null if it plans no such run.</summary>
    public Measurement? Planned(RunKey key)
    {
        if (records.TryGetValue(key, out RunRecord? known)) return known.Measurement;
        if (!unlisted.TryGetValue(key, out Measurement? run)) unlisted.Add(key, run = UnderOtherSeed(key));
        return run;
    }

    /// <summary>The time compression of all its variants; null for none.</summary>
    public TimeCompression? Compression => variants[0].Compression;

    private int Count => records.Count + violations.Count;

    private Measurement? UnderOtherSeed(RunKey key) =>
        Array.Find(variants, one => one.Name.Equals(key.Scenario, StringComparison.Ordinal)) is { } scenario
        && scenario.Sets.FirstOrDefault(set => set.Name.Equals(key.Set, StringComparison.Ordinal)) is { } own
        && StoredScenarioFiles.OrNothing(() => Plan.BySeed(scenario, own, isWatched: true)(key.Seed)) is { } run
        && build.RecordOf(run) is { } record
            ? record.Measurement with { Key = key }
            : null;

    private static StoredScenario In(
        StoredBuild build, StoredScenarioFiles files, ScenarioFile file, string name, IReadOnlyList<RunKey> named)
    {
        // 'sensitivity' and 'robustness' simulate variants that the file does not list.
        string[] others = [.. named.Select(key => key.Scenario)
            .Except(file.Scenarios.Select(one => one.Name), StringComparer.Ordinal)];
        if (others.Length > 0) file = files.With(file, others) ?? file;
        RunLimits.RefusePlan(file);
        Scenario[] variants = VariantsIn(file, name);
        // With --seed, all runs may have seeds that the file does not list.
        ulong[] seeds = [.. named.Select(key => key.Seed).Distinct().Order()];
        if (variants[0].Strata is null && seeds.Length > 0 && !seeds.Intersect(variants[0].Seeds).Any())
            variants = [.. variants.Select(one => one with { Seeds = seeds })];
        return new StoredScenario(build, Path.GetFileName(file.Name), variants);
    }

    /// <remarks>The base case comes first.</remarks>
    private static Scenario[] VariantsIn(ScenarioFile file, string name) =>
        [.. file.Scenarios.Where(one => one.NameInFile.Equals(name, StringComparison.Ordinal))];
}
