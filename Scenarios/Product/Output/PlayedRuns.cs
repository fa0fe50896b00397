using FlowSim.Analysis.Comparison;
using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Report;
using FlowSim.Analysis.Report.Html;
using FlowSim.Analysis.Result;
using FlowSim.Scenarios.Evaluation;
using FlowSim.Scenarios.Planning;

namespace FlowSim.Scenarios.Output;

/// <summary>Chooses the runs of a scenario that the HTML report can replay, within a limit on the report's size.
/// </summary>
internal sealed class PlayedRuns
{
    /// <summary>Limits on the size of the packed timelines, in bytes. The first applies to each set's worst run and to
    /// the runs that the table links to, and the second to all others.</summary>
    private const int MaxBytesOfKeyRuns = 2_000_000, MaxBytesOfOtherRuns = 600_000;

    /// <summary>The number of seeds that are replayed even if nothing went wrong in them.</summary>
    private const int HealthySeeds = 2;

    private readonly Dictionary<RunKey, (ScenarioRuns Variant, PlannedRun Plan, Measurement Run)> runsByKey = [];
    private readonly IReadOnlyList<Measurement> baseCaseRuns;
    private readonly ScenarioResult result;

    /// <summary>The base case's runs: those that the user asked for first, and among them the worst.</summary>
    private readonly Measurement[] runsWorstFirst;

    public PlayedRuns(ScenarioOutcome outcome)
    {
        (ScenarioRuns scenarioRuns, IReadOnlyList<Measurement> runs, result) =
            (outcome.Source!, outcome.Runs, outcome.Result);
        foreach (ScenarioRuns variant in scenarioRuns.Variants.Prepend(scenarioRuns))
        {
            foreach (var (plan, record) in variant.Completed) runsByKey[plan.Key] = (variant, plan, record.Measurement);
        }

        baseCaseRuns = [.. runs.Where(run => runsByKey.ContainsKey(run.Key)).Select(run => runsByKey[run.Key].Run)];
        runsWorstFirst = [.. baseCaseRuns.OrderByDescending(run => (IsRequested(run), Symptoms.Severity(run)))];

        bool IsRequested(Measurement run) => scenarioRuns.Requested is null || scenarioRuns.Requested.Contains(run.Key);
    }

    /// <summary>The worst run of the base case, on which the Replay tab opens; null without runs.</summary>
    public PlayedRun? First => runsWorstFirst is [var first, ..] ? Load(first.Key) : null;

    public RecordedRuns Recorded => new(() => First, key => runsByKey.ContainsKey(key) ? Load(key) : null);

