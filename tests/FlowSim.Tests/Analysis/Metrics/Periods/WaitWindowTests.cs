namespace FlowSim.Tests.Periods;

/// <summary>The search for the two minutes with the highest quantile.</summary>
public sealed class WaitWindowTests
{
    private static readonly SimDuration Millisecond = SimDuration.FromMilliseconds(1);

    [Test]
    public void The_search_finds_what_trying_every_window_finds(
        [Range(1, 10)] int seed, [Values(0.5, 0.9, 0.99)] double level)
    {
        Random random = new(seed);
        (int Second, SimDuration Took)[] all = [.. Enumerable.Range(0, random.Next(20, 1_500))
            .Select(_ => random.Next(600)).Select(second => (second, SimDuration.FromMilliseconds(
                1_000 + random.Next(second % (50 * seed) < 40 ? 20_000 : 2_000))))];
        WaitWindows waits = new();
        foreach ((int second, SimDuration took) in all)
            waits.Add(SimTime.FromSeconds(second), took, took + Millisecond, isOpen: false);
        SecondRange[] windows = [.. SecondRange.ListWindows(waits.UntilSecond)];

        Assert.That(waits.FindHighestQuantile(level, windows)!.Value.Value, Is.EqualTo(windows.Max(QuantileOf))
            .Within(1e-9));

        double? QuantileOf(SecondRange window)
        {
            WaitingTimes inside = new();
            foreach ((_, SimDuration took) in all.Where(wait => wait.Second - window.From is >= 0 and < 120))
                inside.Add(took, took + Millisecond);
            return inside.Quantile(level)?.Value;
        }
    }

    /// <remarks>The arrivals of a stall of 24 s wait evenly for 1 to 25 s, and are a fifth of two minutes.</remarks>
    [TestCase(600), TestCase(60_000)]
    public void A_stall_has_its_closed_form_in_a_run_of_any_length(int seconds)
    {
        WaitWindows waits = new();
        foreach (int second in Enumerable.Range(0, seconds).Where(second => second is < 200 or >= 224))
            waits.AddEvenly(At(second), At(second + 1), At(second + 1), isOpen: false);
        waits.AddEvenly(At(200), At(224), At(225), isOpen: false);
        SecondRange[] windows = [.. SecondRange.ListWindows(seconds)];

        Assert.That(waits.FindHighestQuantile(0.9, windows)!.Value.Value, Is.EqualTo(25 - 12).Within(1e-6));
        Assert.That(waits.SharesLongerThan(10).FindHighest(windows)!.Value.Share, Is.EqualTo(15 / 120.0).Within(1e-9));
    }

    [TestCase(1, CensoringKind.None), TestCase(30, CensoringKind.AtLeast)]
    public void Open_waits_censor_the_highest_quantile_only_if_they_could_raise_it(int open, CensoringKind censoring)
    {
        WaitWindows waits = new();
        foreach (int second in Enumerable.Range(0, 600))
        {
            SimDuration took = SimDuration.FromSeconds(second < 100 ? 90 : 5);
            waits.Add(At(second), took, took + Millisecond, isOpen: second >= 600 - open);
        }

        Assert.That(waits.FindHighestQuantile(0.9, [.. SecondRange.ListWindows(600)])!.Value.Censoring,
            Is.EqualTo(censoring));
    }

    private static SimTime At(int second) => SimTime.FromSeconds(second);
}
