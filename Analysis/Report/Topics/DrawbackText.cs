using FlowSim.Analysis.Metrics;
using FlowSim.Analysis.Result;

namespace FlowSim.Analysis.Report;

/// <summary>The drawbacks of a result as sentences.</summary>
internal static class DrawbackText
{
    /// <summary>A sentence for each drawback. Sets with the same one share it.</summary>
    public static IEnumerable<RichText> Lines(ScenarioResult result, IReadOnlyList<Drawback> drawbacks) =>
        from same in drawbacks.Where(IsReported).GroupBy(drawback => Line(result, drawback, sets: ""))
        let sets = same.Select(drawback => drawback.Contrast.Set).Distinct()
        select Line(result, same.First(), Strings.Capped(sets, "and"));

    /// <summary>Whether to report a drawback. For a metric of the upgrade's observation window, the CI of the
    /// difference must lie above 0. More halts and more incorrect seals are reported whatever their CI.</summary>
    public static bool IsReported(Drawback drawback) => drawback.Contrast is not { IsWindowMetric: true } contrast
        || contrast.Difference!.Low > 0 || contrast.Metric == WindowMetrics.Halted.Name
        || contrast.Metric == WindowMetrics.IncorrectSeal.Name;

    /// <summary>The work that a higher block rate adds.</summary>
    public static RichText DescribeMoreBlocks(Contrast rate) =>
        $"{MetricFormatter.Percent(rate.Difference!.Value / rate.ReferenceValue!.Value)} more blocks to execute";

    private static RichText Line(ScenarioResult result, Drawback drawback, string sets)
    {
        Contrast contrast = drawback.Contrast;
        MetricFormatter format = new(result.LabelledMetric(contrast.Metric), []);
        string start =
            $"{(drawback.Kind is DrawbackKind.LargeChange ? "Side effect" : "Drawback")} of {sets}: ";
        string where = MetricFormatter.Under(contrast, result);
        if (drawback.Kind is DrawbackKind.MoreBlocks)
            return $"{start}{DescribeMoreBlocks(contrast)}, verify and store than with {contrast.Reference}{where}.";
        if (drawback.Kind is DrawbackKind.RareHarm)
        {
            double mean = contrast.MeanDifference!.Value;
            RichText size = new MetricFormatter(contrast.Metric, [], mean).FormatDifferenceSize(mean);
            string direction = mean > 0 ? "higher" : "lower";
            string caveat = contrast.IsMedianAgainstMean ? "" : " (not significant)";
            return $"{start}rare runs make {format.DisplayName} {size} {direction} on average "
                + $"than with {contrast.Reference}{where}{caveat}.";
        }

        string verdict = "";
        if (drawback.Kind is DrawbackKind.NotSignificant)
        {
            verdict = $"; {ContrastText.Word(contrast)}";
            if (NoVerdictText.Hint(contrast) is { } hint) verdict += $": {hint}";
        }

        return $"{start}{format.Subject} {ContrastText.Values(contrast)} with {contrast.Reference}{where} "
            + $"({ContrastText.DescribeDifference(contrast)}{verdict}).";
    }
}
