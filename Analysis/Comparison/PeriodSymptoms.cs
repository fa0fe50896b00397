using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Metrics;
using FlowSim.Analysis.Statistics;

namespace FlowSim.Analysis.Comparison;

/// <summary>Selects the symptoms of a run that count in a period, as for <c>symptoms:5m..</c>.</summary>
internal static class PeriodSymptoms
{
    /// <summary>The symptoms that a metric counts: all of the run's, unless it names a period that the run has.
    /// </summary>
    public static IReadOnlyList<RunSymptom> FindAll(Measurement run, string metric)
    {
        IReadOnlyList<RunSymptom> all = Symptoms.InSet(run);
        if (run.Periods is not { } periods || !SymptomSigns.ListMetrics(periods).Contains(metric)) return all;
        TimeSpans spans = SymptomSigns.SpansOf(metric, periods)!;
        return [.. all.Where(symptom => OccursIn(symptom, metric, spans) is true).Select(symptom =>
            symptom.Kind.Row().Stage is null ? symptom : Symptoms.StallSymptom(FindOutages(symptom, spans)))];
    }

    /// <summary>Gives a run the number of symptoms in each period that its inputs name.</summary>
    public static Measurement WithCounts(Measurement run)
    {
        if (run.Periods is not { } periods || SymptomSigns.ListMetrics(periods).ToArray() is not [_, ..] metrics)
            return run;
        IReadOnlyList<RunSymptom> symptoms = Symptoms.InSet(run);
        MetricValue[] values =
            [.. periods.Values.Where(value => !metrics.Contains(value.Name)), .. metrics.Select(Count)];
        return run with { Periods = periods with { Values = values } };

        MetricValue Count(string metric)
        {
            TimeSpans spans = SymptomSigns.SpansOf(metric, periods)!;
            bool?[] occurs = [.. symptoms.Select(symptom => OccursIn(symptom, metric, spans))];
            bool mayBeMore = occurs.Contains(null) || spans.IsCut(RequestedPeriods.TailOf(HealthObserver.Symptoms));
            return new MetricValue(metric, occurs.Count(isIn => isIn is true),
                mayBeMore ? CensoringKind.AtLeast : CensoringKind.None);
        }
    }

    /// <summary>Whether a run's symptom counts in a period; null if that is unknown.</summary>
    private static bool? OccursIn(RunSymptom symptom, string metric, TimeSpans spans)
    {
        return symptom.Kind switch
        {
            // No choice of a period excuses these.
            SymptomKind.Fork or SymptomKind.IncorrectSeal or SymptomKind.Halt => true,
            SymptomKind.FinalizationStall or SymptomKind.ExecutionStall or SymptomKind.SealingStall
                or SymptomKind.CollectionStall => FindOutages(symptom, spans).Any(),
            SymptomKind.EpochFallback => symptom.Run.Disruptions!.Any(disruption =>
                disruption.Stage is StalledStage.Epochs && spans.OverlapWith(disruption.During) > SimDuration.Zero),
            SymptomKind.UnverifiedSeals => Read(SymptomSigns.UnverifiedSeals) > 0,
            SymptomKind.UnsealedTransactions => Read(SymptomSigns.TransactionLoss) > LossSymptom.MaxToleratedShare,
            SymptomKind.FailedScripts => Read(SymptomSigns.ScriptLoss) > LossSymptom.MaxToleratedShare,
            // Only the plan knows the uplink, so the sign lacks an overload of gossip.
            SymptomKind.Overload => Read(SymptomSigns.Overloads) > 0 || symptom.Run.ExceededUplink?.Since < spans.Until,
            SymptomKind.CrashLoop => Read(SymptomSigns.RepeatedCrashes) > 0,
            SymptomKind.StuckNodes => Read(SymptomSigns.StuckNodes) > 0,
            SymptomKind.NodesBehind => Read(SymptomSigns.NodesBehind) > 0,
            // These describe how the run ends, and may have begun at any time.
            SymptomKind.CalledOff or SymptomKind.OffSchedule => spans.IsOpen ? true : null,
            _ => throw new InvalidOperationException($"{symptom.Kind} has no times"),
        };

        double Read(MetricDefinition sign) => SymptomSigns.Read(sign, metric, symptom.Run.Periods!);
    }

    /// <remarks>A stall begins with the last progress, which is just before its fault. So it counts only if its part in
    /// the period could be a stall, or is half of either.</remarks>
    private static IEnumerable<RunStall> FindOutages(RunSymptom symptom, TimeSpans spans) =>
        from stall in RunStalls.Outages(symptom.Run)
        where stall.SymptomKindOfStage == symptom.Kind
        let shorter = SimDuration.Min(stall.Simulated.Length, spans.Length - SimTime.Zero)
        where spans.OverlapWith(stall.Simulated.During!.Value)
            >= SimDuration.Min(Stall.ShortestReported, shorter.Times(1, 2))
        select stall;
}
