using FlowSim.Analysis.Comparison;
using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Metrics;
using FlowSim.Analysis.Result;
using FlowSim.Analysis.Statistics;

namespace FlowSim.Analysis.Report;

/// <summary>Detects the harms of a network that keeps finalizing and sealing blocks.</summary>
internal static class HarmFindings
{
    /// <summary>The length of mainnet's epochs.</summary>
    private const double WeekSeconds = 7 * 24 * 3600;

    public static IEnumerable<Occurrence> SealsWithoutUpgrade(ScenarioResult result) =>
        from sample in result.Samples
        let runs = sample.Runs.Count(run => run[IncorrectSeals.Count.Name] > 0)
        where runs > 0
        select new Occurrence(sample.Scope, new FindingEvidence(runs, sample.Runs.Count));

    public static IEnumerable<Occurrence> CollectionOutages(ScenarioResult result) =>
        from sample in result.Samples
        let runs = sample.Runs.Where(Harm.CollectionOutage.IsIn).ToArray()
        where runs.Length > 0
        let longest = runs.Select(run => run.Find(CollectionWatch.Longest.Name)!.Value).MaxBy(one => one.Value)
        let isOpen = longest.Bound is not Bound.None
        select new Occurrence(sample.Scope, new FindingEvidence(runs.Length, sample.Runs.Count)
        {
            Cause = isOpen ? "to-the-end" : "resumed",
            Metric = CollectionWatch.Longest.Name,
            Value = longest.Value,
            FirstSeconds = runs.Min(run => run[CollectionWatch.Start.Name]),
            LastSeconds = runs.Max(run => run[CollectionWatch.Start.Name]),
        })
        {
            Detail = $"for {(runs.Length > 1 ? "up to " : "")}{HaltFindings.Length(longest.Value)}"
                + (result.TimeCompression is null ? "" : " of compressed time")
                + (isOpen ? ", and still at the end" : ""),
        };

    /// <summary>Finds the sets that cannot hold the target view time.</summary>
    /// <remarks>Near a set's limit only some runs drift, and short runs give no estimate.</remarks>
    public static IEnumerable<Occurrence> OffSchedule(ScenarioResult result) =>
        from sample in result.Samples
        let runs = Harm.OffSchedule.In(sample.Runs).ToArray()
        where runs.Length > 0
        let mean = ScheduleDrift.Of(sample.Runs) ?? 0
        let isTypical = IsTypical(mean, sample.Runs)
        let side = mean < 0 ? "early" : "late"
        select new Occurrence(sample.Scope, new FindingEvidence(runs.Length, sample.Runs.Count)
        {
            Cause = side,
            Metric = ScheduleDrift.Drift.Name,
            Value = isTypical ? mean : null,
        })
        {
            Detail = !isTypical ? $"epochs may end {side}; longer runs would tell"
                : $"at this rate, epochs end {Digits.Percent(Math.Abs(mean))} {side}: "
                    + $"{HaltFindings.Length(Math.Abs(mean) * WeekSeconds)} in a week",
        };

    /// <summary>Leaves out the drift if a table's schedule has it.</summary>
    public static string SayOffSchedule(FindingText text) =>
        text.IsCounted && text.Result.KeyMetrics.Contains(ScheduleDrift.Drift.Name, StringComparer.Ordinal)
            ? text.Of(text.All.Select(one => one.Evidence.Value is null ? one : one with { Detail = null })).InRuns(
                DivergenceText.Joined(text.All.Select(one => one.Scope.Set!).Distinct(StringComparer.Ordinal), "and")
                + " did not hold the target view time")
            : text.InRuns("The target view time was not held");

    /// <summary>Whether most runs drift in the direction of their pooled drift.</summary>
    public static bool IsTypical(double drift, IReadOnlyList<Measurement> runs) =>
        2 * runs.Count(run => run[ScheduleDrift.Drift.Name] * drift > 0) > runs.Count;
}
