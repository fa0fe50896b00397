using System.Text;

namespace FlowSim.Tests.Scenarios;

/// <summary>What people write otherwise has its one meaning: it plans the runs of the plain spelling.</summary>
public sealed class SpellingTests
{
    [TestCase("build: 5ms", "build: 5 ms")]
    [TestCase("build: 5ms", "build: 5\u00A0ms")]
    [TestCase("build: 5ms", "build: 5MS")]
    [TestCase("build: 5ms", "build: ５ｍｓ")]
    [TestCase("build: 5ms", "build: 5msec")]
    [TestCase("build: 5ms", "build: 0.005 seconds")]
    [TestCase("build: 5ms", "build: \"0,005s\"")]
    [TestCase("build: 5ms", "build: \"00:00:00.005\"")]
    [TestCase("build: 5ms", "build: PT0.005S")]
    [TestCase("build: 5ms", "build: “5ms”")]
    [TestCase("build: 5ms", "build: 5,000us", "5.000us for a decimal, 5000us for a thousand")]
    [TestCase("target-view-time: 800ms", "target-view-time: '800ms'")]
    [TestCase("1045ms", "1,045.0 ms")]
    [TestCase("1045ms", "1,045ms", "may be 1045 or 1.045")]
    [TestCase("[1ms, 3ms]", "[1,0ms, 3ms]", "write 1.0ms")]
    [TestCase("1045ms", "1 s 45 ms")]
    [TestCase("views: 100,", "views: 100.0,")]
    [TestCase("views: 100,", "views: \"100\",")]
    [TestCase("views: 100,", "views: 0.1k,")]
    [TestCase("views: 100,", "views: +1e2,")]
    [TestCase("uplink: 1Gbps", "uplink: 1 Gbit/s")]
    [TestCase("uplink: 1Gbps", "uplink: 1gbps")]
    [TestCase("uplink: 1Gbps", "uplink: 125MB/s")]
    [TestCase("uplink: 1Gbps", "uplink: 125 MBps")]
    [TestCase("uplink: 1Gbps", "uplink: 1,000Mbps", "may be 1000 or 1")]
    [TestCase("uplink: 1Gbps", "uplink: 125MB", "may be bits or bytes")]
    [TestCase("vote: 200B", "vote: 0.2 kb")]
    [TestCase("vote: 200B", "vote: 200 bytes")]
    [TestCase("chance: 0.01", "chance: 1%")]
    [TestCase("chance: 0.01", "chance: \"0,01\"")]
    [TestCase("{ us-east-1: 3, eu-central-1: 2 }", "{ US-East-1: 60%, eu_central_1: 40% }")]
    [TestCase("{ us-east-1: 3, eu-central-1: 2 }", "{ us-east-1: 0.6, eu-central-1: 0.4 }")]
    [TestCase("{ us-east-1: 3, eu-central-1: 2 }", "{ us-east-1: 0,6, eu-central-1: 0,4 }", "write 0.6")]
    [TestCase("{ us-east-1: 3, eu-central-1: 2 }", "{ us-east-1: 60%, eu-central-1: 2 }", "percentages")]
    [TestCase("seeds: 1..3", "seeds: \"1..3\"")]
    [TestCase("seeds: 1..3", "seeds: 1 … 3")]
    [TestCase("seeds: 1..3", "seeds: 1-3")]
    [TestCase("seeds: 1..3", "seeds: 1, 2, 3")]
    [TestCase("seeds: 1..3", "seeds: [1..2, 3]")]
    [TestCase("seeds: 1..3", "seeds: [1,2,3]")]
    [TestCase("seeds: 1..3", "seeds: [1,000, 2]", "1000 for a thousand")]
    [TestCase("seeds: 1..3", "seeds: 1,000", "write 1000 or [1, 0]")]
    [TestCase("seeds: 1..3", "seeds: 1..1,000", "may be one range or several seeds; write 1..1000 or ")]
    [TestCase("enabled=false", "enabled=0")]
    [TestCase("name: two", "name: Two")]
    [TestCase("set: one, max", "set: One, max")]
    [TestCase("metric: mean-view-time", "metric: Mean_View_Time")]
    [TestCase("    expect:", "    faults: []\n    liars: ~\n    upgrade:\n    expect:", null,
        TestName = "Keys that say nothing")]
    [TestCase("      - name: one\n        hotstuff-min-timeout: 1045ms\n        constants: { KI: 0.06 }\n"
        + "      - name: two\n        flags: --hotstuff-min-timeout=2s --cruise-ctl-enabled=false",
        "      one: { constants: { KI: 0.06 } }\n      two: { hotstuff-min-timeout: 2s, cruise-ctl-enabled: off }",
        TestName = "Sets by their names")]
    [TestCase("      - { metric: mean", "      { metric: mean")]
    public void Has_the_plain_meaning_or_is_refused(string plain, string written, string? mistake = null) =>
        Same(Written.Good, Written.Edited(plain, written), mistake);

