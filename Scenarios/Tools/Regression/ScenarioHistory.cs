using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Metrics;
using FlowSim.Analysis.Report.Html;
using FlowSim.Analysis.Statistics;
using FlowSim.Scenarios.Planning;
using static System.FormattableString;

namespace FlowSim.Scenarios.Regression;

/// <summary>The past checks of a scenario, as rates and as charts over time. Each parameter set has a pool: its runs
/// with new seeds from all checks with the same inputs and simulator.</summary>
internal sealed class ScenarioHistory
{
    private const int MaxChartedChecks = 90;

    private const int MaxSetsPerChart = 6;

    /// <summary>One run of each parameter set.</summary>
    private readonly PlannedRun[] sets;

    private readonly PastChecks pastChecks;

    /// <summary>The pool of each set.</summary>
    private readonly SetPool[] pools;

    /// <summary>The last check of each date, oldest first, with its results for each current set, or null.</summary>
    private readonly (PastCheck Check, PastSet?[] Sets)[] checksByDate;

    /// <summary>Collects a scenario's checks from the history.</summary>
    /// <param name="planned">The current runs of a scenario.</param>
    /// <param name="pastChecks">The history; the current check must be the most recently added.</param>
    public ScenarioHistory(IEnumerable<PlannedRun> planned, PastChecks pastChecks)
    {
        sets = [.. planned.DistinctBy(run => run.Set)];
        this.pastChecks = pastChecks;
        PastCheck latest = pastChecks.ChecksOf(Name).Last();
        PastSet[] current = [.. sets.Select(run => new PastSet(latest, latest.Stored.Find(run.Set.Name)!))];
        pools = [.. current.Select(pastChecks.PoolFor)];
        checksByDate = [.. pastChecks.LastCheckPerDate(current)];
        Dates = [.. pools.SelectMany(pool => pool.Dates).Distinct().Order()];
        Rates = [.. sets.Index().SelectMany(set =>
            RatesOf(set.Item, pools[set.Index], pastChecks.PoolUnderSameExpectations(current[set.Index])))];
    }

    public string Name => sets[0].Scenario.Name;

    /// <summary>The dates whose new seeds are in the pool of any set.</summary>
    public IReadOnlyList<DateOnly> Dates { get; }

    /// <summary>The pooled event rates of each set. Sets share their seeds, so their counts are never summed.</summary>
    public IReadOnlyList<PooledRate> Rates { get; }

    /// <summary>The rates of halts in the sets that had any.</summary>
    public IEnumerable<PooledRate> Halts => Rates.Where(rate => rate.Event == RunEvent.Halt && rate.Count > 0);

    /// <summary>Whether any check had new seeds.</summary>
    public bool HasPool => Dates.Count > 0 || pastChecks.ChecksOf(Name).Any(check => check.Stored.HasNewSeeds);

    /// <summary>Whether there is a history to chart: several checks, or runs with new seeds.</summary>
    public bool HasChart => checksByDate.Length > 1 || HasPool;

    /// <summary>A heading that states which dates' runs are pooled, and which change excludes earlier runs.</summary>
    public string Heading => Dates switch
    {
        [] when CommonChange is null => $"{Name}: no new seeds with the current scenario and simulator",
        [] => $"{Name}: no new seeds since the {CommonChange} changed",
        var dates => $"{Name}: new seeds of {Words.Count(dates.Count, "night")} pooled ("
            + (dates.Count == 1 ? "" : Invariant($"{dates[0]:yyyy-MM-dd} to ")) + Invariant($"{dates[^1]:yyyy-MM-dd})")
            + (CommonChange is null ? "" : $"; the {CommonChange} changed, which started a new pool"),
    };

