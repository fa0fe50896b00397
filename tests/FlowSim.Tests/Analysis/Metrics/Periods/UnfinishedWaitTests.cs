using static FlowSim.Tests.Generated.LoadedNetwork;

namespace FlowSim.Tests.Generated;

/// <summary>Charts over time draw only the waits that finished.</summary>
[Long]
public sealed class UnfinishedWaitTests
{
    private const string Halt = "faults: [ { crash: { role: consensus, count: 2 }, during: 60s.. } ]";

    [Test]
    public void A_line_ends_at_the_halt([Values("wait-to-finality-p50", "finality-p99", "tx-seal-p50")] string metric)
    {
        TimeChart chart = Chart(Halt, $"decides: [{metric}]");
        Assert.That(Points(chart).Max(point => point[0]), Is.LessThanOrEqualTo(64));
        Assert.That(Points(chart).Max(point => point[1]), Is.LessThan(15));
        Assert.That(Points(chart.Below.Single())[^1][1], Is.Positive);
    }

    [Test]
    public void Refused_transactions_are_a_share_and_no_latency()
    {
        TimeChart chart =
            Chart("faults: [ { crash: { role: collection }, during: 60s..70s } ]", "decides: [tx-finality-p50]");
        double[][] unfinished = Points(chart.Below.Single());
        Assert.That(Points(chart).Max(point => point[1]), Is.LessThan(30));
        Assert.That((unfinished.First(point => point[0] > 64)[1], unfinished[^1][1]), Is.EqualTo((100, 0)));
    }

    [Test]
    public void A_mean_shows_where_a_run_drops_out()
    {
        (int seconds, TimelinePoint[] points) =
            LatencyTimeline.Of("wait-to-finality-p50").Combine([Measured(Halt), Measured()])!.Value;
        Assert.That(points[40 / seconds], Is.EqualTo(new TimelinePoint(points[40 / seconds].Value, 0)));
        Assert.That(points[100 / seconds] is { Value: < 5, Unfinished: 0.5, DroppedRuns: 1 });
    }

    private static TimeChart Chart(params string[] keys) => Simulated(keys).Charts().Latency!.Conditions[0];

    private static double[][] Points(TimeChart chart) =>
        [.. chart.Lines.SelectMany(line => line.Points).OrderBy(point => point[0])];
}
