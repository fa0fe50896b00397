using FlowSim.Analysis.Measures;
using FlowSim.Faults;
using FlowSim.Specs;

namespace FlowSim.Analysis.Comparison;

/// <summary>A node whose return the run did not see to its end: it was still offline, loading its state, or executing
/// the old blocks that it had missed. It might have diverged in a longer run.</summary>
/// <param name="Case">The case that its return has opened or will open; null for none, or if that is not stored.
/// </param>
internal sealed record UnobservedNode(NodeSpec Spec, AwaitedNode Absence, DivergenceCase? Case)
{
    /// <summary>Whether the end of the run censors its divergence: it went offline before the window closed, has not
    /// diverged, and could.</summary>
    public bool MayDiverge { get; private init; }

    /// <summary>The unobserved nodes of a run. Restarts that began after the window are left out, unless they are
    /// faults of the scenario.</summary>
    /// <param name="window">In simulated time; null for a run without an upgrade.</param>
    public static UnobservedNode[] FindAll(Measurement run, RunSpec plan, SimTime end, DivergenceWindow? window)
    {
        window = window?.ForRun(plan).ClosedBy(run);
        IEnumerable<AwaitedNode> absences = [.. HeldByFaults(plan, end), .. run.Health?.AwaitedNodes ?? []];
        return
        [
            .. from absence in absences.Concat(StillReplaying(run, plan)).DistinctBy(awaitedNode => awaitedNode.Node)
               let node = plan.Nodes[absence.Node]
               let returnCase = ReturnOf(run, node, absence, end)
               let isInWindow = window is not null
                   && (absence.Since <= window.LatestCountedStart || LeftAgainTooSoon(run, plan, window, returnCase))
               where window is null || isInWindow || absence.Cause is StopCause.Fault
               select new UnobservedNode(node, absence, returnCase)
               {
                   MayDiverge = isInWindow && CouldDiverge(run, plan, window!, absence.Node, returnCase),
               },
        ];
    }

    /// <summary>Whether a node returned late from an absence in the window, and left again before it caught up.
    /// </summary>
    private static bool LeftAgainTooSoon(Measurement run, RunSpec plan, DivergenceWindow window,
        DivergenceCase? nextCase)
    {
        if (nextCase is null) return false;
        bool isBehind = window.LastHeight is { } lastHeight ? nextCase.StateHeight < lastHeight
            : nextCase.Group?.IsStateOld is true;
        return isBehind && run.Divergence!.Cases.Any(nodeCase => nodeCase.Node == nextCase.Node
            && nodeCase.BeganAt > window.LatestCountedStart
            && Absences.IsAwaited(run, plan, window, nodeCase, nodeCase.ObservedAt ?? nodeCase.BeganAt));
    }

    /// <summary>The nodes that a crash or pause with an end keeps offline, unless another one has no end.</summary>
    private static IEnumerable<AwaitedNode> HeldByFaults(RunSpec plan, SimTime end) =>
        from fault in plan.NodeFaults
        where fault.Effect.IsOffline && fault.During.From < end && fault.During.Until >= end
        from node in fault.Nodes.Members.ToArray()
        group fault.During by node into faultPeriods
        let until = faultPeriods.Max(during => during.Until)
        where until != SimTime.Never
        select new AwaitedNode(faultPeriods.Key, faultPeriods.Min(during => during.From), StopCause.Fault, until);

    /// <summary>The execution nodes that run the new image on old blocks at the end, without having diverged.</summary>
    private static IEnumerable<AwaitedNode> StillReplaying(Measurement run, RunSpec plan)
    {
        if (run.Divergence is not { } log) yield break;
        var rule = ExposureRule.Of(plan);
        foreach (DivergenceCase start in log.Cases.Where(nodeCase =>
            nodeCase is { Exposure.Until: null, EndedAt: null, Idle: null, WasDiverged: false }
                && rule.ReplaysOldBlocks(nodeCase)))
        {
            bool isRunning =
                run.Starts.Any(process => process.Node == start.Node && process.EndedBy is null);
            if (isRunning && Absences.LastAbsenceBefore(run, start) is var (since, cause))
                yield return new AwaitedNode(Absences.IndexOf(plan, start), since, cause, start.BeganAt);
        }
    }

