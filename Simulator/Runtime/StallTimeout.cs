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
    private const long Timeouts = 3;
    private static readonly SimDuration Rest = SimDuration.FromSeconds(600);
    private static readonly SimDuration Day = SimDuration.FromSeconds(86_400);

    private readonly IReadOnlyList<NodeSpec> nodes;
    private readonly Window[] faults;
    private readonly SimDuration outage;
    private readonly HashSet<int> awaited = [];
    private View highest;
    private SimDuration timeout;

    public StallTimeout(RunSpec spec)
    {
        nodes = spec.Nodes;
        faults = [.. spec.LinkFaults.Select(fault => fault.During).Concat(spec.NodeFaults.Select(fault => fault.During))
            .Where(during => during.Until != SimTime.Never).OrderBy(during => during.From)];
        timeout = spec.Parameters.Pacemaker.MinTimeout;
        outage = spec.Outages?.Lasting ?? SimDuration.Zero;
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
            case Notice.EnteredView entered when entered.View > highest:
                (highest, timeout) = (entered.View, entered.Timeout);
                break;
            case Notice.Ending { Cause: not StopCause.Fault } when nodes[node].IsParticipant:
                awaited.Add(node);
                break;
            case Notice.Started or Notice.RefusedToStart when awaited.Remove(node):
                break;
            default:
                return;
        }

        WaitFrom(entry.At);
    }

    private void WaitFrom(SimTime at)
    {
        SimDuration patience = Rest + outage + new SimDuration(Timeouts * timeout.Nanoseconds);
        SimTime latest = at + Day;
        SimTime held = awaited.Count > 0 ? latest : at;
        foreach (Window fault in faults)
        {
            if (fault.From <= held + patience) held = SimTime.Max(held, SimTime.Min(fault.Until, latest));
        }

        End = held + patience;
    }
}
