namespace FlowSim.Upgrades;

/// <summary>Governance schedules a version only once every rollout has finished, and their gates pass a last check.
/// </summary>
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

    public void Begin(SimTime earliest)
    {
        plan?.Hold(call, isHeld: true);
        context.Pause.Attend(earliest, 0, Look);
    }

    private void Look(SimTime now)
    {
        if (IsStopped) return;
        if (!HaveAllFinished)
        {
            context.Pause.Attend(now + LookInterval, 0, Look);
            return;
        }

        if (context.Pause.Rollouts.Any(run => run.IsWithdrawn(now))) return;
        if (!Rollouts.All(run => run.CheckAgain(now))) return;
        plan?.Hold(call, isHeld: false);
        send(now);
    }
}
