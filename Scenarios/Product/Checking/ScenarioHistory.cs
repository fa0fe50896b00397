using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Metrics;
using FlowSim.Analysis.Report.Page;
using FlowSim.Analysis.Statistics;
using FlowSim.Scenarios.Planning;
using static System.FormattableString;

namespace FlowSim.Scenarios.Checking;

/// <summary>The past checks of a scenario: pooled runs with new seeds, and metrics over time.</summary>
internal sealed class ScenarioHistory
{
    private const int MostNights = 90;

    /// <summary>The maximum number of parameter sets per chart, for legibility.</summary>
    private const int MostSets = 6;

    private readonly PlannedRun[] sets;

    /// <summary>All checks, sorted by date.</summary>
    private readonly (DateOnly Night, HistoryEntry.Checked Check)[] nights;

    /// <summary>The checks since the scenario or simulator last changed, sorted by date.</summary>
    private readonly (DateOnly Night, HistoryEntry.Checked Check)[] pooled;

    /// <summary>Collects a scenario's checks from the history.</summary>
    /// <param name="planned">The current runs of a scenario.</param>
    /// <param name="entries">The history by date; the current check must be the most recently added.</param>
    public ScenarioHistory(IEnumerable<PlannedRun> planned, IReadOnlyList<HistoryEntry> entries)
    {
        sets = [.. planned.DistinctBy(run => run.Set)];
        nights =
        [
            .. from entry in entries
               from one in entry.Scenarios
               where one.Scenario == Name
               select (entry.Night, one),
        ];
        // Order is the sequence in which the checks ran. It differs from date order if an old date was checked again.
        (DateOnly Night, HistoryEntry.Checked Check)[] latest = [.. nights.OrderByDescending(one => one.Check.Order)];
        HistoryEntry.Checked now = latest[0].Check;
        pooled = [.. latest.TakeWhile(one => now.ChangeFrom(one.Check) is null).OrderBy(one => one.Night)];
        Change = pooled.Length < latest.Length ? now.ChangeFrom(latest[pooled.Length].Check) : pooled[0].Check.Replaces;
        Rates = [.. sets.SelectMany(RatesOf)];
    }

    public string Name => sets[0].Scenario.Name;

    /// <summary>
    /// What changed (scenario, simulator or both) before the first pooled check; null if all checks are pooled.
    /// </summary>
    public string? Change { get; }

    /// <summary>The dates of the checks that ran new seeds since the scenario or simulator last changed.</summary>
    public IReadOnlyList<DateOnly> Nights =>
        [.. pooled.Where(one => one.Check.HasNewSeeds).Select(one => one.Night)];

    /// <summary>The pooled event rates of each set. Sets share their seeds, so their counts are never summed.</summary>
    public IReadOnlyList<PooledRate> Rates { get; }

    /// <summary>Whether any check had new seeds.</summary>
    public bool HasPool => Array.Exists(nights, one => one.Check.HasNewSeeds);

    /// <summary>Whether there is a history to chart: several checks, or runs with new seeds.</summary>
    public bool HasCourse => nights.Length > 1 || HasPool;

    /// <summary>A heading that states which dates' runs are pooled, and which change excludes earlier runs.</summary>
    public string Heading => Nights switch
    {
        [] => $"{Name}: no new seeds since the {Change} changed",
        var dates => $"{Name}: new seeds of {Words.Count(dates.Count, "night")} pooled ("
            + (dates.Count == 1 ? "" : Invariant($"{dates[0]:yyyy-MM-dd} to ")) + Invariant($"{dates[^1]:yyyy-MM-dd})")
            + (Change is null ? "" : $"; the {Change} changed, which started a new pool"),
    };

    /// <summary>Instructions for completing any unfinished runs of the pooled checks.</summary>
    public IEnumerable<string> Notes
    {
        get
        {
            (DateOnly Night, ulong Seed)[] runs =
            [
                .. from one in pooled
                   from set in sets
                   from seed in one.Check.Find(set.Set.Name)?.Unfinished ?? []
                   select (one.Night, seed),
            ];
            if (runs.Length == 0) yield break;
            (DateOnly night, ulong last) = runs.Max();
            int others = runs.DistinctBy(run => run.Night).Count() - 1;
            yield return $"{Name}: {Words.Count(runs.Length, "run")} with new seeds did not finish. The pool's upper "
                + "limits count unfinished runs as failures. To finish them, repeat the check with "
                + Invariant($"--night {night:yyyy-MM-dd} --new-seeds {NewSeeds.CountFor(last)}")
                + (others == 0 ? "" : $", and then for {Words.Count(others, "earlier night")}");
        }
    }

    /// <summary>A chart for each metric that is primary or has an expectation.</summary>
    public IEnumerable<MetricHistory> Charts()
    {
        (DateOnly Night, HistoryEntry.Checked Check)[] shown = [.. nights.TakeLast(MostNights)];
        return
            from metric in sets.SelectMany(HistoryEntry.MetricsOf).Distinct()
            from some in sets.Select(run => run.Set.Name).Chunk(MostSets)
            let chart = MetricHistory.Of(
                sets.Length <= MostSets ? Name : $"{Name}, {some[0]}{(some.Length > 1 ? $" to {some[^1]}" : "")}",
                metric, some,
                [
                    .. shown.Select((one, i) => new HistoryNight(one.Night,
                        i == 0 ? null : one.Check.ChangeFrom(shown[i - 1].Check),
                        [.. some.Index().SelectMany(set => Marks(metric, set.Index, one.Check.Find(set.Item)))])),
                ])
            where chart.Nights.Any(night => night.Marks.Count > 0)
            select chart;
    }

