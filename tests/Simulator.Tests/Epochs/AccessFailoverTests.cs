using static FlowSim.Pipeline.EndpointState;

namespace FlowSim.Tests.Epochs;

/// <summary>Which access node a DKG or root QC call uses, and what it does if that node fails.</summary>
public sealed class AccessFailoverTests
{
    private const int Participants = 8;
    private const int First = Participants + 2;
    private const int Second = Participants + 3;
    private const int Third = Participants + 7;

    private static readonly int[] Dealers = [.. Enumerable.Range(0, Participants)];

    /// <summary>The consensus and collection nodes.</summary>
    private static readonly int[] Callers = [.. Dealers, Participants + 4, Participants + 5];

    /// <remarks>The retries come after 1 s and 2 s, each within 25%. A handshake times out after 20 s.</remarks>
    [TestCase(false, 2UL, 3UL)]
    [TestCase(true, 22UL, 23UL)]
    public void After_two_failures_a_call_takes_the_next_node(bool isPaused, ulong least, ulong most)
    {
        EndpointState broken = isPaused ? Silent : Unreachable;
        EpochNet net = new EpochNet(Participants) { Access = (node, _) => node.Index == First ? broken : Serving }
            .Run();
        Assert.That(Callers.Select(node => net.CallsOf(node)[0].View - EpochNet.SetupAt).Where(delay => delay > 0),
            Is.Not.Empty.And.All.InRange(least, most));
        Assert.That(Callers.SelectMany(net.CallsOf).Select(call => call.To), Is.All.EqualTo(Second));
        Assert.That(Dealers.Select(node => net.CallsOf(node)[^1].View), Is.All.EqualTo(EpochNet.End3), "no more delay");
        Assert.That(Dealers.Select(node => net.Part(node).HoldsKey(2)), Is.All.True);
    }

    [Test]
    public void A_node_stays_with_the_access_node_that_worked()
    {
        EpochNet net = new EpochNet(Participants)
        {
            Access = (node, view) => node.Index == First && view < 130 ? Unreachable : Serving,
        }.Run();
        Assert.That(Dealers.Select(net.CallsOf).Where(calls => calls[0].View > EpochNet.SetupAt)
            .Select(calls => calls[^1].To), Is.Not.Empty.And.All.EqualTo(Second));
    }

    [TestCase(false, new[] { 0, 0, 1, 1, 2, 2, 0, 0 })]
    [TestCase(true, new[] { 0, 0, 1, 1, 0, 0, 1, 1 })]
    public void Refused_calls_rotate_in_order_or_alternate(bool alternates, int[] steps)
    {
        int[] access = [First, Second, Third];
        EpochNet net = new EpochNet(Participants, moreAccess: 1)
        {
            Dkg = DkgSpec.FlowGo with { Posting = DkgSpec.FlowGo.Posting with { Alternates = alternates } },
            Refuses = _ => true,
        }.Run(EpochNet.End3 - 1);
        foreach (int dealer in Dealers)
        {
            int[] places = [.. net.CallsOf(dealer).Select(call => Array.IndexOf(access, call.To))];
            Assert.That(places.Select(place => (place - places[0] + 3) % 3), Is.EqualTo(steps));
        }
    }

    /// <remarks>Ten waits that double from 1 s last 1,023 s, within 25%.</remarks>
    [Test]
    public void A_result_is_sent_eleven_times_and_a_vote_until_the_setup_phase_ends()
    {
        EpochNet net = new EpochNet(1) { Refuses = _ => true }.Run(3_000);
        ulong[] results = [.. net.Sent.Where(sent => sent.Message is Message.Pipeline.NodeCall
        {
            Call: ContractCall.DkgResult
        }).Select(sent => sent.View)];
        Assert.That(results, Has.Length.EqualTo(11));
        Assert.That(results[^1] - results[0], Is.InRange(767, 1_282));
        Assert.That(net.CallsOf(net.Collector.Index)[^1].View, Is.InRange(480, 999), "fallback mode begins at 999");
    }

    [Test]
    public void Polls_turn_to_another_access_node_too()
    {
        EpochNet net = new EpochNet(Participants)
        {
            Access = (node, view) => node.Index == First && view > EpochNet.SetupAt ? Unreachable : Serving,
        }.Run();
        Assert.That(Dealers.Select(node => net.Part(node).HoldsKey(2)), Is.All.True);
    }

    [Test]
    public void Without_an_access_node_nobody_reads_the_whiteboard()
    {
        EpochNet net = new EpochNet(Participants)
        {
            Access = (_, view) => view is > EpochNet.SetupAt and < EpochNet.End2 ? Unreachable : Serving,
        }.Run();
        Assert.That(net.Contracts.Posts, Has.Count.EqualTo(Participants));
        Assert.That(Dealers.Select(node => net.Ended(node)!.HasShare), Is.All.False);
    }

    [TestCase(200UL, true)]
    [TestCase(1_000UL, false)]
    public void A_node_that_pauses_with_open_connections_blocks_polls_until_it_resumes(ulong resumes, bool ends)
    {
        EpochNet net = new EpochNet(Participants)
        {
            Access = (node, view) => node.Index == First && view > 130 && view < resumes ? Silent : Serving,
        }.Run();
        ILookup<int, bool> ended =
            Dealers.ToLookup(node => net.CallsOf(node)[0].To, node => net.Ended(node) is not null);
        Assert.That(ended[First], Is.Not.Empty.And.All.EqualTo(ends));
        Assert.That(ended[Second], Is.Not.Empty.And.All.True);
    }

    /// <remarks>integration/dkg, TestEmulatorProblems.</remarks>
    [Test]
    public void The_dkg_survives_access_nodes_that_are_unreachable_in_ten_of_every_twenty_views()
    {
        EpochNet net = new EpochNet(Participants) { Access = (_, view) => view % 20 >= 10 ? Unreachable : Serving }
            .Run();
        Assert.That(Dealers.Select(node => net.Part(node).HoldsKey(2)), Is.All.True);
    }
}
