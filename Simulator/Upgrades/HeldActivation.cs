namespace FlowSim.Upgrades;

/// <summary>Holds back governance's transaction that schedules a new version, until every rollout has finished and
/// passed a last health check. The transaction is never sent if a rollout is stopped or withdrawn, or if the runbook
/// calls the upgrade off.</summary>
/// <param name="plan">The plan of the recovery runbook; null without one.</param>
/// <param name="send">Submits the transaction.</param>
internal sealed class HeldActivation(
    OperatorContext context, ContractCall call, VersionPlan? plan, Action<SimTime> send)
{
    private static readonly SimDuration LookInterval = SimDuration.FromSeconds(1);

    /// <summary>The rollouts that no user's procedure carries out.</summary>
    private IEnumerable<RolloutRun> Rollouts =>
        context.Pause.Rollouts.Where((_, index) => context.Spec.Rollouts[index].Procedure is null);

    private bool IsStopped => plan is { IsCalledOff: true } || Rollouts.Any(run => run.IsClosed);

    private bool HaveAllFinished =>
        Rollouts.All(run => run.IsFinished) && context.Pause.Procedures.All(run => run.IsFinished);

    /// <summary>Starts polling at the time for which the transaction was planned. Polls wait while rollouts are
    /// paused.</summary>
    public void Begin(SimTime earliest)
    {
        plan?.Hold(call, isHeld: true);
        context.Pause.Attend(earliest, node: 0, Look);
    }

    private void Look(SimTime now)
    {
        if (IsStopped) return;
        if (!HaveAllFinished)
        {
            context.Pause.Attend(now + LookInterval, node: 0, Look);
            return;
        }

        if (context.Pause.Rollouts.Any(run => run.IsWithdrawn(now))) return;
        if (!Rollouts.All(run => run.CheckAgain(now))) return;
        plan?.Hold(call, isHeld: false);
        send(now);
    }
}
