using FlowSim.Analysis.Comparison;
using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Statistics;
using static System.FormattableString;

namespace FlowSim.Analysis.Text;

/// <summary>
/// Formats failure counts: the mean per run (without a CI) and the share of affected runs (with one).
/// </summary>
internal static class CountText
{
    public const string Note = "counts of failures: the mean per run, without an interval, and the runs with a count "
        + "above 0, with the Clopper-Pearson 95% CI of their share";

    public const string NotDetected = "not detected by the end of the run";

    /// <summary>Formats a failure count: <c>mean 0.25; runs with any: 3 of 20 (95% CI 3 to 38%)</c>.</summary>
    public static string FormatLong(SetEstimate estimate, RunsWithAny affectedRuns, MetricDefinition metric) =>
        Invariant($"{Mean(estimate, metric)}; runs with any: {LowerBoundSign(affectedRuns)}{affectedRuns.Affected} ")
        + Invariant($"of {affectedRuns.Runs} ")
        + $"({Interval(affectedRuns.Share)})";

    /// <summary>Formats a failure count for a narrow column: <c>mean 0.25; 3/20 runs</c>.</summary>
    public static string FormatShort(SetEstimate estimate, RunsWithAny affectedRuns, MetricDefinition metric) =>
        Invariant($"{Mean(estimate, metric)}; ")
        + Invariant($"{LowerBoundSign(affectedRuns)}{affectedRuns.Affected}/{affectedRuns.Runs} runs");

    /// <summary>A suffix that says how the end of a run censored a failure count; usually empty.</summary>
    public static string Censoring(SetEstimate estimate, MetricDefinition metric)
    {
        string text =
            estimate.Estimate is { CensoredRuns: > 0 } mean ? Invariant($"; censored in {mean.CensoredRuns}") : "";
        return IsUndetected(estimate, metric) ? $"{text}; {NotDetected}{DescribeFollowUp(estimate.FollowUp)}" : text;
    }

    /// <summary>Table notes on failures that were still undetected when the run ended.</summary>
    public static IEnumerable<string> UndetectedNotes(IEnumerable<ComparedMetric> metrics) =>
        from metric in metrics
        from estimate in metric.Others.Select(other => other.Figure).Prepend(metric.Baseline)
        where IsUndetected(estimate, metric.Metric)
        select $"{metric.Metric.Name} in {estimate.Set}: {NotDetected}{DescribeFollowUp(estimate.FollowUp)}";

    /// <summary>Formats a difference in failure counts: <c>mean +0.25</c>.</summary>
    public static string Difference(Estimate difference, MetricDefinition metric) =>
        difference.Censoring == CensoringKind.InPart
            ? "unknown"
            : $"mean {difference.ToValueText(metric.Decimals, isDifference: true)}";

    /// <summary>
    /// Formats a share of node starts, as in <c>34 of 1430 (2.4%; 95% CI 1.6 to 3.3%)</c>; a dash for none.
    /// </summary>
    public static string FormatShareOfStarts(Estimate? share, int starts)
    {
        if (share is null) return "-";
        string interval = share.HasInterval ? $"; {Interval(share)}" : "";
        return Invariant($"{Successes(share, starts)} of {starts} ({Notation.FineRate.Text(share.Value)}{interval})");
    }

    /// <summary>The numerator of a share.</summary>
    public static int Successes(Estimate? share, int trials) => (int)Math.Round((share?.Value ?? 0) * trials);

    /// <summary>
    /// Says how long undetected divergences were observed: <c> (followed for 20 to 30 s)</c>; empty if unknown.
    /// </summary>
    public static string DescribeFollowUp(FollowUp? followUp)
    {
        if (followUp is not { } time) return "";
        return $" (followed for {Notation.Seconds.Range(time.ShortestSeconds, time.LongestSeconds)})";
    }

    private static bool IsUndetected(SetEstimate estimate, MetricDefinition metric) =>
        estimate.RunsWithFailure is { Affected: > 0 } && FollowUp.CountsUndetected(metric);

    private static string Mean(SetEstimate estimate, MetricDefinition metric) =>
        $"mean {estimate.Estimate!.ToValueText(metric.Decimals)}";

    private static string LowerBoundSign(RunsWithAny affectedRuns) => affectedRuns.Censored > 0 ? "≥ " : "";

    private static RichText? Interval(Estimate share) =>
        FormattedValue.Of(share, Notation.FineRate).Interval(UnitAt.Last);
}
