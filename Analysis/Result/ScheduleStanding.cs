using FlowSim.Analysis.Comparison;
using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Metrics;

namespace FlowSim.Analysis.Result;

/// <summary>How the runs of one set and condition keep the epoch's schedule.</summary>
internal sealed record ScheduleStanding(int Runs)
{
    /// <summary>Enough views to judge the schedule after a warm-up.</summary>
    private const int ViewsToJudge = 3 * DriftPeriods.MinViewsToJudge;

    public bool HasNoSchedule { get; private init; }

    /// <summary>The drift over all runs together; null if there is none to warn of.</summary>
    public double? PooledDrift { get; private init; }

    /// <summary>Whether most runs drift in the direction of <see cref="PooledDrift"/>.</summary>
    public bool IsDriftTypical { get; private init; }

    /// <summary>Whether the drift makes epochs end early rather than late.</summary>
    public bool DriftsEarly { get; private init; }

    public int DriftingRuns { get; private init; }

    public int HaltedRuns { get; private init; }

    public int UnrecoveredRuns { get; private init; }

    /// <summary>The runs with the symptom, which they can have without a drift; null for none.</summary>
    public (int Runs, bool IsEarly)? OffSchedule { get; private init; }

    /// <summary>Whether some record could hold a drift, but its run was too short to judge one.</summary>
    public bool IsUnjudged { get; private init; }

    /// <summary>The length that would judge such runs: enough views, and at least twice their length.</summary>
    public double? NeededSeconds { get; private init; }

    public static ScheduleStanding Of(ScenarioResult result, string set, string condition) =>
        Of(result.SamplesUnder(set, condition));

    public static ScheduleStanding Of(IEnumerable<ScopedRuns> samples)
    {
        Measurement[] runs = [.. samples.SelectMany(sample => sample.Runs)];
        Measurement[] unjudged = Array.FindAll(runs, run => ScheduleDrift.IsStored(run) && !ScheduleDrift.IsKnown(run));
        double? drift = ScheduleDrift.DriftOfSet(runs);
        SharedSymptom? symptom = samples.SelectMany(sample => sample.Symptoms)
            .FirstOrDefault(found => found.Kind is SymptomKind.OffSchedule);
        return new(runs.Length)
        {
            HasNoSchedule = runs is [{ HasNoSchedule: true }, ..],
            PooledDrift = drift,
            IsDriftTypical = drift is { } mean && ScheduleDetector.IsTypical(mean, runs),
            DriftsEarly = (drift ?? runs.Sum(run => run[ScheduleDrift.Drift.Name])) < 0,
            DriftingRuns = runs.Count(Harm.OffSchedule.IsIn),
            HaltedRuns = runs.Count(Harm.EndsHalted),
            UnrecoveredRuns = runs.Count(run => run[Recovery.Unrecovered.Name] > 0),
            OffSchedule = symptom is null ? null : (symptom.ByRun.Count, symptom.Worst.Size?.Value < 0),
            IsUnjudged = unjudged is not [],
            NeededSeconds = unjudged.SelectMany(NeedsOf).Max(),
        };

        static double?[] NeedsOf(Measurement run) =>
            [2 * run.Periods?.End.TotalSeconds, ViewsToJudge * run[ViewTimes.Mean.Name]];
    }
}
