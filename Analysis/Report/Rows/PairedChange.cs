using FlowSim.Analysis.Metrics;
using FlowSim.Analysis.Result;
using FlowSim.Analysis.Statistics;

namespace FlowSim.Analysis.Report;

/// <summary>Formats a set's paired change from the baseline.</summary>
internal static class PairedChange
{
    public const string Definition =
        "Paired change: the median of the differences per seed, not the difference of the medians.";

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
        if (change.IsWindowMetric) return FormatOverWindow(change);
        return new MetricFormatter(change).Format(change.Difference!, isSigned: true) with
        {
            IsMeanPerRun = false,
            HasSignedEnds = true,
        };
    }

    private static FormattedValue FormatOverWindow(Contrast contrast)
    {
        IntervalEstimate difference = contrast.Difference!;
        Notation notation = MetricCatalogue.Named(contrast.Metric) switch
        {
            { Unit: "share" } => Notation.Points,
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
}
