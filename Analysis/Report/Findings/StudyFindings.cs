using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Metrics;
using FlowSim.Analysis.Result;
using FlowSim.Analysis.Statistics;
using static FlowSim.Analysis.Report.Strings;
using static System.FormattableString;

namespace FlowSim.Analysis.Report;

/// <summary>Detects the findings that weaken a study's conclusion, and are not about what happened in its runs: broken
/// limits, caveats of the plan, overridden conditions, small samples, and gaps in stored runs.</summary>
internal static class StudyFindings
{
    /// <summary>The fewest seeds with a random outage that count as sufficient evidence.</summary>
    private const int MinOutages = 5;

    /// <summary>Warns of each limit that an endorsed set breaks in some runs, under its worst condition. For a
    /// scenario's only set, also warns of limits that it may break. The report's conclusion may omit such a limit,
    /// because the median meets it or the scenario asks about something else.</summary>
    public static IEnumerable<Occurrence> DetectBrokenLimits(ScenarioResult result) => result.Limits.Count == 0 ? [] :
        SetsToWarnAbout(result).SelectMany(set => LimitText.LimitsOf(result, set))
            .Where(limit => limit.Runs > 0 || result.Sets.Count == 1)
            .OrderByDescending(limit => limit.State)
            .ThenByDescending(limit => (double)limit.Runs / Math.Max(1, limit.OfRuns))
            .DistinctBy(limit => (limit.Set, limit.Limit))
            .Select(limit => OccurrenceOfLimit(result, limit));

    /// <summary>The runs that break a limit, in all sets and under all conditions.</summary>
    public static IEnumerable<Occurrence> AllBreaches(ScenarioResult result) =>
        result.Limits.Where(limit => limit.Runs > 0).Select(limit => OccurrenceOfLimit(result, limit));

    /// <summary>The whole sentence, if only one set and condition breaks a limit.</summary>
    public static IEnumerable<string> SentenceIfOnlyBreach(FindingGroup finding) =>
        finding.Occurrences.DistinctBy(occurrence => occurrence.Scope).Count() == 1 ? [finding.Text] : [];

    private static Occurrence OccurrenceOfLimit(ScenarioResult result, LimitResult limit)
    {
        FindingScope scope = new(limit.Set, limit.Condition == result.Conditions[0] ? null : limit.Condition);
        FindingEvidence counts = limit.Runs > 0 ? new(limit.Runs, limit.OfRuns) : new();
        double? worst = limit.Worst ?? limit.Estimate?.Value;
        return new(scope, counts with { Metric = limit.Metric, Value = worst, Cause = NameOf(limit.State) })
        {
            // Only the worst run is selected, as an example.
            AffectsRun = limit.Runs > 0 && worst is not null ? run => run[limit.Metric] == worst : null,
            Label = $"The limit {limit.TextInPercent} was "
                + (limit.Estimate?.CensoredRuns > 0 ? "broken or its value censored" : "broken"),
            Detail = DescribeBreach(result, limit),
        };
    }

    public static IEnumerable<Occurrence> LowHeadroom(ScenarioResult result) =>
        from set in result.Tune?.Chosen ?? []
        where set.LowHeadroom is not null
        let headroom = set.LowHeadroom!
        select new Occurrence(new FindingScope(set.Set), new FindingEvidence { Value = headroom.Seconds })
        {
            Detail = Invariant($"{set.Set} leaves {1000 * headroom.Seconds:0.#} ms between the longest view and the ")
                + Invariant($"timeout. Broadcast and validation need about {1000 * headroom.AdvisedSeconds:0} ms, so ")
                + "expect more local timeouts.",
        };

    public static IEnumerable<Occurrence> LeaderOnlyFinality(ScenarioResult result) =>
        result.SetsWithLeaderOnlyFinality.Select(set => new Occurrence(new FindingScope(set), new FindingEvidence())
        {
            Detail = $"Finality latency overstates the gain of {set}: without broadcast-qc, only the next leader "
                + $"finalizes early. The metric {FinalityTimes.P50.Name} covers all consensus nodes.",
        });

    public static IEnumerable<Occurrence> IgnoredFlags(ScenarioResult result) =>
        result.IgnoredFlags.Select(sentence => ForWholeStudy(new FindingEvidence(), sentence));

    public static IEnumerable<Occurrence> Caveats(ScenarioResult result) => result.Caveats.Select(caveat =>
        new Occurrence(new FindingScope(Condition: caveat.Condition), new FindingEvidence { Cause = caveat.Cause })
        {
            Detail = caveat.Condition is null ? caveat.Sentence : $"Under '{caveat.Condition}': {caveat.Sentence}",
        });

    public static IEnumerable<Occurrence> FewOutages(ScenarioResult result) =>
        result is { SeedsWithOutage: < MinOutages and { } seeds, Runs: > 0 } && seeds < result.Seeds
            ? [ForWholeStudy(new FindingEvidence(seeds, result.Seeds),
                Invariant($"A random node outage occurred with {seeds} of {Count(result.Seeds, "seed")}, which is too ")
                + "few to show its impact; add seeds, or make 'outages' more frequent.")]
            : [];

