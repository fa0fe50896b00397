using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Metrics;
using FlowSim.Analysis.Result;
using FlowSim.Scenarios.Format;
using FlowSim.Scenarios.Planning;
using FlowSim.Scenarios.Reading;
using FlowSim.Scenarios.Records;

namespace FlowSim.Scenarios.Evaluation;

/// <summary>One set's runs in one model variant, for comparison with another set's. It tells whether both gave the same
/// results, and whether that is so for every possible seed and not only for the simulated ones.</summary>
internal sealed class SameRuns
{
    /// <summary>How many further seeds are planned, to rule out that two sets' inputs are equal only by chance.
    /// </summary>
    private const int ProbeSeeds = 24;

    private readonly CompletedRun[] runs;
    private readonly Lazy<string?> otherSeedsInputs;

    private SameRuns(IEnumerable<CompletedRun> runs)
    {
        this.runs = [.. runs.OrderBy(completed => completed.Run.Spec.Seed)];
        Digests = string.Join(' ', this.runs.Select(run => run.Record.Digest));
        otherSeedsInputs = new Lazy<string?>(HashInputsOfOtherSeeds);
    }

    public string Set => runs[0].Run.Set.Name;

    public int Seeds => runs.Length;

    /// <summary>The digests of all seeds, by which equal sets can be grouped.</summary>
    public string Digests { get; }

    /// <summary>Whether the set overrides a value that the model variant changes, so that its runs do not test that
    /// change.</summary>
    public bool EscapesVariant => runs[0].Record.Measurement.EscapesVariant;

    private Scenario Scenario => runs[0].Run.Scenario;

    /// <summary>The runs of each set, in the order of the sets' first runs.</summary>
    public static SameRuns[] GroupBySet(IEnumerable<CompletedRun> runs) =>
        [.. runs.GroupBy(completed => completed.Run.Set.Name).Select(set => new SameRuns(set))];

    /// <summary>For each set that cannot differ from an earlier one, the first such set.</summary>
    public static Dictionary<string, string> FindIdenticalSets(IEnumerable<CompletedRun> runs) => (
        from same in GroupBySet(runs).GroupBy(set => set.Digests)
        from set in same.Skip(1)
        let first = same.TakeWhile(other => other != set)
            .FirstOrDefault(other => set.HasSameResults(other) && set.CannotDifferFrom(other))
        where first is not null
        select (set.Set, Twin: first.Set)).ToDictionary();

    /// <summary>Whether every seed has the same trace and the same metrics in both.</summary>
    public bool HasSameResults(SameRuns other) => Digests == other.Digests
        && runs.Zip(other.runs).All(pair => pair.First.Run.Spec.Seed == pair.Second.Run.Spec.Seed
            && ValuesOf(pair.First.Record).SequenceEqual(ValuesOf(pair.Second.Record)));

    /// <summary>Whether no seed can make the runs differ: their inputs are equal, or differ only in keys that take no
    /// effect.</summary>
    public bool CannotDifferFrom(SameRuns other)
    {
        bool hasSameInputs = runs.Zip(other.runs).All(pair => pair.First.Run.InputHash == pair.Second.Run.InputHash)
            && otherSeedsInputs.Value is { } hashes && hashes == other.otherSeedsInputs.Value;
        return hasSameInputs || DiffersOnlyInIneffectiveKeys(other);
    }

    /// <summary>The keys in which two sets differ; empty if the scenario does not list them.</summary>
    public string[] DifferingKeys(SameRuns other) =>
        Scenario.Notes.DifferingValues?.Value is { } valuesBySet && valuesBySet.TryGetValue(Set, out var ours)
        && valuesBySet.TryGetValue(other.Set, out var theirs)
            ? [.. ours.Keys.Where(key => ours[key] != theirs[key])]
            : [];

    /// <summary>The run's own values. Expected downtime is left out, as it can include other conditions' runs.
    /// </summary>
    private static IEnumerable<MetricValue> ValuesOf(RunRecord record) =>
        record.Measurement.Values.Where(value => value.Name != WindowMetrics.Downtime.Name);

    private static string? FormatInjectedFaults(PlannedRun run) =>
        (run.Set.InjectedFaults ?? run.Scenario.InjectedFaults) is { } faults ? FlowText.Format(faults.Keys) : null;

    private bool DiffersOnlyInIneffectiveKeys(SameRuns other)
    {
        if (runs[0].Run.Set.Faults.Count != other.runs[0].Run.Set.Faults.Count) return false;
        if (FormatInjectedFaults(runs[0].Run) != FormatInjectedFaults(other.runs[0].Run)) return false;
        if (IneffectiveDifference.IsOnlyDifferenceBetween(runs[0].Run, other.runs[0].Run)) return true;
        if (Set == other.Set || Scenario.Map is not null) return false;
        // A set may also repeat a value that the other inherits.
        IReadOnlyList<IneffectiveKey> ineffective = Scenario.Notes.IdleKeys?.Value ?? [];
        return DifferingKeys(other) is [_, ..] keys && keys.All(path => ineffective.Any(key => key.Covers(path)));
    }

    /// <summary>Hashes the inputs that other seeds would draw. Empty if the seed draws none, and null if such a seed
    /// cannot be planned.</summary>
    private string? HashInputsOfOtherSeeds()
    {
        PlannedRun first = runs[0].Run;
        try
        {
            if (!ResolvedScenario.OfAnySeed(first.EffectiveScenario).DependsOnSeed) return "";
            Func<ulong, PlannedRun> plan = Plan.CreatePlannerForSet(Scenario, first.Set, checksInvariants: false);
            // A rarely drawn node, or a small chance, may show in none of these seeds, so hash all candidates and
            // chances too.
            return RunId.HashInputs(Plan.CreateSpecForAnySeed(Scenario, first.Set), Scenario.WarmupViews)
                + string.Join(' ',
                    first.EffectiveScenario.Upgrade?.Initial.Select(initial => initial.ChancePerMillion) ?? [])
                + string.Concat(Enumerable.Range(1, ProbeSeeds).Select(i => plan(uint.MaxValue - (ulong)i).InputHash));
        }
        catch (ScenarioException)
        {
            return null;
        }
    }
}
