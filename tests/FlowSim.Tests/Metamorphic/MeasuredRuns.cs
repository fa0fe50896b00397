using FlowSim.Tests.Scenarios;

namespace FlowSim.Tests.Metamorphic;

/// <summary>What the runs of a scenario text came to.</summary>
internal static class MeasuredRuns
{
    public static Measurement[] Of(string text)
    {
        using Written files = new();
        files.With("s.yaml", text);
        return [.. Plan.Of(ScenarioFile.Load(files.PathOf("s.yaml"))).Select(Of)];
    }

    /// <summary>The median of a metric over the runs of a scenario text, or the bound that their ends left.</summary>
    public static CensoredValue Median(string metric, string text)
    {
        Estimate median = FlowSim.Analysis.Statistics.Median.Compute(
            [.. Of(text).Select(run => run.Find(metric)).OfType<CensoredValue>()], "s")!;
        return new CensoredValue(median.Value, median.Censoring);
    }

    /// <summary>The verdict on every metric of the last set, held against the first.</summary>
    public static Dictionary<string, VerdictKind> Claims(IReadOnlyList<Measurement> runs) =>
        StudyComparison.Of(runs, Criteria.Default).Metrics
            .ToDictionary(metric => metric.Metric.Name, metric => metric.Others[^1].Verdict, StringComparer.Ordinal);

    private static Measurement Of(PlannedRun run)
    {
        RunObserver observer = new(
            new RunKey(run.Scenario.Name, run.Set.Name, run.Spec.Seed), run.Spec, run.Scenario.WarmupViews);
        RunResult result = Simulation.Run(run.Spec, [observer]);
        return observer.Measure(result) with { Digest = result.Digest };
    }
}
