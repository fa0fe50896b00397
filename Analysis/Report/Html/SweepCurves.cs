using FlowSim.Analysis.Comparison;
using FlowSim.Analysis.Result;

namespace FlowSim.Analysis.Report.Html;

/// <summary>Charts a metric against a sweep's first factor. Each set or strategy is a line, and each condition and
/// combination of the other factors is a panel.</summary>
/// <param name="arms">The points, in the order of the first factor. A set of a plain sweep is made an arm too.</param>
internal sealed class SweepCurves(ScenarioResult result, StudyArm[] arms)
{
    /// <summary>With more panels than this under one condition, a chart keeps the first panels and the best cell's
    /// panel.</summary>
    private const int MaxPanels = 24;

    /// <summary>The names of the lines.</summary>
    private readonly string[] series = [.. arms.Select(arm => arm.Series).Distinct()];

    private readonly ILookup<(string, string), BoundResult> limitsBySetAndCondition = result.Bounds
        .Where(bound => bound.Key is BoundKey.Limits).ToLookup(bound => (bound.Set, bound.Condition));

    /// <summary>A chart for each of some metrics; none without a sweep.</summary>
    public static Curves[] Build(ScenarioResult result, StudyComparison? comparison, IEnumerable<string> metrics) =>
        FromSweep(result) is not { } sweep ? [] :
        [
            .. metrics.Select(metric => new MetricMarks(result, comparison, metric))
                .Where((metric, i) => i == 0 || metric.IsMeasured).DistinctBy(metric => metric.Axis)
                .Select(sweep.Build),
        ];

    /// <summary>A chart of a quantity that is not a metric, such as an outcome; null without a sweep.</summary>
    /// <param name="markOf">Gives a sample's value, with that value in words as its story; null if it is unknown.
    /// </param>
    public static Curves? Build(ScenarioResult result, string title, string axis, Func<ScopedRuns, Mark?> markOf)
    {
        return FromSweep(result)?.BuildChart(title, summary: "", result.Conditions, RowOf, (condition, rows) =>
            new Facet(result.Conditions is [_] ? "" : BugTable.Heading(result, condition), axis, [.. rows]));

        ChartRow RowOf(int series, string set, string condition)
        {
            if (result.OverridesCondition(set, condition)) return new ChartRow(set, ContrastText.NotTested, []);
            ScopedRuns? sample = result.SamplesOf(set)
                .FirstOrDefault(entry => (entry.Scope.Condition ?? result.Conditions[0]) == condition);
            if (sample is null || markOf(sample) is not { } mark) return new ChartRow(set, "unknown", []);
            return new ChartRow(set, mark.Story, [mark with
            {
                Series = series,
                Story = $"{Series.LabelOf(result, set)}{MetricFormatter.Under(condition, result)}: {mark.Story}.",
                Set = set,
                Scenario = condition == result.Conditions[0] ? null : $"{result.Scenario}@{condition}",
            }]);
        }
    }

    private static SweepCurves? FromSweep(ScenarioResult result)
    {
        StudyArm[] arms = !result.IsArmStudy ? SweepLabels.Arms(result)
            : [.. result.Arms.Where(arm => arm.Factors.Count > 0 && result.Sets.Any(set => set == arm.Set))
                .Select(WithAxisFactorFirst)];
        if (arms.Length < (result.IsArmStudy ? 1 : 2)) return null;
        return new(result, [.. arms.OrderBy(arm => arm.Factors[0].Value ?? double.PositiveInfinity)]);

        StudyArm WithAxisFactorFirst(StudyArm arm)
        {
            if (result.Curve is not { } curve) return arm;
            FactorLevel[] levels = [.. result.LevelsOf(arm.Set).OrderBy(level => level.Factor != curve.Axis)];
            return arm with
            {
                Factors =
                    [levels[0].ForDisplay, .. levels.Skip(1).Select(level => SweepLabels.ForAllSets(result, level))],
            };
        }
    }

    private Curves Build(MetricMarks metric) =>
        BuildChart(MetricFormatter.Capitalized(metric.Label), metric.Summary, metric.Conditions, metric.RowOf,
            metric.FacetOf) with
        { IsZeroByConstruction = metric.IsAlwaysZero };

