using FlowSim.Tests.Metamorphic;

namespace FlowSim.Tests.Scenarios;

/// <summary>What a fault does counts, whenever it begins.</summary>
public sealed class WarmupTests
{
    private const string Text = """
        format: 2
        scenarios:
          - name: tiny
            question: Does the outage show?
            profile: mainnet-2024
            nodes: { consensus: 7, collection: 0, execution: 0, verification: 0, access: 0 }
            epoch: { views: 1005, target-view-time: 800ms }
            seeds: 1..4
            duration: { LENGTH }
            sets: [ { name: base } ]

        """;

    private const string Outage = "crash: { nodes: [consensus-002, consensus-003, consensus-004] }";

    [TestCase("epochs: 1", "loss: 1%, during: 400s..500s", 100)]
    [TestCase("views: 301", "loss: 1%, during: 400s..500s", 30)]
    [TestCase("epochs: 1", "loss: 1%, during: 40s..41s", 25)]
    [TestCase("epochs: 1", "loss: 1%, during: 40s..", 25)]
    [TestCase("epochs: 1", "loss: 1%, during: 0s..1s", 0)]
    [TestCase("epochs: 1", "loss: 1%, during: 0s..9999h", 0)]
    [TestCase("epochs: 1", "loss: 1%, during: 0s..", 100)]
    [TestCase("time: 800s", "loss: 1%, during: 0s..800s", 100)]
    [TestCase("time: 800s", "loss: 1%, during: 0s..799s", 0)]
    public void It_ends_long_before_a_fault_that_is_an_event(string length, string fault, int views) =>
        Assert.That(Written.Load(Of(length) + $"    faults: [ {{ {fault} }} ]\n").Scenarios[0].WarmupViews,
            Is.EqualTo(views));

    [Test]
    public void Faults_of_a_map_are_events_too() => Assert.That(Written.Load(Of("epochs: 1") + """
                map:
                  x: { name: offline, share: [0%, 30%], fault: { crash: { role: consensus }, during: 40s..60s } }
                  y: { name: set, sets: [base] }
                  outcome: { metric: longest-finality-gap, max: 10 }
            """).Scenarios[0].WarmupViews, Is.EqualTo(25));

    /// <summary>Four of seven are no quorum.</summary>
    [TestCase("0s", 600)]
    [TestCase("100ms", 600)]
    [TestCase("20s", 580)]
    public void An_outage_shows_in_every_figure_of_time(string from, double seconds)
    {
        string faults = $"    faults: [ {{ {Outage}, during: {from}..600s }} ]\n";
        foreach (Measurement run in MeasuredRuns.Of(Of("epochs: 1") + faults))
        {
            using (Assert.EnterMultipleScope())
            {
                Assert.That(run["longest-finality-gap"], Is.InRange(seconds - 2, seconds + 5));
                Assert.That(run["wait-to-finality-p99"], Is.InRange(seconds - 20, seconds));
                Assert.That(run["mean-view-time"], Is.InRange(0.75, 0.8), "1000 views take 770 s");
                Assert.That(run["block-rate"], Is.InRange(1.25, 1.33));
            }
        }
    }

    private static string Of(string length) => Text.Replace("LENGTH", length, StringComparison.Ordinal);
}
