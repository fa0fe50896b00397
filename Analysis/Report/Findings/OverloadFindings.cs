using FlowSim.Analysis.Comparison;
using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Metrics;
using FlowSim.Analysis.Result;

namespace FlowSim.Analysis.Report;

/// <summary>The finding <c>overload</c>: the symptom of each stage, and the trends of latency that none explains.
/// </summary>
internal static class OverloadFindings
{
    public static IEnumerable<Occurrence> Detect(ScenarioResult result)
    {
        List<Occurrence> trends = [.. ProblemFindings.Overloads(result).Select(one => one with { IsTrendOnly = true })];
        foreach ((ScopedRuns sample, SharedSymptom symptom) in SymptomFindings.In(result, SymptomKind.Overload))
        {
            foreach (var stage in symptom.Runs.SelectMany(run => run.Health!.Overloads, (run, one) => (run.Key, one))
                .GroupBy(pair => pair.one.Stage).OrderBy(same => same.Key))
            {
                Occurrence found = OfStage(sample, stage.ToDictionary());
                Occurrence? trend = trends.Find(one => result.AsSampled(one.Scope) == sample.Scope
                    && found.Evidence.Metric is { } load && one.Evidence.Metric?.Equals(load) != false);
                if (trend is not null) trends.Remove(trend);
                yield return trend is null ? found : WithTrend(found, trend);
            }
        }

        foreach (Occurrence trend in trends) yield return trend;
    }

    public static RichText Say(FindingText text)
    {
        List<RichText> sentences =
        [
            .. from stage in text.All.Where(one => !one.IsTrendOnly)
                   .GroupBy(one => OverloadText.Clause([one.Overload!]))
               select text.For(stage).InRuns(MetricFormatter.Capitalized(stage.Key), stage.Any(one => one.IsLowerBound)
                   ? "latencies that grow with the length of the run are lower bounds"
                   : null),
        ];
        Occurrence[] trends = [.. text.All.Where(one => one.IsTrendOnly)];
        if (trends.Length > 0) sentences.Insert(0, text.For(trends).Each());
        return RichText.Join(" ", sentences);
    }

    /// <summary>Names the stages; null if only a growing latency shows some overload.</summary>
    public static string? Name(Occurrence[] some) =>
        some.Any(found => found.Overload is null) ? null : OverloadText.Clause(some.Select(found => found.Overload!));

    /// <summary>The same with the capacity.</summary>
    public static RichText? Overloaded(Occurrence[] some)
    {
        if (Name(some) is not { } stages) return null;
        if (some.MaxBy(one => one.Overload!.Load)!.Overload is { Stage: LoadedStage.Gossip } gossip
            && some.All(one => one.Overload!.Stage is LoadedStage.Gossip))
            return RichText.Say($"{OverloadText.Clause([gossip])} ({OverloadText.Rates(gossip)})");
        RichText[] capacities = [.. some.Select(one => (RichText)OverloadText.Capacity(one.Overload!)).Distinct()];
        return stages + (capacities is [var only] ? RichText.Say($" (capacity {only})") : "");
    }

    private static Occurrence OfStage(ScopedRuns sample, Dictionary<RunKey, Overload> byRun)
    {
        Overload middle = byRun.Values.OrderBy(one => one.Load).ElementAt(byRun.Count / 2);
        FindingEvidence evidence = new(byRun.Count, sample.Runs.Count)
        {
            Metric = middle.Stage is LoadedStage.Gossip ? null : Overloads.MetricOf(middle.Stage).Name,
            Value = middle.Load,
        };
        return new Occurrence(sample.Scope, evidence)
        {
            IsIn = run => byRun.ContainsKey(run.Key),
            CauseIn = run => byRun[run.Key].Obstacle,
            Overload = middle,
            Detail = OverloadText.Rates(middle),
        };
    }

    /// <summary>A trend keeps the scope, metric and value that its problem has in result.json.</summary>
    private static Occurrence WithTrend(Occurrence found, Occurrence trend) => found with
    {
        Scope = trend.Scope,
        Evidence = found.Evidence with { Metric = trend.Evidence.Metric, Value = trend.Evidence.Value },
        IsLowerBound = trend.Evidence.Metric is not null,
    };
}
