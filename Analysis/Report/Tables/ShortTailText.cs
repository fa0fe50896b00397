using FlowSim.Analysis.Comparison;
using FlowSim.Analysis.Result;

namespace FlowSim.Analysis.Report;

/// <summary>Identifies an estimate of a result.</summary>
/// <param name="Metric">With its period, if any.</param>
internal sealed record EstimateKey(string Metric, string Set, string Condition);

/// <summary>Finds and words the runs that are too short to estimate a high quantile, such as a p99.</summary>
internal static class ShortTailText
{
    /// <summary>The note of a plot; null if all runs are long enough.</summary>
    /// <param name="keys">The quantiles that the plot draws; null for those of the table.</param>
    public static string? Caption(ScenarioResult result, IEnumerable<EstimateKey>? keys = null)
    {
        keys ??= KeysOnScreen(result);
        string[] sets = [.. keys.Where(key => Find(result, key) is not null).Select(key => key.Set)];
        if (sets is []) return null;
        return $"The runs of {Strings.Capped(sets.Distinct(), "and")} are too short for a latency's high quantiles.";
    }

    /// <summary>The simulated length that all runs need for their quantiles; null if they are long enough, or some
    /// stalled.</summary>
    public static double? NeededSeconds(ScenarioResult result)
    {
        double?[] neededSeconds = [.. FindAll(result).Select(tail => tail.NeededSeconds)];
        return neededSeconds.Contains(null) ? null : neededSeconds.Max();
    }

    /// <summary>The quantiles for which the runs are too short, among the quantiles that the table shows or a bound
    /// judges.</summary>
    public static ShortTail[] FindAll(ScenarioResult result)
    {
        IEnumerable<EstimateKey> ofBounds = result.Bounds.Where(bound => bound.Cause is UnknownCause.ShortTail)
            .Select(bound => new EstimateKey(bound.Metric, bound.Set, bound.Condition));
        return [.. KeysOnScreen(result).Union(ofBounds).Select(key => Find(result, key)).OfType<ShortTail>()];
    }

    private static IEnumerable<EstimateKey> KeysOnScreen(ScenarioResult result)
    {
        if (result is not { Subject: AnswerSubject.Metrics or AnswerSubject.Impact, Estimates.Count: > 0 }) return [];
        MetricChoice choice = new(result);
        return from metric in choice.ListRelated()
               from condition in result.Conditions
               from set in result.Sets
               select new EstimateKey(choice.Under(metric, condition), set, condition);
    }

    private static ShortTail? Find(ScenarioResult result, EstimateKey key) =>
        SamplePeriods.Of(result, key.Set, key.Condition)?.FindShortTail(key.Metric);
}
