using static FlowSim.Tests.Scenarios.SwitchWorld;

namespace FlowSim.Tests.Scenarios;

/// <summary>The switch <c>verify-when-certified</c>.</summary>
[Long]
public sealed class EarlyVerificationTests
{
    private const string Early = "verify-when-certified: true";

    /// <summary>A leader's late proposals carry QCs for blocks that the others then orphan. Each chunk needs both of
    /// its verifiers, so one missed assignment halts sealing.</summary>
    private const string Forks = "{ slow-link: { extra: 2s }, from: { nodes: [consensus-002] }, during: 0s.. }",
        Strict = "chunk-alpha: 2, required-construction-seal-approvals: 2, chunk-request-interval: 100ms";

    [Test]
    public void It_shortens_the_sealing_lag_by_one_block()
    {
        double Lag(string switches) => new SwitchWorld(
            $"{Piped($"switches: {{ {switches} }}")}; duration: {{ time: 150s }}").Run["sealing-lag"]!.Value;

        Assert.That(Lag("") - Lag(Early), Is.EqualTo(1).Within(0.15));
    }

    [Test]
    public void Sealing_survives_forks_and_restarts([Values(1, 2)] int seed, [Values(1, 15)] int workers)
    {
        IEnumerable<string> crashes = Enumerable.Range(1, 12).Select(i => FormattableString.Invariant(
            $"{{ crash: {{ role: verification, count: 2 }}, during: {10 * i}s..{10 * i}.2s }}"));

        AssertSurvives(new SwitchWorld(FormattableString.Invariant($"seeds: [{seed}]; duration: {{ time: 240s }}; ")
            + Piped(FormattableString.Invariant($"switches: {{ {Early}, {Strict}, chunk-workers: {workers} }}"))
            + $"; faults: [ {Forks}, {string.Join(", ", crashes)} ]"));
    }

    [TestCase("false", "true")]
    [TestCase("true", "false")]
    public void A_rollout_can_turn_it_on_or_off(string before, string after) => AssertSurvives(new SwitchWorld(
        $"{Piped($"switches: {{ {Strict}, verify-when-certified: {before} }}")}; faults: [ {Forks} ]; "
        + $"duration: {{ time: 200s }}; {Rollout("verification", $"switches: {{ verify-when-certified: {after} }}")}"));

    [Test]
    public void Sets_with_it_are_marked()
    {
        ScenarioResult result = Simulate.Yaml(Text("duration: { time: 20s }; sets: [ { name: today }, "
            + $"{{ name: all, pipeline: {{ switches: {{ {Early} }} }} }}, "
            + $"{{ name: one, pipeline: {{ {On("count: 1", Early)} }} }} ]")).Scenarios[0];

        Assert.That(result.Sets.Single(result.IsInFlowGo), Is.EqualTo("today"));
    }

    [Test]
    public void The_answer_on_its_rollout_is_marked()
    {
        using Tiny rollout = new(Text("duration: { time: 250s }; sets: [ { name: today, "
            + $"{Rollout("verification", "switches: {}")} }}, "
            + $"{{ name: early, {Rollout("verification", $"switches: {{ {Early} }}")} }} ]"));

        Assert.That(rollout.AsTyped("run", "--workers", "1").Output,
            Does.Contain("After the rollout under early (not in flow-go), median time to finality"));
    }

    private static void AssertSurvives(SwitchWorld world)
    {
        Assert.That(world.Certified.Except(world.Chain.Select(block => block.Id)).Count(), Is.GreaterThan(8), "forks");
        Assert.That(world.LastLag, Is.LessThan(15));
        Assert.That(world.Approvals.Select(approval => approval.Key), Is.Unique, "no chunk is verified twice");
    }
}
