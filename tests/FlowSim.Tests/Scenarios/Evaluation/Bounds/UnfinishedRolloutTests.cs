using FlowSim.Tests.Scenarios;

namespace FlowSim.Tests.Bounds;

/// <summary>A run that ends before its scripted rollout confirms no bound that the other restarts could break.
/// </summary>
[Long]
public sealed class UnfinishedRolloutTests
{
    private const string Unknown = "unknown unfinished-rollout";

    /// <summary>The access node restarts at 30 s, and the execution nodes over a minute later.</summary>
    private const string Waves = "operators: { downtime: 1s }, "
        + "rollouts: [ { image: new, from: 30s, waves: [ { role: access, soak: 1m }, { role: execution } ] } ]";

    [TestCase("restarts, max: 1", Unknown, "missed")]
    [TestCase("restarts, max: 0", "missed", "missed")]
    [TestCase("restarts, min: 1", "met", "met")]
    [TestCase("diverged-nodes, max: 0", Unknown, "met")]
    [TestCase("diverged-per-node-upgrade, max: 0", Unknown, "met")]
    [TestCase("symptoms, max: 0", Unknown, "met")]
    [TestCase("block-rate, min: 1", Unknown, "met")]
    [TestCase("'wait-to-finality-p50:before', max: 10s", "met", "met")]
    public void An_expectation_awaits_the_restarts_that_could_break_it(string bound, string cut, string whole)
    {
        foreach ((string duration, string expected) in ((string, string)[])[("1m", cut), ("4m", whole)])
        {
            using Tiny job = Script(Waves, duration, "seeds: [1]", $"expect: [ {{ metric: {bound} }} ]");
            (int code, _, string error) = job.AsTyped("run");
            Assert.That(code, Is.EqualTo(expected is "met" ? 0 : 1), error);
            Assert.That(job.Bounds().Fields("verdict", "cause"), Is.EqualTo((string[])[expected]), duration);
        }
    }

    [TestCase("restarts, max: 9, set: cut", Unknown)]
    [TestCase("diverged-nodes, max: 0, set: cut", Unknown)]
    [TestCase("restarts, max: 9, set: none", "met")]
    [TestCase("restarts, max: 9, than: none", Unknown)]
    [TestCase("restarts, max: 0, than: cut", "met")]
    [TestCase("restarts, min: -2, than: cut", Unknown)]
    public void Limits_and_paired_changes_agree(string bound, string expected)
    {
        using Tiny job = Script(Waves, "45s", "seeds: 1..5",
            "sets: [ { name: none, upgrade.rollouts: [] }, { name: cut } ]",
            $"expect: [ {{ metric: {bound} }} ]", $"limits: [ {{ metric: {bound} }} ]");
        job.AsTyped("run");
        Assert.That(job.Bounds().Fields("verdict", "cause"), Is.EqualTo((string[])[expected, expected]));
    }

    [TestCase("rollouts: [ { image: new, from: 30s, of: { role: access } } ]", Unknown)]
    [TestCase("mistakes: [ { act: swap, image: new, at: 30s, of: { role: access } } ]", "met")]
    public void A_node_that_is_due_back_counts_only_in_a_rollout(string step, string expected)
    {
        using Tiny job = Script($"operators: {{ downtime: 2m }}, {step}", "1m", "seeds: [1]",
            "expect: [ { metric: diverged-nodes, max: 0 } ]");
        string error = job.AsTyped("run").Error;
        Assert.That(job.Bounds().Fields("verdict", "cause"), Is.EqualTo((string[])[expected]), error);
    }

    private static Tiny Script(string steps, string duration, params string[] keys) => Job.Of([
        Job.Roles, $"duration: {duration}", "warmup-views: 5", "pipeline: { switches: { ledger: service } }",
        "upgrade: { images: [ { name: old, version: 0.41.0 }, { name: new, version: 0.41.1 } ], " + steps + " }",
        .. keys]);
}
