namespace FlowSim.Tests.Divergence;

/// <summary>What history comes to when somebody executes it again: image 1 is specified from height 3 on.</summary>
public sealed class LaterProcessingTests
{
    /// <summary>Four blocks are sealed, the first two as an image came to them.</summary>
    [TestCase(0, 0.5, 0, TestName = "The_newest_image_gets_older_blocks_wrong_and_seals_tell")]
    [TestCase(1, 0.5, 0.5, TestName = "Seals_that_are_wrong_alike_do_not_tell")]
    public void The_newest_image_gets_older_blocks_wrong(int image, double wrong, double unseen)
    {
        var run = new ToldUpgrade(specified: new SpecifiedChange.FromHeight(new Height(3), 1));
        run.Start((8, 0));
        Block[] blocks = [run.Finalize(), run.Finalize(), run.Finalize(), run.Finalize()];
        for (int i = 0; i < blocks.Length; i++) run.Execute(8, i < 2 ? image : 1, blocks[i]);
        foreach (Block block in blocks) run.Finalize(8, block);
        Assert.That(run.End().History, Is.EqualTo(new HistoryShares(wrong, wrong, unseen)), "nothing tells of images");
    }

    /// <summary>All of it is old, and old rules get it right whatever the new ones do.</summary>
    [TestCase(2, false)]
    [TestCase(3, true)]
    public void History_without_a_block_beyond_the_change_says_nothing_of_it(int seals, bool isMeasured)
    {
        var run = new ToldUpgrade(specified: new SpecifiedChange.FromHeight(new Height(3), 1));
        run.Start((8, 0));
        Block[] blocks = [run.Finalize(), run.Finalize(), run.Finalize()];
        foreach (Block block in blocks) run.Execute(8, 0, block);
        foreach (Block block in blocks[..seals]) run.Finalize(8, block);
        MetricSheet sheet = new();
        run.End().Report(sheet);
        Assert.That(sheet.Measured(DivergenceMetrics.All).Count(value =>
            value.Name.StartsWith("history-wrong", StringComparison.Ordinal)), Is.EqualTo(isMeasured ? 3 : 0));
    }

    [Test]
    public void Nothing_sealed_is_no_history() => Assert.That(new ToldUpgrade().End().History, Is.Null);
}
