using FlowSim.Tests.Networks;

namespace FlowSim.Tests.Gossiping;

/// <summary>Worlds of 30 nodes with 20 ms on every link, no jitter and no processing costs.</summary>
public sealed class GossipDeliveryTests
{
    private const int Nodes = 30;

    private static readonly SimDuration Hop = SimDuration.FromMilliseconds(21);
    private static readonly Window Trouble = new(SimTime.FromSeconds(10), SimTime.FromSeconds(30));
    private static readonly RunSpec World = Some.World(Nodes, views: 50).WithGossip();

    [Test]
    public void A_proposal_reaches_each_node_once_and_takes_latency_plus_hop_cost_per_hop()
    {
        DeliveryEvent[] proposals = Sent(World, MessageKind.Proposal);
        Assert.That(proposals.GroupBy(delivery => delivery.Message.Key).Select(copies => copies.Count()),
            Has.All.EqualTo(Nodes - 1));
        Assert.That(proposals.All(delivery => delivery.Arrival - delivery.At == Hop.Times(delivery.Path!.Hops)));
        Assert.That(proposals.Select(delivery => delivery.Path!.Hops).Distinct(), Is.EquivalentTo((int[])[1, 2, 3]));
    }

    [Test]
    public void Messages_use_pubsub_or_unicast_as_in_flow_go()
    {
        RunSpec spec = Golden.PipelineWorlds.WrongAndDown().WithGossip();
        ILookup<bool, MessageKind> kinds = Passages(spec).Where(delivery => delivery.Stage == DeliveryStage.Sent)
            .Select(delivery => (IsPublished: delivery.Path is not null, delivery.Message.Kind)).Distinct()
            .ToLookup(entry => entry.IsPublished, entry => entry.Kind);
        MessageKind[] published =
        [
            MessageKind.Proposal, MessageKind.Timeout, MessageKind.SyncRequest, MessageKind.ClusterProposal,
            MessageKind.Pledge, MessageKind.Receipt, MessageKind.ChunkDataRequest,
        ];
        MessageKind[] unicast =
        [
            MessageKind.Vote, MessageKind.ClusterVote, MessageKind.Submission, MessageKind.CollectionRequest,
            MessageKind.CollectionResponse, MessageKind.ChunkDataResponse,
        ];
        Assert.That(kinds[true].Except(kinds[false]), Is.SupersetOf(published));
        Assert.That(kinds[false].Except(kinds[true]), Is.SupersetOf(unicast));
    }

    [Test]
    public void Offline_nodes_do_not_relay()
    {
        RunSpec spec = World with { NodeFaults = [new NodeFault.Crash(Trouble, Set(0, 8))] };
        Assert.That(During(Sent(spec, MessageKind.Proposal)).SelectMany(delivery => delivery.Path!.Relays),
            Is.Not.Empty.And.All.GreaterThanOrEqualTo(8));
    }

    [Test]
    public void Paused_nodes_relay_nothing_before_they_resume()
    {
        RunSpec spec = World with { NodeFaults = [new NodeFault.Pause(Trouble, Set(0, 8))] };
        Assert.That(During(Sent(spec, MessageKind.Proposal)).Where(delivery => delivery.Arrival < Trouble.Until)
            .SelectMany(delivery => delivery.Path!.Relays), Is.Not.Empty.And.All.GreaterThanOrEqualTo(8));
    }

    [Test]
    public void A_cut_link_is_bypassed()
    {
        RunSpec spec = World with { LinkFaults = [new LinkFault.Cut(Trouble, Set(0, 15), Set(29, 1))] };
        DeliveryEvent[] bypassing =
            [.. During(Sent(spec, MessageKind.Proposal)).Where(delivery => delivery is { From: < 15, To: 29 })];
        Assert.That(bypassing.Select(delivery => delivery.Path!.Relays[^1]),
            Is.Not.Empty.And.All.GreaterThanOrEqualTo(15));
    }

    [Test]
    public void Nothing_crosses_a_partition_and_its_last_messages_are_announced_when_it_ends()
    {
        RunSpec spec = World with
        {
            LinkFaults =
                [new LinkFault.Cut(Trouble, Set(0, 3), Set(3, 27)), new LinkFault.Cut(Trouble, Set(3, 27), Set(0, 3))],
        };
        DeliveryEvent[] crossing =
            [.. During(Sent(spec, MessageKind.Proposal, MessageKind.Timeout))
                .Where(delivery => delivery.From < 3 != delivery.To < 3)];
        Assert.That(crossing, Is.Not.Empty);
        Assert.That(crossing.All(delivery => delivery.Path!.IsAnnounced && delivery.Arrival > Trouble.Until));
        Assert.That(crossing.Min(delivery => delivery.At.TotalSeconds), Is.GreaterThan(26.8),
            "three heartbeats of history");
    }

