namespace FlowSim.Upgrades;

/// <summary>Holds back governance's transaction that schedules a new version, until every rollout has finished and
/// passed a last health check. The transaction is never sent if a rollout is stopped or withdrawn, or if the runbook
/// calls the upgrade off.</summary>
/// <param name="plan">The plan of the recovery runbook; null without one.</param>
/// <param name="send">Submits the transaction.</param>
internal sealed class HeldActivation(
    OperatorContext context, ContractCall scheduleVersion, VersionPlan? plan, Action<SimTime> send)
{
    private static readonly SimDuration PollInterval = SimDuration.FromSeconds(1);

    /// <summary>The rollouts that no user's procedure carries out.</summary>
    private IEnumerable<RolloutRun> BuiltInRollouts =>
        context.Pause.Rollouts.Where((_, index) => context.Spec.Rollouts[index].Procedure is null);

    private bool IsAbandoned => plan is { IsCalledOff: true } || BuiltInRollouts.Any(run => run.IsClosed);

    private bool HaveAllFinished =>
        BuiltInRollouts.All(run => run.IsFinished) && context.Pause.Procedures.All(run => run.IsFinished);

    /// <summary>Starts polling at the time for which the transaction was planned. Polls wait while rollouts are
    /// paused.</summary>
    public void Begin(SimTime earliest)
    {
        plan?.Hold(scheduleVersion, isHeld: true);
        context.Pause.ScheduleStep(earliest, node: 0, Poll);
    }

    private void Poll(SimTime now)
    {
        if (IsAbandoned) return;
        if (!HaveAllFinished)
        {
            context.Pause.ScheduleStep(now + PollInterval, node: 0, Poll, isPoll: true);
            return;
        }

        if (context.Pause.Rollouts.Any(run => run.IsWithdrawn(now))) return;
        if (!BuiltInRollouts.All(run => run.CheckAgain(now))) return;
        plan?.Hold(scheduleVersion, isHeld: false);
        send(now);
    }
}
