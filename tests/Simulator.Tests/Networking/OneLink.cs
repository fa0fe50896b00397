namespace FlowSim.Tests.Networking;

/// <summary>Sends proposals from one node to another through the simulator's transport, without jitter.</summary>
internal sealed record OneLink(long Bytes, long RoundTripMs)
{
    public static readonly Window Always = new(SimTime.Zero, SimTime.Never);
    public static readonly NodeSet Both = new(2, [0, 1]);

    public int Messages { get; init; } = 500;

    public bool HasGossip { get; init; }

    public static LinkFault PacketLoss(double rate) =>
        new LinkFault.PacketLoss(Always, Both, Both, (long)Math.Round(rate * 1e6));

    /// <summary>The delivery time of each copy that arrives, in milliseconds.</summary>
    public List<double> Times(params LinkFault[] faults)
    {
        List<double> times = [];
        Transport transport = Connected(faults, (in delivery) =>
        {
            if (delivery.Stage is DeliveryStage.Sent) times.Add((delivery.Arrival - delivery.At).Nanoseconds / 1e6);
        });
        QuorumCertificate root = QuorumCertificate.Trusted(new View(0), new BlockId(0));
        for (ulong view = 1; view <= (ulong)Messages; view++)
        {
            Block block = new(new BlockId(view), new View(view), new Height(1), root, new NodeId(0));
            transport.Multicast(SimTime.Zero, 0, [0, 1], new Message.Proposal(block, null));
        }

        return times;
    }

    private Transport Connected(LinkFault[] faults, DeliveryListener listener)
    {
        IReadOnlyList<NodeSpec> nodes = Some.Nodes(2);
        ulong[] keys = NodeSpec.Keys(nodes);
        KeyedRandom random = new(1);
        NetworkSpec network = Some.Network(SimDuration.FromMilliseconds(RoundTripMs / 2));
        Links links = new(network with { Sizes = network.Sizes with { Proposal = Bytes } }, nodes, keys, random);
        ActiveLinkFaults linkFaults = new(faults, keys, random);
        Audiences audiences = new(nodes, []);
        Gossip gossip = new(new GossipSpec { HopCost = SimDuration.Zero }, nodes, [], [null, null], audiences, links,
            linkFaults, keys, random, (_, _) => { }, takesShortcuts: true);
        foreach (int node in Both.Members) gossip.SetOnline(SimTime.Zero, node, isOnline: true);
        return new Transport(new EventScheduler(new TimingWheel()), links, new OutboundQueues(2), linkFaults, audiences,
            new BroadcastOrder(keys, random), (_, _) => { }, (_, _) => false, null, listener,
            HasGossip ? gossip : null);
    }
}
