using FlowSim.Analysis.Result;

namespace FlowSim.Analysis.Report;

/// <summary>Words the evidence on bounds for the details. Each expectation or limit has a line
/// for each verdict that some set has, the worst verdict first.</summary>
internal static class BoundLines
{
    /// <param name="result">The result, with the labels of its arms.</param>
    public static IEnumerable<LabelledLine> List(ScenarioResult result) =>
        result.Bounds.GroupBy(bound => (bound.Key, bound.Entry)).SelectMany(bound => LinesOfBound(result, bound));

    private static IEnumerable<LabelledLine> LinesOfBound(ScenarioResult result, IEnumerable<BoundResult> checks) =>
        from worstOfSet in checks.GroupBy(check => check.Set).Select(Worst)
        group worstOfSet by (worstOfSet.Verdict, worstOfSet.Cause) into sameVerdict
        orderby sameVerdict.Key.Verdict descending
        select new LabelledLine(Strings.NameOf(sameVerdict.Key.Verdict), DescribeRow(result, [.. sameVerdict]));

    /// <summary>The check with the worst verdict and, among those, the value furthest beyond the bound.</summary>
    public static BoundResult Worst(IEnumerable<BoundResult> bounds) =>
        bounds.MaxBy(bound => (bound.Verdict, ExcessOf(bound)))!;

    private static double ExcessOf(BoundResult bound) =>
        bound.Value is { } value ? bound.Source.Limit.Excess(value) : double.PositiveInfinity;

    /// <summary>The text of a row: the bound, its sets, and the value of the worst of them.</summary>
    private static string DescribeRow(ScenarioResult result, BoundResult[] sameVerdict)
    {
        BoundResult worst = Worst(sameVerdict);
        string evidence = BoundText.Evidence(worst), under = MetricFormatter.Under(worst.Condition, result);
        string name = BoundText.Name(worst) + NameSets(result, sameVerdict);
        bool haveSameEvidence =
            sameVerdict.All(bound => (BoundText.Evidence(bound), bound.Condition) == (evidence, worst.Condition));
        int conditionCount =
            result.Bounds.Count(bound => (bound.Key, bound.Entry, bound.Set) == (worst.Key, worst.Entry, worst.Set));
        if (!haveSameEvidence)
            return $"{name}; at worst with {SweepLabels.InFull(result, worst.Set)}{under}: {evidence}";
        return $"{name}{(conditionCount > 1 ? "; at worst" : "")}{under}: {evidence}";
    }

    private static string NameSets(ScenarioResult result, BoundResult[] sameVerdict)
    {
        // The result's sets omit one whose runs all violated an invariant.
        int setCount = result.Sets.Union(result.Bounds.Select(bound => bound.Set)).Count();
        if (setCount == 1) return "";
        if (sameVerdict.Length == setCount) return " with every set";
        return " with "
            + $"{OverrideText.JoinAtMostFour(sameVerdict.Select(bound => SweepLabels.InFull(result, bound.Set)))}";
    }
}
