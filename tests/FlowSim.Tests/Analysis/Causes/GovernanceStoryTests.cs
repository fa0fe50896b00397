using FlowSim.Tests.Generated;

namespace FlowSim.Tests.Timeline;

/// <summary>A story has every governance transaction and its fate.</summary>
public sealed class GovernanceStoryTests
{
    private const string InFallback = "state: { view: 1000, final-view: 1300, phase: fallback }";

    [TestCase("recover: {}", @"an epoch recovery, which is sealed at \d+ s\. .*Epoch fallback mode ends\.")]
    [TestCase("recover: { counter-ahead: 1 }", @"an epoch recovery\. In .* the contract rejects an epoch recovery")]
    [TestCase("recover: { first-view-ahead: 5 }", @"sealed at \d+ s\. Nodes ignore an epoch recovery: its first view")]
    public void A_recovery(string act, string told) => Assert.That(Story(act, InFallback), Does.Match(told));

    [TestCase("freeze-period: 10", "faults: []", "a freeze period of 10 blocks, which is sealed at")]
    [TestCase("eject: { nodes: [verification-001] }", "faults: []", "of verification-001, which is sealed at")]
    [TestCase("freeze-period: 10", "faults: [ { crash: { role: access }, during: 1s.. } ]", "no block by the end")]
    [TestCase("freeze-period: 10", "faults: [ { crash: { role: collection }, during: 1s.. } ]", "which is refused")]
    [TestCase("freeze-period: 10", "faults: [ { crash: { role: execution }, during: 1s.. } ]", "but is not sealed")]
    public void Another_transaction(string act, string key, string told) =>
        Assert.That(Story(act, key), Does.Contain("Governance sends").And.Contain(told));

    private static string Story(string act, string key)
    {
        PlannedRun planned = LoadedNetwork.Planned(key, "duration: 30s",
            "epoch: { views: 400, target-view-time: 800ms }",
            "protocol: { staking-views: 50, dkg-phase-views: 60, safety-threshold: 50, extension-views: 200, "
            + $"governance: [ {{ at: 5s, {act} }} ] }}")[0];
        RunObserver observer = new(planned.Key, planned.Spec, 0);
        Measurement run = observer.Measure(Simulation.Run(planned.Spec, [observer]));
        return string.Join(" ", RunStory.Of(planned.Spec, run, RecordedTimeline.Of(run.PackedTimeline)!).Events
            .Select(told => told.Text));
    }
}
