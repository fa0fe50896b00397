namespace FlowSim.Tests.Analysis;

/// <summary>What those wait who arrive at a random moment.</summary>
public sealed class ArrivalTests
{
    /// <summary>A block each second that is final 2 s later: waits are spread evenly from 2 to 3 s.</summary>
    [Test]
    public void Regular_blocks_give_a_uniform_wait()
    {
        ObservedRun run = new();
        for (ulong view = 1; view <= 50; view++) Decide(run, view, built: view, final: view + 2);
        Measurement measured = run.End(52);
        using (Assert.EnterMultipleScope())
        {
            Assert.That(measured.Find("wait-to-finality-p50"), Is.EqualTo(new CensoredValue(2.5)));
            Assert.That(measured["wait-to-finality-p99"], Is.EqualTo(2.99).Within(1e-9));
            Assert.That(measured.Find("wait-over-10s"), Is.EqualTo(new CensoredValue(0)));
            Assert.That(measured["wait-to-seal-p50"], Is.Null, "there is no pipeline");
        }
    }

    /// <summary>The same with a standstill of S seconds, which is one view. Of 100 s, S have waits spread over 2 to
    /// S + 2 s, and the others over 2 to 3 s.</summary>
    [TestCase(9, 2 + 50 / 92.0, 0.01)]
    [TestCase(20, 2 + 50 / 81.0, 0.12)]
    [TestCase(60, 12, 0.52)]
    public void A_standstill_counts_as_long_as_it_lasts(int standstill, double median, double over10)
    {
        ObservedRun run = new();
        ulong view = 0;
        for (int at = 1; at <= 108; at++)
            if (at <= 20 || at >= 20 + standstill) Decide(run, ++view, at, at + 2);
        Measurement measured = run.End(110);
        using (Assert.EnterMultipleScope())
        {
            Assert.That(measured["wait-to-finality-p50"], Is.EqualTo(median).Within(1e-9));
            Assert.That(measured["wait-to-finality-p99"], Is.EqualTo(standstill + 1).Within(1e-9));
            Assert.That(measured["wait-over-10s"], Is.EqualTo(over10).Within(1e-9));
        }
    }

    /// <summary>Who still waits at the end has waited 10 to 90 s: the quantiles among them are bounds, the share that
    /// waits more than 10 s is known.</summary>
    [TestCase(0ul)]
    [TestCase(20ul)]
    public void A_standstill_that_does_not_end_is_a_bound(ulong warmup)
    {
        ObservedRun run = new(warmup);
        for (ulong view = 1; view <= 20; view++) Decide(run, view, view, view + 2);
        run.EnterAll(21, 21);
        Measurement measured = run.End(110);
        double before = warmup == 0 ? 20 : 0;
        double median = 10 + (80 - before) / 2;
        using (Assert.EnterMultipleScope())
        {
            Assert.That(measured.Find("wait-to-finality-p50"),
                Is.EqualTo(new CensoredValue(median, CensoringKind.AtLeast)));
            Assert.That(measured.Find("wait-to-finality-p99"),
                Is.EqualTo(new CensoredValue(90 - (80 + before) / 100, CensoringKind.AtLeast)));
            Assert.That(measured.Find("wait-over-10s"), Is.EqualTo(new CensoredValue(80 / (80 + before))));
        }
    }

    [Test]
    public void The_warm_up_does_not_count_but_for_a_chain_that_never_leaves_it()
    {
        ObservedRun run = new(warmup: 10);
        for (ulong view = 1; view <= 10; view++) Decide(run, view, 5 * view, 5 * view + 20);
        for (ulong view = 11; view <= 30; view++) Decide(run, view, 40 + view, 42 + view);
        Assert.That(run.End(80)["wait-to-finality-p99"], Is.EqualTo(2.99).Within(1e-9));

        ObservedRun stuck = new(warmup: 10);
        for (ulong view = 1; view <= 5; view++) Decide(stuck, view, view, view + 2);
        Assert.That(stuck.End(85).Find("wait-to-finality-p50"),
            Is.EqualTo(new CensoredValue(45, CensoringKind.AtLeast)));
    }

    /// <summary>Blocks of abandoned views take nobody along, nor does a block that nobody was seen to build.</summary>
    [Test]
    public void Only_final_blocks_take_anybody_along()
    {
        ObservedRun run = new();
        for (ulong view = 1; view <= 60; view++)
        {
            run.Build(0, view, view);
            if (view % 2 == 0) run.FinalizeAll(view + 2, view);
        }

        Assert.That(run.End(62)["wait-to-finality-p50"], Is.EqualTo(3).Within(1e-9));
    }

    private static void Decide(ObservedRun run, ulong view, double built, double final)
    {
        run.Build(0, built, view);
        run.FinalizeAll(final, view);
    }
}
