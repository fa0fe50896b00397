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
    public const double SizeFactor = 1.25;

    /// <summary>The length of mainnet's epochs.</summary>
    private const double WeekSeconds = 7 * 24 * 3600;

    public static IEnumerable<Occurrence> CollectionOutages(ScenarioResult result) =>
        from sample in result.Samples
        let stalls = sample.Runs.SelectMany(RunStalls.CollectionOutages).ToArray()
        where stalls.Length > 0
        let isOpen = stalls.Any(stall => stall.IsOpen)
        let occurrence = HaltFindings.OfStalls(sample, stalls, isOpen ? "to-the-end" : "resumed", isOpen)
        let starts = stalls.GroupBy(stall => stall.Run.Key).Select(run => run.Min(stall => stall.Start?.TotalSeconds))
        select occurrence with
        {
            Evidence = occurrence.Evidence with
            {
                Metric = CollectionWatch.Longest.Name,
                FirstSeconds = starts.Min(),
                LastSeconds = starts.Max(),
            },
            Detail = Say($"for {occurrence.Size}") + (isOpen ? ", and still at the end" : ""),
        };

    public static RichText CollectionStalled(Occurrence[] occurrences) =>
        Say($"collection stalled for {FormattedValue.Largest(occurrences.Select(occurrence => occurrence.Size!))}")
        + (occurrences.All(occurrence => occurrence.IsOpen)
            ? " (still at the end of a run)" : "");

    /// <summary>Says how far the epoch was off: by the error when the runs ended, or else at the epoch's end, or else
    /// by the drift rate.</summary>
    public static RichText RanOffSchedule(Occurrence[] occurrences)
    {
        string side = ProblemLabels.Causes(occurrences, occurrence => occurrence.Evidence.Cause!);
        if (occurrences.All(occurrence => occurrence.Size is not null))
            return $"the epoch ran {FormattedValue.Largest(occurrences.Select(occurrence => occurrence.Size!))} {side}";
        if (FindEpochError(occurrences) is { } error) return $"the epoch ended {error.Plainly} {side}";
        if (occurrences.Any(occurrence => occurrence.Evidence.Value is null || occurrence.Size is not null))
            return "the epoch ran off schedule";
        return $"the epoch was on course to end {ProblemLabels.LargestShare(occurrences)} {side}";
    }

    /// <summary>A remark on the worst run's drift if the pooled drift would hide it; otherwise null.</summary>
    public static Sequel? WorstDrift(Occurrence[] occurrences)
    {
        if (FindEpochError(occurrences) is not null) return null;
        double worst = occurrences[0].Runs.Select(run => Math.Abs(run.Health?.Drift ?? 0)).DefaultIfEmpty().Max();
        return occurrences[0] is { Size: null, Evidence.Value: { } mean } && worst > SizeFactor * Math.Abs(mean)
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
    public static IEnumerable<Occurrence> OffSchedule(ScenarioResult result) =>
        from found in SymptomFindings.In(result, SymptomKind.OffSchedule)
        let drift = ScheduleDrift.Compute(found.Sample.Runs)
        // Without a drift rate, the occurrence gives the error at the end of the runs.
        where drift is not null || !found.Symptom.IsConsequence
        let mean = drift ?? found.Symptom.Worst.Size!.Value.Value
        let side = mean < 0 ? "early" : "late"
        let size = drift is not null ? null : FormattedValue.Largest(found.Symptom.Each
            .Select(run => FormattedValue.Duration(Math.Abs(run.ErrorSeconds ?? 0))))
        let reason = found.Symptom.Runs.All(run => run.Health is { HasWrongClocks: true })
            ? "as wrong clocks misled cruise control" : "and has not recovered"
        let isKnown = drift is null || KeyMetricText.IsTypical(mean, found.Sample.Runs)
        let occurrence = SymptomFindings.Detect(found.Sample, found.Symptom)
        select occurrence with
        {
            Evidence = occurrence.Evidence with
            {
                Cause = side,
                Metric = drift is null ? null : ScheduleDrift.Drift.Name,
                Value = isKnown ? mean : null,
            },
            Size = size,
            Detail = (size, isKnown) switch
            {
                ({ } error, _) => Say($"the run ends {error} {side}, {reason}"),
                (_, false) => $"epochs may end {side}; longer runs would tell",
                _ => Say($"at this rate, epochs end {MetricFormatter.Percent(Math.Abs(mean))} {side}: "
                    + $"{FormattedValue.Duration(Math.Abs(mean) * WeekSeconds)} in a week"),
            },
        };
}
