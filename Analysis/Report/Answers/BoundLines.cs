using FlowSim.Analysis.Result;

namespace FlowSim.Analysis.Report;

/// <summary>The Bounds of an answer: a row for each verdict of each expectation or limit.</summary>
internal static class BoundLines
{
    /// <param name="result">The result, with the labels of its arms.</param>
    public static IEnumerable<LabelledLine> List(ScenarioResult result) =>
        result.Bounds.GroupBy(bound => (bound.Key, bound.Entry)).SelectMany(bound => Verdicts(result, bound));

    private static IEnumerable<LabelledLine> Verdicts(ScenarioResult result, IEnumerable<BoundResult> bound) =>
        from alike in bound.GroupBy(boundResult => boundResult.Set).Select(Worst)
            .GroupBy(boundResult => (boundResult.Verdict, boundResult.Cause))
            .OrderByDescending(same => same.Key.Verdict)
        select new LabelledLine(Strings.NameOf(alike.Key.Verdict), Line(result, [.. alike]));

    private static BoundResult Worst(IEnumerable<BoundResult> bounds) => bounds.MaxBy(bound =>
        (bound.Verdict, bound.Value is { } value ? bound.Check.Bound.Limit.Excess(value) : double.PositiveInfinity))!;

    /// <summary>Several sets share a row, which has the value of the worst.</summary>
    private static string Line(ScenarioResult result, BoundResult[] alike)
    {
        BoundResult worst = Worst(alike);
        string evidence = BoundText.Evidence(worst), under = MetricFormatter.Under(worst.Condition, result);
        string name = BoundText.Name(worst) + Sets(result, alike);
        bool areSame = alike.All(bound => (BoundText.Evidence(bound), bound.Condition) == (evidence, worst.Condition));
        int conditions =
            result.Bounds.Count(bound => (bound.Key, bound.Entry, bound.Set) == (worst.Key, worst.Entry, worst.Set));
        if (!areSame) return $"{name}; at worst with {SweepLabels.InFull(result, worst.Set)}{under}: {evidence}";
        return $"{name}{(conditions > 1 ? "; at worst" : "")}{under}: {evidence}";
    }

    private static string Sets(ScenarioResult result, BoundResult[] alike)
    {
        // The result's sets omit one whose runs all violated an invariant.
        int sets = result.Sets.Union(result.Bounds.Select(bound => bound.Set)).Count();
        if (sets == 1) return "";
        if (alike.Length == sets) return " with every set";
        return $" with {OverrideText.Named(alike.Select(bound => SweepLabels.InFull(result, bound.Set)))}";
    }
}
