using FlowSim.Analysis.Comparison;
using FlowSim.Analysis.Metrics;
using FlowSim.Analysis.Statistics;

namespace FlowSim.Analysis.Result;

/// <summary>The cell of a sweep with the lowest estimate of the first primary metric, or the highest if that is better.
/// </summary>
/// <param name="Ties">The number of other cells with the same estimate.</param>
/// <param name="Own">The cell with the values that the scenario has outside its sweep; null if no cell has them, or
/// that cell has no estimate.</param>
/// <param name="Change">The paired difference of <paramref name="Cell"/> from <paramref name="Own"/>; null if it was
/// not tested.</param>
internal sealed record LowestCell(MetricEstimate Cell, bool IsHighest, int Ties, MetricEstimate? Own, Contrast? Change)
{
    /// <summary>With fewer cells, naming the best would only repeat the verdict.</summary>
    public const int MinCells = 3;

    /// <summary>Finds the best cell under the first condition with estimates; null if the cells are few, all have one
    /// value, or all are censored.</summary>
    public static LowestCell? Of(ScenarioResult result, StudyComparison comparison, Lazy<string?>? ownCell)
    {
        string[] swept = [.. result.Sets.Where(set => result.LevelsOf(set).Any())];
        if (swept.Length < MinCells) return null;
        string metric = SweepCurve.MetricsOf(result)[0];
        MetricEstimate[] measuredCells = result.Conditions.Select(MeasuredUnder)
            .FirstOrDefault(estimates => estimates.Length > 0, []);
        bool isHighest = MetricCatalogue.Named(metric).Criterion.IsHigherGood is true;
        var uncensoredByValue = measuredCells.Where(estimate => estimate.Compared!.Censoring is CensoringKind.None)
            .GroupBy(estimate => estimate.Compared!.Value);
        MetricEstimate[] bestCells =
            uncensoredByValue.MinBy(equal => isHighest ? -equal.Key : equal.Key)?.ToArray() ?? [];
        if (bestCells is [] || bestCells.Length == measuredCells.Length) return null;

        MetricEstimate? ownEstimate = measuredCells.FirstOrDefault(estimate => estimate.Set == ownCell?.Value);
        MetricEstimate cell = bestCells.FirstOrDefault(estimate => estimate == ownEstimate, bestCells[0]);
        Contrast? change = ownEstimate is null ? null : Contrast
            .Between(comparison.Variants, cell.Set, ownEstimate.Set, study => study.RankingMetrics)
            .FirstOrDefault(contrast => (contrast.Metric, contrast.Condition) == (metric, cell.Condition));
        return new LowestCell(cell, isHighest, bestCells.Length - 1, ownEstimate, change);

        MetricEstimate[] MeasuredUnder(
            string condition) => [.. swept.Where(set => !result.OverridesCondition(set, condition))
            .Select(set => result.Find(metric, set, condition)).OfType<MetricEstimate>()
            .Where(estimate => estimate.Compared is not null)];
    }
}
