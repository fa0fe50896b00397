using FlowSim.Analysis.Comparison;
using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Metrics;
using FlowSim.Analysis.Result;
using FlowSim.Analysis.Statistics;
using static FlowSim.Analysis.Text.Strings;
using static System.FormattableString;

namespace FlowSim.Analysis.Report;

/// <summary>Words the findings that weaken a study's conclusion, and are not about what happened in its runs: broken
/// limits, caveats of the plan, overridden conditions, small samples, and gaps in stored runs.</summary>
internal static class StudyFindings
{
    public static IEnumerable<Occurrence> DetectBrokenLimits(ScenarioResult result) =>
        StudyDetector.FindBrokenLimits(result).Select(limit => OccurrenceOfLimit(result, limit));

    /// <summary>The runs that break a limit, in all sets and under all conditions.</summary>
    public static IEnumerable<Occurrence> AllBreaches(ScenarioResult result) =>
        result.JudgedBounds.Breaches.Where(limit => limit.RareBreach is not null)
            .Select(limit => OccurrenceOfLimit(result, limit));

    /// <summary>The whole sentence, if only one set and condition breaks a limit.</summary>
    public static IEnumerable<string> SentenceIfOnlyBreach(FindingGroup finding) =>
        finding.Occurrences.DistinctBy(occurrence => occurrence.Scope).Count() == 1 ? [finding.Text] : [];

    private static Occurrence OccurrenceOfLimit(ScenarioResult result, BoundResult limit) =>
        new(StudyDetector.OfLimit(result, limit))
        {
            Label = $"The limit {limit.Bound} was "
                + (limit.UnmetEstimate?.CensoredRuns > 0 ? "broken or its value censored" : "broken"),
            Detail = DescribeBreach(result, limit),
        };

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

    public static Occurrence DescribeFewOutages(Finding found) => new(found)
    {
        Detail = Invariant($"A random node outage occurred with {found.Evidence.Runs} of ")
            + $"{Count(found.Evidence.OfRuns!.Value, "seed")}, which is too few to show its impact; add seeds, or make "
            + "'outages' more frequent.",
    };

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

    private static RichText DescribeBreach(ScenarioResult result, BoundResult limit)
    {
        if (limit.RareBreach is not { } rare) return LimitText.Sentence(result, limit);
        string runs = Invariant($"{rare.Runs} of {Count(rare.Total, "run")}");
        if (limit.Verdict is not BoundVerdict.Met)
        {
            string broken = limit.UnmetEstimate?.CensoredRuns > 0 ? "broken or censored" : "broken";
            return LimitText.Sentence(result, limit) + Invariant($" It is {broken} in {runs}.");
        }

        EndlessWaits? endlessWaits = StudyDetector.FindEndlessWaits(result, limit);
        RichText worst = rare.Worst.Censoring is CensoringKind.InPart ? "censored by a halt"
            : "worst: " + new MetricFormatter(limit.Source.Quantity, [rare.Worst.Value]).Text(
                new IntervalEstimate(rare.Worst.Value, Statistic.Median, 1)
                { Censoring = rare.Worst.Censoring, Never = endlessWaits });
        return $"{limit.Set} breaks {limit.Bound} in {runs}"
            + $"{MetricFormatter.Under(limit.Condition, result)} ({worst}), "
            + $"although its {(MetricCatalogue.Named(limit.Metric).CountsFailures ? "mean" : "median")} meets it.";
    }

    public static IEnumerable<Occurrence> LargeOperators(ScenarioResult result) =>
        from operators in result.LargeOperators
        select new Occurrence(StudyDetector.OfOperators(result, operators)) { LargeOperators = operators };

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
