using static FlowSim.Tests.Scenarios.Inputs.SomeInputs;

namespace FlowSim.Tests.Answers;

/// <summary>An answer tells each primary metric, or the true reason why it cannot.</summary>
public sealed class WholeAnswerTests
{
    [TestCase("duration: 40s")]
    [TestCase("faults: [{ crash: { role: consensus, count: 1 }, during: 20s..35s }]")]
    public void A_single_set_has_a_sentence_for_each_primary_metric(string keys)
    {
        AnswerParts parts = PartsOf(keys, "decides: [wait-to-finality-p50, wait-to-finality-p99, block-rate]");
        foreach (string metric in (string[])["Median finality", "p99 finality", "Block rate"])
            Assert.That(parts.Answer, Has.One.StartsWith(metric));
    }

    [Test, Long]
    public void A_set_without_exposed_starts_is_not_called_censored()
    {
        AnswerParts parts = PartsOf(AllRoles, "seeds: 1..5, decides: [diverged-per-exposed-start]",
            "upgrade-study: { strategies: [hcu], rollout: { over: 1m }, "
            + "restarts: { every: upgrade, for: 30s, of: { role: execution, count: 1 } } }",
            "sets: [{ name: safe, returns-with: image-on-disk }, { name: risky }]");
        Assert.That(parts.Answer, Has.One.Contains("safe has no start").And.None.Contains("ended first"));
        Assert.That(parts.Results!.Blocks.SelectMany(block => block.Rows).Select(row => row.Verdict),
            Has.None.EqualTo("censored"));
    }

    [TestCase("faults: []", false), TestCase($"faults: [{SlowLink}]", true)]
    public void A_condition_says_that_its_faults_add_to_the_others(string faults, bool adds)
    {
        AnswerParts parts = PartsOf(faults, $"conditions: [{{ name: bad, faults: [{Crash}] }}]");
        string told = parts.Assumptions.Single(row => row.Label is "bad").Text;
        Assert.That(told, Does.StartWith(adds ? "In addition, 1 of 5" : "1 of 5"));
    }

    private static AnswerParts PartsOf(params string[] keys) =>
        ResultText.Of(Simulate.Yaml(Text(keys)).Scenarios[0]).Parts;
}
