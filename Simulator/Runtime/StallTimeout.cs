using FlowSim.Faults;
using FlowSim.Specs;

namespace FlowSim;

/// <summary>Stall detection for a run whose length is given in views.</summary>
/// <remarks>
/// <para>A chain may be slow but live, with offline leaders and growing timeouts. So the run has no time limit, and
/// ends early only on a permanent stall.</para>
/// <para>A connected quorum leaves a view within about two timeouts. A stall counts as permanent after three timeouts,
/// plus ten minutes for slow links and nodes, plus the length of a random outage, if any. That time runs from the end
/// of the last obstacle: a fault, or a consensus node awaiting its operator's restart. The run waits at most a day for
/// either.</para>
/// </remarks>
internal sealed class StallTimeout
{
    private const long TimeoutsPerStall = 3;
    private static readonly SimDuration Allowance = SimDuration.FromSeconds(600);
    private static readonly SimDuration Day = SimDuration.FromSeconds(86_400);

    private readonly IReadOnlyList<NodeSpec> nodes;
    private readonly Window[] faults;
    private readonly SimDuration outageLength;
    private readonly HashSet<int> nodesAwaitingRestart = [];
    private View highestView;
    private SimDuration timeout;

    public StallTimeout(RunSpec spec)
    {
        nodes = spec.Nodes;
        faults = [.. spec.LinkFaults.Select(fault => fault.During).Concat(spec.NodeFaults.Select(fault => fault.During))
            .Where(during => during.Until != SimTime.Never).OrderBy(during => during.From)];
        timeout = spec.Parameters.Pacemaker.MinTimeout;
        outageLength = spec.Outages?.Lasting ?? SimDuration.Zero;
        WaitFrom(SimTime.Zero);
    }

    /// <summary>When the run ends unless there is progress.</summary>
    public SimTime End { get; private set; }

    /// <summary>Recomputes the stall deadline at a new highest view, when a consensus node stops other than by a fault,
    /// and when that node restarts or refuses to.</summary>
    public void On(in TraceEvent entry)
    {
        int node = entry.Node.Index;
        switch (entry.Notice)
        {
            case Notice.EnteredView entered when entered.View > highestView:
                (highestView, timeout) = (entered.View, entered.Timeout);
                break;
            case Notice.Ending { Cause: not StopCause.Fault } when nodes[node].IsParticipant:
                nodesAwaitingRestart.Add(node);
                break;
            case Notice.Started or Notice.RefusedToStart when nodesAwaitingRestart.Remove(node):
                break;
            default:
                return;
        }

        WaitFrom(entry.At);
    }

    private void WaitFrom(SimTime at)
    {
        SimDuration longestStall = Allowance + outageLength + new SimDuration(TimeoutsPerStall * timeout.Nanoseconds);
        SimTime latest = at + Day;
        SimTime lastObstacleEnd = nodesAwaitingRestart.Count > 0 ? latest : at;
        foreach (Window fault in faults)
        {
            if (fault.From <= lastObstacleEnd + longestStall)
                lastObstacleEnd = SimTime.Max(lastObstacleEnd, SimTime.Min(fault.Until, latest));
        }

        End = lastObstacleEnd + longestStall;
    }
}
