using FlowSim.Analysis.Result;
using FlowSim.Analysis.Statistics;
using static FlowSim.Analysis.Text.RichText;

namespace FlowSim.Analysis.Report;

/// <summary>Words the harms of a network that keeps finalizing and sealing blocks: collection stalls, the epoch runs
/// off schedule, or the block rate surges.</summary>
internal static class HarmFindings
{
    /// <summary>Two sizes count as different if their ratio exceeds this.</summary>
    public const double DistinctSizeRatio = 1.25;

    /// <summary>The length of mainnet's epochs.</summary>
    private const double WeekSeconds = 7 * 24 * 3600;

    public static Occurrence DescribeCollectionOutage(Finding found)
    {
        Occurrence outage = HaltFindings.DescribeOutage(found);
        string ending = found.OutlastsRuns ? ", and still at the end" : "";
        return outage with { Detail = Say($"for {outage.Size}{ending}") };
    }

    public static RichText CollectionStallClause(Occurrence[] occurrences) =>
        Say($"collection stalled for {FormattedValue.Largest(occurrences.Select(occurrence => occurrence.Size!))}")
        + (occurrences.All(occurrence => occurrence.OutlastsRuns)
            ? " (still at the end of a run)" : "");

    public static Occurrence DescribeSurge(Finding found) =>
        new(found) { Size = FormattedValue.Largest(found.Runs.Select(run => SampleValues.Multiple(run.Size!.Value))) };

    public static RichText SurgeClause(IReadOnlyList<Occurrence> occurrences) => "the block rate surged to "
        + FormattedValue.Largest(occurrences.Select(occurrence => occurrence.Size!)).WordsWithoutIdleUpTo
        + " its target";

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
        double worst = occurrences[0].Runs.Select(run => Math.Abs(run.Schedule!.Drift)).DefaultIfEmpty().Max();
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
            [.. occurrences.SelectMany(occurrence => occurrence.Runs).Select(run => run.Schedule!.EpochErrorSeconds)];
        return errors is [] || errors.Contains(null) ? null
            : FormattedValue.Longest(errors.Select(error => error!.Value.Magnitude));
    }

    /// <summary>Without a drift rate, the size is the error at the end of the runs.</summary>
    public static Occurrence DescribeOffSchedule(Finding found)
    {
        string earlyOrLate = found.Evidence.Cause!;
        if (found.Evidence.Metric is null)
        {
            var error = FormattedValue.Largest(
                found.Runs.Select(run => FormattedValue.Duration(Math.Abs(run.Schedule!.ErrorSeconds ?? 0))));
            string reason = found.Runs.All(run => run.Schedule!.HasWrongClocks)
                ? "with wrong clocks on consensus nodes" : "and has not recovered";
            return new(found) { Size = error, Detail = Say($"the run ends {error} {earlyOrLate}, {reason}") };
        }

        return new(found)
        {
            Detail = found.Evidence.Value is not { } drift ? $"epochs may end {earlyOrLate}; longer runs would tell"
                : Say($"at this rate, epochs end {MetricFormatter.Percent(Math.Abs(drift))} {earlyOrLate}: "
                    + $"{FormattedValue.Duration(Math.Abs(drift) * WeekSeconds)} in a week"),
        };
    }
}
