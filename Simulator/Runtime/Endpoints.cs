using FlowSim.Network;
using FlowSim.Pipeline;

namespace FlowSim;

/// <summary>Derives the state of gRPC endpoints from the nodes' processes and the link faults.</summary>
/// <param name="clock">The true time.</param>
internal sealed class Endpoints(ProcessTable fleet, ActiveLinkFaults weather, Func<SimTime> clock) : IEndpoints
{
    public EndpointState StateOf(NodeId server, NodeId client)
    {
        (int to, int from, SimTime now) = (server.Index, client.Index, clock());
        if (!fleet.IsUp(to) || fleet.ChainOf(to) is null || weather.Cuts(now, from, to) || weather.Cuts(now, to, from))
            return EndpointState.Unreachable;
        return fleet.StandsUntil(to) > now ? EndpointState.Silent : EndpointState.Serving;
    }
}
