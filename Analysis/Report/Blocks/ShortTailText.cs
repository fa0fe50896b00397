using FlowSim.Analysis.Comparison;
using FlowSim.Analysis.Result;

namespace FlowSim.Analysis.Report;

/// <summary>Finds and words the runs that are too short to estimate a high quantile, such as a p99.</summary>
internal static class ShortTailText
{
    /// <summary>The note under a block; null if its runs are long enough.</summary>
    /// <param name="suffixOf">The words that name a row, such as <c> with hcu</c>.</param>
    public static string? Note(ScenarioResult result, BlockRow[] rows, Func<BlockRow, string> suffixOf)
    {
        BlockRow[] tooShort = Array.FindAll(rows, row => row.Bar is not null && Find(result, row.Key!) is not null);
        if (tooShort is []) return null;
        string which = tooShort.Length == rows.Length ? "" : string.Join(',', tooShort.Select(suffixOf));
        return $"Likely too low{which}: the runs are too short for this quantile";
    }

    /// <summary>The note of a plot; null if all runs are long enough.</summary>
    /// <param name="keys">The quantiles that the plot draws; null for those of Results.</param>
    public static string? Caption(ScenarioResult result, IEnumerable<EstimateKey>? keys = null)
    {
        keys ??= KeysInResults(result);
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

    /// <summary>The quantiles for which the runs are too short, among the quantiles that Results shows or a bound
    /// judges.</summary>
    public static ShortTail[] FindAll(ScenarioResult result)
    {
        IEnumerable<EstimateKey> ofBounds = result.Bounds.Where(bound => bound.Cause is UnknownCause.ShortTail)
            .Select(bound => new EstimateKey(bound.Metric, bound.Set, bound.Condition));
        return [.. KeysInResults(result).Union(ofBounds).Select(key => Find(result, key)).OfType<ShortTail>()];
    }

    private static IEnumerable<EstimateKey> KeysInResults(ScenarioResult result)
    {
        if (result is not { Subject: AnswerSubject.Metrics or AnswerSubject.Impact, Estimates.Count: > 0 }) return [];
        string[] sets = new BlockSets(result).SetsForResults();
        return new BlockChoice(result).ChooseForResults()
            .SelectMany(_ => sets, (block, set) => new EstimateKey(block.Metric, set, block.Condition));
    }

    private static ShortTail? Find(ScenarioResult result, EstimateKey key) =>
        SamplePeriods.Of(result, key.Set, key.Condition)?.FindShortTail(key.Metric);
}
