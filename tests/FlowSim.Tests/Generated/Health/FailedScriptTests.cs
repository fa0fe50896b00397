using FlowSim.Tests.Restarting;

namespace FlowSim.Tests.Generated;

/// <summary>Failed scripts are counted with or without an upgrade, and a healthy run has none.</summary>
public sealed class FailedScriptTests
{
    private const string Upgrade = "upgrade: { images: [{ name: old, version: 0.42.0 }] }";

    private const string CutOff =
        "faults: [{ partition: [{ nodes: [access-001] }, { role: execution }], during: 10s..20s }]";

    [TestCase("execution-nodes-only")]
    [TestCase("local-only")]
    [TestCase("failover")]
    public void A_healthy_run_answers_every_script_from_the_root_block_on(string mode)
    {
        RestartedNetwork run = Run($"switches: {{ script-execution: {mode} }}");

        Assert.That(run.Heard<Notice.ScriptAnswered>().Select(entry => entry.Notice.Height.Value)
            .Concat(run.Heard<Notice.ScriptExecuted>().Select(entry => entry.Notice.At.Height.Value)),
            Does.Contain(0UL));
        Assert.That((run.Metrics["scripts-refused"], run.Metrics["scripts-wrong"]), Is.EqualTo((0d, 0d)));
    }

    [Test]
    public void A_partition_fails_the_same_scripts_with_and_without_an_upgrade()
    {
        RestartedNetwork run = Run("clusters: 1", CutOff);
        int failed = run.Heard<Notice.ScriptAnswered>().Count(entry => entry.Notice.State is null);

        Assert.That(failed, Is.GreaterThan(10));
        Assert.That(run.Metrics["scripts-refused"], Is.EqualTo(failed));
        Assert.That(Run("clusters: 1", CutOff, Upgrade).Metrics["scripts-refused"], Is.EqualTo(failed));
    }

    [Test]
    public void A_script_that_finds_its_access_node_offline_fails()
    {
        RestartedNetwork run = Run("clusters: 1", "faults: [{ crash: { role: access }, during: 15s.. }]");

        Assert.That(run.Metrics["scripts-refused"],
            Is.Positive.And.EqualTo(run.Heard<Notice.Unanswered>().Count(entry => entry.Notice.Call.IsScript)));
    }

    [Test]
    public void A_sealed_incorrect_state_gives_incorrect_answers_without_an_upgrade()
    {
        RestartedNetwork run = Run("behaviours: [{ name: bad, of: { role: execution }, sensitivity: 1 }, "
            + "{ name: bad, of: { role: verification }, sensitivity: 1 }]");

        Assert.That(run.Metrics["scripts-wrong"],
            Is.Positive.And.EqualTo(run.Heard<Notice.ScriptAnswered>().Count(entry => entry.Notice.Height.Value > 0)));
    }

    [Test]
    public void An_access_node_with_other_rules_gives_incorrect_answers_without_an_upgrade()
    {
        RestartedNetwork run = Run("switches: { script-execution: local-only }, "
            + "behaviours: [{ name: bad, of: { role: access }, sensitivity: 1 }]");

        Assert.That(run.Metrics["scripts-wrong"], Is.Positive.And.EqualTo(run.Heard<Notice.ScriptExecuted>().Count()));
    }

    [Test]
    public void The_metrics_need_scripts_but_no_upgrade()
    {
        RunSpec spec = Run("clusters: 1").Spec;
        RunSpec without = spec with
        {
            Pipeline = spec.Pipeline! with { Workload = spec.Pipeline.Workload with { ScriptsPerMillion = 0 } },
        };

        Assert.That(MetricCatalogue.UnmetRequirement(DivergenceMetrics.ScriptsRefused, spec), Is.Null);
        Assert.That(MetricCatalogue.UnmetRequirement(DivergenceMetrics.ScriptsWrong, without)?.Text,
            Does.Contain("'scripts'"));
    }

    private static RestartedNetwork Run(string pipeline, params string[] keys) => new(
    [
        "nodes: { consensus: 4, collection: 1, execution: 2, verification: 3, access: 1 }, seeds: [1], duration: 25s",
        $"pipeline: {{ workload: {{ rate: 4, scripts: 0.8 }}, {pipeline} }}", .. keys,
    ]);
}
