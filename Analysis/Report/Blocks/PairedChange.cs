using FlowSim.Analysis.Metrics;
using FlowSim.Analysis.Result;
using FlowSim.Analysis.Statistics;

namespace FlowSim.Analysis.Report;

/// <summary>The one definition of a set's change from another, and the verdict that stands beside it.</summary>
internal static class PairedChange
{
    public const string Likely = "likely", Small = "small";

    public const string Definition =
        "Paired change: the median of the differences per seed, not the difference of the medians.";

    /// <summary>A reader who divides two medians notices a gap of this share of the baseline.</summary>
    private const double NoticeableGap = 0.05;

    /// <summary>A change of more times the baseline says nothing in percent.</summary>
    private const int MostTimes = 10;

    /// <summary>In percent of the baseline. A share changes by points, and a baseline that is censored or near 0 in
    /// its own unit.</summary>
    public static Figure Relative(Contrast change)
    {
        Figure absolute = Absolute(change).WithInterval(false);
        if (change.Unit is "share" || change.Compared.Reference is not { Censoring: Bound.None } baseline)
            return absolute;
        if (baseline.Value <= change.Margin || Math.Abs(absolute.Value) >= MostTimes * baseline.Value) return absolute;
        return absolute.Times(1 / baseline.Value, Notation.Share);
    }

    /// <summary>In the metric's unit, with its interval.</summary>
    public static Figure Absolute(Contrast change)
    {
        if (change.IsOfWindow) return ArmTable.FigureOf(change);
        return new MetricFormatter(change).Of(change.Difference!, isSigned: true) with { IsMeanPerRun = false };
    }

    /// <summary>Whether the change would look like an error beside the two values.</summary>
    public static bool DiffersFromMedians(Contrast change) =>
        change is { Difference: { Statistic: Statistic.Median } paired, Compared: ({ } own, { Value: > 0 } baseline) }
        && Math.Abs(own.Value - baseline.Value - paired.Value) > NoticeableGap * baseline.Value;

    /// <param name="isDeciding">A higher block rate is no gain unless the scenario asks for one.</param>
    public static string Verdict(Contrast change, bool isDeciding = true)
    {
        if (!isDeciding && change.Metric == BlockRate.Rate.Name) change = change.Undirected;
        if (change is { CannotDiffer: true, Verdict: Claim.Undecided, Higher: 0, Lower: 0 }) return "identical";
        if (change.IsLikely) return $"{Likely} {Direction(change)}";
        return change.IsSmall ? Small : ContrastText.Word(change);
    }

    private static string Direction(Contrast change) => change switch
    {
        { HidesHarm: false, MedianGain: > 0 } => "better",
        { HidesHarm: false, MedianGain: < 0 } => "worse",
        { Difference.Value: > 0 } => "higher",
        _ => "lower",
    };
}
