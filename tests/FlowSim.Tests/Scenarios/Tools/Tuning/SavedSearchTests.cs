using FlowSim.Tests.Scenarios;

namespace FlowSim.Tests.Tuning;

/// <summary><c>pack</c>, <c>export</c> and <c>check</c> keep the result of a search, or say that there is none.
/// </summary>
[Long]
public sealed class SavedSearchTests
{
    private const string Text = """
        format: 2
        scenarios:
          - name: tiny
            question: Which timeout?
            profile: testnet-2024
            nodes: { consensus: 4, collection: 0, execution: 0, verification: 0, access: 0 }
            epoch: { views: 25, target-view-time: 800ms }
            seeds: 1..8
            duration: { epochs: 1 }
            warmup-views: 2
            assumed: [ { name: jitter, because: who knows, instead: [ { name: none, network: { jitter: 0% } } ] } ]
            decides: [local-timeouts]
            sets: [ { name: base } ]
            tune: { runs: 300, ranges: { hotstuff-min-timeout: 900ms..3s } }
        """;

    private const string NoSearch = "search is cached for this scenario";

    private readonly Tiny tiny = new(Text);

    [OneTimeSetUp]
    public void Search() => Assert.That(tiny.Run().Code, Is.Zero);

    [OneTimeTearDown]
    public void Clean() => tiny.Dispose();

    [Test]
    public void The_receiver_of_a_bundle_has_the_proposals_and_simulates_nothing()
    {
        Assert.That(tiny.Call("pack", "--to", tiny.PathOf("s.zip")).Code, Is.Zero);
        Call("unpack", tiny.PathOf("s.zip"), "--to", tiny.PathOf("un"));
        (string file, string results) = (tiny.PathOf("un/s.yaml"), tiny.PathOf("un/results"));
        var read = ScenarioFile.Load(file);
        Assert.That(SavedSearch.Find(results, read, read.Scenarios[0])!.Runs.Select(run => run.Set.Name),
            Has.Member("tuned-1"));
        string[] packed = Records(results);
        Call("run", file, "--out", results, "--workers", "1");
        Assert.That(Records(results), Is.EquivalentTo(packed).And.EquivalentTo(Records(tiny.Results)));
    }

    [Test]
    public void An_export_has_the_proposed_sets()
    {
        int runs = Plan.Of(ScenarioFile.Load(tiny.PathOf("results/s/tiny-proposals.yaml"))).Count;
        Assert.That(runs, Is.GreaterThan(8));
        Assert.That(Call("export", "parquet", tiny.Scenario, "--out", tiny.Results, "--to", tiny.PathOf("p")),
            Does.Contain(FormattableString.Invariant($"{runs} of {runs} runs")));
        Call("export", "perfetto", tiny.Scenario, "--out", tiny.Results, "--set", "tuned-1", "--seed", "1", "--to",
            tiny.PathOf("t.pftrace"));
    }

    [Test]
    public void A_check_keeps_the_answer_and_the_values()
    {
        (PageBlock[] page, string values) = (Page(tiny), File.ReadAllText(tiny.PathOf("results/s.csv")));
        Assert.That(tiny.Call("check", "--workers", "1", "--accept", "first").Code, Is.Zero);
        Assert.That(Page(tiny), Is.EqualTo(page));
        Assert.That(File.ReadAllText(tiny.PathOf("results/s.csv")), Is.EqualTo(values).And.Contain("tuned-1"));
    }

    [Test]
    public void A_search_of_other_inputs_is_not_used()
    {
        Assert.That(Find("# a comment\n" + Text), Is.Not.Null);
        Assert.That(Find(Text.Replace("900ms..3s", "1s..3s")), Is.Null);

        SavedSearch? Find(string text)
        {
            var file = ScenarioFile.Of(tiny.Scenario, text);
            return SavedSearch.Find(tiny.Results, file, file.Scenarios[0]);
        }
    }

    [Test]
    public void Without_a_search_each_command_says_so()
    {
        using Tiny other = new(Text);
        Assert.That(other.Call("check", "--workers", "1").Output, Does.Contain(NoSearch));
        Assert.That(File.ReadAllText(other.PathOf("results/s.html")), Does.Contain(NoSearch));
        Assert.That(other.Call("pack", "--to", other.PathOf("s.zip")).Output, Does.Contain(NoSearch));
        Assert.That(Call("export", "parquet", other.Scenario, "--out", other.Results, "--to", other.PathOf("p")),
            Does.Contain(NoSearch));
    }

    private static PageBlock[] Page(Tiny tiny) =>
        [.. PageBlock.ExtractFrom(File.ReadAllText(tiny.PathOf("results/s.html")))];

    private static string[] Records(string results) => [.. Directory
        .GetFiles(Path.Combine(results, "records"), "*.json", SearchOption.AllDirectories)
        .Select(path => Path.GetFileName(path))];

    private static string Call(params string[] words)
    {
        using StringWriter output = new();
        Assert.That(CommandLine.Run(words, output, output), Is.Zero, output.ToString());
        return output.ToString();
    }
}
