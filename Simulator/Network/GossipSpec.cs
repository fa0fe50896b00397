namespace FlowSim.Network;

/// <summary>The parameters of GossipSub.</summary>
/// <remarks>flow-go keeps the defaults of go-libp2p-pubsub (v0.13.0, gossipsub.go) and does not enable flood
/// publishing.</remarks>
internal sealed record GossipSpec
{
    /// <summary>flow-go refuses to publish a larger message: 5 MiB (network/p2p/node/libp2pNode.go).</summary>
    public const long MaxMessageBytes = 5 << 20;

    public static readonly GossipSpec FlowGo = new();

    // A node's mesh is the set of peers to which it forwards messages. To graft is to add one, to prune to drop one.

    /// <summary>D: a heartbeat grafts or prunes a node's mesh to this many peers.</summary>
    public int Degree { get; init; } = 6;

    /// <summary>D_lo: a node with fewer mesh peers grafts.</summary>
    public int LowDegree { get; init; } = 5;

    /// <summary>D_hi: a node with this many mesh peers prunes.</summary>
    public int HighDegree { get; init; } = 12;

    /// <summary>D_lazy: the least number of peers outside its mesh to which a node announces a message.</summary>
    public int LazyDegree { get; init; } = 6;

    /// <summary>The share of the peers outside its mesh to which a node announces a message, in millionths.</summary>
    public long GossipFactorPerMillion { get; init; } = 250_000;

    /// <summary>The number of heartbeats at which a message is announced (IHAVE).</summary>
    public int AnnouncedHeartbeats { get; init; } = 3;

    public SimDuration Heartbeat { get; init; } = SimDuration.FromSeconds(1);

    /// <summary>The time that a node takes to check an envelope before it reads or forwards it. An assumption.
    /// </summary>
    public SimDuration HopCost { get; init; } = SimDuration.FromMilliseconds(1);

    /// <summary>
    /// The time after a fault by which meshes are repaired and messages from the fault period are no longer announced.
    /// </summary>
    internal SimDuration Settling => Heartbeat.Times(AnnouncedHeartbeats + 1);

    /// <summary>An upper bound on hops in a repaired mesh: the depth of a tree of minimum degree, plus one. If all
    /// members are direct peers, it is 1.</summary>
    internal int MaxHops(int members)
    {
        int hops = 1;
        for (long reached = LowDegree + 1; reached < members; reached *= Math.Max(2, LowDegree)) hops++;
        return hops == 1 ? 1 : hops + 1;
    }
}
