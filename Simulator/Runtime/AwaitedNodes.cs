using FlowSim.Specs;
using FlowSim.Upgrades;

namespace FlowSim;

/// <summary>A node that is offline or loads its state when its run ends, and that is due to work again.</summary>
/// <param name="Node">Its index.</param>
/// <param name="Since">When it went offline.</param>
/// <param name="Start">When its next process is due to start; if it is loading, when that process started.</param>
internal sealed record AwaitedNode(int Node, SimTime Since, StopCause Cause, SimTime Start);

/// <summary>Finds the nodes that would have worked again if the run had lasted longer. It changes nothing in the
/// run.</summary>
/// <remarks>It leaves out the nodes that a fault keeps down, since the run's inputs say when they return. It also
/// leaves out those that exited on an error, since a restart need not help them.</remarks>
internal sealed class AwaitedNodes(RunSpec spec, ProcessTable processTable, Operations? operations, StartUps? startUps)
{
    /// <summary>Each node's last stop. A node that has never run is held down by a fault from the start.</summary>
    private readonly (SimTime At, StopCause Cause)[] stops = new (SimTime, StopCause)[spec.Nodes.Count];

    private readonly SimTime[] starts = new SimTime[spec.Nodes.Count];

    public void OnStopped(SimTime now, int node, StopCause cause) => stops[node] = (now, cause);

    public void OnStarted(SimTime now, int node) => starts[node] = now;

    public AwaitedNode[] FindAt(SimTime end) =>
    [
        .. from node in Enumerable.Range(0, stops.Length)
           where stops[node].Cause is not StopCause.Failure
           let start = StartOf(node, end)
           where start is not null
           select new AwaitedNode(node, stops[node].At, stops[node].Cause, start.Value),
    ];

    /// <summary>When a node is due to start, or started to load its state; null for any other node.</summary>
    public SimTime? StartOf(int node, SimTime now) =>
        processTable.IsUp(node) ? LoadingSince(node) : NextStart(node, now);

    /// <summary>When an execution node that is still loading its state restarted; null for any other node.</summary>
    private SimTime? LoadingSince(int node) =>
        starts[node] > SimTime.Zero && processTable.CoreOf(node).Executor is { ExecutedHeight: null } ? starts[node]
            : null;

    private SimTime? NextStart(int node, SimTime end)
    {
        if (ProcessScheduler.IsHeldDown(node, end, spec.NodeFaults)) return null;
        SimTime? startUpOrMigrationEnd = startUps?.ReadyAt(node) ?? processTable.DiskOf(node).MigratedAt;
        if (startUpOrMigrationEnd >= end) return startUpOrMigrationEnd;
        SimTime? planned = operations is null ? EndOfOutage(node) : operations.NextStartOf(node);
        return planned >= end ? planned : null;
    }

    private SimTime? EndOfOutage(int node) =>
        stops[node].Cause is StopCause.Crash ? stops[node].At + spec.Outages?.Lasting : null;
}
