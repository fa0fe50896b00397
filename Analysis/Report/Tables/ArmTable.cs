using FlowSim.Analysis.Metrics;
using FlowSim.Analysis.Result;
using FlowSim.Analysis.Statistics;

namespace FlowSim.Analysis.Report;

/// <summary>Formats table cells for an upgrade study's arms: their downtime, and their paired differences from the
/// baseline.</summary>
internal static class ArmTable
{
    public static bool IsLowerBound(MetricEstimate? metricEstimate) =>
        metricEstimate?.Estimate?.Censoring is CensoringKind.AtLeast;

    /// <summary>A set's expected downtime, with its interval unless it is censored.</summary>
    public static RichText Downtime(ScenarioResult result, string set)
    {
        if (result.Find(WindowMetrics.Downtime.Name, set)?.Estimate is not { } mean) return "-";
        return MetricFormatter.FormatForUpgradeStudy(WindowMetrics.Downtime.Name, mean)
            .WithInterval(mean.Censoring is CensoringKind.None).Wide;
    }

    /// <summary>Formats a difference, as in <c>-32 pp (-43 to -19) better</c>; empty for the baseline.</summary>
    public static RichText Difference(Contrast? contrast) =>
        contrast?.Difference is null ? "" : DifferenceOf(contrast).Wide + VerdictSuffix(contrast);

    /// <summary>The paired difference, for instance <c>-32 pp</c>.</summary>
    public static string DifferenceText(Contrast? contrast) =>
        contrast?.Difference is null ? "" : DifferenceOf(contrast).Cell.Text;

    public static FormattedValue DifferenceOf(Contrast contrast)
    {
        IntervalEstimate difference = contrast.Difference!;
        Notation notation = MetricCatalogue.Named(contrast.Metric) switch
        {
            { IsWindowMetric: true, Unit: "share" } => Notation.Points,
            var metric when metric == WindowMetrics.Downtime => Notation.Downtime,
            _ => new MetricFormatter(contrast).DifferenceNotation,
        };
        return FormattedValue.Of(difference, notation)
            .WithInterval(difference is { Low: not null, High: not null }) with
        {
            IsDifference = true,
            HasSignedEnds = true,
            IsUnknown = difference.Censoring is CensoringKind.InPart && !contrast.IsSignificant,
        };
    }

    private static string VerdictSuffix(Contrast? contrast) =>
        contrast?.Verdict is VerdictKind.Better or VerdictKind.Worse or VerdictKind.Equivalent or VerdictKind.Incomplete
            ? $" {ContrastText.Word(contrast)}"
            : "";
}
