using FlowSim.Network;
using FlowSim.Pipeline;

namespace FlowSim;

/// <summary>Derives the state of gRPC endpoints from the nodes' processes and the link faults.</summary>
/// <param name="clock">The true time.</param>
internal sealed class Endpoints(ProcessTable processTable, ActiveLinkFaults linkFaults, Func<SimTime> clock)
    : IEndpoints
{
    public EndpointState StateOf(NodeId server, NodeId client)
    {
        (int to, int from, SimTime now) = (server.Index, client.Index, clock());
        // A joining node has no chain to serve until it is bootstrapped.
        if (!processTable.IsUp(to) || processTable.ChainOf(to) is null || linkFaults.IsCut(now, from, to)
            || linkFaults.IsCut(now, to, from))
            return EndpointState.Unreachable;
        return processTable.PausedUntil(to) > now ? EndpointState.Silent : EndpointState.Serving;
    }
}
