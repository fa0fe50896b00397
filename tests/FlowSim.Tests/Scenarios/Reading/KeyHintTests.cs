using FlowSim.Tests.Scenarios.Studies;

namespace FlowSim.Tests.Scenarios;

/// <summary>A key or value that is right in another section gets one error, with what to write in this one.</summary>
public sealed class KeyHintTests
{
    private const string Image = "upgrade: { images: [ { name: old, version: 0.41.0, ";
    private const string Upgrade = Image + "schema: 0 } ], ";

    [TestCase("change: { sensitivity: 0.01 }", "in the change; write 'chunks-affected'")]
    [TestCase("change: { bug: { chance: 0.01 } }", "write 'chunks-affected'")]
    [TestCase("change: { chunks-affected: [0.1%, 1%] }", "as in 'sweep: { chunks-affected: [0.1%, 1%] }'")]
    [TestCase("operators: { crash-every: 5m }", "write 'restarts: { every: 5m }' directly under 'upgrade-study'")]
    [TestCase("operators: { swap-delay: 10s..2m }", "write { uniform: [10s, 2m] }")]
    [TestCase("operators: { downtime: 5-15s }", "write { uniform: [5s, 15s] }")]
    [TestCase("operators: { downtime: [5s, 15s] }", "write { uniform: [5s, 15s] }")]
    [TestCase("change: { bug: { chunks-affected: 1%, in: [old, new] } }", "allowed: new | both")]
    public void In_a_study(string study, string end) => Assert.That(Error(SomeStudy.Text(study)), Does.EndWith(end));

    [TestCase("tune: { chunks-affected: [1%, 5%] }", "does not support 'tune'")]
    [TestCase("decides: [divergence]", "write diverged-execution-share")]
    [TestCase("grid: { chunks-affected: [1%, 5%] }", "derives 'grid'")]
    public void What_a_study_refuses_is_not_examined(string key, string words) =>
        Assert.That(Error(SomeStudy.Text("", key)), Does.Contain(words));

    [TestCase("upgrade-study:", "write {} for the defaults")]
    [TestCase(Image + "behaviours: [ { name: a, chunks-affected: 5% } ] } ] }", "write 'sensitivity'")]
    [TestCase(Image + "bugs: [ { name: a, chunks-affected: 5%, effect: crash } ] } ] }", "write 'chance'")]
    [TestCase(Upgrade + "restarts: 20m }", "write 'crash-every: 20m' under 'operators'")]
    [TestCase(Upgrade + "restores: { every: 1h } }", "write it under 'operators'")]
    [TestCase("decides: [finality-latency-p99]",
        "write wait-to-finality-p99 for the p99 finality latency; 'flowsim schema' lists all metrics")]
    [TestCase("processing: { build: 5ms..9ms }", "write { uniform: [5ms, 9ms] }")]
    public void In_a_scenario(string key, string end) => Assert.That(
        Error("format: 2\nscenarios:\n  - name: a\n    question: Why?\n    profile: mainnet-2025\n    seeds: 1..2\n"
            + $"    {SomeStudy.Small}\n    pipeline: {{ clusters: 1 }}\n    duration: {{ time: 900s }}\n    {key}\n"),
        Does.EndWith(end));

    [TestCase("crash.for", "faults.crash.during, faults.crash.loses")]
    [TestCase("weather.rain", "no parameter has such a path ('flowsim schema' lists all)")]
    [TestCase("network.delay", "or 'network.extra-rtt.REGION' for one region")]
    [TestCase("upgrade.operators.downtime", "write 'operators.downtime' under 'upgrade-study' instead")]
    [TestCase("duration.time", "the length of a run; write a scenario for each value")]
    [TestCase("duration", "the length of a run; write a scenario for each value")]
    [TestCase("upgrade-study.downtime", "did you mean 'upgrade-study.operators.downtime'?")]
    [TestCase("pipeline.worklaod.rat", "did you mean 'pipeline.workload.rate'?")]
    [TestCase("restores.for", "allowed: upgrade-study.restores.every, upgrade-study.restores.backup-age")]
    public void A_sweep_is_pointed_only_to_a_related_key(string key, string end) =>
        Assert.That(Error(SomeStudy.Text("", $"sweep: {{ {key}: [1m, 2m] }}")), Does.EndWith(end));

    [TestCase("operators: { start-delay: 5s }")]
    [TestCase("rollout: { max-nodes: 5 }")]
    public void One_shared_word_makes_no_suggestion(string study) =>
        Assert.That(Error(SomeStudy.Text(study)), Does.Not.Contain("did you mean"));

    private static string Error(string text)
    {
        string report = Assert.Throws<ScenarioException>(() => Plan.Of(ScenarioFile.Of("s.yaml", text)))!.Report();
        Assert.That(report, Does.Not.Contain("\n"), "one mistake is one error");
        return report;
    }
}
