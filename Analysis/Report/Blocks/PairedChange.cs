using FlowSim.Analysis.Result;
using FlowSim.Analysis.Statistics;

namespace FlowSim.Analysis.Report;

/// <summary>Formats a set's paired change from the baseline, and the equivalence margin that it must exceed.</summary>
internal static class PairedChange
{
    public const string Definition =
        "Paired change: the median of the differences per seed, not the difference of the medians.";

    /// <summary>A reader who divides two medians notices a gap of this share of the baseline.</summary>
    private const double NoticeableGapShare = 0.05;

    /// <summary>A change of this many times the baseline is not given in percent.</summary>
    private const int MaxMultipleOfBaseline = 10;

    /// <summary>Whether a change can be given in percent. It cannot for a share or a mean, or if the baseline is
    /// censored or near 0.</summary>
    public static bool CanShowInPercent(Contrast change) =>
        change is { Unit: not "share", Compared.Reference: { Censoring: CensoringKind.None } baseline }
        && change.RelativeDifference is not null && !(baseline.Value <= change.Margin)
        && Math.Abs(change.Difference!.Value) < MaxMultipleOfBaseline * baseline.Value;

    /// <summary>The change in percent of each seed's baseline, with its interval.</summary>
    public static FormattedValue FormatRelative(Contrast change) =>
        FormattedValue.Of(change.RelativeDifference!, Notation.Share) with
        {
            IsDifference = true,
            HasSignedEnds = true,
        };

    /// <summary>The change in the metric's unit, with its interval.</summary>
    public static FormattedValue FormatAbsolute(Contrast change)
    {
        if (change.IsWindowMetric) return ArmTable.DifferenceOf(change);
        return new MetricFormatter(change).Format(change.Difference!, isSigned: true) with
        {
            IsMeanPerRun = false,
            HasSignedEnds = true,
        };
    }

    /// <summary>Whether the paired change is so far from the difference of the two medians that it would look like an
    /// error beside them.</summary>
    public static bool DiffersFromMedians(Contrast change)
    {
        if (change.Difference is not { Statistic: Statistic.Median } paired) return false;
        if (change.Compared is not { Set: { } estimate, Reference: { Value: > 0 } baseline }) return false;
        return Math.Abs(estimate.Value - baseline.Value - paired.Value) > NoticeableGapShare * baseline.Value;
    }

    /// <summary>The equivalence margin of a block's changes, in their unit; empty for none. It is a range if the
    /// margins differ, as between the levels of a sweep.</summary>
    public static string FormatMargin(Contrast[] changes, bool isInPercent)
    {
        double[] margins = [.. changes
            .Select(contrast => contrast.Margin / (isInPercent ? contrast.Compared.Reference!.Value : 1))
            .OfType<double>()];
        if (margins is []) return "";
        Notation notation =
            isInPercent ? Notation.Share : new MetricFormatter(changes[0].Metric, [], margins.Min()).DifferenceNotation;
        return notation.Range(margins.Min(), margins.Max()).Text;
    }
}
