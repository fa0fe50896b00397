using FlowSim.Analysis.Comparison;
using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Metrics;

namespace FlowSim.Analysis.Result;

/// <summary>Detects each stage that cannot keep up, and any growing latency (a trend) that no such stage explains.
/// </summary>
internal static class OverloadDetector
{
    public static IEnumerable<Finding> Detect(ScenarioResult result)
    {
        List<Finding> trends = [.. ProblemDetector.Detect(result, ProblemKind.Overload)
            .Select(found => found with { IsTrendOnly = true })];
        foreach (var (sample, symptom) in SymptomDetector.SamplesWith(result, SymptomKind.Overload))
        {
            foreach (var stage in symptom.Runs
                .SelectMany(run => run.Health!.Overloads, (run, overload) => (run, overload))
                .GroupBy(pair => pair.overload.Stage).OrderBy(stage => stage.Key))
            {
                Finding found = OfStage(sample, [.. stage]);
                Finding? trend = trends.Find(candidate =>
                    result.ScopeInSamples(candidate.Scope) == sample.Scope && Explains(found, candidate));
                if (trend is not null) trends.Remove(trend);
                yield return trend is null ? found : WithTrend(found, trend);
            }
        }

        foreach (Finding trend in trends) yield return trend;
    }

    /// <summary>Whether an overloaded stage explains a trend: one in its own load, or one that names no
    /// stage.</summary>
    private static bool Explains(Finding overload, Finding trend) =>
        overload.Evidence.Metric is { } load && (trend.Evidence.Metric is null || trend.Evidence.Metric == load);

    private static Finding OfStage(ScopedRuns sample, (Measurement Run, Overload Overload)[] byRun)
    {
        Overload median =
            byRun.Select(pair => pair.Overload).OrderBy(overload => overload.LoadFactor).ElementAt(byRun.Length / 2);
        FindingEvidence evidence = new()
        {
            Metric = median.Stage is LoadedStage.Gossip ? null : Overloads.MetricOf(median.Stage).Name,
            Value = median.LoadFactor,
        };
        AffectedRun[] runs = [.. byRun.Select(pair => AffectedRun.Of(pair.Run).BlockedBy(pair.Overload.Obstacle))];
        return FindingRuns.Of(sample, runs, evidence) with
        {
            Overload = median,
            IsLesserStage = byRun.All(pair => pair.Overload != pair.Run.Health!.Overloads[0]),
        };
    }

    /// <summary>Merges a stage's overload with the trend that it explains. The scope, metric and value are the trend's,
    /// so that they agree with its problem in result.json.</summary>
    private static Finding WithTrend(Finding found, Finding trend) => found with
    {
        Scope = trend.Scope,
        Evidence = found.Evidence with { Metric = trend.Evidence.Metric, Value = trend.Evidence.Value },
        IsLowerBound = trend.Evidence.Metric is not null,
    };
}
