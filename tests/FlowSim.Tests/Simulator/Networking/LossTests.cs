using static FlowSim.Tests.Networking.OneLink;
using static FlowSim.Tests.Scenarios.Inputs.SomeInputs;

namespace FlowSim.Tests.Networking;

/// <summary>Packet loss and message loss, alone and with other link faults.</summary>
public sealed class LossTests
{
    private static readonly OneLink Link = new(Bytes: 20_000, RoundTripMs: 80);

    [Test]
    public void No_loss_delays_nothing_and_full_loss_delivers_nothing()
    {
        Assert.That(Link.Times(PacketLoss(0)), Is.EqualTo(Link.Times()));
        Assert.That(Link.Times(PacketLoss(0.999999)), Is.Empty);
        Assert.That(Link.Times(PacketLoss(1)), Is.Empty);
    }

    [Test]
    public void A_lone_packet_waits_for_timeouts_that_double()
    {
        List<double> times = (Link with { Bytes = 200, Messages = 4_000 }).Times(PacketLoss(0.25));
        Assert.That(times.Distinct().Order().Take(3), Is.EqualTo([40, 40 + 280, 40 + 280 + 560]));
        Assert.That(times.Count(time => time > 40), Is.EqualTo(1_000).Within(10).Percent);
    }

    [Test]
    public void More_loss_is_slower([Values(5_000, 1_000_000)] long bytes)
    {
        double[] rates = [0, 0.001, 0.01, 0.05, 0.1, 0.3];
        Assert.That(rates.Select(rate => (Link with { Bytes = bytes }).Times(PacketLoss(rate)).Average()).ToArray(),
            Is.Ordered);
    }

    [Test]
    public void A_slow_link_counts_like_a_long_one_in_either_order([Values] bool ofPackets, [Values] bool hasGossip)
    {
        OneLink link = Link with { HasGossip = hasGossip };
        LinkFault loss = ofPackets ? PacketLoss(0.1) : new LinkFault.Loss(Always, Both, Both, 100_000);
        LinkFault slow = new LinkFault.Slow(Always, Both, Both, 2_000_000, SimDuration.FromMilliseconds(120));
        List<double> distant = (link with { RoundTripMs = 400 }).Times(loss);
        Assert.That(link.Times(slow, loss), Is.EqualTo(distant));
        Assert.That(link.Times(loss, slow), Is.EqualTo(distant));
    }

    [TestCase(0, 100)]
    [TestCase(1, -100)]
    public void A_delay_in_one_direction_counts_once_per_round_trip(int sender, double difference)
    {
        LinkFault slow =
            new LinkFault.Slow(Always, new NodeSet(2, [sender]), Both, 1_000_000, SimDuration.FromMilliseconds(200));
        Assert.That(Link.Times(PacketLoss(0.05), slow),
            Is.EqualTo((Link with { RoundTripMs = 280 }).Times(PacketLoss(0.05)).Select(time => time + difference)));
    }

    [Test]
    public void A_packet_must_survive_each_active_loss()
    {
        LinkFault later = PacketLoss(0.5) with { During = new Window(SimTime.FromSeconds(9), SimTime.Never) };
        Assert.That(Link.Times(PacketLoss(0.1), later, PacketLoss(0.1)), Is.EqualTo(Link.Times(PacketLoss(0.19))));
    }

    [Test]
    public void A_duplicate_does_not_escape_packet_loss()
    {
        LinkFault twice = new LinkFault.Duplicate(Always, Both, Both, 1_000_000, SimDuration.Zero);
        Assert.That(Link.Times(twice, PacketLoss(0.05)).Sum(), Is.EqualTo(2 * Link.Times(PacketLoss(0.05)).Sum()));
    }

    [Test]
    public void Large_proposals_suffer_most_even_on_an_unlimited_uplink([Values("gossip", "direct")] string broadcast)
    {
        ScenarioResult result = Simulate.Yaml(Text("faults: [{ packet-loss: 1%, during: 0s.. }]", "warmup-views: 3",
            $"network: {{ uplink: unlimited, broadcast: {broadcast} }}",
            "sweep: { network.sizes.proposal: [1kB, 100kB] }")).Scenarios[0];
        double?[] runtimes = [.. result.Samples.Select(sample => sample.Runs[0]["protocol-runtime"])];
        Assert.That(runtimes[1] - runtimes[0], Is.GreaterThan(0.1));
        Assert.That(result.Findings.Select(finding => finding.Code), Does.Not.Contain(IneffectiveKeyText.Code));
    }
}
