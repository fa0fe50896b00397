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
    /// the runs that the Problems tab links to, and the second to all others.</summary>
    private const int MaxBytes = 2_000_000, MaxBytesOfOthers = 600_000;

    /// <summary>The number of seeds that are replayed even if nothing went wrong in them.</summary>
    private const int HealthySeeds = 2;

    private readonly Dictionary<RunKey, (ScenarioRuns Variant, PlannedRun Plan, Measurement Run)> runsByKey = [];
    private readonly IReadOnlyList<Measurement> baseCaseRuns;
    private readonly ScenarioResult result;

    /// <summary>The base case's runs: those that the user asked for first, and among them the worst.</summary>
    private readonly Measurement[] ranked;

    public PlayedRuns(ScenarioOutcome outcome)
    {
        (ScenarioRuns scenarioRuns, IReadOnlyList<Measurement> runs, result) =
            (outcome.Source!, outcome.Runs, outcome.Result);
        foreach (ScenarioRuns variant in scenarioRuns.Variants.Prepend(scenarioRuns))
        {
            foreach (var (plan, record) in variant.Completed) runsByKey[plan.Key] = (variant, plan, record.Measurement);
        }

        baseCaseRuns = [.. runs.Where(run => runsByKey.ContainsKey(run.Key)).Select(run => runsByKey[run.Key].Run)];
        ranked = [.. baseCaseRuns.OrderByDescending(run => (IsRequested(run), Symptoms.Severity(run)))];

        bool IsRequested(Measurement run) => scenarioRuns.Requested is null || scenarioRuns.Requested.Contains(run.Key);
    }

    /// <summary>The worst run of the base case, on which the Replay tab opens; null without runs.</summary>
    public PlayedRun? First => ranked is [var first, ..] ? Play(first.Key) : null;

    public RecordedRuns Recorded => new(() => First, key => runsByKey.ContainsKey(key) ? Play(key) : null);

    /// <summary>The Replay tab's runs: the first one, those that the Problems tab links to, each set's worst, and
    /// others while there is room. Each comes with another set's run of the same seed. Null if none has events.
    /// </summary>
    /// <param name="selectors">The labels of the controls that choose a set.</param>
    /// <param name="valuesOf">Gives a set's value for each of those controls.</param>
    public ReplayChart? Panel(RunKey[] problemRuns, IReadOnlyList<string> selectors,
        Func<string, IReadOnlyList<string>> valuesOf)
    {
        if (ranked.Length == 0) return null;
        string[] sets = [.. baseCaseRuns.Select(run => run.Key.Set).Distinct()];
        RunKey[] keys = [.. ranked.Select(run => run.Key)];
        RunKey[] worst = [.. keys.DistinctBy(key => key.Set)];
        ulong[] seeds = [.. keys.Select(key => key.Seed).Distinct().Order().Take(HealthySeeds)];
        OrderedDictionary<RunKey, PlayedRun> shown = [];
        long bytes = 0;
        RunKey first = keys[0];
        RunKey[] keyRuns = [.. problemRuns, .. worst];
        IEnumerable<RunKey> withSymptoms = ranked.Where(run => Symptoms.Label(run) is not null).Select(run => run.Key);
        Add(WithOtherSets([first], setCount: 2), long.MaxValue);
        Add([.. keyRuns, .. WithOtherSets(keyRuns, setCount: 2)], MaxBytes);
        Add(InAllSets([first, .. withSymptoms, .. keys.Where(key => seeds.Contains(key.Seed))]), MaxBytesOfOthers);
        foreach (Measurement run in ReplayChart.WithTimeline(baseCaseRuns).Where(run => !shown.ContainsKey(run.Key)))
            shown.Add(run.Key, Play(run.Key, hasTimeline: false));
        if (WithEvents(shown.Values) is not [_, ..] kept) return null;
        return ReplayChart.Of(kept, sets, selectors, valuesOf, baseCase: first.Scenario) with
        {
            IsStored = shown[first].Course is not null,
        };

        IEnumerable<RunKey> WithOtherSets(IEnumerable<RunKey> runs, int setCount) => runs.SelectMany(key =>
            sets.Select(set => key with { Set = set }).Prepend(key).Distinct().Take(setCount));

        IEnumerable<RunKey> InAllSets(RunKey[] runs) =>
            WithOtherSets(runs.DistinctBy(key => (key.Scenario, key.Seed)), sets.Length);

        void Add(IEnumerable<RunKey> runs, long limit)
        {
            foreach (RunKey key in runs.TakeWhile(_ => bytes < limit))
            {
                if (!runsByKey.ContainsKey(key) || shown.ContainsKey(key)) continue;
                PlayedRun played = shown[key] = Play(key);
                // A run without a timeline counts too, so that a sharded study is not read again in full.
                bytes += played.Run.Course?.Length ?? MaxBytesOfOthers / 20;
            }
        }
    }

    /// <summary>The runs in which something happens or whose story is unknown, and the other runs of their seeds.
    /// </summary>
    private static PlayedRun[] WithEvents(IReadOnlyCollection<PlayedRun> runs)
    {
        PlayedRun[] withEvents = [.. runs.Where(run => !IsQuiet(run))];
        HashSet<(string, ulong)> eventful = [.. withEvents.Select(SeedOf)];
        return [.. withEvents, .. runs.Where(run => IsQuiet(run) && eventful.Contains(SeedOf(run)))];

        static bool IsQuiet(PlayedRun playedRun) => playedRun.Story is { HasEvents: false };

        static (string, ulong) SeedOf(PlayedRun playedRun) => (playedRun.Run.Key.Scenario, playedRun.Run.Key.Seed);
    }

    /// <summary>A run for the report. Its timeline (course) is read again from the record if it is not in
    /// memory.</summary>
    private PlayedRun Play(RunKey key, bool hasTimeline = true)
    {
        (ScenarioRuns scenarioRuns, PlannedRun plan, Measurement run) = runsByKey[key];
        if (hasTimeline) run = run with { Course = run.Course ?? scenarioRuns.Find?.Invoke(plan)?.Measurement.Course };
        var arm = result.Divergence?.Arms.FirstOrDefault(divergenceArm => divergenceArm.Set == key.Set);
        bool isMechanismMissing = result.Limitations is { } limitations && limitations.Mechanisms.Any(mechanism =>
            mechanism.InFlowGo is FlowGoSupport.No && mechanism.Name == limitations.MechanismOf[key.Set]);
        return new PlayedRun(run, hasTimeline ? plan.Spec : null)
        {
            Label = arm?.Name,
            IsInFlowGo = result.IsInFlowGo(key.Set) && !isMechanismMissing,
        };
    }
}
