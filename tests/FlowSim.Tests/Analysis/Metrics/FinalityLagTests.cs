namespace FlowSim.Tests.Analysis;

public sealed class FinalityLagTests
{
    /// <summary>Two views behind for 10 s, then five for a second. A lag of no time is none.</summary>
    [Test]
    public void TheLagIsFromTheNewestFinalBlockToTheNewestView()
    {
        var run = new ObservedRun();
        run.Enter(0, 0, 9, 8);
        run.Finalize(0, 0, 7);
        run.Enter(1, 4, 9, 8);
        run.Enter(0, 10, 12, 9);
        run.Finalize(2, 11, 11);
        Measurement measured = run.End(12);
        Assert.That((measured["finality-lag-p50"], measured["finality-lag-max"]), Is.EqualTo((2d, 5d)));
    }

    [Test]
    public void TheLagOfAChainThatNoLongerFinalizesIsABound()
    {
        var run = new ObservedRun();
        run.Finalize(0, 1, 1);
        run.Enter(0, 1, 4, 1);
        run.Enter(0, 2, 30, 4);
        Assert.That(run.End(99).Find("finality-lag-max"), Is.EqualTo(new CensoredValue(29, CensoringKind.AtLeast)));
    }

    [Test]
    public void TheWarmUpCountsOnlyForTheMaximum()
    {
        var run = new ObservedRun(warmup: 10);
        run.Enter(0, 1, 9, 1);
        run.Finalize(0, 5, 9);
        run.Enter(0, 5, 11, 9);
        run.Finalize(0, 6, 10);
        var measured = run.End(7);
        Assert.That((measured["finality-lag-p50"], measured["finality-lag-max"]), Is.EqualTo((1, 9)));
    }
}
