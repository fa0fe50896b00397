using static FlowSim.Tests.Scenarios.Inputs.SomeInputs;

namespace FlowSim.Tests.Answers;

/// <summary>An answer tells each primary metric, or the true reason why it cannot.</summary>
public sealed class WholeAnswerTests
{
    [TestCase("duration: 40s")]
    [TestCase("duration: 40s, limits: [{ metric: wait-to-finality-p50, max: 1s }]")]
    [TestCase("faults: [{ crash: { role: consensus, count: 1 }, during: 20s..35s }]")]
    public void A_single_set_has_a_sentence_for_each_primary_metric(string keys)
    {
        AnswerParts parts = PartsOf(keys, "decides: [wait-to-finality-p50, wait-to-finality-p99, block-rate]");
        foreach (string metric in (string[])["Median finality", "p99 finality", "Block rate"])
            Assert.That(parts.Answer, Has.One.StartsWith(metric));
    }

    [Test]
    public void A_single_set_quotes_its_worst_condition_and_not_a_more_distant_good_one()
    {
        AnswerParts parts = PartsOf("duration: 40s, decides: [block-rate]", "conditions: [{ name: fast, "
            + "target-view-time: 300ms }, { name: slow, target-view-time: 850ms }]");
        Assert.That(parts.Answer, Has.One.StartsWith("Block rate").And.Some.Contains("under condition 'slow'."));
    }

    [Test]
    public void A_metric_that_only_conditions_measure_is_quoted_from_the_worst()
    {
        AnswerParts parts = PartsOf("duration: 5m, decides: [recovery-time]", "conditions: ["
            + "{ name: mild, faults: [{ crash: { role: consensus, count: 1 }, during: 20s..25s }] }, "
            + "{ name: severe, faults: [{ crash: { role: consensus, count: 3 }, during: 20s..45s }] }]");
        Assert.That(parts.Answer, Has.One.Match("^Schedule recovery time .* under condition 'severe'"));
    }

    [Test]
    public void A_period_that_the_runs_did_not_reach_is_not_blamed_on_the_metric()
    {
        AnswerParts parts = PartsOf("duration: 50s, decides: [block-rate, wait-to-finality-p99:after]",
            "faults: [{ crash: { role: consensus, count: 1 }, during: 20s..48s }]");
        Assert.That(parts.Answer, Has.Some.Contains("too early").And.None.Contains("name another metric"));
    }

    [Test, Long]
    public void A_set_without_exposed_starts_is_not_called_censored()
    {
        AnswerParts parts = PartsOf(AllRoles, "seeds: 1..5, decides: [diverged-per-exposed-start]",
            "upgrade-study: { strategies: [hcu], verifiers: like-execution, rollout: { over: 1m }, "
            + "restarts: { every: upgrade, for: 30s, of: { role: execution, count: 1 } } }",
            "sets: [{ name: safe }, { name: risky, returns-with: new-image }]");
        Assert.That(parts.Answer, Has.One.Contains("safe has no start").And.None.Contains("ended first"));
        Assert.That(parts.Table!.Rows.SelectMany(row => row.Verdicts()), Has.None.EqualTo("unknown"));
    }

    private static AnswerParts PartsOf(params string[] keys) =>
        ResultText.Of(Simulate.Yaml(Text(keys)).Scenarios[0]).Parts;
}
