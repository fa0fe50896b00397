using FlowSim.Scenarios.Format;

namespace FlowSim.Scenarios.Planning;

/// <summary>Checks that users' procedures can carry out their rollouts.</summary>
internal static class ProcedureRules
{
    /// <summary>A procedure needs real time, a run that can be extended, and nodes that no drain upgrades.</summary>
    public static void Room(PlannedUpgrade plan)
    {
        foreach (WrittenRollout rollout in plan.Text.Rollouts)
        {
            if (rollout.ProcedureAt is not { } at) continue;
            if (plan.Text.Drain is not null)
                throw at.Error("a procedure and a drain cannot share an upgrade; write 'drain: none'");
            if (plan.Scenario.Sets.Any(set => set.Timeline.Stop.Time == SimTime.Never))
                throw at.Error("a run continues while a procedure acts, so 'duration' must be a time");
            if (plan.Scenario.Compression is not null && (plan.Text.RealTime is null || rollout.Plan.NotBefore is null))
                throw at.Error("a procedure runs in real time, but this scenario is compressed; remove 'compressed'");
        }
    }
}
