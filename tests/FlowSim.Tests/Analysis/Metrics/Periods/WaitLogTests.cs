namespace FlowSim.Tests.Periods;

public sealed class WaitLogTests
{
    private const LatencyKind Kind = LatencyKind.ToFinality;

    /// <remarks>A block every second that is final after two gives waits that are uniform from 2 to 3 s.</remarks>
    [Test]
    public void A_stall_leaves_the_time_before_it_as_it_was()
    {
        WaitLog log = new([At(100), At(160)], mayGetMoreCuts: false) { WarmUpEnd = At(10) };
        for (int built = 1; built <= 300; built++)
            log.AddEvenly(Kind, At(built - 1), At(built), At(built is > 98 and <= 160 ? 162 : built + 2), false);

        Assert.That(log.BeforeFirstCut[Kind]!.Quantile(0.99)!.Value.Value, Is.EqualTo(2.99).Within(1e-9));
        Assert.That(log.Slices[0][Kind]!.Quantile(0.5)!.Value.Value, Is.EqualTo((2 + 64) / 2.0).Within(1e-9));
        Assert.That(log.Slices[1].From, Is.EqualTo(At(160)));
        Assert.That(WaitingTimes.Mean(log.Slices.Skip(1).Select(slice => slice[Kind])), Is.EqualTo(2.5).Within(1e-9));
    }

    [Test]
    public void Every_wait_is_in_one_slice([Range(1, 5)] int seed)
    {
        Random random = new(seed);
        WaitLog log = new([At(40), At(90)], mayGetMoreCuts: true) { WarmUpEnd = SimTime.Zero };
        WaitingTimes whole = new();
        for (int from = 0, until = 1; until < 2_000; from = until, until += random.Next(1, 20))
        {
            SimTime served = At(until + random.Next(1, 50));
            if (random.Next(30) == 0) log.Cut(At(until));
            log.AddEvenly(Kind, At(from), At(until), served, isOpen: false);
            whole.Add(served - At(until), served - At(from));
        }

        WaitSlice joined = new(default);
        foreach (WaitSlice slice in log.Slices.Prepend(log.BeforeFirstCut)) joined.Add(slice);
        foreach (double level in (double[])[0.1, 0.5, 0.99])
            Assert.That(joined[Kind]!.Quantile(level), Is.EqualTo(whole.Quantile(level)));
    }

    [Test]
    public void A_year_needs_few_slices_and_points()
    {
        WaitLog log = new([At(100), At(86_400)], mayGetMoreCuts: false);
        for (int hour = 0; hour < 365 * 24; hour++) log.Add(Kind, At(3_600 * hour), SimDuration.FromSeconds(3));

        Assert.That(log.Slices, Has.Count.LessThan(300));
        Assert.That(WaitCurve.Of(WaitCurve.Pack(log.Curves), Kind)!.Points.ToArray(),
            Has.Length.InRange(64, 128).And.All.EqualTo((3.0, 3.0)));
    }

    private static SimTime At(int seconds) => SimTime.FromSeconds(seconds);
}