    /// <summary>The Replay tab's runs: the first one, those that the table links to, each set's worst, and
    /// others while there is room. Each comes with the same seed of its baseline, or else of another set. Null if none
    /// has events.</summary>
    /// <param name="selectors">The labels of the controls that choose a set.</param>
    /// <param name="valuesOf">Gives a set's value for each of those controls.</param>
    public ReplayChart? CreateReplayChart(Table table, RunKey[] linkedRuns, IReadOnlyList<string> selectors,
        Func<string, IReadOnlyList<string>> valuesOf)
    {
        if (runsWorstFirst.Length == 0) return null;
        string[] sets = [.. baseCaseRuns.Select(run => run.Key.Set).Distinct()];
        RunKey[] keys = [.. runsWorstFirst.Select(run => run.Key)];
        RunKey[] worstOfEachSet = [.. keys.DistinctBy(key => key.Set)];
        ulong[] healthySeeds = [.. keys.Select(key => key.Seed).Distinct().Order().Take(HealthySeeds)];
        Dictionary<string, string> baselines =
            sets.ToDictionary(set => set, set => FindBaseline(table, set) ?? sets[0]);
        OrderedDictionary<RunKey, PlayedRun> shown = [];
        long totalBytes = 0;
        RunKey first = keys[0];
        RunKey[] keyRuns = [.. linkedRuns, .. worstOfEachSet];
        IEnumerable<RunKey> withSymptoms =
            runsWorstFirst.Where(run => Symptoms.Label(run) is not null).Select(run => run.Key);
        AddWhileRoom(WithOtherSets([first], setCount: 2), long.MaxValue);
        AddWhileRoom([.. keyRuns, .. WithOtherSets(keyRuns, setCount: 2)], MaxBytesOfKeyRuns);
        AddWhileRoom(InAllSets([first, .. withSymptoms, .. keys.Where(key => healthySeeds.Contains(key.Seed))]),
            MaxBytesOfOtherRuns);
        foreach (Measurement run in ReplayChart.SelectUpgradeRuns(baseCaseRuns)
            .Where(run => !shown.ContainsKey(run.Key)))
            shown.Add(run.Key, Load(run.Key, hasTimeline: false));
        if (WithEvents(shown.Values) is not [_, ..] eventfulRuns) return null;
        return ReplayChart.Of(eventfulRuns, sets, selectors, valuesOf, baseCase: first.Scenario) with
        {
            IsStored = shown[first].Timeline is not null,
            Baselines = baselines,
        };

        IEnumerable<RunKey> WithOtherSets(IEnumerable<RunKey> runs, int setCount) => runs.SelectMany(key =>
            sets.Prepend(baselines.GetValueOrDefault(key.Set, sets[0])).Select(set => key with { Set = set })
                .Prepend(key).Distinct().Take(setCount));

        IEnumerable<RunKey> InAllSets(RunKey[] runs) =>
            WithOtherSets(runs.DistinctBy(key => (key.Scenario, key.Seed)), sets.Length);

        void AddWhileRoom(IEnumerable<RunKey> runs, long byteLimit)
        {
            foreach (RunKey key in runs.TakeWhile(_ => totalBytes < byteLimit))
            {
                if (!runsByKey.ContainsKey(key) || shown.ContainsKey(key)) continue;
                PlayedRun played = shown[key] = Load(key);
                // A run without a timeline counts too, so that a sharded study is not read again in full.
                totalBytes += played.Run.PackedTimeline?.Length ?? MaxBytesOfOtherRuns / 20;
            }
        }
    }

    /// <summary>The baseline in a set's group of columns, as each level of a sweep may have its own.</summary>
    private static string? FindBaseline(Table table, string set)
    {
        string? group = table.Columns.FirstOrDefault(column => column.Set == set)?.Group;
        return table.Columns.FirstOrDefault(column => column is { IsBaseline: true, IsControl: false, Set: not "" }
            && column.Group == group)?.Set;
    }

    /// <summary>The runs in which something happens or whose story is unknown, and the other runs of their seeds.
    /// </summary>
    private static PlayedRun[] WithEvents(IReadOnlyCollection<PlayedRun> runs)
    {
        PlayedRun[] withEvents = [.. runs.Where(run => !IsQuiet(run))];
        HashSet<(string, ulong)> eventfulSeeds = [.. withEvents.Select(SeedOf)];
        return [.. withEvents, .. runs.Where(run => IsQuiet(run) && eventfulSeeds.Contains(SeedOf(run)))];

        static bool IsQuiet(PlayedRun playedRun) => playedRun.Story is { HasEvents: false };

        static (string, ulong) SeedOf(PlayedRun playedRun) => (playedRun.Run.Key.Scenario, playedRun.Run.Key.Seed);
    }

    /// <summary>A run for the report. Its timeline (course) is read again from the record if it is not in
    /// memory.</summary>
    private PlayedRun Load(RunKey key, bool hasTimeline = true)
    {
        (ScenarioRuns scenarioRuns, PlannedRun plan, Measurement run) = runsByKey[key];
        if (hasTimeline)
            run = run with
            {
                PackedTimeline = run.PackedTimeline
                    ?? scenarioRuns.FindRecord?.Invoke(plan)?.Measurement.PackedTimeline,
            };
        var arm = result.Divergence?.Arms.FirstOrDefault(divergenceArm => divergenceArm.Set == key.Set);
        return new PlayedRun(run, hasTimeline ? plan.Spec : null)
        {
            Label = arm?.Name,
            IsInFlowGo = result.IsInFlowGo(key.Set),
        };
    }
}