    private static DivergenceCase? ReturnOf(Measurement run, NodeSpec node, AwaitedNode absence, SimTime end)
    {
        if (run.Divergence is not { } log) return null;
        if (absence.Start < end)
            return log.Cases.LastOrDefault(nodeCase => nodeCase.Node == node.Name
                && nodeCase.BeganAt == absence.Start);
        return log.NextStarts.FirstOrDefault(nodeCase => nodeCase.Node == node.Name) is { } nextCase
            ? nextCase with { BeganAt = absence.Start }
            : null;
    }

    private static bool CouldDiverge(
        Measurement run, RunSpec plan, DivergenceWindow window, int node, DivergenceCase? returnCase)
    {
        if (run.Divergence is not { } log || !CanDiverge(plan, plan.Nodes[node].Role)) return false;
        if (log.Cases.Any(nodeCase => nodeCase.Divergence is not null && nodeCase.Node == plan.Nodes[node].Name))
            return false;
        bool losesDisk =
            plan.NodeFaults.Any(fault => fault.Effect.Loses is DiskLoss.Everything && fault.Nodes.Contains(node));
        if (returnCase is null || losesDisk) return true;
        bool hasOnlyNewBlocks = returnCase.Group is { IsImageNew: true, IsStateOld: false };
        bool isPastWindow = returnCase.StateHeight >= window.LastHeight;
        return !isPastWindow && !(hasOnlyNewBlocks && ExposureRule.Of(plan).EndsByItself);
    }

    private static bool CanDiverge(RunSpec plan, Role role) => plan.MayDisputeLeaders || role switch
    {
        Role.Execution or Role.Verification => StructuralZeros.Find([plan], role, kind: null, group: null) is null,
        // An access node diverges only by running scripts under other rules.
        Role.Access => plan.Pipeline?.Workload.ScriptsPerMillion > 0
            && StructuralZeros.Find([plan], Role.Execution, kind: null, group: null) is not StructuralZero.SameRules,
        _ => false,
    };
}

/// <summary>Relates a node's start to the time offline that it ended.</summary>
internal static class Absences
{
    /// <summary>When and why a case's node last went offline before it; null if the node was never offline.</summary>
    public static (SimTime Since, StopCause Cause)? LastAbsenceBefore(Measurement run, DivergenceCase nodeCase)
    {
        ProcessStart[] starts = [.. run.Starts.Where(process => process.Node == nodeCase.Node)];
        double beganSeconds = nodeCase.BeganAt.TotalSeconds;
        if (starts.LastOrDefault(process => process.EndedAtSeconds <= beganSeconds) is { EndedBy: { } cause } previous)
            return (new SimTime((long)Math.Round(previous.EndedAtSeconds * SimDuration.NanosecondsPerSecond)), cause);
        // Only a fault delays a node's first start.
        return starts is [{ StartedAtSeconds: > 0 }, ..] ? (SimTime.Zero, StopCause.Fault) : null;
    }

    /// <summary>Whether a start counts in a window however late it comes, because the node went offline before the
    /// window closed.</summary>
    /// <remarks>That holds for the return from a fault or an outage. A window with a last height also counts any other
    /// absence that is longer than the follow-up. An ordinary restart belongs to the period in which the node is back.
    /// </remarks>
    /// <param name="worksAt">When the node processed a block again, or at the earliest will.</param>
    public static bool IsAwaited(
        Measurement run, RunSpec plan, DivergenceWindow window, DivergenceCase nodeCase, SimTime worksAt)
    {
        if (!nodeCase.Kind.Traits().IsStart || nodeCase.StateHeight >= window.LastHeight) return false;
        if (LastAbsenceBefore(run, nodeCase) is not var (since, cause) || since > window.LatestCountedStart)
            return false;
        if (cause is StopCause.Fault or StopCause.Outage) return true;
        if (worksAt - since <= DivergenceWindow.FollowUp) return false;
        if (window.LastHeight is not null) return true;
        // A random outage is recorded as a crash that lasts as long as planned.
        return cause is StopCause.Crash && plan.Outages is { } outages
            && outages.Nodes.Contains(IndexOf(plan, nodeCase)) && nodeCase.BeganAt - since >= outages.Lasting;
    }

    public static int IndexOf(RunSpec plan, DivergenceCase nodeCase) =>
        plan.Nodes.Index().First(node => node.Item.Name == nodeCase.Node).Index;
}