    [TestCase("during: 10s..20s", "during: 10s...20s")]
    [TestCase("during: 0s..10s", "during: 0s...10s")]
    [TestCase("during: 10s..20s", "during: 10s…20s")]
    [TestCase("during: 10s..20s", "during: 10s–20s")]
    [TestCase("during: 10s..20s", "during: 10 s to 20 s")]
    [TestCase("during: 10s..20s", "during: 10..20s")]
    [TestCase("during: 10s..15s", "during: 10s.. 0.25min")]
    [TestCase("during: 10s..20s", "during: 0m10..20m")]
    [TestCase("during: 10s..20s", "during: 10s")]
    [TestCase("loss: 2%", "loss: 2 %")]
    [TestCase("loss: 2%", "loss: 2 percent")]
    [TestCase("loss: 2%", "loss: 0.02")]
    [TestCase("role: consensus, share", "role: Consensus, share")]
    [TestCase("region: us-east-1", "region: US-East-1")]
    [TestCase("nodes: [consensus-007]", "nodes: consensus-007")]
    [TestCase("crash: { nodes: [consensus-007] }", "crash: { role: consensus, nodes: [] }")]
    public void So_has_trouble(string plain, string written) => Same(Written.Stormy, Written.StormyBut(plain, written),
        written switch
        {
            "during: 10s" => "write 10s..",
            "during: 0m10..20m" => "0m10",
            "loss: 0.02" => "write 2%",
            _ when written.Contains("[]", StringComparison.Ordinal) => "found an empty list",
            _ => null,
        });

    [Test]
    public void Merge_keys_repeat_what_is_not_written()
    {
        const string Two = "      - name: two\n        flags: --hotstuff-min-timeout=2s --cruise-ctl-enabled=false";
        string plain = Written.Edited(Two,
            "      - name: two\n        constants: { KI: 0.06 }\n        hotstuff-min-timeout: 2s");
        string merged = Written.Edited(Two, "      - { <<: *one, name: two, hotstuff-min-timeout: 2s }")
            .Replace("- name: one", "- &one\n        name: one", StringComparison.Ordinal);
        Same(plain, merged);
        Same(Written.Good, "x-network: &network\n  spike: { chance: 0.01, extra: 1.0 }\n" + Written.Edited(
            "      spike: { chance: 0.01, extra: 1.0 }\n", "      <<: *network\n"));
    }

    [TestCase("question: Why?", "question: Timeouts: why?",
        "s.yaml:4:5: put the text in quotes, as it contains a colon")]
    [TestCase("question: Why?", "question:Why?", "s.yaml:4:5: write a space after the colon")]
    [TestCase("question: Why?", "question: 'What's up?'", "s.yaml:4:5: an apostrophe ends this quoted string")]
    [TestCase("question: Why?", "question: \"Beta\" is down?", "s.yaml:4:5: text follows the closing quote")]
    [TestCase("question: Why?", "question: @beta is down?",
        "s.yaml:4:5: put the text in quotes, as its first character")]
    [TestCase("    question: Why?", "\u00A0\u00A0\u00A0\u00A0question: Why?", "indented with a non-breaking space")]
    [TestCase("      - name: two", "      -name: two", "write a space after the -")]
    [TestCase("format: 2", "```yaml\nformat: 2", "s.yaml:1:1: this ``` line is a Markdown code fence")]
    [TestCase("seeds: 1..3", "seeds: 3# three", "put a space before it")]
    public void What_is_no_YAML_is_told_by_its_cause(string plain, string written, string message)
    {
        using Written files = new Written().With("s.yaml", Written.Edited(plain, written));
        Assert.That(files.Mistake(), Does.Contain(message));
    }

    /// <summary>Whether two files plan the same runs, or the second is refused as it should be.</summary>
    private static void Same(string plain, string written, string? mistake = null)
    {
        if (mistake is null) Assert.That(Specs(written), Is.EqualTo(Specs(plain)));
        else Assert.That(() => Written.Load(written),
            Throws.TypeOf<ScenarioException>().With.Message.Contains(mistake));
    }

    private static string[] Specs(string text) => [.. Plan.Of(Written.Load(text)).Select(run =>
        $"{run.Set.Name}: {Encoding.UTF8.GetString(CanonicalForm.Json(run.Spec))}")];
}
