using FlowSim.Analysis.Comparison;
using FlowSim.Analysis.Metrics;
using FlowSim.Analysis.Result;
using FlowSim.Analysis.Statistics;
using static FlowSim.Analysis.Report.RichText;

namespace FlowSim.Analysis.Report;

/// <summary>Detects and words two harms of a network that keeps finalizing and sealing blocks: collection stalls, or
/// the epoch runs off schedule.</summary>
internal static class HarmFindings
{
    /// <summary>Two sizes count as different if their ratio exceeds this.</summary>
    public const double DistinctSizeRatio = 1.25;

    /// <summary>The length of mainnet's epochs.</summary>
    private const double WeekSeconds = 7 * 24 * 3600;

    public static IEnumerable<Occurrence> DetectCollectionOutages(ScenarioResult result) =>
        from sample in result.Samples
        let stalls = sample.Runs.SelectMany(RunStalls.CollectionOutages).ToArray()
        where stalls.Length > 0
        let isOpen = stalls.Any(stall => stall.IsOpen)
        let occurrence = HaltFindings.OccurrenceOfStalls(sample, stalls, isOpen ? "to-the-end" : "resumed", isOpen)
        let starts = stalls.GroupBy(stall => stall.Run.Key).Select(run => run.Min(stall => stall.Start?.TotalSeconds))
        select occurrence with
        {
            Evidence = occurrence.Evidence with
            {
                Metric = CollectionWatch.LongestOutage.Name,
                FirstSeconds = starts.Min(),
                LastSeconds = starts.Max(),
            },
            Detail = Say($"for {occurrence.Size}") + (isOpen ? ", and still at the end" : ""),
        };

    public static RichText CollectionStallClause(Occurrence[] occurrences) =>
        Say($"collection stalled for {FormattedValue.Largest(occurrences.Select(occurrence => occurrence.Size!))}")
        + (occurrences.All(occurrence => occurrence.OutlastsRuns)
            ? " (still at the end of a run)" : "");

    /// <summary>Says how far the epoch was off: by the error when the runs ended, or else at the epoch's end, or else
    /// by the drift rate.</summary>
    public static RichText OffScheduleClause(Occurrence[] occurrences)
    {
        string earlyOrLate = ProblemLabels.JoinCauses(occurrences, occurrence => occurrence.Evidence.Cause!);
        if (occurrences.All(occurrence => occurrence.Size is not null))
            return $"the epoch ran "
                + $"{FormattedValue.Largest(occurrences.Select(occurrence => occurrence.Size!))} {earlyOrLate}";
        if (FindEpochError(occurrences) is { } error)
            return $"the epoch ended {error.WordsWithoutIdleUpTo} {earlyOrLate}";
        if (occurrences.Any(occurrence => occurrence.Evidence.Value is null || occurrence.Size is not null))
            return "the epoch ran off schedule";
        return $"the epoch was on course to end {ProblemLabels.LargestShare(occurrences)} {earlyOrLate}";
    }

    /// <summary>A remark on the worst run's drift if the pooled drift would hide it; otherwise null.</summary>
    public static Sequel? WorstDrift(Occurrence[] occurrences)
    {
        if (FindEpochError(occurrences) is not null) return null;
        double worst = occurrences[0].Runs.Select(run => Math.Abs(run.Health?.Drift ?? 0)).DefaultIfEmpty().Max();
        return occurrences[0] is { Size: null, Evidence.Value: { } driftShare }
            && worst > DistinctSizeRatio * Math.Abs(driftShare)
            ? Sequel.Aside($"by {MetricFormatter.Percent(worst)} in the worst run")
            : null;
    }

    /// <summary>The largest measured error of the epoch's end, which says more than a drift rate; null unless every
    /// drifting run has one.</summary>
    private static FormattedValue? FindEpochError(Occurrence[] occurrences)
    {
        CensoredValue?[] errors =
            [.. occurrences.SelectMany(occurrence => occurrence.Runs).Select(ScheduleSymptom.FindEpochError)];
        return errors is [] || errors.Contains(null) ? null
            : FormattedValue.Longest(errors.Select(error => error!.Value.Magnitude));
    }

    /// <summary>Finds the sets that cannot hold the target view time, or do not return to their schedule.</summary>
    /// <remarks>Near a set's limit only some runs drift, and short runs give no estimate.</remarks>
    public static IEnumerable<Occurrence> DetectOffSchedule(ScenarioResult result) =>
        from found in SymptomFindings.SamplesWith(result, SymptomKind.OffSchedule)
        let drift = ScheduleDrift.DriftOfSet(found.Sample.Runs)
        // Without a drift rate, the occurrence gives the error at the end of the runs.
        where drift is not null || !found.Symptom.IsConsequence
        let driftShare = drift ?? found.Symptom.Worst.Size!.Value.Value
        let earlyOrLate = driftShare < 0 ? "early" : "late"
        let errorAtEnd = drift is not null ? null : FormattedValue.Largest(found.Symptom.ByRun
            .Select(run => FormattedValue.Duration(Math.Abs(run.ErrorSeconds ?? 0))))
        let reason = found.Symptom.Runs.All(run => run.Health is { HasWrongClocks: true })
            ? "as wrong clocks misled cruise control" : "and has not recovered"
        let isDriftReliable = drift is null || KeyMetricText.IsTypical(driftShare, found.Sample.Runs)
        let occurrence = SymptomFindings.Detect(found.Sample, found.Symptom)
        select occurrence with
        {
            Evidence = occurrence.Evidence with
            {
                Cause = earlyOrLate,
                Metric = drift is null ? null : ScheduleDrift.Drift.Name,
                Value = isDriftReliable ? driftShare : null,
            },
            Size = errorAtEnd,
            Detail = (errorAtEnd, isDriftReliable) switch
            {
                ({ } error, _) => Say($"the run ends {error} {earlyOrLate}, {reason}"),
                (_, false) => $"epochs may end {earlyOrLate}; longer runs would tell",
                _ => Say($"at this rate, epochs end {MetricFormatter.Percent(Math.Abs(driftShare))} {earlyOrLate}: "
                    + $"{FormattedValue.Duration(Math.Abs(driftShare) * WeekSeconds)} in a week"),
            },
        };
}
