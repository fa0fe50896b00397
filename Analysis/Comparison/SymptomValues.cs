using FlowSim.Analysis.Divergence;
using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Metrics;

namespace FlowSim.Analysis.Comparison;

/// <summary>The measured values behind the symptoms that have a threshold, or that a plan can excuse. A stall of 59 s
/// is no symptom, but it does not show that one of 61 s can be avoided.</summary>
internal static class SymptomValues
{
    /// <summary>A value above this share of another is almost as bad.</summary>
    /// <remarks>A convention, so that chance does not make a set the worse one.</remarks>
    private const double AlmostAsBadShare = 0.8;

    /// <summary>Whether some runs have almost the values behind another set's symptom, over half as often. False for a
    /// symptom that has no such value.</summary>
    public static bool AreAlmostAsBad(IReadOnlyList<Measurement> runs, SharedSymptom symptom)
    {
        if (symptom.Runs.Average(run => ValueOf(run, symptom.Kind)) is not (> 0 and var typical)) return false;
        long overHalfAsMany = (long)symptom.ByRun.Count * runs.Count / (2 * symptom.SampleSize) + 1;
        double[] worstFirst = [.. runs.Select(run => ValueOf(run, symptom.Kind)).OfType<double>().OrderDescending()];
        return worstFirst.Length >= overHalfAsMany && worstFirst[overHalfAsMany - 1] > AlmostAsBadShare * typical;
    }

    /// <summary>A run's value, planned or not; null if it is unknown, or the kind has none.</summary>
    private static double? ValueOf(Measurement run, SymptomKind kind) => kind switch
    {
        _ when kind.Row().Stage is not null => RunStalls.FindAll(run).Where(stall => stall.SymptomKindOfStage == kind)
            .Select(stall => stall.Length.Seconds.Value).Where(seconds => seconds > Stall.ShortestReported.TotalSeconds)
            .Sum(),
        SymptomKind.UnverifiedSeals => run[PipelineMetrics.UnverifiedSeals.Name],
        SymptomKind.UnsealedTransactions => run[PipelineMetrics.Unsealed.Name],
        SymptomKind.FailedScripts => run[DivergenceMetrics.ScriptsRefused.Name] ?? run.Health?.WorstScriptLoss?.Share,
        SymptomKind.OffSchedule => (run.Health?.Drift ?? run.Health?.ScheduleError) is { } late ? Math.Abs(late) : null,
        _ => null,
    };
}
