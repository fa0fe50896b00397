using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Metrics;
using FlowSim.Analysis.Statistics;

namespace FlowSim.Analysis.Comparison;

/// <summary>Judges runs by their symptoms.</summary>
internal static class Symptoms
{
    /// <summary>The symptoms of one run, the gravest first, with at most one of each kind.</summary>
    public static IReadOnlyList<Symptom> Of(Measurement run) => [.. Found(run).OrderBy(one => one.Kind)];

    /// <summary>The symptoms of one set's runs under one condition, the gravest first.</summary>
    public static IReadOnlyList<SharedSymptom> Of(IReadOnlyList<Measurement> sample) =>
    [
        .. from symptom in sample.SelectMany(Of)
           where symptom.Kind is not SymptomKind.OffSchedule || Harm.OffSchedule.In(sample).Any()
           group symptom by symptom.Kind into same
           orderby same.Key
           select new SharedSymptom(same.Key, [.. same], sample.Count),
    ];

    /// <summary>Whether a run's record has every indicator. If not, having no symptom means "not stored".</summary>
    public static bool AreStored(Measurement run) => run.Disruptions is not null;

    /// <summary>The real seconds of a planned pause that is no symptom, but lasts over a minute; null for none.</summary>
    public static double? PlannedPause(Measurement run) => null;

    private static IEnumerable<Symptom> Found(Measurement run)
    {
        if (run.ForkedSince is not null) yield return new Symptom(SymptomKind.Fork, run);
        if (Harm.IncorrectSeal.IsIn(run)) yield return new Symptom(SymptomKind.IncorrectSeal, run);
        if (Harm.Halt.IsIn(run))
        {
            Disruption? stall = Disruption.BehindHalt(run);
            yield return new Symptom(SymptomKind.Halt, run) { Halted = stall?.Of, Cause = stall?.Obstacle };
        }
        else if (run.Outages is { } stalls)
        {
            yield return stalls.Finalization >= EndedOutages.Shortest
                ? new Symptom(SymptomKind.FinalizationStall, run, stalls.Finalization.TotalSeconds)
                : new Symptom(SymptomKind.SealingStall, run, stalls.Sealing.TotalSeconds);
        }

        if (Harm.CollectionOutage.IsIn(run))
            yield return new Symptom(SymptomKind.CollectionStall, run, run.Find(CollectionWatch.Longest.Name));
        if (run["fallback-time"] > 0) yield return new Symptom(SymptomKind.EpochFallback, run, run.Find("fallback-time"));
        if (Harm.CalledOff.IsIn(run)) yield return new Symptom(SymptomKind.CalledOff, run);
        if (Harm.OffSchedule.IsIn(run))
            yield return new Symptom(SymptomKind.OffSchedule, run, (Bounded?)run[ScheduleDrift.Drift.Name]);
    }
}
