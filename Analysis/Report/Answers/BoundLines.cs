using FlowSim.Analysis.Result;

namespace FlowSim.Analysis.Report;

/// <summary>Builds the section Bounds of an answer. Each expectation or limit has a row for each verdict that some set
/// has, the worst verdict first.</summary>
internal static class BoundLines
{
    /// <param name="result">The result, with the labels of its arms.</param>
    public static IEnumerable<LabelledLine> List(ScenarioResult result) =>
        result.Bounds.GroupBy(bound => (bound.Key, bound.Entry)).SelectMany(bound => Verdicts(result, bound));

    private static IEnumerable<LabelledLine> Verdicts(ScenarioResult result, IEnumerable<BoundResult> checks) =>
        from worstOfSet in checks.GroupBy(check => check.Set).Select(Worst)
        group worstOfSet by (worstOfSet.Verdict, worstOfSet.Cause) into alike
        orderby alike.Key.Verdict descending
        select new LabelledLine(Strings.NameOf(alike.Key.Verdict), Line(result, [.. alike]));

    /// <summary>The check with the worst verdict and, among those, the value furthest beyond the bound.</summary>
    private static BoundResult Worst(IEnumerable<BoundResult> bounds) =>
        bounds.MaxBy(bound => (bound.Verdict, ExcessOf(bound)))!;

    private static double ExcessOf(BoundResult bound) =>
        bound.Value is { } value ? bound.Check.Bound.Limit.Excess(value) : double.PositiveInfinity;

    /// <summary>The text of a row: the bound, its sets, and the value of the worst of them.</summary>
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
