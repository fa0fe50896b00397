using FlowSim.Analysis.Comparison;
using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Metrics;
using FlowSim.Analysis.Statistics;

namespace FlowSim.Analysis.Result;

/// <summary>How far one run was off its schedule.</summary>
/// <param name="Drift">The share by which its views missed their target; 0 without a drift.</param>
/// <param name="EpochErrorSeconds">How late its worst epoch ended; null unless that reflects the drift.</param>
/// <param name="ErrorSeconds">How late the run ended; null if it has a drift.</param>
internal sealed record ScheduleMiss(
    double Drift, CensoredValue? EpochErrorSeconds, double? ErrorSeconds, bool HasWrongClocks)
{
    public static ScheduleMiss Of(RunSymptom symptom) => new(symptom.Run.Health?.Drift ?? 0,
        ScheduleSymptom.FindEpochError(symptom.Run), symptom.ErrorSeconds,
        symptom.Run.Health is { HasWrongClocks: true });
}

/// <summary>Detects the sets that cannot hold the target view time, or do not return to their schedule.</summary>
internal static class ScheduleDetector
{
    /// <remarks>Near a set's limit only some runs drift, and short runs give no estimate.</remarks>
    public static IEnumerable<Finding> DetectOffSchedule(ScenarioResult result) =>
        from found in SymptomDetector.SamplesWith(result, SymptomKind.OffSchedule)
        let drift = ScheduleDrift.DriftOfSet(found.Sample.Runs)
        // Without a drift rate, the finding gives the error at the end of the runs.
        where drift is not null || !found.Symptom.IsConsequence
        let share = drift ?? found.Symptom.Worst.Size!.Value.Value
        let finding = SymptomDetector.Detect(found.Sample, found.Symptom)
        select finding with
        {
            Evidence = finding.Evidence with
            {
                Cause = share < 0 ? "early" : "late",
                Metric = drift is null ? null : ScheduleDrift.Drift.Name,
                Value = drift is null || IsTypical(share, found.Sample.Runs) ? share : null,
            },
            Runs = [.. finding.Runs.Zip(found.Symptom.ByRun,
                (run, symptom) => run with { Schedule = ScheduleMiss.Of(symptom) })],
        };

    /// <summary>The runs whose block rate surged.</summary>
    public static IEnumerable<Finding> DetectSurges(ScenarioResult result) =>
        from found in FindingRuns.FindInRuns(result, BlockRateSurge.IsUnexplained,
            run => run[BlockRateSurge.Peak.Name]!.Value)
        select found with { Evidence = found.Evidence with { Metric = BlockRateSurge.Peak.Name } };

    /// <summary>Whether most runs drift in the direction of their pooled drift.</summary>
    public static bool IsTypical(double drift, IReadOnlyList<Measurement> runs) =>
        2 * runs.Count(run => run[ScheduleDrift.Drift.Name] * drift > 0) > runs.Count;
}
