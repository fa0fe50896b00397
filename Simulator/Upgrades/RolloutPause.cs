namespace FlowSim.Upgrades;

/// <summary>Pauses all rollouts during an incident, delaying their remaining steps by its length.</summary>
/// <param name="scheduleCallback">Schedules an operator's callback for a node.</param>
internal sealed class RolloutPause(Action<SimTime, int, Action<SimTime>> scheduleCallback)
{
    private readonly List<Action<SimTime>> heldSteps = [];
    private SimTime? pausedSince;
    private SimDuration totalPaused;
    private int pendingSteps;

    public IReadOnlyList<RolloutRun> Rollouts { get; set; } = [];

    public IReadOnlyList<ProcedureRun> Procedures { get; set; } = [];

    public bool IsActive => pausedSince is not null;

    /// <summary>Whether a rollout has something left to do.</summary>
    public bool HasSteps => pendingSteps > 0 || Procedures.Any(run => run.HasSteps);

    /// <summary>When the last step that is scheduled so far is due.</summary>
    public SimTime LastStepAt { get; private set; }

    /// <summary>Schedules a step of a rollout. Any pause before it is due postpones it by that pause's
    /// length.</summary>
    /// <param name="isPoll">Whether it only checks a condition again, which may never hold.</param>
    public void ScheduleStep(SimTime at, int node, Action<SimTime> act, bool isPoll = false)
    {
        if (!isPoll) LastStepAt = SimTime.Max(LastStepAt, at);
        SimDuration pausedBefore = totalPaused;
        pendingSteps++;
        scheduleCallback(at, node, OnDue);

        void OnDue(SimTime now)
        {
            if (IsActive)
            {
                heldSteps.Add(OnDue);
                return;
            }

            SimTime postponedTo = at + (totalPaused - pausedBefore);
            if (postponedTo > now)
            {
                if (!isPoll) LastStepAt = SimTime.Max(LastStepAt, postponedTo);
                scheduleCallback(postponedTo, node, OnDue);
                return;
            }

            pendingSteps--;
            act(now);
        }
    }

    public void Begin(SimTime now) => pausedSince ??= now;

    public void End(SimTime now)
    {
        if (pausedSince is not { } pauseStart) return;
        (pausedSince, totalPaused) = (null, totalPaused + (now - pauseStart));
        Action<SimTime>[] steps = [.. heldSteps];
        heldSteps.Clear();
        foreach (Action<SimTime> step in steps) step(now);
        foreach (RolloutRun rollout in Rollouts) rollout.RetryQueuedSteps(now);
    }

    /// <summary>Ends all rollouts.</summary>
    public void CallOff(SimTime now)
    {
        foreach (RolloutRun rollout in Rollouts) rollout.Close(now, SkipReason.CalledOff);
        foreach (ProcedureRun procedure in Procedures) procedure.Close(now, SkipReason.CalledOff);
    }
}
