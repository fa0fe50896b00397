using FlowSim.Analysis.Comparison;
using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Metrics;
using FlowSim.Analysis.Result;
using FlowSim.Analysis.Statistics;

namespace FlowSim.Analysis.Report;

/// <summary>Reads when each set and condition reached the steps of its plan, and how long it took to recover.
/// </summary>
internal sealed class PlanProgress(ScenarioResult result)
{
    /// <summary>A shorter recovery does not differ from none.</summary>
    public static readonly double MinRecoverySeconds = Recovery.Time.Criterion.Margin.Width;

    /// <summary>When the upgrade activated, where it did in all runs.</summary>
    public TypicalTime[] Activations => ReadMedians(Activates, metric: "", run =>
        RunClock.RealTime(run, run.Upgrade!.Changes[^1].ActivatedAt!.Value).TotalSeconds);

    /// <summary>From the start of the first rollout to the end of the last, where all finished.</summary>
    public TypicalTime[] RolloutLengths => ReadMedians(FinishesRollouts, metric: "", run =>
        (RunClock.RealTime(run, ListRollouts(run).Max(rollout => rollout.Until))
            - RunClock.RealTime(run, ListRollouts(run).Min(rollout => rollout.From))).TotalSeconds);

    /// <summary>How late the epochs ended, where all runs saw one end.</summary>
    public TypicalTime[] EpochEnds =>
        ReadMedians((_, run) => RunDelays.HasRealTimes(run) && EndsEpoch(run), Metrics.EpochEnds.Error.Name);

    /// <summary>How long it took to return to the epoch's schedule; empty unless some set clearly had to. A time is a
    /// lower bound if the runs ended first.</summary>
    public TypicalTime[] ScheduleRecoveries
    {
        get
        {
            TypicalTime[] times = ReadMedians((_, run) => RunDelays.HasRealTimes(run), Recovery.Time.Name);
            return times.Any(time => time.Median.Value > MinRecoverySeconds) ? times : [];
        }
    }

    /// <summary>The samples that had not returned to schedule by the end, and that longer runs would help.</summary>
    public SamplePeriods[] UnfinishedRecoveries =>
    [
        .. ScheduleRecoveries.Where(time => time.Median.Censoring is not CensoringKind.None)
            .Select(time => SamplePeriods.Of(result, time.Sample)).Where(sample => sample.NeededSeconds is not null),
    ];

    /// <summary>How long the backlog of a burst outlasted it.</summary>
    public TypicalTime[] BurstRecoveries =>
        ReadMedians((_, run) => RunDelays.HasRealTimes(run), LoadObserver.RecoveryTime.Name);

    /// <summary>Counts a run's epoch switchovers. Those before a rollout are left out: they do not test the new
    /// software.</summary>
    public static int CountSwitchovers(Measurement run) =>
        ListRollouts(run).FirstOrDefault() is { } rollout && run.Divergence is { } upgrade
            ? upgrade.Switchovers.Count(time => time > rollout.From)
            : (int)(run[EpochMetrics.Switchovers.Name] ?? 0);

    /// <summary>Whether a run ended before its rollout, although nothing held that up.</summary>
    public static bool EndsInRollout(Measurement run) => run.ForkedSince is null && !RunStalls.HasHalt(run)
        && ListRollouts(run).Any(rollout => rollout.Until > run.Periods!.End) && !IsHeldUp(run);

    /// <summary>The median of a metric, or of a computed value, for each sample whose runs are all eligible.</summary>
    private TypicalTime[] ReadMedians(
        Func<ScopedRuns, Measurement, bool> isEligible, string metric,
        Func<Measurement, CensoredValue?>? valueOf = null) =>
    [
        .. result.Samples.Where(sample => sample.Runs.All(run => isEligible(sample, run)))
            .Select(sample => TypicalTime.Read(sample, metric, valueOf)).OfType<TypicalTime>(),
    ];

    /// <summary>Whether a run saw an epoch end. One that lasts whole epochs has no switchover after its last.</summary>
    private static bool EndsEpoch(Measurement run) =>
        run[EpochMetrics.Switchovers.Name] > 0
            || run.Find(Metrics.EpochEnds.Error.Name) is { Censoring: CensoringKind.None };

    private static IEnumerable<Disturbance> ListRollouts(Measurement run) =>
        (run.Periods?.Disturbances ?? []).Where(disturbance => disturbance.Kind is DisturbanceKind.Rollout);

    private static bool IsHeldUp(Measurement run) => run.HeldRollouts is not [] || Harm.CalledOff.IsIn(run);

    private bool FinishesRollouts(ScopedRuns sample, Measurement run) =>
        ListRollouts(run).Any() && ListRollouts(run).All(rollout => rollout.Until <= run.Periods!.End) && !IsHeldUp(run)
        && run[SkippedActions.Count.Name] is not > 0 && !result.Problems.Any(problem =>
            problem.Kind is ProblemKind.NodesDueBack
            && (problem.Set, problem.Condition) == (sample.Scope.Set, sample.Scope.Condition));

    /// <summary>Whether all changes of a run's upgrade passed an agreed height. If nodes switch at their own times, the
    /// network's majority is the reference, and there is no activation.</summary>
    private bool Activates(ScopedRuns sample, Measurement run) =>
        run.Upgrade?.Changes is [_, ..] changes && changes.All(change => change.ActivatedAt is not null)
        && Outcomes.FindArm(result, sample.Scope) is { HasNetworkReference: false };
}
