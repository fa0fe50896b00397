using FlowSim.Analysis.Comparison;
using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Metrics;
using FlowSim.Analysis.Result;

namespace FlowSim.Analysis.Report;

/// <summary>Detects and words the finding <c>overload</c>: each stage that cannot keep up, and any growing latency (a
/// trend) that no such stage explains.</summary>
internal static class OverloadFindings
{
    public static IEnumerable<Occurrence> Detect(ScenarioResult result)
    {
        List<Occurrence> trends =
            [.. ProblemFindings.DetectOverloads(result).Select(occurrence => occurrence with { IsTrendOnly = true })];
        foreach ((ScopedRuns sample, SharedSymptom symptom) in SymptomFindings
            .SamplesWith(result, SymptomKind.Overload))
        {
            foreach (var stage in symptom.Runs
                .SelectMany(run => run.Health!.Overloads, (run, overload) => (run.Key, overload))
                .GroupBy(pair => pair.overload.Stage).OrderBy(stage => stage.Key))
            {
                Occurrence found = OccurrenceOfStage(sample, stage.ToDictionary());
                Occurrence? trend = trends.Find(candidate =>
                    result.ScopeInSamples(candidate.Scope) == sample.Scope && Explains(found, candidate));
                if (trend is not null) trends.Remove(trend);
                yield return trend is null ? found : WithTrend(found, trend);
            }
        }

        foreach (Occurrence trend in trends) yield return trend;
    }

    /// <summary>Whether an overloaded stage explains a trend: one in its own load, or one that names no
    /// stage.</summary>
    private static bool Explains(Occurrence overload, Occurrence trend) =>
        overload.Evidence.Metric is { } load && (trend.Evidence.Metric is null || trend.Evidence.Metric == load);

    public static RichText Say(FindingText text)
    {
        List<RichText> sentences =
        [
            .. from stage in text.Occurrences.Where(occurrence => !occurrence.IsTrendOnly)
                   .GroupBy(occurrence => OverloadText.Clause([occurrence.Overload!]))
               let advice = stage.Any(occurrence => occurrence.IsLowerBound)
                   ? "latencies that grow with the length of the run are lower bounds"
                   : null
               select text.ForOnly(stage).SentenceWithRuns(MetricFormatter.Capitalized(stage.Key), advice),
        ];
        Occurrence[] trends = [.. text.Occurrences.Where(occurrence => occurrence.IsTrendOnly)];
        if (trends.Length > 0) sentences.Insert(0, text.ForOnly(trends).JoinDetailSentences());
        return RichText.Join(" ", sentences);
    }

    /// <summary>Names the stages; null if only a growing latency shows some overload.</summary>
    public static string? NameStages(Occurrence[] occurrences) =>
        occurrences.Any(found => found.Overload is null)
            ? null : OverloadText.Clause(occurrences.Select(found => found.Overload!));

    /// <summary>Names the stages, with their capacity if all have the same.</summary>
    public static RichText? Clause(Occurrence[] occurrences)
    {
        if (NameStages(occurrences) is not { } stages) return null;
        if (occurrences.All(occurrence => occurrence.Overload!.Stage is LoadedStage.Gossip))
        {
            Overload worst = occurrences.MaxBy(occurrence => occurrence.Overload!.LoadFactor)!.Overload!;
            return RichText.Say($"{OverloadText.Clause([worst])} ({OverloadText.Rates(worst)})");
        }

        RichText[] capacities =
            [.. occurrences.Select(occurrence => (RichText)OverloadText.Capacity(occurrence.Overload!)).Distinct()];
        return stages + (capacities is [var only] ? RichText.Say($" (capacity {only})") : "");
    }

    private static Occurrence OccurrenceOfStage(ScopedRuns sample, Dictionary<RunKey, Overload> byRun)
    {
        Overload median = byRun.Values.OrderBy(overload => overload.LoadFactor).ElementAt(byRun.Count / 2);
        FindingEvidence evidence = new(byRun.Count, sample.Runs.Count)
        {
            Metric = median.Stage is LoadedStage.Gossip ? null : Overloads.MetricOf(median.Stage).Name,
            Value = median.LoadFactor,
        };
        return new Occurrence(sample.Scope, evidence)
        {
            AffectsRun = run => byRun.ContainsKey(run.Key),
            BlockerIn = run => byRun[run.Key].Obstacle,
            Overload = median,
            Detail = OverloadText.Rates(median),
        };
    }

    /// <summary>Merges a stage's overload with the trend that it explains. The scope, metric and value are the trend's,
    /// so that they agree with its problem in result.json.</summary>
    private static Occurrence WithTrend(Occurrence found, Occurrence trend) => found with
    {
        Scope = trend.Scope,
        Evidence = found.Evidence with { Metric = trend.Evidence.Metric, Value = trend.Evidence.Value },
        IsLowerBound = trend.Evidence.Metric is not null,
    };
}
