namespace FlowSim.Tests.Timeline;

public sealed class RunClockTests
{
    [TestCase(50, 5_000)]
    [TestCase(100, 10_000)]
    [TestCase(130, 10_030)]
    [TestCase(161, 16_100)]
    [TestCase(900, 90_000)]
    public void A_period_in_real_time_shifts_no_later_event(double simulated, double real) =>
        Assert.That(new RunClock(100, [Period(100, 160, 60)]).Real(simulated), Is.EqualTo(real).Within(1e-6));

    [Test]
    public void The_activation_keeps_its_planned_time()
    {
        RunClock clock = new(100, [Period(100, 160, 60)], SimTime.FromSeconds(130));

        Assert.That(((double[])[99, 120, 130, 150]).Select(clock.Real),
            Is.EqualTo((double[])[9_900, 12_990, 13_000, 13_020]).Within(1e-6));
    }

    [Test]
    public void Stalls_that_one_wait_ends_both_keep_their_lengths()
    {
        RunClock clock = new(100, [Period(95, 215, 9_020), Period(100, 200, 9_000), Period(215, 225, 10)]);

        Assert.That(clock.Real(200) - clock.Real(100), Is.EqualTo(9_000).Within(1e-6));
        Assert.That(clock.Real(215) - clock.Real(95), Is.EqualTo(9_020).Within(1e-6));
    }

    [Test]
    public void It_never_runs_backwards()
    {
        RunClock clock = new(10, [Period(0, 20, 5_000), Period(30, 40, 10), Period(600, 600, 0), Period(700, 710, 10)]);

        Assert.That(Enumerable.Range(0, 2_000).Select(half => clock.Real(half / 2.0)), Is.Ordered);
        Assert.That(clock.Real(800), Is.EqualTo(8_000).Within(1e-6));
    }

    private static (Outage, double) Period(long from, long until, double real) =>
        (new Outage(SimTime.FromSeconds(from), SimTime.FromSeconds(until)), real);
}
