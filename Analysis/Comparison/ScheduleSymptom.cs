using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Metrics;
using FlowSim.Analysis.Statistics;

namespace FlowSim.Analysis.Comparison;

/// <summary>Decides whether a run is off its epoch schedule.</summary>
/// <remarks>There are two signs. The drift is the share by which views miss their target while cruise control is
/// saturated. The error is how late the run ends in true time, and counts only if the drift could not be judged. An
/// error from wrong clocks always counts, as no drift shows it.</remarks>
internal static class ScheduleSymptom
{
    /// <summary>The symptom of being off schedule; null for none. A halt, or a stall that made the run late, makes it a
    /// consequence.</summary>
    /// <param name="moreSevere">The run's other symptoms.</param>
    /// <param name="setDrifts">False if the set's other runs make up the time that this one lost.</param>
    public static RunSymptom? Detect(Measurement run, Health health, List<RunSymptom> moreSevere, bool setDrifts)
    {
        bool isHalted = run.Halted is not null;
        if (setDrifts && health.Drift is { } drift)
            return new RunSymptom(SymptomKind.OffSchedule, run, drift) { IsConsequence = drift > 0 && isHalted };
        if (SignificantErrorOf(run) is not { } error || !(setDrifts || isHalted || health.HasWrongClocks)) return null;
        return new RunSymptom(SymptomKind.OffSchedule, run, error)
        {
            ErrorSeconds = health.ScheduleErrorSeconds,
            IsConsequence = moreSevere.Exists(symptom => symptom.HaltedStage is StalledStage.Finalization
                || symptom.Kind is SymptomKind.Fork || (error > 0 && symptom.Kind is SymptomKind.FinalizationStall)),
        };
    }

    /// <summary>Whether a set's runs lose or gain time together, and not only its unlucky ones.</summary>
    public static bool DoesSetDrift(IReadOnlyList<Measurement> sample)
    {
        if (sample.Any(Harm.OffSchedule.IsIn)) return Harm.OffSchedule.AffectedRuns(sample).Any();
        if (sample.Average(SignificantErrorOf) is not { } error) return false;
        return sample.Count == 1 || ScheduleDrift.Pooled(sample, error) is not null;
    }

    /// <summary>By how many seconds a drifting run's worst epoch ended late, or early if negative. Null if none ended,
    /// or if most of the drift came afterwards.</summary>
    public static CensoredValue? FindEpochError(Measurement run)
    {
        if (run is not { Clock: null, Health: { Drift: { } drift, End: { } end } }) return null;
        if (run.Find(EpochEnds.WorstError.Name) is not { } error) return null;
        double driftedSeconds = drift * end.TotalSeconds;
        if (error.Value / driftedSeconds >= 0.5) return error;
        return null;
    }

    /// <summary>Removes all values about the schedule, for a run without cruise control.</summary>
    public static Measurement WithoutSchedule(Measurement run) => run with
    {
        HasNoSchedule = true,
        Saturation = null,
        Values = [.. run.Values.Where(value => !ScheduleDrift.IsDriftMetric(value.Name))],
        Health = run.Health is { } health ? health with { Drift = null, ScheduleError = null } : null,
    };

    /// <summary>The error as a share; null if it is no symptom even in a run on its own.</summary>
    private static double? SignificantErrorOf(Measurement run)
    {
        if (run.Health is not { ScheduleError: { } error } health) return null;
        if (Math.Abs(error) <= ScheduleWatch.MaxToleratedShare) return null;
        if (health.HasWrongClocks) return error;
        return ScheduleDrift.IsKnown(run) || run.Lacks(NotStored.ScheduleError) ? null : error;
    }
}
