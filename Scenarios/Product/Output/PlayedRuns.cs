using FlowSim.Analysis.Comparison;
using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Report;
using FlowSim.Analysis.Report.Html;
using FlowSim.Analysis.Result;
using FlowSim.Scenarios.Evaluation;
using FlowSim.Scenarios.Planning;

namespace FlowSim.Scenarios.Output;

/// <summary>Chooses the runs of a scenario that its Replay tab and its picture show.</summary>
internal sealed class PlayedRuns
{
    /// <summary>Limits on the report's size, in bytes of packed courses: for the runs that Problems opens and each
    /// set's worst, and for the others.</summary>
    private const int MaxBytes = 2_000_000, MaxBytesOfOthers = 600_000;

    /// <summary>Runs in which nothing went wrong are played for this many seeds.</summary>
    private const int HealthySeeds = 2;

    private readonly Dictionary<RunKey, (ScenarioRuns On, PlannedRun Plan, Measurement Run)> all = [];
    private readonly IReadOnlyList<Measurement> ownRuns;
    private readonly ScenarioResult result;

    /// <summary>The base case's runs: those that the user asked for first, and among them the worst.</summary>
    private readonly Measurement[] ranked;

    public PlayedRuns(ScenarioOutcome outcome)
    {
        (ScenarioRuns on, IReadOnlyList<Measurement> runs, result) = (outcome.On!, outcome.Runs, outcome.Result);
        foreach (ScenarioRuns variant in on.Others.Prepend(on))
        {
            foreach (var (plan, record) in variant.Completed) all[plan.Key] = (variant, plan, record.Measurement);
        }

        ownRuns = [.. runs.Where(run => all.ContainsKey(run.Key)).Select(run => all[run.Key].Run)];
        ranked =
            [.. ownRuns.OrderByDescending(run => (on.Requested?.Contains(run.Key) ?? true, Symptoms.Severity(run)))];
    }

    /// <summary>The worst run of the base case, on which the Replay tab opens; null without runs.</summary>
    public PlayedRun? First => ranked is [var first, ..] ? Play(first.Key) : null;

    public RecordedRuns Recorded => new(() => First, key => all.ContainsKey(key) ? Play(key) : null);

    /// <summary>The Replay tab's runs: the first one, those that Problems opens, each set's worst, and others while
    /// there is room. Each comes with another set's run of the same seed. Null if none has events.</summary>
    public ReplayChart? Panel(RunKey[] counted, IReadOnlyList<string> by,
        Func<string, IReadOnlyList<string>> valuesOf)
    {
        if (ranked.Length == 0) return null;
        string[] sets = [.. ownRuns.Select(run => run.Key.Set).Distinct()];
        RunKey[] keys = [.. ranked.Select(run => run.Key)];
        RunKey[] worst = [.. keys.DistinctBy(key => key.Set)];
        ulong[] seeds = [.. keys.Select(key => key.Seed).Distinct().Order().Take(HealthySeeds)];
        OrderedDictionary<RunKey, PlayedRun> shown = [];
        long bytes = 0;
        Add(Beside([keys[0]], 2), long.MaxValue);
        Add([.. counted, .. worst, .. Beside([.. counted, .. worst], 2)], MaxBytes);
        Add(InAllSets([keys[0], .. ranked.Where(run => Symptoms.Label(run) is not null).Select(run => run.Key),
            .. keys.Where(key => seeds.Contains(key.Seed))]), MaxBytesOfOthers);
        foreach (Measurement run in ReplayChart.WithTimeline(ownRuns).Where(run => !shown.ContainsKey(run.Key)))
            shown.Add(run.Key, Play(run.Key, hasTimeline: false));
        if (WithEvents(shown.Values) is not [_, ..] kept) return null;
        return ReplayChart.Of(kept, sets, by, valuesOf, baseCase: keys[0].Scenario) with
        {
            IsStored = shown[keys[0]].Course is not null,
        };

        IEnumerable<RunKey> Beside(IEnumerable<RunKey> runs, int max) => runs.SelectMany(key =>
            sets.Select(set => key with { Set = set }).Prepend(key).Distinct().Take(max));

        IEnumerable<RunKey> InAllSets(RunKey[] runs) =>
            Beside(runs.DistinctBy(key => (key.Scenario, key.Seed)), sets.Length);

        void Add(IEnumerable<RunKey> runs, long limit)
        {
            foreach (RunKey key in runs.TakeWhile(_ => bytes < limit))
            {
                if (!all.ContainsKey(key) || shown.ContainsKey(key)) continue;
                PlayedRun played = shown[key] = Play(key);
                // A run without a timeline counts too, so that a sharded study is not read again in full.
                bytes += played.Run.Course?.Length ?? MaxBytesOfOthers / 20;
            }
        }
    }

    /// <summary>The runs in which something happens, or whose story is unknown, and those that play beside them.
    /// </summary>
    private static PlayedRun[] WithEvents(IReadOnlyCollection<PlayedRun> runs)
    {
        ILookup<bool, PlayedRun> isQuiet = runs.ToLookup(run => run.Story is { HasEvents: false });
        HashSet<(string, ulong)> eventful = [.. isQuiet[false].Select(SeedOf)];
        return [.. isQuiet[false], .. isQuiet[true].Where(run => eventful.Contains(SeedOf(run)))];

        static (string, ulong) SeedOf(PlayedRun playedRun) => (playedRun.Run.Key.Scenario, playedRun.Run.Key.Seed);
    }

    private PlayedRun Play(RunKey key, bool hasTimeline = true)
    {
        (ScenarioRuns on, PlannedRun plan, Measurement run) = all[key];
        if (hasTimeline) run = run with { Course = run.Course ?? on.Find?.Invoke(plan)?.Measurement.Course };
        var arm = result.Divergence?.Arms.FirstOrDefault(divergenceArm => divergenceArm.Set == key.Set);
        return new PlayedRun(run, hasTimeline ? plan.Spec : null)
        {
            Label = arm?.Name,
            IsInFlowGo = result.IsInFlowGo(key.Set)
                && result.Limitations?.Mechanisms.Any(mechanism => mechanism.InFlowGo is FlowGoSupport.No
                    && mechanism.Name == result.Limitations.MechanismOf[key.Set]) is not true,
        };
    }
}
