using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Metrics;

namespace FlowSim.Analysis.Comparison;

/// <summary>Makes expectations and limits on the metrics that count symptoms agree with the symptoms in the
/// answer.</summary>
/// <remarks>For example, the metric <c>halted</c> counts only halts in the observation window, but a limit of 0 on it
/// must also fail for a later halt. Only the judged value changes; the reported metric keeps its own.</remarks>
internal static class SymptomMetrics
{
    private static readonly Dictionary<string, SymptomKind[]> SymptomsByWindowMetric = new()
    {
        [WindowMetrics.Halted.Name] = [SymptomKind.Halt],
        [WindowMetrics.HaltRisk.Name] = [SymptomKind.Halt],
        [WindowMetrics.IncorrectSeal.Name] = [SymptomKind.IncorrectSeal],
        [WindowMetrics.HaltOrIncorrectSeal.Name] = [SymptomKind.Halt, SymptomKind.IncorrectSeal],
        [WindowMetrics.StuckNodes.Name] = [SymptomKind.StuckNodes],
    };

    /// <summary>The other metrics that are above 0 only with a symptom.</summary>
    private static readonly MetricDefinition[] OtherSymptomMetrics =
    [
        IncorrectSeals.Count, RecoveryMetrics.Outages, ScriptedRecoveries.Count,
        RecoveryMetrics.CalledOff, CollectionWatch.LongestOutage, PipelineMetrics.UnverifiedSeals,
        PipelineMetrics.EmergencySeals, PipelineMetrics.SealPoolCrashes, EpochMetrics.FallbackTime,
        RateMetrics.FallbackRun, ScheduleDrift.OffSchedule, ScheduleDrift.Drift,
    ];

    /// <summary>Whether a run that does not meet a limit fails it for a symptom, and not merely for being slow.
    /// </summary>
    public static bool IsFailedBySymptom(this Limit limit, Measurement run)
    {
        if (limit.IsOnSymptoms()) return true;
        if (!limit.IsUpperLimit()) return false;
        string name = limit.Metric.Name;
        if (SymptomsByWindowMetric.ContainsKey(name) || OtherSymptomMetrics.Contains(limit.Metric)) return true;
        return SymptomKinds.All.Any(row => row.SizeMetrics.Contains(name)
            && Symptoms.InSet(run).Any(symptom => symptom.Kind == row.Kind || symptom.Kind is SymptomKind.Halt));
    }

    /// <summary>Whether a limit caps a window metric that counts a symptom, and so also counts that after the window.
    /// A limit that asks for the symptom refers to the window only.</summary>
    public static bool CoversWholeRun(this Limit limit) =>
        limit.IsUpperLimit() && SymptomsByWindowMetric.ContainsKey(limit.Metric.Name);

    /// <summary>Whether a limit is on the metric <c>symptoms</c>, in any period.</summary>
    public static bool IsOnSymptoms(this Limit limit) =>
        PeriodMetrics.WithoutPeriod(limit.Metric.Name) == HealthObserver.Symptoms.Name;

    /// <summary>The symptoms of a run that lie in a limit's period.</summary>
    public static IReadOnlyList<RunSymptom> SymptomsOf(this Limit limit, Measurement run) =>
        PeriodSymptoms.FindAll(run, limit.Metric.Name);

    /// <summary>The symptoms of some runs, if they are what a limit is about; otherwise none.</summary>
    public static IReadOnlyList<SharedSymptom> SymptomsIn(this Limit limit, IReadOnlyList<Measurement> runs) =>
        limit.IsOnSymptoms() ? Symptoms.GroupByKind(runs.SelectMany(run => limit.SymptomsOf(run)), runs.Count) : [];

    /// <summary>A copy of a run in which a limit's metric has the value to judge. A run that lacks the metric still
    /// lacks it.</summary>
    public static Measurement WithJudgedValue(this Limit limit, Measurement run)
    {
        string name = limit.Metric.Name;
        if (JudgedValue(limit, run) is not { } count) return run;
        return run with
        {
            Values = [.. run.Values.Select(value =>
                value.Name == name ? value with { Value = count } : value)],
        };
    }

    /// <summary>Whether a limit caps <c>off-schedule</c>, and a run has that symptom, even without a drift.</summary>
    public static bool IsMissedBySchedule(this Limit limit, Measurement run) =>
        limit.Metric == ScheduleDrift.OffSchedule && limit.IsUpperLimit()
        && Symptoms.InSet(run).Any(symptom => symptom.Kind is SymptomKind.OffSchedule);

    /// <summary>Whether a limit has a maximum, and does not ask for a positive value.</summary>
    private static bool IsUpperLimit(this Limit limit) => limit.Max is not null && !(limit.Min > 0);

    /// <summary>The value that replaces a run's own for a limit; null if the run's own is judged.</summary>
    private static double? JudgedValue(Limit limit, Measurement run)
    {
        MetricDefinition metric = limit.Metric;
        if (limit.IsOnSymptoms()) return limit.SymptomsOf(run).Count;
        // An estimated halt risk already allows for the halts that chance brought about.
        if (!limit.CoversWholeRun() || run.Risk.Estimate(metric) is not null) return null;
        RunSymptom? symptom =
            Symptoms.Detect(run).FirstOrDefault(found => SymptomsByWindowMetric[metric.Name].Contains(found.Kind));
        if (symptom is null) return null;
        return Math.Max(run[metric.Name] ?? 0, metric == WindowMetrics.StuckNodes ? symptom.Nodes.Count : 1);
    }
}
