using FlowSim.Analysis.Result;

namespace FlowSim.Analysis.Report;

/// <summary>The paired changes of one metric along the lines of an upgrade study's sweep. A line is the sets that
/// differ only in the level of the swept factor.</summary>
internal sealed class SweepTrend(ScenarioResult result, string metric)
{
    private readonly CurveLine[] lines = CurveLine.ListAll(result);

    private readonly Contrast[] contrasts =
        [.. result.RankingContrasts.Concat(result.DivergedRuns.Listed).Where(contrast => contrast.Metric == metric)];

    /// <summary>The largest change from a line's first level to its last; null if none has paired runs.</summary>
    public Contrast? Steepest => lines.Select(ClearestChange).OfType<Contrast>()
        .Where(contrast => contrast.Difference is not null).MaxBy(contrast => (SizeOf(contrast), !contrast.IsEqual));

    /// <summary>Whether a study is reported as a trend. It is compared set by set instead if its levels are not
    /// numbers, are unpaired, or only partly need a change to flow-go.</summary>
    public static bool IsReportedAsTrend(ScenarioResult result)
    {
        if (result.Curve is not null) return true;
        SweepTrend trend = new(result, ReportedMetrics.MainMetric(result));
        return trend.Steepest is not null && trend.lines.All(line =>
            line.Points.Any(point => point.Level.Text.Any(char.IsAsciiDigit))
            && line.Points.DistinctBy(point => result.IsInFlowGo(point.Set)).Count() == 1);
    }

    /// <summary>The sets that the answer makes look good: those that it compares or calls the same, or the better end
    /// of a significant trend.</summary>
    public static string[] Recommended(ScenarioResult result)
    {
        SweepTrend trend = new(result, ReportedMetrics.MainMetric(result));
        if (trend.FindLargerGapBetweenSets() is { } gap) return [gap.Set, gap.Reference];
        if (trend.Steepest is not { Difference.Value: not 0 } trendChange)
            return [.. trend.lines.SelectMany(line => new[] { line.Points[0].Set, line.Points[^1].Set })];
        if (!trendChange.IsSignificant || trendChange.FavoursSlower) return [trendChange.Set, trendChange.Reference];
        return [trendChange.MeanGain > 0 ? trendChange.Set : trendChange.Reference];
    }

    /// <summary>A line's change from its first level to its last, under each condition.</summary>
    public IEnumerable<Contrast> ChangesAlong(CurveLine line) => contrasts
        .Where(contrast => (contrast.Set, contrast.Reference) == (line.Points[^1].Set, line.Points[0].Set))
        // A sum over the conditions has only one change.
        .Take(MetricFormatter.IsWeightedOverConditions(result, metric) ? 1 : int.MaxValue);

    /// <summary>The largest difference between sets at one level, if it exceeds an insignificant trend.</summary>
    public Contrast? FindLargerGapBetweenSets()
    {
        if (Steepest is not { IsSignificant: false } trend) return null;
        return contrasts.Where(gap => gap.Condition == trend.Condition && SizeOf(gap) > SizeOf(trend))
            .Where(IsAtOneLevel).MaxBy(gap => (gap.IsSignificant, SizeOf(gap)));
    }

    private static double SizeOf(Contrast change) => Math.Abs(change.Difference?.Value ?? 0);

    private bool IsAtOneLevel(Contrast gap)
    {
        (StudyArm arm, StudyArm rival) = (ArmLabels.ArmOf(result, gap.Set), ArmLabels.ArmOf(result, gap.Reference));
        return arm.Strategy == rival.Strategy && arm.Factors.SequenceEqual(rival.Factors);
    }

    private Contrast? ClearestChange(CurveLine line) =>
        ChangesAlong(line).MaxBy(contrast => (contrast.IsSignificant, SizeOf(contrast), !contrast.IsEqual));
}
