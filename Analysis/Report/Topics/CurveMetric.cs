using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Metrics;
using FlowSim.Analysis.Result;
using FlowSim.Analysis.Statistics;

namespace FlowSim.Analysis.Report;

/// <summary>Chooses the conditions and lines with which the Answer of a sweep tells one metric.</summary>
/// <param name="isFirst">Whether the Answer tells no other metric before it.</param>
internal sealed class CurveMetric(ScenarioResult result, CurveLine[] lines, string metric, bool isFirst)
{
    private readonly ResultCells cells = new(result);

    private readonly string shown = result.Arms is [] ? metric : ExposureValues.ForDisplay(result, metric);

    /// <summary>Null where the levels are not compared with each other.</summary>
    private readonly SweepTrend? trend = result is { Curve: null, Arms.Count: > 0 } ? new(result, metric) : null;

    /// <inheritdoc cref="CurveValues.NamesAxis"/>
    public bool NamesAxis { get; init; } = true;

    private CurveValues[] Curves => field ??=
    [
        .. from condition in Conditions()
           let told = Array.FindAll(lines, line => IsReported(line, condition))
           where told.Length > 0
           select new CurveValues(result, told, shown, condition)
           {
               Verdict = line => Verdict(line, condition),
               NamesAxis = NamesAxis && condition == Measuring[0],
           },
    ];

    /// <summary>The code of the finding whose runs it counts on every line; null for none.</summary>
    public string? CountedProblem
    {
        get
        {
            if (Curves is [] || result.OverriddenConditions.Count > 0 || !Curves.All(curve => curve.HasEveryLine))
                return null;
            return Counted == CountedRate.DivergedRuns ? "divergence" : Counted?.Code;
        }
    }

    private CountedRate? Counted => result.Divergence is null ? null : CountedRate.Of(metric);

    private string[] Measuring => field ??=
        [.. result.Conditions.Where(condition => result.Sets.Any(set => Measures(set, condition)))];

    public IEnumerable<RichText> Sentences()
    {
        if (Curves.Length > 0) return Curves.Select(curve => curve.Text());
        if (Measuring.Length > 0 && Counted is { } rate)
            return [MetricFormatter.Capitalized(rate.Event) + " in no run within the observed period."];
        if (result.Decides is []) return [RichText.Say($"No run measured {result.Labelled(shown).DisplayName}.")];
        return [MetricFormatter.Capitalized(DecisionText.NotMeasured(result, shown)) + "."];
    }

    /// <summary>An undisturbed sample stands in for every period, but says nothing about a disturbance.</summary>
    private bool Measures(string set, string condition)
    {
        if (cells.Format(shown, set, condition) is null) return false;
        return PeriodMetrics.Find(metric)?.Period is not Period.During
            || SamplePeriods.Of(result, set, condition) is { HasDuring: true };
    }

    /// <summary>Harms are counted under every condition. Other values are of the first that measures them, and of the
    /// one with the clearest trend.</summary>
    private IEnumerable<string> Conditions()
    {
        if (Counted is not null) return Measuring;
        string? clearest = trend?.Steepest?.Condition;
        return Measuring.Where((text, i) => i == 0 || text == clearest);
    }

    /// <summary>Zeros are told only under the first condition, and for a halt or the like only if it is the question.
    /// </summary>
    private bool IsReported(CurveLine line, string condition)
    {
        if (line.Points.Any(point => result.IsCancelled(point.Set, condition))) return false;
        if (condition == Measuring[0] && (isFirst || Counted?.Code is null)) return true;
        return line.Points.Any(point =>
            cells.Format(shown, point.Set,
                condition)?.Value is not (null or { Value: 0, Censoring: CensoringKind.None }));
    }

    private string Verdict(CurveLine line, string condition)
    {
        // The verdict on the diverged runs covers the other measures of divergence.
        if (!isFirst && RankingLeaders.IsDivergenceLead(metric)) return "";
        // The test compares the first written level with the last, which a reader takes for the curve's ends.
        if (new[] { line.Points[0], line.Points[^1] }.Except([line.Ascending[0], line.Ascending[^1]]).Any()) return "";
        return trend?.Along(line).FirstOrDefault(contrast => contrast.Condition == condition) switch
        {
            null or { IsEqual: true } or { CannotDiffer: true } => "",
            { IsSignificant: true } => ", a significant change",
            { Difference: null or { Value: 0 } } => "",
            _ => " (change not significant)",
        };
    }
}
