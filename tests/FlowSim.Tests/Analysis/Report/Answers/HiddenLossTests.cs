using FlowSim.Tests.Scenarios;

namespace FlowSim.Tests.Answers;

/// <summary>The short answer makes no set look better than its details do.</summary>
[Long]
public sealed class HiddenLossTests
{
    [Test]
    public void Equivalent_sets_keep_their_drawbacks() => Assert.That(
        Answer("seeds: 1..40", "duration: 60s", "decides: [wait-to-finality-p50]",
            "sets: [ { name: shipped }, { name: hasty, hotstuff-min-timeout: 950ms } ]"),
        Does.Contain("equivalent").And.Contain("Against hasty"));

    [Test]
    public void A_set_too_slow_to_complete_enough_views_is_not_on_time() => Assert.That(
        Answer("seeds: 1..10", "duration: 100s", "limits: [ { metric: schedule-drift, within: 0.1% } ]",
            "faults: [ { crash: { role: consensus, count: 1 }, during: 0s.. } ]",
            "sets: [ { name: shipped }, "
                + "{ name: slow, epoch: { target-view-time: 500ms }, hotstuff-min-timeout: 8s } ]"),
        Does.Match("ran off schedule +0 of 10 +10 of 10").And.Contain("late in 10 of 10 runs with slow")
            .And.Contain("slow may break one"));

    private static string Answer(params string[] keys)
    {
        using Tiny tiny = new($$"""
            format: 2
            scenarios:
              - name: s
                question: Which set is best?
                profile: mainnet-2026
                nodes: { consensus: 7, collection: 0, execution: 0, verification: 0, access: 0 }
                epoch: { views: 10000, target-view-time: 800ms }
                {{string.Join("\n    ", keys)}}
            """);
        return tiny.AsTyped("run", "--workers", "1").Output;
    }
}
