using FlowSim.Analysis.Comparison;
using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Metrics;
using FlowSim.Analysis.Statistics;

namespace FlowSim.Analysis.Result;

/// <summary>Measures when the runs of a set and condition reached the steps of their plan, and how long they took to
/// recover.</summary>
internal static class PlanSteps
{
    /// <summary>A shorter return to the epoch's schedule does not differ from none.</summary>
    public static readonly double MinRecoverySeconds = Recovery.Time.Criterion.Margin.Width;

    /// <summary>A sample's values. A step has one only if all runs took it.</summary>
    public static IEnumerable<SampleValue?> Measure(ScenarioResult result, ScopedRuns sample)
    {
        IReadOnlyList<Measurement> runs = sample.Runs;
        // If nodes switch at their own times, the network's majority is the reference, and there is no activation.
        if (runs.All(Activates) && result.FindArm(sample.Scope) is { HasNetworkReference: false })
        {
            yield return SampleValue.MedianOf(OutcomeValue.Activation, sample,
                run => RunClock.RealTime(run, run.Upgrade!.Changes[^1].ActivatedAt!.Value).TotalSeconds);
        }

        if (runs.All(FinishesRollouts) && !AwaitsNodes(result, sample.Scope))
            yield return SampleValue.MedianOf(OutcomeValue.RolloutLength, sample, run => MeasureRollouts(run));
        if (runs.All(run => FindFallbackEnd(run) is not null))
            yield return SampleValue.MedianOf(OutcomeValue.FallbackEnd, sample, run => FindFallbackEnd(run));
        if (runs.Any(run => CountSwitchovers(run) > 0))
        {
            yield return SampleValue.MedianOf(OutcomeValue.Switchovers, sample, run => CountSwitchovers(run))! with
            { Unit = null };
        }

        if (!runs.All(RunWaits.HasRealTimes)) yield break;
        if (runs.All(EndsEpoch))
            yield return SampleValue.MedianOf(OutcomeValue.EpochEndError, sample, EpochEnds.Error.Name);
        yield return SampleValue.MedianOf(OutcomeValue.ScheduleRecovery, sample, Recovery.Time.Name);
        yield return SampleValue.MedianOf(OutcomeValue.BurstRecovery, sample, LoadObserver.RecoveryTime.Name);
        yield return SampleValue.WorstOf(OutcomeValue.ScheduleError, runs, run => FindScheduleError(run), "s");
    }

    /// <summary>Whether some set clearly had to return to the epoch's schedule.</summary>
    public static bool HasScheduleRecovery(ScenarioResult result) =>
        result.Outcomes.Any(sample => sample[OutcomeValue.ScheduleRecovery]?.Value > MinRecoverySeconds);

    /// <summary>The samples that had not returned to schedule by the end, and that longer runs would help.</summary>
    public static SamplePeriods[] FindUnfinishedRecoveries(ScenarioResult result) => !HasScheduleRecovery(result) ? [] :
    [
        .. from sample in result.Samples
           where result.OutcomesOf(sample.Scope)![OutcomeValue.ScheduleRecovery] is { Bound: not CensoringKind.None }
           select SamplePeriods.Of(result, sample) into periods
           where periods.NeededSeconds is not null
           select periods,
    ];

    /// <summary>Whether a run ended before its rollout, although nothing held that up.</summary>
    public static bool EndsInRollout(Measurement run) => run.ForkedSince is null && !RunStalls.HasHalt(run)
        && ListRollouts(run).Any(rollout => rollout.Until > run.Periods!.End) && !IsHeldUp(run);

    /// <summary>When a run that began in epoch fallback mode left it for good; null for any other run. The finding
    /// <c>epoch-fallback</c> has the end of one that began in the run.</summary>
    private static double? FindFallbackEnd(Measurement run) => run.Health is { FallbackSeconds: null }
        && run.Find(EpochMetrics.FallbackTime.Name) is { Value: > 0 and var seconds, Censoring: CensoringKind.None }
        ? RunClock.Of(run)?.Real(seconds) ?? seconds
        : null;

    private static double? FindScheduleError(Measurement run) =>
        run[ControllerErrors.Max.Name] is { } behind && run[ControllerErrors.Min.Name] is { } ahead
            ? Math.Max(behind, -ahead)
            : null;

    private static int CountSwitchovers(Measurement run) =>
        ListRollouts(run).FirstOrDefault() is { } rollout && run.Divergence is { } upgrade
            ? upgrade.Switchovers.Count(time => time > rollout.From)
            : (int)(run[EpochMetrics.Switchovers.Name] ?? 0);

    /// <summary>Whether a run saw an epoch end. One that lasts whole epochs has no switchover after its last.</summary>
    private static bool EndsEpoch(Measurement run) =>
        run[EpochMetrics.Switchovers.Name] > 0 || run.Find(EpochEnds.Error.Name) is { Censoring: CensoringKind.None };

    private static double MeasureRollouts(Measurement run) =>
        (RunClock.RealTime(run, ListRollouts(run).Max(rollout => rollout.Until))
            - RunClock.RealTime(run, ListRollouts(run).Min(rollout => rollout.From))).TotalSeconds;

    private static IEnumerable<Disturbance> ListRollouts(Measurement run) =>
        (run.Periods?.Disturbances ?? []).Where(disturbance => disturbance.Kind is DisturbanceKind.Rollout);

    private static bool IsHeldUp(Measurement run) => run.HeldRollouts is not [] || Harm.CalledOff.IsIn(run);

    private static bool FinishesRollouts(Measurement run) =>
        ListRollouts(run).Any() && ListRollouts(run).All(rollout => rollout.Until <= run.Periods!.End) && !IsHeldUp(run)
        && run[SkippedActions.Count.Name] is not > 0
        && run.Health?.StuckCauses.Any(node => node.Cause is StuckCause.BrokenImage) is not true;

    private static bool AwaitsNodes(ScenarioResult result, FindingScope scope) => result.Problems.Any(problem =>
        problem.Kind is ProblemKind.NodesDueBack && (problem.Set, problem.Condition) == (scope.Set, scope.Condition));

    private static bool Activates(Measurement run) =>
        run.Upgrade?.Changes is [_, ..] changes && changes.All(change => change.ActivatedAt is not null);
}
