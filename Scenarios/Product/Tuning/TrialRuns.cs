using System.Threading;
using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Metrics;
using FlowSim.Analysis.Statistics;
using FlowSim.Scenarios.Format;
using FlowSim.Scenarios.Planning;
using FlowSim.Scenarios.Records;
using FlowSim.Scenarios.Running;
using FlowSim.Scenarios.Workers;

namespace FlowSim.Scenarios.Tuning;

/// <summary>Makes the trials of a search as ordinary runs, in calm and under every condition.</summary>
/// <remarks>Runs on record are not made again, so that an interrupted search goes on where it was.</remarks>
/// <param name="tuned">The scenario.</param>
/// <param name="options">Where runs are kept, and how many are made at a time.</param>
/// <param name="firstSeed">The seed that the search counts as 0.</param>
/// <param name="progress">Hears of every run.</param>
/// <param name="cancel">Stops soon; finished runs stay.</param>
public sealed class TrialRuns(
    TunedScenario tuned, RunOptions options, ulong firstSeed, Progress progress, CancellationToken cancel)
{
    /// <summary>What a run counts, in margins, whose chain did not go on.</summary>
    private const double Broken = 1_000;

    private readonly MetricDefinition[] aims =
        [.. tuned.Scenario.Criteria.Deciding.Decides.Select(MetricCatalogue.Named)];

    private readonly RecordStore store = RecordStore.In(options.Out, _ => { });

    /// <summary>Makes each set under its seed.</summary>
    /// <exception cref="OperationCanceledException">Cancelled.</exception>
    /// <exception cref="WorkFailedException">FlowSim made a mistake, or lost a worker.</exception>
    public IReadOnlyList<Trial> Make(IReadOnlyList<(Point Set, int Seed)> asked) => Make(asked, TrialOf);

    /// <summary>Whether runs under one seed come out the same, event by event, with others in a set's place.</summary>
    public IReadOnlyList<bool> AreSame(Point set, IReadOnlyList<Point> others)
    {
        string[] digests = [.. Make([(set, 0), .. others.Select(other => (other, 0))],
            (worlds, _) => string.Join(' ', worlds.Select(run => store.Find(run)?.Digest)))];
        return [.. digests.Skip(1).Select(one => string.Equals(one, digests[0], StringComparison.Ordinal))];
    }

    private IReadOnlyList<T> Make<T>(IReadOnlyList<(Point Set, int Seed)> asked,
        Func<PlannedRun[], Func<string, Scenario, Measurement?>, T> read)
    {
        if (asked.Count == 0) return [];
        Point[] sets = [.. asked.Select(one => one.Set).Distinct()];
        ulong[] seeds = [.. asked.Select(one => SeedOf(one.Seed)).Distinct().Order()];
        ScenarioFile file = tuned.With(sets, seeds);
        int own = tuned.Scenario.Sets.Count;
        HashSet<(string, ulong)> wanted =
            [.. asked.Select(one => (NameOf(Array.IndexOf(sets, one.Set)), SeedOf(one.Seed)))];
        ILookup<(string Set, ulong Seed), PlannedRun> plan = Plan.Of(file, options.IsWatched)
            .ToLookup(run => (run.Set.Name, run.Spec.Seed));
        // What a set is held against stands beside it; these runs are mostly on record.
        string[] others = [.. tuned.Scenario.Limits.Select(limit => limit.Than?.Text).OfType<string>()
            .Append(tuned.Scenario.Sets[0].Name).Distinct(StringComparer.Ordinal)];
        PlannedRun[] runs = [.. wanted.Concat(others.SelectMany(set => seeds.Select(seed => (set, seed))))
            .Distinct().SelectMany(one => plan[one])];
        Simulate(file, runs);
        Dictionary<PlannedRun, Measurement?> made = runs.ToDictionary(run => run,
            run => store.Find(run)?.Compact().Measurement);
        return [.. asked.Select(one => read(
            [.. plan[(NameOf(Array.IndexOf(sets, one.Set)), SeedOf(one.Seed))]],
            (set, world) => made[plan[(set, SeedOf(one.Seed))].First(run => run.Scenario == world)]))];

        string NameOf(int set) => file.Scenarios[0].Sets[own + set].Name;
    }

    private ulong SeedOf(int seed) => firstSeed + (ulong)seed;

    private void Simulate(ScenarioFile file, PlannedRun[] runs)
    {
        Execution execution = new(store, file, options.Workers, options.IsFresh, options.IsWatched);
        Failure? failure = null;
        execution.Run(runs, done =>
        {
            if (done.Failure is { IsResult: false } failed) failure ??= failed;
            progress.Finished(done);
        }, progress.Within, cancel);
        if (failure is not null) throw new WorkFailedException(failure);
    }

    /// <summary>A set under a seed: by each aim its mean over calm and all conditions.</summary>
    private Trial TrialOf(PlannedRun[] worlds, Func<string, Scenario, Measurement?> made)
    {
        bool isOut = false;
        double[] sums = new double[aims.Length];
        foreach (PlannedRun run in worlds)
        {
            Measurement? measured = made(run.Set.Name, run.Scenario);
            Measurement? home = made(run.Scenario.Sets[0].Name, run.Scenario);
            bool isBroken = measured is null or { Halted: not null } or { ForkedSince: not null };
            isOut |= isBroken || run.Scenario.Limits.Any(limit => IsBroken(limit, run, measured!, made));
            for (int aim = 0; aim < aims.Length; aim++)
                sums[aim] += isBroken ? Broken : InMargins(aims[aim], measured!, home);
        }

        return new Trial(isOut, [.. sums.Select(sum => sum / worlds.Length)]);
    }

    private double InMargins(MetricDefinition aim, Measurement run, Measurement? home)
    {
        if (run[aim.Name] is not { } value) return Broken;
        double margin = tuned.Scenario.Criteria.Of(aim).Margin.InUnit(home?[aim.Name] ?? value) ?? 1;
        int sign = aim.Criterion.IsHigherGood is true ? -1 : 1;
        return sign * aim.Criterion.Compared(value).Value / (margin > 0 ? margin : 1);
    }

    private static bool IsBroken(
        WrittenLimit limit, PlannedRun run, Measurement measured, Func<string, Scenario, Measurement?> made)
    {
        if (!limit.AsSetLimit.HoldsIn(run.Scenario.Condition)) return false;
        Bounded? figure = measured.Find(limit.Limit.Metric.Name);
        if (limit.Than is { } than)
            figure = made(than.Text, run.Scenario)?.Find(limit.Limit.Metric.Name) is { } other
                ? figure?.Less(other)
                : null;
        return !limit.Limit.IsMet(figure);
    }
}
