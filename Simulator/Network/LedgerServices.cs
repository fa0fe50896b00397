namespace FlowSim.Network;

/// <summary>Tracks when each execution node's ledger service, the separate process that holds its execution state, is
/// ready to serve.</summary>
/// <remarks>A service outlives its node's restarts. But it owns the state's files, so it stops when they are replaced
/// or rolled back. It then serves nothing until it has loaded the state again (flow-go cmd/ledger/main.go).</remarks>
internal sealed class LedgerServices(int nodes)
{
    /// <summary><see cref="SimTime.Never"/> while a service is stopped.</summary>
    private readonly SimTime[] readyAt = new SimTime[nodes];

    private readonly int[] compressionFactors = new int[nodes];

    /// <param name="compression">The factor by which an upgrade study's compressed time shortens the next loading; 1
    /// for none.</param>
    public void Stop(int node, int compression) => (readyAt[node], compressionFactors[node]) =
        (SimTime.Never, compression);

    /// <summary>Starts a node's service if it is stopped, and returns when it is ready.</summary>
    /// <param name="uncompressedEnd">When a loading that begins now would end, without compression.</param>
    public SimTime Start(int node, SimTime now, SimTime uncompressedEnd)
    {
        if (readyAt[node] == SimTime.Never)
            readyAt[node] = now + (uncompressedEnd - now).Times(1, compressionFactors[node]);
        return readyAt[node];
    }
}