    /// <summary>Instructions for completing any unfinished runs of the pooled checks.</summary>
    public IEnumerable<string> Notes
    {
        get
        {
            (DateOnly Night, ulong Seed)[] runs = [.. pools.SelectMany(pool => pool.Unfinished)];
            if (runs.Length == 0) yield break;
            (DateOnly date, ulong last) = runs.Max();
            int others = runs.DistinctBy(run => run.Night).Count() - 1;
            yield return $"{Name}: {Words.Count(runs.Length, "run")} with new seeds did not finish. The pool's upper "
                + "limits count unfinished runs as failures. To finish them, repeat the check with "
                + Invariant($"--night {date:yyyy-MM-dd} --new-seeds {NewSeeds.CountFor(last)}")
                + (others == 0 ? "" : $", and then for {Words.Count(others, "earlier night")}");
        }
    }

    /// <summary>What changed before the pools of all sets began; null if nothing did, or if they differ in that.
    /// </summary>
    private string? CommonChange =>
        pools.Select(pool => pool.Change).Distinct().ToArray() is [var shared] ? shared : null;

    /// <summary>A rate as a line under the <see cref="Heading"/>, which may cover dates that this rate lacks.</summary>
    public string Line(PooledRate rate) => $"set {rate.Set}: {rate.Text}"
        + (rate.Dates.Count < Dates.Count ? Invariant($"; from {rate.Dates.Count} of these nights") : "");

    /// <summary>A chart for each metric that is primary or has an expectation.</summary>
    public IEnumerable<MetricHistory> Charts()
    {
        (PastCheck Check, PastSet?[] Sets)[] shown = [.. checksByDate.TakeLast(MaxChartedChecks)];
        return sets.SelectMany(HistoryEntry.TrackedMetrics).Distinct()
            .SelectMany(_ => Enumerable.Range(0, sets.Length).Chunk(MaxSetsPerChart), Chart)
            .Where(chart => chart.Nights.Any(point => point.Marks.Count > 0));

        MetricHistory Chart(MetricDefinition metric, int[] setIndexes)
        {
            string[] setNames = Array.ConvertAll(setIndexes, index => sets[index].Set.Name);
            string range = setNames.Length > 1 ? $"{setNames[0]} to {setNames[^1]}" : setNames[0];
            return MetricHistory.Of(sets.Length <= MaxSetsPerChart ? Name : $"{Name}, {range}", metric, setNames,
                [.. shown.Select((entry, i) => new HistoryPoint(entry.Check.Date, i == 0 ? null : ChangeBefore(i),
                    [.. setIndexes.SelectMany((index, series) => ChartMarks(metric, series, entry.Sets[index]))]))]);
        }

        string? ChangeBefore(int point) => PastChecks.NameWhatChanged(
            !InputsOn(point).SequenceEqual(InputsOn(point - 1)),
            shown[point].Check.Stored.Simulator != shown[point - 1].Check.Stored.Simulator);

        IEnumerable<string?> InputsOn(int point) => shown[point].Sets.Select(set => set?.Stored.RunInputs);
    }

    /// <summary>
    /// A parameter set's rates of adverse events over the pooled checks. A run that forked or violated an invariant
    /// counts as unknown for events that it did not have.
    /// </summary>
    /// <param name="withSameExpectations">The part of the pool that had the current expectations.</param>
    private static IEnumerable<PooledRate> RatesOf(PlannedRun set, SetPool wholePool, SetPool withSameExpectations)
    {
        bool hasExpectations = PoolKeys.ExpectationsFor(set).Any();
        return
            from kind in RunEvent.All
            let pool = kind == RunEvent.MissedExpectation ? withSameExpectations : wholePool
            let runsWithoutEvent = pool.Runs.Where(run => !run.Has(kind)).ToArray()
            let forkedOrViolated = runsWithoutEvent.Count(ForkedOrViolated)
            let unjudged = runsWithoutEvent.Count(run =>
                kind == RunEvent.OffSchedule && run.IsScheduleUnjudged && !ForkedOrViolated(run))
            let rate = new PooledRate(
                set.Set.Name, kind, pool.Runs.Count - runsWithoutEvent.Length,
                pool.Runs.Count - forkedOrViolated - unjudged)
            {
                Unfinished = pool.Unfinished.Count,
                ForkedOrViolated = forkedOrViolated,
                Unjudged = unjudged,
                Dates = pool.Dates,
                Change = pool.Change,
            }
            where rate.Runs > 0 && (rate.Count > 0 || IsShownAtZero(kind))
            select rate;

        bool IsShownAtZero(RunEvent kind) => kind == RunEvent.Halt
            || (kind == RunEvent.MissedExpectation && hasExpectations)
            || (kind == RunEvent.Divergence && set.Spec.Upgrade is not null);

        static bool ForkedOrViolated(HistoryEntry.Run run) => run.Has(RunEvent.Violation) || run.Has(RunEvent.Fork);
    }