    [Test]
    public void A_restarted_node_gets_messages_by_announcement_until_its_first_heartbeat()
    {
        int announced = 0;
        for (ulong seed = 1; seed <= 5; seed++)
        {
            RunSpec spec = World with { Seed = seed, NodeFaults = [new NodeFault.Crash(Trouble, Set(0, 3))] };
            DeliveryEvent[] late = [.. Sent(spec, MessageKind.Proposal).Where(delivery => delivery.Path!.IsAnnounced)];
            Assert.That(late.All(delivery => delivery.At >= Trouble.Until && delivery.At.TotalSeconds < 31));
            Assert.That(late.All(delivery => delivery.Arrival - delivery.At > SimDuration.FromMilliseconds(60)),
                "three trips");
            announced += late.Length;
        }

        Assert.That(announced, Is.Positive);
    }

    /// <summary>With 10 % loss, a tenth of direct copies wait for a retransmission of at least 200 ms.</summary>
    [Test]
    public void Redundant_paths_hide_message_loss()
    {
        RunSpec spec = World with { LinkFaults = [new LinkFault.Loss(Trouble, Set(0, Nodes), Set(0, Nodes), 100_000)] };
        Assert.That(Delayed(spec with { Network = spec.Network with { Gossip = null } }), Is.EqualTo(0.1).Within(0.04));
        Assert.That(Delayed(spec), Is.LessThan(0.005));

        static double Delayed(RunSpec spec) => During(Sent(spec, MessageKind.Proposal))
            .Average(delivery => delivery.Arrival - delivery.At >= SimDuration.FromMilliseconds(200) ? 1.0 : 0);
    }

    [Test]
    public void Messages_of_a_selective_sender_are_relayed_by_the_nodes_that_it_favours()
    {
        RunSpec spec = World with { Liars = [new ByzantineBehaviour.SelectiveSender(Set(0, 9), Set(20, 1))] };
        DeliveryEvent[] proposals = [.. Sent(spec, MessageKind.Proposal).Where(delivery => delivery.From < 9)];
        Assert.That(proposals.GroupBy(delivery => delivery.Message.Key).Select(copies => copies.Count()),
            Is.Not.Empty.And.All.EqualTo(Nodes - 1));
        Assert.That(proposals.Select(delivery => delivery.Path!.Relays.Append(delivery.To).First()),
            Has.All.EqualTo(20));
    }

    [Test]
    public void Direct_delivery_serves_the_committee_before_followers()
    {
        DeliveryEvent[] proposals = Sent(Brief(followers: 60), MessageKind.Proposal);
        foreach (IGrouping<ulong, DeliveryEvent> copies in proposals.GroupBy(delivery => delivery.Message.Key))
        {
            Assert.That(copies.Where(delivery => delivery.To < 94).Max(delivery => delivery.At.Nanoseconds),
                Is.LessThan(copies.Where(delivery => delivery.To >= 94).Min(delivery => delivery.At.Nanoseconds)));
        }

        Assert.That(proposals, Is.Not.Empty);
    }

    [Test]
    public void Followers_do_not_delay_the_committee()
    {
        Assert.That(Arrivals(followers: 315), Is.EqualTo(Arrivals(followers: 0)).And.Length.EqualTo(93));

        static long[] Arrivals(int followers) =>
        [
            .. Sent(Brief(followers).WithGossip(), MessageKind.Proposal)
                .Where(delivery => delivery.To < 94).Take(93).Select(delivery => delivery.Arrival.Nanoseconds),
        ];
    }

    [Test]
    public void Observing_passages_does_not_change_a_run()
    {
        RunSpec spec = Some.Mainnet(views: 30).WithGossip() with
        {
            NodeFaults = [new NodeFault.Crash(Trouble, new NodeSet(94, Enumerable.Range(0, 20)))],
        };
        Assert.That(Simulation.Run(spec, [new Recorder(), new OneChain()]).Digest,
            Is.EqualTo(Simulation.Run(spec, []).Digest));
    }

    private static RunSpec Brief(int followers) =>
        Some.Mainnet(followers: followers) with { Stop = new StopCondition(new View(4), SimTime.FromSeconds(10)) };

    private static NodeSet Set(int first, int count) => new(Nodes, Enumerable.Range(first, count));

    private static IEnumerable<DeliveryEvent> During(DeliveryEvent[] deliveries) =>
        deliveries.Where(delivery => Trouble.Contains(delivery.At));

    private static DeliveryEvent[] Sent(RunSpec spec, params MessageKind[] kinds) =>
        [.. Passages(spec)
            .Where(delivery => delivery.Stage == DeliveryStage.Sent && kinds.Contains(delivery.Message.Kind))];

    private static List<DeliveryEvent> Passages(RunSpec spec)
    {
        var recorder = new Recorder();
        Simulation.Run(spec, [recorder, .. OracleCatalogue.All(spec)]);
        return recorder.Passages;
    }

    private sealed class Recorder : INetworkProbe
    {
        public List<DeliveryEvent> Passages { get; } = [];

        public void On(in TraceEvent entry)
        {
        }

        public void On(in DeliveryEvent delivery) => Passages.Add(delivery);
    }
}
