using FlowSim.Analysis.Comparison;
using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Metrics;
using FlowSim.Analysis.Result;
using FlowSim.Analysis.Statistics;
using static FlowSim.Analysis.Report.Prose;

namespace FlowSim.Analysis.Report;

/// <summary>Says which rate the network bears, how a burst ends, and what it costs.</summary>
internal static class LoadText
{
    private static readonly Notation Counted = new("", count => FormattableString.Invariant($"{count:0.#}"));

    /// <summary>Whether the load is the question: the file names no metric and no condition, and no two sets have the
    /// same peak rate.</summary>
    public static bool Leads(ScenarioResult result) => result.Conditions.Count <= 1 && Conclusion(result) is not null;

    /// <summary>A sentence on the peak lag, the recovery and the losses; null if no lag was measured.</summary>
    public static Prose? Outcome(Func<MetricDefinition, Bounded?> valueOf)
    {
        if (valueOf(PipelineMetrics.SealingLagMax) is not { } lag) return null;
        List<Prose> parts = [Say($"The sealing lag reaches {new Figure(lag.Value, Counted, lag.Bound)} blocks")];
        if (valueOf(LoadObserver.RecoveryTime) is { } time) parts.Add(Recovery(time));
        if (valueOf(LossMetrics.Expired) is { Value: > 0 } lost)
        {
            string verb = lost.Value == 1 ? "transaction expires" : "transactions expire";
            parts.Add(Say($"{new Figure(lost.Value, Counted, lost.Bound)} {verb}"));
        }

        if (valueOf(LossMetrics.Dropped) is { Value: > 0 } dropped)
        {
            string noun = dropped.Value == 1 ? "transaction" : "transactions";
            parts.Add(Say($"full pools drop {new Figure(dropped.Value, Counted, dropped.Bound)} {noun}"));
        }

        return parts.Count == 1 ? parts[0] + "." : Join(", ", parts.SkipLast(1)) + ", and " + parts[^1] + ".";
    }

    private static Prose Recovery(Bounded seconds) => seconds switch
    {
        { Bound: not Bound.None } => Say($"the run ends before a recovery is seen"),
        { Value: 0 } => Say($"no backlog outlasts the burst"),
        _ => Say($"recovery from the burst takes {Notation.Seconds.Text(seconds.Value)}"),
    };

    public static Prose? Conclusion(ScenarioResult result)
    {
        if (result is not { Subject: AnswerSubject.Metrics, PrimaryMetrics: [], Committees: null }
            || result.Problems.Any(one => one.IsHalt)) return null;
        ScopedRuns[] sets = [.. result.Samples.Where(one => one.Scope.Condition is null).OrderBy(PeakRate)];
        if (sets is [] || PeakRate(sets[0]) is null || sets.DistinctBy(PeakRate).Count() < sets.Length) return null;
        return sets is [var only] ? Outcome(metric => Typical(result, only, metric)) : Threshold(result, sets);
    }

    /// <summary>Between which peak rates overloads begin; null if a higher rate has none.</summary>
    private static Prose? Threshold(ScenarioResult result, ScopedRuns[] byRate)
    {
        int first = Array.FindIndex(byRate, one => one.Symptoms.Count > 0);
        if (first < 0) return Say($"The network absorbs every peak load, up to {Rate(byRate[^1])}.");
        if (!byRate[first..].All(one => one.Symptoms.Any(symptom => symptom.Kind is SymptomKind.Overload))) return null;
        Prose edge = first == 0 ? Say($"Sealing falls behind even at the lowest peak load, {Rate(byRate[0])}")
            : Say($"The network absorbs {Rate(byRate[first - 1])}, but sealing falls behind at ")
                + Say($"{PeakRate(byRate[first]):0.###}");
        if (first > 0 && Seconds(byRate[first]) != Seconds(byRate[first - 1]))
            edge += Say($" for {Seconds(byRate[first]):0.###} s");
        SharedSymptom behind = byRate[first].Symptoms.First(one => one.Kind is SymptomKind.Overload);
        if (behind.Each.Count < behind.OfRuns) edge += Say($" ({behind.Each.Count} of {behind.OfRuns} runs)");
        Bounded? time = Typical(result, byRate[first], LoadObserver.RecoveryTime);
        return time is { } seconds ? Say($"{edge}, where {Recovery(seconds)}.") : edge + ".";

        static Prose Rate(ScopedRuns set) => $"{PeakRate(set):0.###} requests per second for {Seconds(set):0.###} s";

        static double? Seconds(ScopedRuns set) => set.Runs.Max(run => run.Health?.Load?.PeakSeconds);
    }

    private static double? PeakRate(ScopedRuns set) => set.Runs.Max(run => run.Health?.Load?.PeakRate);

    public static Bounded? Typical(ScenarioResult result, ScopedRuns set, MetricDefinition metric) =>
        result.Find(metric.Name, set.Scope.Set!, set.Scope.Condition)?.Estimate is { } median
            ? new(median.Value, median.Censoring)
            : null;
}
