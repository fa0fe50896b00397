using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Metrics;
using FlowSim.Analysis.Result;
using Point = (string Set, FlowSim.Analysis.Result.FactorLevel Level);

namespace FlowSim.Analysis.Report;

/// <summary>Says where a metric begins and ends along each line of a sweep, as in <c>from 2 s at 1% to 5 s at
/// 10%</c>. A line is the sets that differ only in the swept level. The table has the values between.</summary>
internal sealed class CurveTrend(ScenarioResult result, CurveLine[] lines, string metric)
{
    private readonly ResultCells cells = new(result);
    private readonly string shownMetric = result.IsArmStudy ? ExposureValues.ForDisplay(result, metric) : metric;

    /// <summary>Null where the levels are not compared with each other.</summary>
    private readonly SweepTrend? trend = result is { Curve: null, Arms.Count: > 0 } ? new(result, metric) : null;

    /// <summary>Null for a share of runs with a harm, as the outcomes count those level by level.</summary>
    public RichText? Describe()
    {
        string[] conditions =
            [.. result.Conditions.Where(condition => result.Sets.Any(set => HasValue(set, condition)))];
        if (conditions is [])
        {
            return result.RankingMetricsAsWritten is []
                ? $"No run measured {result.LabelledMetric(shownMetric).DisplayName}."
                : MetricFormatter.Capitalized(DecisionText.ExplainNotMeasured(result, shownMetric)) + ".";
        }

        if (result.Divergence is { } rates && CountedRate.Of(metric) is { Rate: null } rate)
        {
            return rates.Arms.Any(arm => rate.CountIn(arm)?.Events > 0) ? null
                : MetricFormatter.Capitalized(rate.Event) + " in no run within the observed period.";
        }

        string condition = conditions.FirstOrDefault(name => name == trend?.Steepest?.Condition, conditions[0]);
        string title = MetricFormatter.Capitalized(BlockTitle.Format(result, shownMetric, condition))
            + $", by {LevelNames.NameFactor(lines[0].Points[0].Level)}";
        IGrouping<RichText, CurveLine>[] courses = [.. lines
            .Where(line => !line.Points.Any(point => result.OverridesCondition(point.Set, condition)))
            .GroupBy(line => DescribeCourse(line, condition) + DescribeChange(line, condition))];
        if (courses is [var only] && only.Count() == lines.Length) return $"{title}: {only.Key}.";
        return AnswerLines.List(title,
            courses.Select(same => RichText.Say($"{CurveLine.JoinNames(same)}: {same.Key}")));
    }

    /// <summary>A metric of the period "during" has no value in runs without a temporary disturbance.</summary>
    private bool HasValue(string set, string condition) => cells.Format(shownMetric, set, condition) is not null
        && (PeriodMetrics.Find(metric)?.Period is not Period.During
            || SamplePeriods.Of(result, set, condition) is { HasTemporaryDisturbance: true });

    /// <summary>The values at a line's ends, and any extreme between them.</summary>
    private RichText DescribeCourse(CurveLine line, string condition)
    {
        // An environment's levels are in order already, from the mildest.
        Point[] points = result.Curve is null ? line.Ascending : [.. line.Points];

        // A halt leaves a latency without a value, and has a line of its own.
        Point[] live = Array.FindAll(points, point => HasValue(point.Set, condition)
            && (result.IsArmStudy || result.OutcomesOf(ScopeOf(point)) is not { HasHalt: true }));
        if (live.Length > 1) points = live;
        (Point first, Point last) = (points[0], points[^1]);
        if (points is [_]) return At(first);
        if (points.DistinctBy(Words).Count() == 1)
            return $"{Words(first)} from {SweepLabels.Brief(first.Level)} to {SweepLabels.Brief(last.Level)}";
        (string Name, Point Point)[] ends = [("lowest", points.MinBy(Value)), ("highest", points.MaxBy(Value))];
        IEnumerable<RichText> extremes =
            from extreme in ends
            where !Words(extreme.Point).Equals(Words(first)) && !Words(extreme.Point).Equals(Words(last))
            select RichText.Say($" ({extreme.Name}: {At(extreme.Point)})");
        return $"from {At(first)} to {At(last)}{RichText.Concat(extremes)}";

        FindingScope ScopeOf(Point point) => new(point.Set, condition == result.Conditions[0] ? null : condition);
        RichText Words(Point point) => cells.Words(shownMetric, point.Set, condition);
        RichText At(Point point) => $"{Words(point)} at {SweepLabels.Brief(point.Level)}";
        double? Value(Point point) => cells.Format(shownMetric, point.Set, condition)?.Value?.Value
            ?? result.Find(shownMetric, point.Set, condition)?.Compared?.Value;
    }

    private string DescribeChange(CurveLine line, string condition)
    {
        // The test compares the first written level with the last. A reader would take that for the printed ends.
        if (new[] { line.Points[0], line.Points[^1] }.Except([line.Ascending[0], line.Ascending[^1]]).Any()) return "";
        return trend?.ChangesAlong(line).FirstOrDefault(contrast => contrast.Condition == condition) switch
        {
            null or { IsEqual: true } or { CannotDiffer: true } => "",
            { IsSignificant: true } => ", a significant change",
            { Difference: null or { Value: 0 } } => "",
            _ => " (change not significant)",
        };
    }
}
