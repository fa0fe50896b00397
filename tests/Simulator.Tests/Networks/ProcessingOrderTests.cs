namespace FlowSim.Tests.Networks;

/// <summary>When a replica writes to its disk and validates blocks, against closed forms.</summary>
public sealed class ProcessingOrderTests
{
    private const long Millisecond = SimDuration.NanosecondsPerMillisecond;

    /// <remarks>A view is two hops, one validation, one build and four writes: the voter and the next leader each
    /// write a view change and their safety data.</remarks>
    [TestCase(0)]
    [TestCase(2)]
    [TestCase(30)]
    public void A_view_without_delay_takes_four_disk_writes(long write)
    {
        RunSpec spec = Some.World(views: 30) with
        {
            Parameters = Some.Set(
                CruiseControlConfig.Default with { Enabled = false, FallbackProposalDelay = SimDuration.Zero }),
            Processing = Some.FreeProcessing with
            {
                BuildProposal = Quantiles.Constant(7 * Millisecond),
                ValidateProposal = Quantiles.Constant(11 * Millisecond),
                Persist = Quantiles.Constant(write * Millisecond),
            },
        };
        SimTime[] published = [.. NodeProgress.Of(spec).Of<Notice.Published>().Skip(1).Select(entry => entry.At)];
        Assert.That(published.Zip(published.Skip(1), (first, next) => next - first).ToArray(),
            Has.Length.AtLeast(30).And.All.EqualTo(SimDuration.FromMilliseconds((2 * 20) + 11 + 7 + (4 * write))));
    }

    [Test]
    public void Blocks_that_waited_for_a_parent_are_validated_one_by_one_after_it()
    {
        RunSpec spec = Some.World(views: 60) with
        {
            Sync = null,
            Processing = Some.FreeProcessing with { ValidateProposal = Quantiles.Constant(10 * Millisecond) },
        };
        var calm = NodeProgress.Of(spec).Of<Notice.Published>().Skip(20).Take(5).ToArray();
        int late = Enumerable.Range(0, 7).First(node => calm.All(entry => entry.Node != node));
        View missed = calm[0].Notice.Block.View;
        SimTime arrival = calm[2].At + SimDuration.FromMilliseconds(100);

        NodeProgress run = NodeProgress.Of(spec, (in Delivery copy) =>
            copy.To == late && copy.Message is Message.Proposal { Block.View: var view } && view == missed
                ? arrival
                : copy.Arrival);

        Assert.That(run.Of<Notice.Incorporated>().Where(entry => entry.Node == late && entry.At >= arrival).Take(3)
                .Select(entry => (entry.Notice.Block.View.Value - missed.Value, (entry.At - arrival).Nanoseconds)),
            Is.EqualTo(new[] { (0UL, 10 * Millisecond), (1UL, 20 * Millisecond), (2UL, 30 * Millisecond) }));
    }

    [Test]
    public void A_restarted_leader_has_the_block_that_it_built_and_neither_publishes_it_nor_votes_for_it()
    {
        RunSpec spec = Some.World(views: 60);
        (SimTime built, int leader, Notice.Built ownBuilt) = NodeProgress.Of(spec).Of<Notice.Built>().ElementAt(20);
        var down = new Window(built + SimDuration.FromMilliseconds(1), built + SimDuration.FromSeconds(5));

        NodeProgress run =
            NodeProgress.Of(spec with { NodeFaults = [new NodeFault.Crash(down, new NodeSet(7, [leader]))] });

        View view = ownBuilt.Block.View;
        Assert.That(run.Of<Notice.Finalized>().Where(entry => entry.Node == leader && entry.At == down.Until)
                .Select(entry => entry.Notice.Block.View.Value), Is.EqualTo(new[] { view.Value - 2 }),
            "the block's QC finalizes its grandparent");
        Assert.That(run.Of<Notice.Published>().Select(entry => entry.Notice.Block.View), Has.None.EqualTo(view));
        Assert.That(run.Of<Notice.Voted>().Select(entry => entry.Notice.Vote.View), Has.None.EqualTo(view));
    }
}
