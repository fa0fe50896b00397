namespace FlowSim.Tests.Divergence;

/// <summary>When finality, execution and sealing are out of normal: a block a second, executed at once.</summary>
public sealed class LayerTests
{
    private StageProgress finality = new();
    private StageProgress execution = new();

    [SetUp]
    public void Begin() => execution = new StageProgress(finality = new StageProgress());

    [Test]
    public void What_keeps_up_is_never_out_of_normal()
    {
        for (ulong height = 1; height <= 200; height++) Final(height, height);
        for (ulong height = 1; height <= 196; height++) Executed(height, height + 4);
        Assert.That(finality.DegradedPeriods(At(201)).Concat(execution.DegradedPeriods(At(201))), Is.Empty);
        Assert.That(Outage.Total([], At(201)), Is.EqualTo(new CensoredValue(0)));
    }

    /// <summary>Execution pauses for 60 s, and then takes half a second a block: it moves at 160 s, and is
    /// 10 s behind at 210 s.</summary>
    [TestCase(300)]
    [TestCase(3_000)]
    public void Back_is_who_has_caught_up_however_long_the_run_is(int seconds)
    {
        for (ulong height = 1; height <= (ulong)seconds; height++)
        {
            Final(height, height);
            Executed(height, height <= 100 ? height : Math.Max(height, 160 + (height - 100) / 2.0));
        }

        Assert.That(execution.Downtime(At(seconds)), Is.EqualTo(new CensoredValue(50.5)));
        Assert.That(execution.DegradedPeriods(At(seconds)), Is.EqualTo(new[] { new Outage(At(100), At(209.5)) }));
        Assert.That(Outage.Total(execution.DegradedPeriods(At(seconds)), At(seconds)),
            Is.EqualTo(new CensoredValue(109.5)));
        Assert.That(finality.DegradedPeriods(At(seconds)), Is.Empty);
    }

    [Test]
    public void Who_moves_at_the_end_and_has_not_caught_up_is_not_back()
    {
        for (ulong height = 1; height <= 200; height++) Final(height, height);
        for (ulong height = 1; height <= 130; height++) Executed(height, height <= 100 ? height : height + 60);
        Assert.That(execution.Downtime(At(191)).Censoring, Is.EqualTo(CensoringKind.None));
        Assert.That(Outage.Total(execution.DegradedPeriods(At(191)), At(191)),
            Is.EqualTo(new CensoredValue(91, CensoringKind.AtLeast)));
    }

    /// <summary>A block in nine seconds is no standstill, and not the usual rate.</summary>
    [Test]
    public void A_chain_that_crawls_is_out_of_normal()
    {
        double at = 0;
        for (ulong height = 1; height <= 150; height++) Final(height, at += height is > 100 and <= 120 ? 9 : 1);
        Assert.That(finality.Stalls(At(at)), Is.Empty);
        Outage slow = finality.DegradedPeriods(At(at)).Single();
        Assert.That((slow.From.TotalSeconds, slow.Until!.Value.TotalSeconds),
            Is.EqualTo((109d, 288d)).Within(1e-9), "until the last ten blocks took no more than 20 s");
    }

    /// <summary>What takes most of a run is not usual for that, nor is what it begins with.</summary>
    [Test]
    public void A_run_that_begins_in_trouble_says_so()
    {
        for (ulong height = 1; height <= 500; height++)
        {
            Final(height, height);
            Executed(height, Math.Max(height, 300 + height / 10.0));
        }

        Assert.That(execution.DegradedPeriods(At(500)).Single().From, Is.EqualTo(At(0)));
    }

    [Test]
    public void Times_that_touch_are_one()
    {
        Outage[] times =
        [
            new(At(5), At(6)), new(At(1), At(3)), new(At(2), At(4)), new(At(6), At(7)), new(At(9), null),
            new(At(10), At(11)),
        ];
        Assert.That(Outage.Union(times),
            Is.EqualTo(new Outage[] { new(At(1), At(4)), new(At(5), At(7)), new(At(9), null) }));
    }

    private void Final(ulong height, double seconds) => finality.Reach(new Height(height), At(seconds));

    private void Executed(ulong height, double seconds) => execution.Reach(new Height(height), At(seconds));

    private static SimTime At(double seconds) => new((long)Math.Round(seconds * 1e9));
}
