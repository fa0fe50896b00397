using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Metrics;
using FlowSim.Analysis.Result;
using FlowSim.Analysis.Statistics;

namespace FlowSim.Analysis.Report;

/// <summary>Chooses the conditions and the lines of a sweep for which the Answer reports one metric. A line is the sets
/// that differ only in the swept level.</summary>
/// <param name="isFirst">Whether the Answer tells no other metric before it.</param>
internal sealed class CurveMetric(ScenarioResult result, CurveLine[] lines, string metric, bool isFirst)
{
    private readonly ResultCells cells = new(result);

    private readonly string shownMetric = result.IsArmStudy ? ExposureValues.ForDisplay(result, metric) : metric;

    /// <summary>Null where the levels are not compared with each other.</summary>
    private readonly SweepTrend? trend = result is { Curve: null, Arms.Count: > 0 } ? new(result, metric) : null;

    /// <summary>Whether to name the swept factor; false if an earlier sentence has.</summary>
    public bool NamesAxis { get; init; } = true;

    private CurveValues[] Curves => field ??=
    [
        .. from condition in SelectConditions()
           let reported = Array.FindAll(lines, line => IsReported(line, condition))
           where reported.Length > 0
           select new CurveValues(result, reported, shownMetric, condition)
           {
               Verdict = line => DescribeTrend(line, condition),
               NamesAxis = NamesAxis && condition == MeasuredConditions[0],
           },
    ];

    /// <summary>The code of the finding, such as <c>halt</c>, whose runs the sentences count in full; null for
    /// none.</summary>
    public string? CountedProblem
    {
        get
        {
            // The counts are incomplete if a line is left out, as it is where a set overrides the condition.
            if (Curves is [] || result.OverriddenConditions.Count > 0 || !Curves.All(curve => curve.HasEveryLine))
                return null;
            return Rate == CountedRate.DivergedRuns ? "divergence" : Rate?.Code;
        }
    }

    /// <summary>The metric as a count of runs or starts; null if it is none.</summary>
    private CountedRate? Rate => result.Divergence is null ? null : CountedRate.Of(metric);

    private string[] MeasuredConditions => field ??=
        [.. result.Conditions.Where(condition => result.Sets.Any(set => HasValue(set, condition)))];

    public IEnumerable<RichText> Sentences()
    {
        if (Curves.Length > 0) return Curves.Select(curve => curve.Text());
        if (MeasuredConditions.Length > 0 && Rate is { } rate)
            return [MetricFormatter.Capitalized(rate.Event) + " in no run within the observed period."];
        if (result.RankingMetricsAsWritten is [])
            return [RichText.Say($"No run measured {result.LabelledMetric(shownMetric).DisplayName}.")];
        return [MetricFormatter.Capitalized(DecisionText.ExplainNotMeasured(result, shownMetric)) + "."];
    }

    /// <summary>Whether a set has a value. A metric of the period "during" has no value in runs without a temporary
    /// disturbance.</summary>
    private bool HasValue(string set, string condition)
    {
        if (cells.Format(shownMetric, set, condition) is null) return false;
        return PeriodMetrics.Find(metric)?.Period is not Period.During
            || SamplePeriods.Of(result, set, condition) is { HasTemporaryDisturbance: true };
    }

    /// <summary>Counts are reported under every condition. Other values only under the first that measures them, and
    /// the one with the steepest trend.</summary>
    private IEnumerable<string> SelectConditions()
    {
        if (Rate is not null) return MeasuredConditions;
        string? steepestCondition = trend?.Steepest?.Condition;
        return MeasuredConditions.Where((condition, i) => i == 0 || condition == steepestCondition);
    }

    /// <summary>Whether a line is reported. One with only zeros is reported only under the first condition, and for a
    /// harm such as a halt only if that is the first metric.</summary>
    private bool IsReported(CurveLine line, string condition)
    {
        if (line.Points.Any(point => result.OverridesCondition(point.Set, condition))) return false;
        bool isHarm = Rate?.Code is not null;
        if (condition == MeasuredConditions[0] && (isFirst || !isHarm)) return true;
        return line.Points.Select(point => cells.Format(shownMetric, point.Set, condition)?.Value)
            .Any(value => value is not (null or { Value: 0, Censoring: CensoringKind.None }));
    }

    private string DescribeTrend(CurveLine line, string condition)
    {
        // The verdict on the diverged runs covers the other measures of divergence.
        if (!isFirst && RankingLeaders.IsDivergenceMetric(metric)) return "";
        // The test compares the first written level with the last. A reader would take that for the printed ends.
        bool testsOtherEnds =
            new[] { line.Points[0], line.Points[^1] }.Except([line.Ascending[0], line.Ascending[^1]]).Any();
        if (testsOtherEnds) return "";
        return trend?.ChangesAlong(line).FirstOrDefault(contrast => contrast.Condition == condition) switch
        {
            null or { IsEqual: true } or { CannotDiffer: true } => "",
            { IsSignificant: true } => ", a significant change",
            { Difference: null or { Value: 0 } } => "",
            _ => " (change not significant)",
        };
    }
}
