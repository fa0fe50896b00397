namespace FlowSim.Network;

/// <summary>When each execution node's ledger service has its state.</summary>
/// <remarks>A service outlives its node's restarts, but a rollback stops it to trim its log. It then serves nothing
/// until it has loaded the state again (flow-go cmd/ledger/main.go).</remarks>
internal sealed class LedgerServices(int nodes)
{
    /// <summary><see cref="SimTime.Never"/> while a service is stopped.</summary>
    private readonly SimTime[] readyAt = new SimTime[nodes];

    public void Stop(int node) => readyAt[node] = SimTime.Never;

    /// <summary>Starts a node's service if it is stopped, and returns when it is ready.</summary>
    /// <param name="loaded">When a loading that begins now would end.</param>
    public SimTime Start(int node, SimTime loaded)
    {
        if (readyAt[node] == SimTime.Never) readyAt[node] = loaded;
        return readyAt[node];
    }
}