    public static IEnumerable<Occurrence> MissingRuns(ScenarioResult result) => result.Runs < result.PlannedRuns
        ? [ForWholeStudy(new FindingEvidence(result.PlannedRuns - result.Runs, result.PlannedRuns),
            Invariant($"{result.Runs} of {result.PlannedRuns} planned runs have a result."))]
        : [];

    /// <summary>
    /// Detects stored runs without their scenario file. This is an error, as any time compression is then unknown, so
    /// even halt times may be compressed.
    /// </summary>
    public static IEnumerable<Occurrence> NoScenarioFile(ScenarioResult result) =>
        DetectGaps(result, gap => gap <= Measures.NotStored.TimeCompression);

    /// <summary>Detects the other data that stored runs lack. The enum lists the gaps of a missing scenario file first,
    /// up to <c>TimeCompression</c>.</summary>
    public static IEnumerable<Occurrence> NotStored(ScenarioResult result) =>
        DetectGaps(result, gap => gap > Measures.NotStored.TimeCompression);

    private static IEnumerable<Occurrence> DetectGaps(ScenarioResult result, Func<NotStored, bool> matches) =>
        (result.NotStored ?? []).Where(matches)
            .Select(gap => ForWholeStudy(new FindingEvidence { Cause = NameOf(gap) }, NotStoredText.Lines([gap])[0]));

    private static Occurrence ForWholeStudy(FindingEvidence evidence, string sentence) =>
        new(new FindingScope(), evidence) { Detail = sentence };

    /// <summary>
    /// The sets whose limits get warnings: those that the report's conclusion endorses, or else those not ruled out.
    /// </summary>
    private static IEnumerable<string> SetsToWarnAbout(ScenarioResult result) => result switch
    {
        { Tune: { } tune } => tune.Chosen.Select(proposedSet => proposedSet.Set).DefaultIfEmpty(tune.Today),
        { Sets.Count: 1 } => result.Sets,
        { Committees: { } sizes } =>
            sizes.Where(committee => committee.MeetsLimits is true).Select(committee => committee.Set),
        { Decision: { } decision } when RankingLeaders.Recommended(result, decision) is [_, ..] best =>
            best.Union(decision.Ranking.Where(set => set.IsEligible && result.HasDefaultMetric).Select(set => set.Set)),
        _ => result.Sets
            .Where(set => LimitText.LimitsOf(result, set).All(limit => limit.State is not LimitState.Broken)),
    };

    private static RichText DescribeBreach(ScenarioResult result, LimitResult limit)
    {
        string runs = Invariant($"{limit.Runs} of {Count(limit.OfRuns, "run")}");
        if (limit.State is not LimitState.Met)
        {
            string broken = limit.Estimate?.CensoredRuns > 0 ? "broken or censored" : "broken";
            return LimitText.Sentence(result, limit) + (limit.Runs > 0 ? $" It is {broken} in {runs}." : "");
        }

        EndlessWaits? endlessWaits = KeyMetricText.RunsOf(result, limit.Set, limit.Condition)
            .Select(run => Comparison.EndlessQuantiles.InRun(run, limit.Metric)).MaxBy(waits => waits?.Share);
        RichText worst = limit.WorstCensoring is CensoringKind.InPart ? "censored by a halt"
            : "worst: " + new MetricFormatter(limit.MetricInUnitOfLimit, [limit.Worst]).Text(
                new IntervalEstimate(limit.Worst!.Value, Statistic.Median, 1)
                { Censoring = limit.WorstCensoring, Never = endlessWaits });
        return $"{limit.Set} breaks {limit.TextInPercent} in {runs}"
            + $"{MetricFormatter.Under(limit.Condition, result)} ({worst}), "
            + $"although its {(MetricCatalogue.Named(limit.Metric).CountsFailures ? "mean" : "median")} meets it.";
    }

    public static IEnumerable<Occurrence> LargeOperators(ScenarioResult result) =>
        from operators in result.LargeOperators
        let set = result.Arms.FirstOrDefault(arm => arm.Set == operators.Set)?.Label ?? operators.Set
        select new Occurrence(new FindingScope(set, operators.Condition),
            new FindingEvidence(operators.Runs, operators.OfRuns)
            { Value = operators.Chance, Cause = operators.All[0].Name })
        {
            AffectsRun = run => run.Key == operators.Example,
            LargeOperators = operators,
        };

    public static RichText SayLargeOperators(FindingText text) =>
        OperatorText.Sentences([.. text.Occurrences.Select(occurrence => occurrence.LargeOperators!)]);

    public static IEnumerable<Occurrence> Overrides(ScenarioResult result) =>
        from cancelled in result.OverriddenConditions
        select new Occurrence(
            new FindingScope(cancelled.Set, cancelled.Variant), new FindingEvidence { Cause = cancelled.Keys });

    public static RichText SayOverrides(FindingText text) => OverrideText.Say(
        text.Occurrences.Select(occurrence =>
            new CancelledOverride(occurrence.Scope.Condition!, occurrence.Scope.Set!, occurrence.Evidence.Cause!)));
}
