using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Metrics;

namespace FlowSim.Analysis.Comparison;

/// <summary>A severe symptom, which counts against a set in decisions. result.json lists these under
/// <c>harms</c>.</summary>
/// <param name="Metrics">The metrics with which <c>expect</c> can forbid it. An unrepaired halt needs none.</param>
/// <param name="IsIn">Whether a run has it, at any time.</param>
internal sealed record Harm(SymptomKind Kind, MetricDefinition[] Metrics, Func<Measurement, bool> IsIn)
{
    /// <summary>A stall of finalization or sealing that needs a repair, or lasts to the end of the run.</summary>
    public static readonly Harm Halt = new(SymptomKind.Halt,
        [RecoveryMetrics.Outages, ScriptedRecoveries.Count], RunStalls.HasHalt);

    public static readonly Harm IncorrectSeal = new(SymptomKind.IncorrectSeal,
        [WindowMetrics.IncorrectSeal, IncorrectSeals.Count], run => HealthIndicators.HealthOf(run).HasIncorrectSeal);

    public static readonly Harm CalledOff = new(SymptomKind.CalledOff,
        [RecoveryMetrics.CalledOff], run => IsPositive(run, RecoveryMetrics.CalledOff));

    public static readonly Harm CollectionOutage = new(SymptomKind.CollectionStall,
        [CollectionWatch.LongestOutage], run => RunStalls.CollectionOutages(run).Any());

    public static readonly Harm OffSchedule = new(SymptomKind.OffSchedule,
        [ScheduleDrift.OffSchedule], run => HealthIndicators.HealthOf(run).Drift is not null);

    /// <summary>Every harm, most severe first.</summary>
    public static readonly IReadOnlyList<Harm> All = [IncorrectSeal, Halt, CollectionOutage, CalledOff, OffSchedule];

    public string Code => Kind.Row().Code;

    /// <summary>The harms that some runs have, most severe first.</summary>
    public static IEnumerable<Harm> FindAll(params IEnumerable<Measurement> runs) =>
        All.Where(harm => harm.AffectedRuns(runs).Any());

    /// <summary>Whether a halt lasted to the end of a run, so that its metrics cover only the time before.</summary>
    public static bool EndsHalted(Measurement run) => RunStalls.FindAll(run).Any(stall => stall.EndsRun);

    /// <summary>The runs that have this harm. A run's drift off schedule counts only if its set's runs also drift when
    /// pooled.</summary>
    public IEnumerable<Measurement> AffectedRuns(IEnumerable<Measurement> runs)
    {
        if (this != OffSchedule) return runs.Where(IsIn);
        IEnumerable<IGrouping<RunKey, Measurement>> sets = runs.GroupBy(run => run.Key with { Seed = 0 });
        return sets.Where(set => ScheduleDrift.DriftOfSet([.. set]) is not null).SelectMany(set => set.Where(IsIn));
    }

    private static bool IsPositive(Measurement run, MetricDefinition metric) => run[metric.Name] > 0;
}
