namespace FlowSim.Tests.Analysis;

public sealed class WaitsTests
{
    [Test]
    public void A_lower_bound_follows_the_waits_that_are_added_after_it_was_read()
    {
        Waits waits = new(new DurationHistogram());
        waits.Add(SimDuration.FromSeconds(1));
        waits.AddOpen(SimDuration.FromSeconds(50));
        Assert.That(waits.Quantile(0.99), Is.EqualTo(new CensoredValue(50, CensoringKind.AtLeast)));
        waits.AddOpen(SimDuration.FromSeconds(90));
        Assert.That(waits.Quantile(0.99), Is.EqualTo(new CensoredValue(90, CensoringKind.AtLeast)));
    }
}
