using System.Text.RegularExpressions;
using FlowSim.Tests.Scenarios;

namespace FlowSim.Tests.Bounds;

/// <summary>A rollout that waits for a stuck node is over, and no longer run helps one that waits for a slow node.
/// </summary>
[Long]
public sealed class HeldRolloutTests
{
    private const string Crashing = "bugs: [ { name: panic, chance: 1, effect: crash } ]";
    private const string InTurn = "of: { role: execution }, from: 10s, wait-for: caught-up, max-offline: 25%";
    private const string Follower = " }, { image: new, of: { role: access }, from: 20s, after-previous: true";
    private const string Live = "expect: [ { metric: halted, max: 0 } ]";
    private const string RunLonger = "lengthen|too short: write|longer run|'duration|before the rollout";

    [TestCase(Crashing, InTurn)]
    [TestCase(Crashing, InTurn + Follower)]
    [TestCase("schema: 0", "of: { role: execution }, from: 10s, max-offline: 25%")]
    public void A_stuck_node_ends_the_rollout(string image, string rollout)
    {
        (int code, string text) = Run(Script(image, rollout), Live);
        Assert.That(code, Is.Zero, text);
        Assert.That(text,
            Does.Contain("stopped at 1 of 4 nodes, because it met a node").And.Not.Match(RunLonger));
    }

    [Test]
    public void So_does_a_diverged_node_that_keeps_exiting()
    {
        (int code, string text) = Run(
            Script("bugs: [ { name: metering, chance: 1 } ], processing: { execute-block: 2s }", InTurn), Live,
            "duration: 4m");
        Assert.That(code, Is.Zero, text);
        Assert.That(text, Does.Contain("stopped at 1 of 4 nodes, because it met a node"));
    }

    [TestCase("waves: [ { canaries: 1, soak: 10m }, { rest: true } ]")]
    [TestCase("waves: [ { canaries: 1, soak: 10m }, { rest: true } ], wait-for: caught-up, max-offline: 50%")]
    public void A_rollout_that_would_go_on_without_the_stuck_node_is_unfinished(string pace)
    {
        (int code, string text) =
            Run(Script(Crashing, $"of: {{ role: execution }}, from: 10s, {pace}"), Live, "duration: 2m");
        Assert.That(code, Is.EqualTo(1), text);
        Assert.That(text, Does.Contain("Nodes got stuck for good").And.Contain("lengthen the runs"));
    }

    [TestCase("processing: { execute-block: 50ms }",
        "faults: [ { partition: [ { nodes: [execution-003] }, { role: collection } ], during: 15s..5m } ]", "")]
    [TestCase(Crashing, "may-halt: false",
        "recovery: [ { when: node-failure, diagnosis: 7m, steps: [ { act: install, image: fixed } ] } ], ")]
    public void A_node_that_will_return_ends_no_rollout(string image, string key, string recovery)
    {
        string[] script = [.. Script(image, InTurn).Select(line => line.Replace("rollouts:", $"{recovery}rollouts:"))];
        (int code, string text) = Run(script, Live, key, "duration: 4m");
        Assert.That(code, Is.EqualTo(1), text);
        Assert.That(text, Does.Not.Contain("met a node"));
    }

    [Test]
    public void A_node_that_falls_further_behind_needs_no_longer_run()
    {
        (int code, string text) = Run(Script("processing: { execute-block: 2s }", InTurn), Live);
        Assert.That(code, Is.EqualTo(1), text);
        Assert.That(text, Does.Match("stopped at 1 of 4 nodes.* waits for a node").And.Not.Match(RunLonger));
    }

    [Test]
    public void A_stopped_rollout_beats_none_that_finished()
    {
        ScenarioResult result = Simulate.Yaml(Job.Text([.. Script(Crashing, InTurn), "seeds: 1..8",
            "decides: ['tx-seal-p99:during']",
            "sets: [ { name: held }, { name: whole, upgrade.rollouts: [ { image: fixed, of: { role: execution }, "
                + "from: 10s } ] } ]"])).Scenarios[0];
        Assert.That(result.Decision!.SetsWithUnfinishedRollout, Is.Empty);
        Assert.That(result.Decision.PlaceOf("held").Beats, Is.Empty);
        Assert.That(result.Decision.Best, Does.Not.Contain("held"));
        Assert.That(result.Answer, Does.Contain("the rollout of held waits for a node"));
        Assert.That(NeededDuration.ComputeSeconds(result), Is.Null);
    }

    private static (int Code, string Text) Run(string[] script, params string[] keys)
    {
        using Tiny job = Job.Of([.. script, "seeds: [1]", .. keys]);
        (int code, string output, string error) = job.AsTyped("run");
        return (code, Regex.Replace(output + error, @"\s+", " "));
    }

    /// <summary>The old image has a newer schema than one that writes <c>schema: 0</c>, which cannot start.</summary>
    private static string[] Script(string image, string rollout) =>
    [
        "nodes: { consensus: 4, collection: 1, execution: 4, verification: 3, access: 1 }",
        "pipeline: { clusters: 1, workload: { rate: 1 }, switches: { ledger: service } }",
        "upgrade: { images: [ { name: old, version: 0.42.0, schema: 1 }, { name: fixed, version: 0.42.2, schema: 1 }, "
        + $"{{ name: new, version: 0.42.1, {image}{(image is "schema: 0" ? "" : ", schema: 1")} }} ], "
        + $"operators: {{ downtime: 10s }}, rollouts: [ {{ image: new, {rollout} }} ] }}",
    ];
}