    private static IEnumerable<HistoryMark> Marks(MetricDefinition metric, int place, HistoryEntry.OfSet? set)
    {
        if (set is null) yield break;
        if (Find(set.Values) is { } own) yield return HistoryMark.Of(metric, place, own, [], "");
        Bounded[] runs = [.. set.NewSeeds.Select(run => Find(run.Values)).OfType<Bounded>()];
        Bounded? all = !RateMetrics.Has(metric.Name) ? HistoryEntry.Centre(metric, runs)
            : HistoryEntry.Pooled(set.NewSeeds.Select(run =>
                CountWord.Parse(run.Values.GetValueOrDefault(metric.Name + CountWord.Suffix, FigureWord.None))));
        if (runs.Length > 0 && all is { } centre)
            yield return HistoryMark.Of(metric, place, centre, runs, NewSeedText.Events(set.NewSeeds));

        Bounded? Find(IReadOnlyDictionary<string, string> values) =>
            values.TryGetValue(metric.Name, out string? word) ? FigureWord.Parse(word) : null;
    }

    /// <summary>
    /// A parameter set's rates of adverse events over the pooled checks. A run that forked or violated an invariant
    /// counts as unknown for events that it did not have.
    /// </summary>
    private IEnumerable<PooledRate> RatesOf(PlannedRun set)
    {
        HistoryEntry.Run[] all = [.. pooled.SelectMany(one => one.Check.Find(set.Set.Name)?.NewSeeds ?? [])];
        int unfinished = pooled.Sum(one => one.Check.Find(set.Set.Name)?.Unfinished?.Count ?? 0);
        bool expects = set.Scenario.Expectations.Any(one =>
            one.Than is null && one.AsSetLimit.Judges(set.Set.Name, set.Scenario.Condition));
        return
            from kind in RunEvent.All
            let without = Array.FindAll(all, run => !run.Has(kind))
            let untold = without.Count(IsBroken)
            let unjudged = without.Count(run =>
                kind == RunEvent.OffSchedule && run.IsScheduleUnjudged && !IsBroken(run))
            let rate = new PooledRate(set.Set.Name, kind, all.Length - without.Length, all.Length - untold - unjudged)
            { Unfinished = unfinished, Broken = untold, Unjudged = unjudged }
            where rate.Runs > 0 && (rate.Count > 0 || kind == RunEvent.Halt || (kind == RunEvent.Miss && expects)
                || (kind == RunEvent.Divergence && set.Spec.Upgrade is not null))
            select rate;

        static bool IsBroken(HistoryEntry.Run run) => run.Has(RunEvent.Violation) || run.Has(RunEvent.Fork);
    }
}

/// <summary>How many of a set's pooled runs had an event.</summary>
/// <remarks>The sampling unit is the run, because node failures within a run are correlated.</remarks>
internal sealed record PooledRate(string Set, RunEvent Event, int Count, int Runs)
{
    /// <summary>Unfinished runs, not counted in <see cref="Runs"/>.</summary>
    public int Unfinished { get; init; }

    /// <summary>Runs whose outcome a fork or violation left unknown, not counted in <see cref="Runs"/>.</summary>
    public int Broken { get; init; }

    /// <summary>Runs that could not show the event, not counted in <see cref="Runs"/>.</summary>
    public int Unjudged { get; init; }

    public int Unknown => Unfinished + Broken + Unjudged;

    /// <summary>The rate with an anytime-valid confidence interval, which holds across all checks at once.</summary>
    public Estimate Share => Proportion.Anytime(Count, Runs, Unknown);

    /// <summary>The rate in words, as in <c>0 of 900 runs halted: below 0.78% (anytime-valid 95% CI)</c>.</summary>
    public string Text
    {
        get
        {
            Estimate share = Share;
            string level = Invariant($"anytime-valid {100 * Estimate.Confidence:0}% CI");
            string low = Percent(share.Low, Math.Floor), high = Percent(share.High, Math.Ceiling);
            return Invariant($"{Count} of {Words.Count(Runs, "run")} {Event.Verb}")
                + (Unfinished == 0 ? "" : Invariant($", {Unfinished} more did not finish"))
                + (Unjudged == 0 ? "" : Invariant($", {Unjudged} more could not be judged"))
                + (Broken == 0 ? "" : Invariant($", {Broken} more forked or violated an invariant")) + ": "
                + (Count == 0 ? $"below {high} ({level})"
                    : Count == Runs ? $"above {low} ({level})"
                    : $"{Percent(share.Value, Math.Round)} ({level} {low} to {high})");
        }
    }

    /// <summary>
    /// Formats a share with two significant digits, more near 100%. Callers round bounds outwards to preserve coverage.
    /// </summary>
    private static string Percent(double share, Func<double, double> round)
    {
        double scale = 1;
        while (share is > 0 and < 1 && (100 * share * scale < 10 || 100 * (1 - share) * scale < 1)) scale *= 10;
        return Invariant($"{round(100 * share * scale) / scale:0.########}%");
    }
}
