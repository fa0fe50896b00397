namespace FlowSim.Tests.Timeline;

/// <summary>A timeout that backs off slowly stalls finalization with a cause, and violates no invariant.</summary>
[Long]
public sealed class ShortTimeoutTests
{
    private const string Slow = "hotstuff-timeout-adjustment-factor: 1.001", Tiny = "hotstuff-min-timeout: 10ms";

    [TestCase($"{Tiny}, {Slow}", "")]
    [TestCase($"hotstuff-min-timeout: 100ms, {Slow}", "processing: { build: 500ms }")]
    [TestCase(Slow, "processing: { build: 3500ms }")]
    [TestCase($"{Tiny}, hotstuff-happy-path-max-round-failures: 2000", "")]
    [TestCase($"{Tiny}, {Slow}", "faults: [ { crash: { role: consensus, count: 1 }, during: 0s.. } ]")]
    public void A_slow_back_off_is_a_halt(string parameters, string key)
    {
        Measurement run = Run(parameters, key);

        Assert.That(Harm.Halt.IsIn(run));
        Assert.That(RunStalls.HaltOf(run)!.Cause!.Cause, Is.EqualTo(StallCause.ShortTimeout));
    }

    [Test]
    public void A_stall_that_the_back_off_ends_has_the_same_cause()
    {
        Disruption stall = Run($"{Tiny}, hotstuff-timeout-adjustment-factor: 1.01", "").Disruptions!
            .MaxBy(disruption => disruption.Held)!;

        Assert.That((stall.Obstacle.Cause, stall.During.Until is null), Is.EqualTo((StallCause.ShortTimeout, false)));
        Assert.That(stall.Held.TotalSeconds, Is.GreaterThan(30));
    }

    [TestCase("network: { broadcast: direct }\n    faults: [ { loss: 60%, during: 20s..200s } ]")]
    [TestCase("faults: [ { slow-link: { extra: 5s }, during: 20s..200s } ]")]
    public void A_faulty_network_is_not_blamed_on_the_timeout(string key) => Assert.That(
        Run("", key).Disruptions!.Select(disruption => disruption.Obstacle.Cause),
        Is.Not.Empty.And.No.Member(StallCause.ShortTimeout));

    private static Measurement Run(string parameters, string key)
    {
        RunSpec spec = Plan.Of(ScenarioFile.Of("s.yaml", $$"""
            format: 2
            scenarios:
              - name: gap
                question: Does a tiny timeout work?
                profile: mainnet-2024
                nodes: { consensus: 4, collection: 0, execution: 0, verification: 0, access: 0 }
                epoch: { views: 10000, target-view-time: 800ms }
                parameters: { {{parameters}} }
                may-halt: true
                seeds: [1]
                duration: { views: 1100 }
                {{key}}
            """)).Single().Spec;
        RunObserver observer = new(default, spec, 0);
        return observer.Measure(Simulation.Run(spec, [.. OracleCatalogue.All(spec), observer]));
    }
}
