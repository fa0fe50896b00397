namespace FlowSim.Tests.Analysis;

public sealed class RecoveryTests
{
    private static readonly Window Cut = new(SimTime.FromSeconds(5), SimTime.FromSeconds(10));

    [Test]
    public void RecoveryIsTheViewFromWhichOnTheErrorStaysSmall([Values(81, 200, 900)] int end)
    {
        var run = new ObservedRun(cuts: [Cut, new(SimTime.FromSeconds(1), SimTime.FromSeconds(2))]);
        Observe(run, from: 3, to: 9, error: 0.2);
        Observe(run, from: 11, to: 20, error: 4);
        Observe(run, from: 21, to: 25, error: 0.9);
        Observe(run, from: 26, to: 30, error: -1.3);
        Observe(run, from: 31, to: 80, error: -1.2);
        Observe(run, from: 81, to: end - 1, error: 1.3);
        Measurement measured = run.End(end);
        using (Assert.EnterMultipleScope())
        {
            Assert.That(measured["recovery-time"], Is.EqualTo(31 - 10).Within(1e-9));
            Assert.That(measured["unrecovered"], Is.Zero);
        }
    }

    [TestCase(79, -0.9, 31 - 10, Description = "49 views are too few to tell")]
    [TestCase(60, 1.3, 100 - 10)]
    public void ARunThatEndsTooEarlyTookAtLeastAsLong(int lastView, double lastError, double least)
    {
        var run = new ObservedRun(cuts: Cut);
        Observe(run, from: 11, to: 30, error: 4);
        Observe(run, from: 31, to: lastView - 1, error: 0.5);
        Observe(run, from: lastView, to: lastView, error: lastError);
        Measurement measured = run.End(100);
        using (Assert.EnterMultipleScope())
        {
            Assert.That(measured.Find("recovery-time"), Is.EqualTo(new CensoredValue(least, CensoringKind.AtLeast)));
            Assert.That(measured["unrecovered"], Is.EqualTo(1));
        }
    }

    [TestCase(-7, 0.5, 100, 7, CensoringKind.None)]
    [TestCase(0.3, 0.5, 100, 0, CensoringKind.None, Description = "never ahead")]
    [TestCase(-1, -4, 900, 1, CensoringKind.None, Description = "a lead long after the recovery is noise")]
    [TestCase(9, 0.5, 40, 0, CensoringKind.AtLeast, Description = "it may still come")]
    public void OvershootIsTheLargestLeadAfterTheFault(double first, double last,
        int end, double lead, CensoringKind bound)
    {
        var run = new ObservedRun(cuts: Cut);
        Observe(run, from: 3, to: 9, error: -20);
        Observe(run, from: 11, to: 20, error: 30);
        Observe(run, from: 21, to: 25, error: first);
        Observe(run, from: 26, to: end - 5, error: 0.5);
        Observe(run, from: end - 4, to: end - 1, error: last);
        Assert.That(run.End(end).Find("overshoot"), Is.EqualTo(new CensoredValue(lead, bound)));
    }

    /// <summary>The error falls by 1/64 s per view, so it takes 160 views to cross the band.</summary>
    [TestCase(600, 4, CensoringKind.None)]
    [TestCase(341, 3, CensoringKind.AtLeast, Description = "the lead still grows")]
    public void ASlowControllerOvershootsAfterItsRecovery(int end, double lead, CensoringKind bound)
    {
        var run = new ObservedRun(cuts: Cut);
        Observe(run, from: 11, to: 11, error: 0);
        for (int view = 12; view < end; view++) Observe(run, view, view, Math.Abs(view - 404) / 64.0 - 4);
        Measurement measured = run.End(end);
        Assert.That(measured["unrecovered"], Is.Zero);
        Assert.That(measured.Find("overshoot"), Is.EqualTo(new CensoredValue(lead, bound)));
    }

    [TestCase("recovery-time", VerdictKind.Better)]
    [TestCase("overshoot", VerdictKind.Better)]
    [TestCase("view-time-p50", VerdictKind.Differs)]
    public void ASetThatStalledLongerCanStillRecoverBetter(string metric, VerdictKind verdict) =>
        Assert.That(StallGuard.Guarded(VerdictKind.Better, MetricCatalogue.Named(metric), whichStalledLonger: 1),
            Is.EqualTo(verdict));

    [Test]
    public void WithoutAFaultThatEndsThereIsNothingToRecoverFrom()
    {
        foreach (SimTime until in (SimTime[])[SimTime.Never, SimTime.FromSeconds(101)])
        {
            var run = new ObservedRun(cuts: new Window(SimTime.Zero, until));
            Observe(run, from: 1, to: 90, error: 0);
            Measurement measured = run.End(100);
            Assert.That(measured["recovery-time"], Is.Null);
            Assert.That(measured["unrecovered"], Is.Null);
            Assert.That(measured["overshoot"], Is.Null);
        }
    }

    /// <summary>One view a second, its block observed by two nodes about the mean.</summary>
    private static void Observe(ObservedRun run, int from, int to, double error)
    {
        for (int view = from; view <= to; view++)
        {
            run.Observe(0, view - 0.5, (ulong)view, error - 3);
            run.Observe(1, view + 0.5, (ulong)view, error + 3);
        }
    }
}
