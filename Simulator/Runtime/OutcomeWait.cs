using FlowSim.Specs;
using FlowSim.Upgrades;

namespace FlowSim;

/// <summary>Ends a run with an <see cref="OpenEnd"/> once its outcome is known.</summary>
/// <remarks>
/// <para>The outcome is known when the last step has had its follow-up, a block from after that step is sealed, and
/// every returning node has caught up or is stuck. An open stall must first end, or become a halt.</para>
/// <para>It looks at the run between two events, and adds none. So the trace up to the end does not depend on it.
/// </para>
/// </remarks>
/// <param name="operations">Null without an upgrade.</param>
internal sealed class OutcomeWait(RunSpec spec, NodeStatus status, AwaitedNodes awaited, Operations? operations)
{
    private static readonly SimDuration CheckInterval = SimDuration.FromSeconds(1);

    private readonly OpenEnd plan = spec.Stop.Open!;
    private readonly ReturningNodes returning = new(spec, status, awaited);
    private readonly OpenStalls stalls = new(status.Chain, spec.Pipeline?.Clusters.Count ?? 0, CheckInterval);

    private SimTime lastCheck;
    private SimTime lastStepAt;

    /// <summary>The first height that was not finalized at the last step.</summary>
    private Height firstAfterSteps;

    /// <summary>When the run ends, unless <see cref="TryContinue"/> then finds a reason against it.</summary>
    public SimTime NextCheck { get; private set; }

    public void On(in TraceEvent entry)
    {
        returning.On(entry);
        stalls.On(entry);
    }

    /// <summary>Checks the run, all of whose events up to <see cref="NextCheck"/> are handled.</summary>
    /// <param name="notBefore">Until when the awaited blocks, the runbook and the procedures need the run.</param>
    /// <returns>False if the run is over.</returns>
    public bool TryContinue(SimTime notBefore)
    {
        SimTime now = NextCheck;
        Update(now);
        SimTime latest = SimTime.Max(spec.Stop.Time, notBefore);
        // Operators who have found that no repair can help only repeat their steps.
        if (operations?.Runbook?.HasGivenUp is not true) latest += OpenEnd.LongestExtension;
        SimTime end = SimTime.Min(SimTime.Max(notBefore, EndAsKnownAt(now)), latest);
        if (now >= end) return false;
        (lastCheck, NextCheck) = (now, SimTime.Min(end, now + CheckInterval));
        return true;
    }

    private void Update(SimTime now)
    {
        stalls.Update(now);
        returning.Update(now, stalls.Since);
        bool awaitsHeight = status.Chain.Final < plan.LastHeight && !stalls.IsFinalizationStalled;
        SimTime operatorsDone = operations?.BusyUntil(plannedEnd: spec.Stop.Time - plan.FollowUp) ?? SimTime.Zero;
        SimTime stepsDone = awaitsHeight ? now : SimTime.Min(now, SimTime.Max(operatorsDone, returning.LastStepAt));
        lastStepAt = SimTime.Max(lastStepAt, stepsDone);
        if (SimTime.Max(lastStepAt, plan.Closes) > lastCheck) firstAfterSteps = status.Chain.Final.Next;
    }

    /// <summary>When the run may end if nothing more happens.</summary>
    private SimTime EndAsKnownAt(SimTime now)
    {
        SimTime end = SimTime.Max(SimTime.Max(plan.Earliest, lastStepAt + plan.FollowUp), returning.AwaitedUntil);
        if (stalls.Since is not null || MayStillFail) end = SimTime.Max(end, spec.Stop.Time);
        if (stalls.Since is { } since)
        {
            SimTime quietSince = SimTime.Max(since, SimTime.Max(lastStepAt, returning.LastProgressAt));
            end = SimTime.Max(end, quietSince + StallLimits.HaltAge);
        }

        bool awaitsSeal = status.Chain.Sealed < firstAfterSteps && !stalls.IsChainStalled;
        bool awaitsAlert = stalls.IsChainStalled && operations?.IsAlertDue(now) is true;
        return awaitsSeal || awaitsAlert ? SimTime.Max(end, now + CheckInterval) : end;
    }

    /// <summary>Whether a script's steps have left a state in which any further block may do harm. An awaited height
    /// limits the blocks that count.</summary>
    private bool MayStillFail => spec.Stop.Awaited is null
        && (returning.HasFailures || operations?.HasNodeWithOtherRules() is true);
}
