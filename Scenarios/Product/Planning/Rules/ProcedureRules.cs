using FlowSim.Scenarios.Format;

namespace FlowSim.Scenarios.Planning;

/// <summary>Checks that a procedure, which is a user's C# code for a rollout, can run in its scenario.</summary>
internal static class ProcedureRules
{
    /// <summary>Rejects a procedure beside a drain, in a run whose length is not a time, or in compressed
    /// time.</summary>
    public static void RejectUnrunnable(PlannedUpgrade plan)
    {
        foreach (WrittenRollout rollout in plan.Written.Rollouts)
        {
            if (rollout.ProcedureAt is not { } at) continue;
            if (plan.Written.Drain is not null)
                throw at.Error("a procedure and a drain cannot share an upgrade; write 'drain: none'");
            if (plan.Scenario.Sets.Any(set => set.Timeline.Stop.Time == SimTime.Never))
                throw at.Error("a run continues while a procedure acts, so 'duration' must be a time");
            // A compressed scenario can keep real time around a height, which suits a rollout that waits for a height.
            bool isInRealTime = plan.Written.RealTime is not null && rollout.Plan.NotBefore is not null;
            if (plan.Scenario.Compression is not null && !isInRealTime)
                throw at.Error("a procedure runs in real time, but this scenario is compressed; remove 'compressed'");
        }
    }
}
