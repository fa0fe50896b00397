namespace FlowSim.Tests.Networks;

/// <summary>
/// What follows from votes going to the next leader: one node off costs its own views and those before them.
/// </summary>
/// <remarks>Closed forms for independent leaders, each off with probability p = k/94.</remarks>
public sealed class ViewAlgebraTests
{
    private const int Seeds = 6;

    private static readonly int[] OfflineCounts = Sizes.Of<int[]>([0, 14, 31], full: [0, 5, 9, 14, 19, 31]);
    private static readonly int[] CountsWithGrowth = Sizes.Of<int[]>([14], full: [14, 19]);

    [TestCase(0)]
    [TestCase(5)]
    [TestCase(9)]
    [TestCase(14)]
    [TestCase(19)]
    [TestCase(31)]
    public void Lost_views_are_exactly_those_whose_leader_or_next_leader_is_off(int offline)
    {
        var world = new OfflineWorld(offline, seed: 5, views: Sizes.Of(200ul, full: 600ul));
        Assert.That(world.Lost, Is.EqualTo(world.Doomed));
        Assert.That(world.Lost.Any(), Is.EqualTo(offline > 0));
    }

    [TestCaseSource(nameof(OfflineCounts))]
    [Long]
    public void View_time_block_rate_and_finality_are_those_of_the_closed_forms(int offline)
    {
        OfflineWorld[] worlds =
            [.. Enumerable.Range(1, Seeds).Select(seed => new OfflineWorld(offline, (ulong)seed, views: 400))];
        double p = offline / (double)OfflineWorld.Nodes;
        double q = 1 - p;
        double viewTime = ViewTime(offline);
        double wait = (p * OfflineWorld.Timeout / q
            + (1 + q) * (2 * p * OfflineWorld.Timeout + q * OfflineWorld.Tau)) / (q * q);
        double finality = OfflineWorld.Tau + p * (2 * OfflineWorld.Timeout + wait) + q * OfflineWorld.Tau;

        // The first two blocks go out at once: the controller has observed nothing yet.
        AssertMean("view time", worlds.Select(w => w.LastEntry / (w.Views - 2)), viewTime);
        AssertMean("block rate", worlds.Select(w => (w.Blocks - 2) / w.LastEntry), q * q / viewTime);
        AssertMean("finality", worlds.Select(w => w.Finality.Average()), finality);
    }

    /// <summary>
    /// A finding, not a target: with flow-go's growing timeouts failed views are dearer than the form says, a little
    /// with 14 of 94 off, visibly with 19, and without bound with 31, where views end by TC more often than by QC.
    /// </summary>
    [TestCaseSource(nameof(CountsWithGrowth))]
    [Long]
    public void With_growth_on_views_are_dearer_than_the_closed_form(int offline)
    {
        double[] ratios =
        [
            .. Enumerable.Range(1, Seeds).Select(seed => new OfflineWorld(offline, (ulong)seed, 600, grows: true))
                .Select(world => world.LastEntry / (world.Views - 2) / ViewTime(offline)),
        ];
        Estimate estimate = Estimate.OfMean(ratios, "")!;
        TestContext.Out.WriteLine($"{offline} of 94 off: {estimate.ToText(3)} times the form without growth");
        Assert.That(estimate.Value, Is.InRange(1.0, offline == 14 ? 1.1 : 1.5));
    }

    [Test]
    public void With_growth_on_a_third_off_is_too_many()
    {
        var world = new OfflineWorld(31, seed: 5, views: 600, grows: true);
        TestContext.Out.WriteLine($"31 of 94 off: {world.Blocks} blocks in {world.EndedAt} s");
        Assert.That(world.EndedAt, Is.EqualTo(3.0 * world.Views), "the run was cut, its views were not reached");
        Assert.That(world.Blocks, Is.GreaterThan(0), "it slows down, but does not stop");
    }

    private static double ViewTime(int offline)
    {
        double q = 1 - offline / (double)OfflineWorld.Nodes;
        return q * q * OfflineWorld.Tau + (1 - q * q) * OfflineWorld.Timeout;
    }

    /// <summary>Within four standard errors over seeds and one view's worth of edge effects.</summary>
    private static void AssertMean(string what, System.Collections.Generic.IEnumerable<double> runs, double expected)
    {
        double[] values = [.. runs];
        Estimate estimate = Estimate.OfMean(values, "")!;
        double tolerance = 2 * (estimate.High - estimate.Value) + 0.003 * expected;
        TestContext.Out.WriteLine($"{what}: {estimate.ToText(5)}, closed form {expected:F5}");
        Assert.That(Math.Abs(estimate.Value - expected), Is.LessThan(tolerance), what);
    }
}
