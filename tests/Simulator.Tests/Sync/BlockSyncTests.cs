namespace FlowSim.Tests.Sync;

/// <summary>What a node sends for blocks that it lacks, and what it answers to a node that lacks some.</summary>
public sealed class BlockSyncTests
{
    private static readonly SyncConfig Config = SyncConfig.FlowGo;
    private static readonly NodeId Peer = new(1);

    [Test]
    public void Every_height_up_to_the_peers_is_asked_for()
    {
        BlockSync sync = Holding(5);
        Said(sync, new Message.SyncResponse(new Height(100), 1));

        IEnumerable<(ulong, ulong)> asked = Scanned(sync).OfType<Message.RangeRequest>()
            .Select(request => (request.From.Value, request.To.Value));
        Assert.That(asked, Is.EqualTo(Thrice((6, 69), (70, 100))));
    }

    [Test]
    public void A_missing_parent_is_asked_for_by_its_identity()
    {
        BlockSync sync = Holding(5);
        Message.Proposal[] chain = Chain(8);
        sync.RequestParent(chain[7].Block);

        IEnumerable<BlockId> asked = Scanned(sync).OfType<Message.BatchRequest>().SelectMany(request => request.Blocks);
        Assert.That(asked, Is.EqualTo(Thrice(chain[6].Block.Id)));
        var response = new Message.BlockResponse([chain[6], chain[7]], 9);
        Assert.That(Said(sync, response), Is.EqualTo(new[] { chain[6] }), "the other came unasked");
        Assert.That(Said(sync, response), Is.Empty, "it came before");
    }

    /// <summary>The last height may exceed the first by 64, so that an answer holds 65 blocks.</summary>
    [TestCase(1, 1, 1)]
    [TestCase(1, 64, 64)]
    [TestCase(1, 65, 65)]
    [TestCase(1, 66, 65)]
    [TestCase(90, 110, 11)]
    [TestCase(101, 110, 0)]
    public void An_answer_holds_the_heights_asked_for_up_to_a_limit(int from, int to, int blocks)
    {
        var request = new Message.RangeRequest(new Height((ulong)from), new Height((ulong)to), 9);
        IEnumerable<ulong> heights = Said(Holding(100), request).OfType<Message.BlockResponse>()
            .SelectMany(response => response.Proposals).Select(proposal => proposal.Block.Height.Value);
        Assert.That(heights, Is.EqualTo(Enumerable.Range(from, blocks)));
    }

    [TestCase(89, true)]
    [TestCase(90, false)]
    [TestCase(120, false)]
    public void A_height_is_answered_to_a_node_that_is_more_than_ten_behind(int height, bool isAnswered)
    {
        Message[] answers = Said(Holding(100), new Message.SyncRequest(new Height((ulong)height), 9));
        Assert.That(answers, Is.EqualTo(isAnswered ? [new Message.SyncResponse(new Height(100), 9)] : new Message[0]));
    }

    /// <summary>A node that has finalized so many blocks.</summary>
    private static BlockSync Holding(int blocks)
    {
        var table = new PeerTable([.. Enumerable.Range(0, 7).Select(i => (new NodeId(i), (ulong)i))]);
        var peers = new Peers(new KeyedRandom(1).For("peers"), () => table, new NodeId(0));
        var ledger = new Ledger(new Archive(Block.Root(default), 1));
        foreach (Message.Proposal proposal in Chain(blocks)) ledger.Append(proposal);
        return new BlockSync(new SyncStart(Config, ledger, peers, SimDuration.Zero), _ => null);
    }

    private static Message.Proposal[] Chain(int blocks)
    {
        var chain = new Message.Proposal[blocks];
        Block at = Block.Root(default);
        for (int i = 0; i < blocks; i++)
        {
            at = Block.ChildOf(at.View.Next, at, QuorumCertificate.Trusted(at.View, at.Id), Peer);
            chain[i] = new Message.Proposal(at, null);
        }

        return chain;
    }

    /// <summary>What a message leads to: answers, and blocks to check.</summary>
    private static Message[] Said(BlockSync sync, Message message)
    {
        var effects = new Effects();
        sync.OnMessage(Peer, message, effects);
        return Messages(effects);
    }

    private static Message[] Scanned(BlockSync sync)
    {
        var effects = new Effects();
        sync.OnTimer(SimTime.FromSeconds(2), effects);
        return Messages(effects);
    }

    private static Message[] Messages(Effects effects) =>
        [.. Enumerable.Range(0, effects.Count).Select(i => effects[i].Payload).OfType<Message>()];

    /// <summary>Each request goes to three peers.</summary>
    private static IEnumerable<T> Thrice<T>(params T[] requests) =>
        requests.SelectMany(request => Enumerable.Repeat(request, 3));
}
