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
        ChangeCurve curve = Curve(Halt, $"decides: [{metric}]");
        Assert.That(curve.Values.Skip(64 / curve.Seconds), Has.All.Null);
        Assert.That(curve.Values.Max(), Is.LessThan(15));
        Assert.That(curve.Unfinished[^1], Is.Positive);
    }

    [Test]
    public void Refused_transactions_are_a_share_and_no_latency()
    {
        ChangeCurve curve =
            Curve("faults: [ { crash: { role: collection }, during: 60s..70s } ]", "decides: [tx-finality-p50]");
        Assert.That(curve.Values.Max(), Is.LessThan(30));
        Assert.That((curve.Unfinished[64 / curve.Seconds], curve.Unfinished[^1]), Is.EqualTo((100, 0)));
    }

    [Test]
    public void A_mean_shows_where_a_run_drops_out()
    {
        (int seconds, CoursePoint[] points) =
            LatencyCourse.Of("wait-to-finality-p50").MeanOf([Measured(Halt), Measured()])!.Value;
        Assert.That(points[40 / seconds], Is.EqualTo(new CoursePoint(points[40 / seconds].Value, 0)));
        Assert.That(points[100 / seconds] is { Value: < 5, Unfinished: 0.5, DroppedRuns: 1 });
    }

    private static ChangeCurve Curve(params string[] keys) =>
        ChangeChart.Of(Simulated(keys))!.Conditions[0].Facets[0].Curves.Single();
}
