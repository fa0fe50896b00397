using FlowSim.Analysis.Comparison;
using FlowSim.Analysis.Result;

namespace FlowSim.Analysis.Report.Page;

/// <summary>A metric against a sweep's first factor, with a panel for each condition and <see cref="StudyArm.Panel"/>.
/// </summary>
/// <param name="arms">The points, in the order of the first factor.</param>
internal sealed class SweepCurves(ScenarioResult result, StudyArm[] arms)
{
    /// <summary>Of more panels under one condition, a chart has the first ones and that of the lowest cell.</summary>
    private const int MostPanels = 24;

    private readonly string[] series = [.. arms.Select(arm => arm.Series).Distinct()];

    /// <summary>A chart for each of some metrics; none without a sweep.</summary>
    public static Curves[] Of(ScenarioResult result, JudgedStudy? judged, IEnumerable<string> metrics)
    {
        StudyArm[] arms = result.Arms is [] ? SweepLabels.Arms(result)
            : [.. result.Arms.Where(arm => arm.Factors.Count > 0 && result.Sets.Any(set => set == arm.Set))
                .Select(AxisFirst)];
        if (arms.Length < (result.Arms is [] ? 2 : 1)) return [];
        SweepCurves sweep = new(result, [.. arms.OrderBy(arm => arm.Factors[0].Value ?? double.PositiveInfinity)]);
        return [.. metrics.Select(metric => new MetricMarks(result, judged, metric))
            .Where((metric, i) => i == 0 || metric.IsMeasured).DistinctBy(metric => metric.Axis)
            .Select(sweep.Of)];

        StudyArm AxisFirst(StudyArm arm)
        {
            if (result.Curve is not { } curve) return arm;
            FactorLevel[] all = [.. result.LevelsOf(arm.Set).OrderBy(level => level.Factor != curve.Axis)];
            return arm with { Factors = [all[0].Shown, .. all.Skip(1).Select(one => SweepLabels.Across(result, one))] };
        }
    }

    private Curves Of(MetricMarks metric)
    {
        string factor = MetricFormatter.InLowerCase(arms[0].Factors[0].Label);
        string called = MetricFormatter.Capitalized(metric.Called);
        var panels = arms.GroupBy(arm => arm.Panel).ToArray();
        var drawn = panels.Intersect(panels.OrderBy(panel => !panel.Any(arm => arm.Set == result.Lowest?.Cell.Set))
            .Take(result.Arms is [] ? MostPanels : panels.Length)).ToArray();
        string part = drawn.Length < panels.Length
            ? FormattableString.Invariant($"; {drawn.Length} of {panels.Length} panels")
            : "";
        IEnumerable<Facet> facets = from condition in metric.Conditions
                                    from panel in drawn
                                    select FacetOf(metric, [.. panel], condition);
        return new Curves(called, $"{called} by {factor} ({metric.Summary}{part})", factor,
            [.. series.Select(SeriesOf)], [.. facets])
        {
            Levels = [.. arms.Select(arm => arm.Factors[0])],
            IsZeroByConstruction = metric.IsAlwaysZero,
        };
    }

    /// <summary>Outside an upgrade study, each point of a line is a set with a marker of its own.</summary>
    private Series SeriesOf(string name, int line)
    {
        string first = arms.First(arm => arm.Series == name).Set;
        if (!IsInFlowGo(name)) name = (name + ArmLabels.NotInFlowGo).Trim();
        return result.Arms.Count > 0 ? Series.OfLine(result, first, name) : Series.OfOther(result, name, line);
    }

    private bool IsInFlowGo(string line) => arms.Any(arm => arm.IsInFlowGo && arm.Series == line);

    private Facet FacetOf(MetricMarks metric, StudyArm[] panel, string condition)
    {
        (StudyArm Arm, ChartRow Row)[] points =
            [.. panel.Select(arm => (arm, metric.RowOf(Array.IndexOf(series, arm.Series), arm.Set, condition)))];
        Facet facet = metric.FacetOf(condition, points.GroupBy(one => one.Arm.Factors[0].Text)
            .Select(level => new ChartRow(level.Key, "", [.. level.SelectMany(one => one.Row.Marks)])));
        string[] names = [facet.Title, SweepLabels.Named(panel[0].Factors.Skip(1))];
        return facet with
        {
            Title = string.Join(", ", names.Where(name => name.Length > 0)),
            Notes = [.. points.SelectMany(one => Remarks(one.Arm, one.Row), (one, text) => (one.Arm, Text: text))
                .GroupBy(one => one.Text, one => one.Arm)
                .Select(same => $"{same.Key}: {string.Join("; ", NamesOf(same, panel))}")],
        };
    }

    /// <summary>What a mark, or its absence, cannot show.</summary>
    private IEnumerable<string> Remarks(StudyArm arm, ChartRow row)
    {
        if (row.Marks is []) yield return ChartRow.Joined(row.Caption, row.Problems);
        if (row.Text is DivergenceRows.Zero) yield return $"0 {DivergenceRows.ByConstruction}";
        if (!arm.IsInFlowGo && IsInFlowGo(arm.Series)) yield return "not in flow-go";
    }

    /// <summary>Names some points. A whole line has just its name.</summary>
    private static IEnumerable<string> NamesOf(IEnumerable<StudyArm> some, StudyArm[] panel)
    {
        foreach (var line in some.GroupBy(arm => arm.Series, arm => arm.Factors[0].Text))
        {
            bool isWhole = line.Key.Length > 0 && line.Count() == panel.Count(arm => arm.Series == line.Key);
            yield return isWhole ? line.Key : $"{line.Key} at {string.Join(", ", line)}".TrimStart();
        }
    }
}