    /// <summary>A set's marks on one date: the result of the file's seeds, and that of the date's new seeds.</summary>
    /// <param name="place">The set's index within its chart.</param>
    private IEnumerable<HistoryMark> ChartMarks(MetricDefinition metric, int place, PastSet? set)
    {
        if (set is null) yield break;
        if (Find(set.Stored.Values) is { } value) yield return HistoryMark.Of(metric, place, value, [], "");
        IReadOnlyList<HistoryEntry.Run> newSeeds = pastChecks.RunsOnItsDate(set);
        CensoredValue[] runs = [.. newSeeds.Select(run => Find(run.Values)).OfType<CensoredValue>()];
        CensoredValue? summary = !RateMetrics.IsRate(metric.Name) ? HistoryEntry.MedianOrMean(metric, runs)
            : HistoryEntry.PooledRate(newSeeds.Select(run =>
                CountToken.Parse(run.Values.GetValueOrDefault(metric.Name + CountToken.Suffix, MetricToken.None))));
        if (runs.Length > 0 && summary is { } centre)
            yield return HistoryMark.Of(metric, place, centre, runs, NewSeedText.CountEvents(newSeeds));

        CensoredValue? Find(IReadOnlyDictionary<string, string> values) =>
            values.TryGetValue(metric.Name, out string? token) ? MetricToken.Parse(token) : null;
    }
}

/// <summary>How many of a set's pooled runs had an event.</summary>
/// <remarks>The sampling unit is the run, because node failures within a run are correlated.</remarks>
internal sealed record PooledRate(string Set, RunEvent Event, int Count, int Runs)
{
    /// <summary>Unfinished runs, not counted in <see cref="Runs"/>.</summary>
    public int Unfinished { get; init; }

    /// <summary>Runs whose outcome a fork or violation left unknown, not counted in <see cref="Runs"/>.</summary>
    public int ForkedOrViolated { get; init; }

    /// <summary>Runs whose epoch schedule could not be judged, not counted in <see cref="Runs"/>.</summary>
    public int Unjudged { get; init; }

    /// <summary>The dates that added runs to the pool, in order.</summary>
    public IReadOnlyList<DateOnly> Dates { get; init; } = [];

    /// <summary>What changed (scenario, simulator or both) before the pool began; null if nothing did.</summary>
    public string? Change { get; init; }

    public int Unknown => Unfinished + ForkedOrViolated + Unjudged;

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
            string counts = Invariant($"{Count} of {Words.Count(Runs, "run")} {Event.Verb}");
            if (Unfinished != 0) counts += Invariant($", {Unfinished} more did not finish");
            if (Unjudged != 0) counts += Invariant($", {Unjudged} more could not be judged");
            if (ForkedOrViolated != 0)
                counts += Invariant($", {ForkedOrViolated} more forked or violated an invariant");
            if (Count == 0) return $"{counts}: below {high} ({level})";
            if (Count == Runs) return $"{counts}: above {low} ({level})";
            return $"{counts}: {Percent(share.Value, Math.Round)} ({level} {low} to {high})";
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
