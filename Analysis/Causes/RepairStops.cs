using FlowSim.Analysis.Measures;

namespace FlowSim.Analysis.Causes;

/// <summary>Attributes a stall to a repair, if it began when the runbook stopped a working node that it lacks.
/// </summary>
internal sealed class RepairStops
{
    /// <summary>How long a stage may still advance on the work that a stopped node has done.</summary>
    private static readonly SimDuration Drain = SimDuration.FromSeconds(30);

    private readonly List<(string Node, SimTime At)> stops = [];

    /// <summary>Records that a step of the runbook stops a working node.</summary>
    public void Add(string node, SimTime at) => stops.Add((node, at));

    /// <summary>The blocker, with the repair as its cause if that brought it about.</summary>
    /// <param name="since">When the stage last advanced.</param>
    public Blocker Attributed(Blocker blocker, SimTime since)
    {
        bool lacksNodes = blocker.Cause is StallCause.TooFewExecutionNodes or StallCause.UnavailableVerifiers
            or StallCause.MissingChunkData or StallCause.LostQuorum or StallCause.MissingBeaconKeys;
        bool lacksStoppedNode = blocker.Nodes.Any(node => node.IsRestarting && WasStopped(node.Name, since));
        return lacksNodes && lacksStoppedNode ? blocker with { Cause = StallCause.Repair } : blocker;
    }

    private bool WasStopped(string node, SimTime since) => stops.Exists(stop =>
        stop.Node == node
        && stop.At <= since + StallTracker.Onset && since <= stop.At + Drain);
}
