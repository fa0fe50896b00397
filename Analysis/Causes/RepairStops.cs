using FlowSim.Analysis.Measures;

namespace FlowSim.Analysis.Causes;

/// <summary>Finds stalls that operators cause themselves: a step of their recovery runbook stops a working node, and a
/// stage then stalls for lack of that node.</summary>
internal sealed class RepairStops
{
    /// <summary>How long a stage may still advance on the work that a stopped node has done.</summary>
    private static readonly SimDuration MaxDelayUntilStall = SimDuration.FromSeconds(30);

    private readonly List<(string Node, SimTime At)> stops = [];

    /// <summary>Records that a step of the runbook stops a working node.</summary>
    public void Add(string node, SimTime at) => stops.Add((node, at));

    /// <summary>Returns the blocker, with the repair as its cause if it lacks a node that the repair stopped when the
    /// stall began.</summary>
    /// <param name="lastAdvance">When the stage last advanced.</param>
    public Blocker Attribute(Blocker blocker, SimTime lastAdvance)
    {
        bool lacksNodes = blocker.Cause is StallCause.TooFewExecutionNodes or StallCause.UnavailableVerifiers
            or StallCause.MissingChunkData or StallCause.LostQuorum or StallCause.MissingBeaconKeys;
        bool lacksStoppedNode =
            blocker.Nodes.Any(node => node.IsRestarting && WasStoppedAround(node.Name, lastAdvance));
        return lacksNodes && lacksStoppedNode ? blocker with { Cause = StallCause.Repair } : blocker;
    }

    private bool WasStoppedAround(string node, SimTime lastAdvance) => stops.Exists(stop =>
        stop.Node == node
        && stop.At <= lastAdvance + StallTracker.Onset && lastAdvance <= stop.At + MaxDelayUntilStall);
}
