using FlowSim.Faults;

namespace FlowSim.Upgrades;

/// <summary>Operators who do nothing until some time after a height, a view or a fixed time.</summary>
/// <param name="Nodes">Their nodes.</param>
/// <param name="By">How late they are.</param>
internal sealed record Lateness(NodeSet Nodes, SimDuration By)
{
    /// <summary>The time from which the delay counts, without a height or view.</summary>
    public SimTime After { get; init; }

    /// <summary>The delay counts from this height's finalization; null for none.</summary>
    public Height? AfterHeight { get; init; }

    /// <summary>The delay counts from when a block of this view or a later one is finalized; null for none. A node's
    /// exit as outdated starts it too, since such exits can prevent that finalization.</summary>
    public View? AfterView { get; init; }
}

/// <summary>Keeps late operators away from their nodes, and has them act when they return.</summary>
/// <remarks>A node that exits by itself stays down. One that is killed by a crash or a fault restarts as usual, which
/// needs no operator.</remarks>
internal sealed class LateOperators(OperatorContext context, Lateness? lateness)
{
    /// <summary>How often the chain is checked for the height or view.</summary>
    private static readonly SimDuration PollInterval = SimDuration.FromMilliseconds(500);

    private readonly List<Action<SimTime>> deferredActions = [];

    /// <summary>The response to each node's last exit.</summary>
    private readonly SortedList<int, Action<SimTime>> responsesToExits = [];

    private SimTime returnsAt = SimTime.Never;
    private bool haveReturned;

    /// <summary>When the late operators' nodes are usually back; zero as long as that is unknown.</summary>
    public SimTime BusyUntil { get; private set; }

    /// <summary>When the late operators return; zero as long as that is unknown.</summary>
    public SimTime KnownReturn => returnsAt == SimTime.Never ? SimTime.Zero : returnsAt;

    /// <summary>Whether a node's operator is late, and has not returned yet.</summary>
    public bool IsAbsent(int node) => !haveReturned && lateness?.Nodes.Contains(node) == true;

    /// <summary>Whether a node's operator will still be absent at a time, as far as is known.</summary>
    public bool IsAbsent(int node, SimTime at) => IsAbsent(node) && at < returnsAt;

    /// <summary>When a late operator returns to a node that has exited; null for other nodes, or if that is unknown.
    /// </summary>
    public SimTime? ReturnTimeFor(int node) =>
        IsAbsent(node) && responsesToExits.ContainsKey(node) && returnsAt != SimTime.Never ? returnsAt : null;

    public void Begin()
    {
        if (lateness is not { Nodes.Members.Length: > 0 }) return;
        if (lateness is { AfterHeight: null, AfterView: null }) StartDelay(lateness.After);
        else context.ScheduleCallback(SimTime.Zero + PollInterval, node: 0, Poll);
    }

    /// <summary>Runs an operator's action now, or defers it until the node's late operator returns.</summary>
    public void WhenPresent(SimTime now, int node, Action<SimTime> act)
    {
        if (IsAbsent(node)) deferredActions.Add(act);
        else act(now);
    }

    /// <summary>Runs the operator's response to a node's exit now, or defers it until the late operator returns. A
    /// deferred response is dropped if something else has started the node by then.</summary>
    public void OnExited(SimTime now, int node, StopCause cause, Action<SimTime> respond)
    {
        bool isDelayTiedToView = lateness is { AfterView: not null, Nodes.Members.Length: > 0 };
        if (cause == StopCause.Outdated && isDelayTiedToView) StartDelay(now);
        if (!IsAbsent(node))
        {
            respond(now);
            return;
        }

        context.Restarts.Abandon(node);
        responsesToExits[node] = respond;
    }

    private void Poll(SimTime now)
    {
        if (context.Chain.Final >= lateness!.AfterHeight || context.Chain.FinalView >= lateness.AfterView)
            StartDelay(now);
        if (returnsAt == SimTime.Never) context.ScheduleCallback(now + PollInterval, node: 0, Poll);
    }

    private void StartDelay(SimTime from)
    {
        if (returnsAt != SimTime.Never) return;
        returnsAt = from + lateness!.By;
        BusyUntil = returnsAt + context.Delays.Allowance;
        context.ScheduleCallback(returnsAt, node: 0, OnReturn);
    }

    private void OnReturn(SimTime now)
    {
        haveReturned = true;
        foreach (int node in lateness!.Nodes.Members) context.Report(now, node, new Notice.OperatorReturned());
        foreach (Action<SimTime> act in deferredActions) act(now);
        foreach ((int node, Action<SimTime> respond) in responsesToExits)
        {
            if (context.Restarts.IsAbandoned(node)) respond(now);
        }
    }
}
