using FlowSim.Tests.Scenarios;

namespace FlowSim.Tests.Edges;

/// <summary>What once ended as FlowSim's own mistake: it runs to a result, or is refused at its line.</summary>
public sealed class AcceptedTests
{
    private const string Text = """
        format: 2
        scenarios:
          - name: small
            question: Why?
            profile: mainnet-2025
            nodes: { consensus: 4, collection: 3, execution: 2, verification: 3, access: 2 }
            pipeline: { clusters: 1, workload: { rate: 1 } }
            epoch: { views: 500, target-view-time: 800ms }
            protocol: { staking-views: 200, dkg-phase-views: 50, safety-threshold: 50, extension-views: 100 }
            seeds: 1
            duration: { time: 100s }
            sets: [ { name: a } ]
        """;

    private static string With(string line) => Text.Replace("    seeds: 1", $"    {line}\n    seeds: 1",
        StringComparison.Ordinal);

    [TestCase("faults: [ { clock-skew: -30s, of: { role: access }, during: 40s.. } ]")]
    [TestCase("faults: [ { clock-skew: 30s, of: { role: access }, during: 40s..50s } ]")]
    public void A_clock_that_is_wrong_is_measured(string line) =>
        Assert.That(Trial.Of(With(line)), Is.EqualTo(new Trial(ExitCode.Ok, "")));

    /// <summary>What takes longer than any run is over after it.</summary>
    [TestCase("network: { jitter: { lognormal: { median: 1000, sigma: 3 } } }")]
    [TestCase("network: { uplink: 1bps, sizes: { proposal: 1000MB } }")]
    [TestCase("processing: { validate: { lognormal: { median: 1h, sigma: 3 } }, verify-vote: 1h, persist: 1h }")]
    [TestCase("processing: { execute-transaction: { lognormal: { median: 1h, sigma: 3 } } }\n"
        + "    faults: [ { slow-node: { factor: 1000 }, of: { role: execution }, during: 0s.. } ]")]
    public void Delays_and_costs_may_have_the_heaviest_tails(string line) =>
        Assert.That(Trial.Of(With(line)).Code, Is.EqualTo(ExitCode.Ok).Or.EqualTo(ExitCode.ExpectationMissed));

    /// <summary>Two certificates of one view are a result if two quorums may share only twins. Slow validation makes
    /// them part early.</summary>
    [TestCase("liars: [ { twins: { role: consensus } } ]", ExitCode.ExpectationMissed)]
    [TestCase("liars: [ { twins: { role: consensus, count: 1 } } ]", ExitCode.Ok)]
    public void Twins_break_the_protocol_only_beyond_its_tolerance(string line, int code) => Assert.That(
        Trial.Of(With($"network: {{ broadcast: direct }}\n    processing: {{ validate: 100ms }}\n    {line}")),
        Is.EqualTo(new Trial(code, "")));

    /// <summary>That leaves two verifiers, and three check each chunk.</summary>
    [Test]
    public void An_ejection_that_stops_the_chain_is_a_result()
    {
        using Tiny tiny = new(Text.Replace("extension-views: 100 }", "extension-views: 100, "
            + "governance: [ { at: 5s, eject: { role: verification, count: 1 } } ] }", StringComparison.Ordinal));
        (int code, _, string error) = tiny.Run();
        Assert.That(code, Is.EqualTo(ExitCode.ExpectationMissed));
        Assert.That(tiny.Problems("small").Select(one => (one.Kind, one.Set)), Does.Contain(("halt", "a")));
        Assert.That(error, Does.Contain("small: note: the ejection at 5s leaves 2 verification nodes, and each chunk "
            + "needs 3: consensus nodes exit because chunk assignment fails, and the chain halts"));
    }

    [Test]
    public void A_name_that_no_file_can_have_is_refused()
    {
        string name = new('a', 101);
        Assert.That(() => Written.Load(Text.Replace("name: small", $"name: {name}", StringComparison.Ordinal)),
            Throws.TypeOf<ScenarioException>().With.Message.EndsWith(
                "s.yaml:3:11: this name has 101 characters; the limit is 100, as names are used in file names"));
        Assert.That(() => Written.Load(Text.Replace("name: small", $"name: {name[1..]}", StringComparison.Ordinal)),
            Throws.Nothing);
    }

    [TestCase("\\r")]
    [TestCase("\\u202e")]
    [TestCase("\\u2066")]
    [TestCase("\\x9b")]
    public void Text_that_acts_on_its_reader_is_refused(string escape) => Assert.That(
        () => Written.Load(Text.Replace("question: Why?", $"question: \"a{escape}b\"", StringComparison.Ordinal)),
        Throws.TypeOf<ScenarioException>().With.Message.Contains(
            "s.yaml:4:15: this text contains a control or bidirectional formatting character; remove it"));

    [Test]
    public void A_question_is_one_line() => Assert.That(Written.Load(Text.Replace("question: Why?",
        "question: \"Why?\\n| a | b |\"", StringComparison.Ordinal)).Scenarios[0].Question,
        Is.EqualTo("Why? | a | b |"));

    [TestCase("=cmd|calc!A0")]
    [TestCase("+1+1")]
    [TestCase("../../up")]
    [TestCase("<script>")]
    [TestCase("a|b")]
    public void A_node_has_a_name_that_means_nothing_to_a_table(string id)
    {
        using Written files = new Written()
            .With("n.csv", $"id,role,weight,region,operator\n{id},consensus,100,us-east-1,x\n")
            .With("s.yaml", Written.Edited("{ consensus: 7, collection: 0, execution: 0, verification: 0, access: 0 }",
                "n.csv"));
        Assert.That(files.Mistake(), Does.StartWith($"n.csv:2:1: '{id}' is not a valid name; "));
    }
}
