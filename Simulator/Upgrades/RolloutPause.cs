namespace FlowSim.Upgrades;

/// <summary>Pauses all rollouts during an incident, delaying their remaining steps by its length.</summary>
/// <param name="attend">Schedules an operator's callback for a node.</param>
internal sealed class RolloutPause(Action<SimTime, int, Action<SimTime>> attend)
{
    private readonly List<Action<SimTime>> held = [];
    private SimTime? since;
    private SimDuration total;
    private int pending;

    public IReadOnlyList<RolloutRun> Rollouts { get; set; } = [];

    public IReadOnlyList<ProcedureRun> Procedures { get; set; } = [];

    public bool IsOn => since is not null;

    /// <summary>Whether a rollout has something left to do.</summary>
    public bool HasSteps => pending > 0 || Procedures.Any(run => run.HasSteps);

    /// <summary>Schedules a step of a rollout. Any pause before it is due postpones it by that pause's
    /// length.</summary>
    public void Attend(SimTime at, int node, Action<SimTime> act)
    {
        SimDuration before = total;
        pending++;
        attend(at, node, Due);

        void Due(SimTime now)
        {
            if (IsOn)
            {
                held.Add(Due);
                return;
            }

            SimTime postponedTo = at + (total - before);
            if (postponedTo > now)
            {
                attend(postponedTo, node, Due);
                return;
            }

            pending--;
            act(now);
        }
    }

    public void Begin(SimTime now) => since ??= now;

    public void End(SimTime now)
    {
        if (since is not { } from) return;
        (since, total) = (null, total + (now - from));
        Action<SimTime>[] steps = [.. held];
        held.Clear();
        foreach (Action<SimTime> step in steps) step(now);
        foreach (RolloutRun rollout in Rollouts) rollout.Started(now);
    }

    /// <summary>Ends all rollouts.</summary>
    public void CallOff(SimTime now)
    {
        foreach (RolloutRun rollout in Rollouts) rollout.Close(now, SkipReason.CalledOff);
        foreach (ProcedureRun procedure in Procedures) procedure.Close(now, SkipReason.CalledOff);
    }
}
