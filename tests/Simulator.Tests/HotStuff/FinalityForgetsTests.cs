namespace FlowSim.Tests.HotStuff;

/// <summary>Finality passes a view: blocks of that view and of those before need no place any more.</summary>
public sealed class FinalityForgetsTests
{
    [Test]
    public void Proposals_up_to_it_are_not_written_again()
    {
        var proposals = new UnfinalizedProposals();
        for (ulong view = 1; view <= 3; view++) proposals.Add(new Message.Proposal(BlockAt(view), null));
        proposals.PruneUpTo(new View(2));
        Assert.That(proposals.ToList().Select(proposal => proposal.Block.View.Value), Is.EqualTo(new[] { 3UL }));
    }

    [Test]
    public void Blocks_up_to_it_do_not_wait_for_their_parents()
    {
        var pending = new PendingBlocks<Block>();
        for (ulong view = 1; view <= 3; view++) pending.Add(BlockAt(view), BlockAt(view));
        pending.PruneUpTo(new View(2));
        Assert.That(Enumerable.Range(1, 3).Select(view => pending.Contains(BlockAt((ulong)view).Id)),
            Is.EqualTo(new[] { false, false, true }));
    }

    private static Block BlockAt(ulong view) => new(new BlockId(view), new View(view), new Height(view),
        QuorumCertificate.Trusted(new View(view - 1), new BlockId(view - 1)), new NodeId(0));
}
