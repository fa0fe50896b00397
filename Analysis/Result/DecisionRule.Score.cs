using FlowSim.Analysis.Comparison;
using FlowSim.Analysis.Statistics;

namespace FlowSim.Analysis.Result;

/// <content>The score that sorts the sets by their point estimates.</content>
internal sealed partial class DecisionRule
{
    /// <summary>A set's point estimates in equivalence margins, summed over the primary metrics and conditions; lower
    /// is better. It leaves out metrics of disturbances that differ between the sets.</summary>
    private double Score(string set) => conditions.Sum(variant => variant.Judged.RankingMetrics
        .Where(metric => !metric.Others.Any(other => other.IsCostOfChange))
        .Where(metric => !metric.Against.Any(others => others.Any(other => other.IsDiluted)))
        .Sum(metric => Score(variant, metric, set)));

    /// <summary>One term of that score. A set that lacks a metric, or that it does not rank, ties with the worst of the
    /// others. A slower network with a lower latency ties with the faster one.</summary>
    private static double Score(VariantComparison variant, ComparedMetric metric, string set)
    {
        if (RankedEstimate(set) is not { } estimate)
        {
            return variant.Judged.Study.Sets.Where(other => RankedEstimate(other) is not null)
                .Select(other => Score(variant, metric, other)).DefaultIfEmpty().Max();
        }

        if (metric is not { Margin: > 0 and { } margin, Criterion.IsHigherGood: { } isHigherGood }) return 0;
        bool isUnbounded = estimate is { PossibleMeans: null, Censoring: not CensoringKind.None };
        if (isUnbounded && HasHaltedRun(variant, set)) return double.PositiveInfinity;
        double value = metric.Criterion.ComparedValue(estimate.PossibleMeans?.Most ?? estimate.Value).Value;
        value = FasterSetsWithHigherLatency(variant, metric, set).Select(other => RankedEstimate(other)?.Value ?? value)
            .Append(value).Max();
        return (isHigherGood ? -value : value) / margin;

        Estimate? RankedEstimate(string name) =>
            variant.Judged.IsUnranked(name, metric) ? null : variant.Judged.FigureOf(metric, name)?.Estimate;
    }

    private static IEnumerable<string> FasterSetsWithHigherLatency(VariantComparison variant, ComparedMetric metric,
        string set)
    {
        if (variant.Judged.Criteria.ChoicesBySet is null) return [];
        int index = variant.Judged.IndexOf(set);
        return variant.Judged.Study.Sets.Where((_, other) => metric.IsLowerBySlowness(index, other));
    }

    private int CountLeadsBySlowness(string set) =>
        conditions.Sum(variant =>
            variant.Judged.RankingMetrics.Sum(metric => FasterSetsWithHigherLatency(variant, metric, set).Count()));
}