    /// <summary>Assembles a chart from two functions, so that it serves both metrics and other quantities.</summary>
    /// <param name="rowOf">Gives a point's value, from its line's index, its set and the condition.</param>
    /// <param name="facetOf">Makes a panel, with its axis, of a condition's rows.</param>
    private Curves BuildChart(string name, string summary, IEnumerable<string> conditions,
        Func<int, string, string, ChartRow> rowOf, Func<string, IEnumerable<ChartRow>, Facet> facetOf)
    {
        string factor = MetricFormatter.InLowerCase(arms[0].Factors[0].Label);
        var panels = arms.GroupBy(arm => arm.Panel).ToArray();
        var bestFirst = panels.OrderByDescending(panel => panel.Any(arm => arm.Set == result.BestCell?.Cell.Set));
        var drawnPanels = panels.Intersect(bestFirst.Take(result.IsArmStudy ? panels.Length : MaxPanels)).ToArray();
        string omittedNote = drawnPanels.Length < panels.Length
            ? FormattableString.Invariant($"; {drawnPanels.Length} of {panels.Length} panels")
            : "";
        IEnumerable<Facet> facets = from condition in conditions
                                    from panel in drawnPanels
                                    select FacetOf([.. panel], condition, rowOf, facetOf);
        string title =
            summary is "" ? $"{name}, by {factor}{omittedNote}" : $"{name} by {factor} ({summary}{omittedNote})";
        return new Curves(name, title, factor, [.. series.Select(SeriesOf)], [.. facets])
        { Levels = [.. arms.Select(arm => arm.Factors[0])] };
    }

    private Series SeriesOf(string name, int line)
    {
        string first = arms.First(arm => arm.Series == name).Set;
        if (!IsInFlowGo(name)) name = (name + ArmLabels.NotInFlowGo).Trim();
        return Series.OfLine(result, first, name, series is [_] ? null : line);
    }

    private bool IsInFlowGo(string line) => arms.Any(arm => arm.IsInFlowGo && arm.Series == line);

    private Facet FacetOf(StudyArm[] panel, string condition,
        Func<int, string, string, ChartRow> rowOf, Func<string, IEnumerable<ChartRow>, Facet> facetOf)
    {
        (StudyArm Arm, ChartRow Row)[] points =
            [.. panel.Select(arm => (arm, rowOf(Array.IndexOf(series, arm.Series), arm.Set, condition)))];
        Facet facet = facetOf(condition, points.GroupBy(point => point.Arm.Factors[0].Text)
            .Select(level => new ChartRow(level.Key, "", [.. level.SelectMany(entry => entry.Row.Marks)])));
        string[] names = [facet.Title, SweepLabels.NameLevels(panel[0].Factors.Skip(1))];
        IEnumerable<string> notes =
            from point in points
            from remark in Remarks(point.Arm, point.Row).Concat(LimitVerdicts(point.Arm.Set, condition, facet))
            group point.Arm by remark into same
            select $"{same.Key}: {string.Join("; ", NamesOf(same, panel))}";
        return facet with { Title = string.Join(", ", names.Where(name => name.Length > 0)), Notes = [.. notes] };
    }

    /// <summary>The remarks on a point that its mark cannot show, such as why the point has no mark.</summary>
    private IEnumerable<string> Remarks(StudyArm arm, ChartRow row)
    {
        if (row.Marks is []) yield return ChartRow.JoinRemarks(row.Caption, row.Problems);
        if (row.IsZeroByConstruction) yield return $"0 {DivergenceRows.ByConstruction}";
        if (!arm.IsInFlowGo && IsInFlowGo(arm.Series)) yield return "not in flow-go";
    }

    /// <summary>The limits on other metrics that a point does not meet. Without them, it might look best.</summary>
    private IEnumerable<string> LimitVerdicts(string set, string condition, Facet facet) =>
        from bound in limitsBySetAndCondition[(set, condition)]
        where bound.Verdict is not BoundVerdict.Met && bound.Metric != facet.Metric
        group bound.Verdict by result.LabelledMetric(bound.Metric).DisplayName into verdicts
        let words = verdicts.Contains(BoundVerdict.Missed) ? BlockRows.LimitBroken : BlockRows.LimitOpen
        select $"{words} on {verdicts.Key}";

    /// <summary>Names some points. A whole line has just its name.</summary>
    private static IEnumerable<string> NamesOf(IEnumerable<StudyArm> arms, StudyArm[] panel)
    {
        foreach (var line in arms.GroupBy(arm => arm.Series, arm => arm.Factors[0].Text))
        {
            bool isWholeLine = line.Key.Length > 0 && line.Count() == panel.Count(arm => arm.Series == line.Key);
            yield return isWholeLine ? line.Key : $"{line.Key} at {string.Join(", ", line)}".TrimStart();
        }
    }
}
