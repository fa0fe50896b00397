namespace FlowSim.Tests.Scenarios;

/// <summary>A region that is further from all others, and what a plan says of it.</summary>
public sealed class ExtraRttTests
{
    private const string Text = """
        format: 2
        scenarios:
          - name: tiny
            question: What does distance cost?
            profile: mainnet-2024
            nodes: { consensus: 94, collection: 0, execution: 0, verification: 0, access: 0 }
            network: { extra-rtt: { us-east-1: 10ms } }
            conditions:
              - { name: far, network: { extra-rtt: { eu-central-1: 150ms } } }
            seeds: 1..2
            duration: { views: 30 }
            sets: [ { name: one } ]
        """;

    [Test]
    public void It_adds_half_to_a_message_either_way_and_none_within_the_region()
    {
        Scenario[] both = [.. Written.Load(Text).Scenarios];
        Network.NetworkSpec here = both[0].Network;
        int[] at = [.. ((string[])["us-east-1", "eu-central-1", "us-west-2"]).Select(RttMatrix.Aws.IndexOf)];
        Assert.That(at.SelectMany(from => at.Select(to =>
            (both[1].Network.OneWay[from][to] - here.OneWay[from][to]) / 1_000_000)),
            Is.EqualTo(new[] { 0, 75, 0, 75, 0, 75, 0, 75, 0 }));
        Assert.That(here.OneWay[at[0]][at[2]] - RttMatrix.Aws.OneWay[at[0]][at[2]], Is.EqualTo(5_000_000),
            "the condition keeps the scenario's own");
    }

    [Test]
    public void A_plan_shows_it_and_says_how_long_the_runs_will_take()
    {
        using Written files = new Written().With("s.yaml", Text);
        using StringWriter output = new();
        CommandLine.Run(["plan", files.PathOf("s.yaml")], output, TextWriter.Null);
        Assert.That(output.ToString(), Does.Contain("\n  network: extra-rtt: { us-east-1: 10ms }\n").And.Contain(
            "tiny@far: the same sets, 2 runs\n  network: extra-rtt: { eu-central-1: 150ms }\n4 runs, about ")
            .And.Match(@"\nless than a minute with \d+ workers?: estimated from nodes and views; "));
    }

    /// <summary>Lost views cost more than good ones.</summary>
    [Test]
    public void A_long_run_takes_minutes()
    {
        string text = Text.Replace("views: 30", "views: 200000", StringComparison.Ordinal);
        Assert.That(Of(text, 1), Does.StartWith("about 7 min with 1 worker: "));
        Assert.That(Of(text, 8), Does.StartWith("about 2 min with 4 workers: "));
        Assert.That(Of(text.Replace("network: { extra-rtt: { eu-central-1: 150ms } }", "faults: [ { crash: { role: "
            + "consensus, share: 10% }, during: 0s.. } ]", StringComparison.Ordinal), 1),
            Does.Match("^about 1[34] min "));

        static string Of(string text, int workers) => LikelyTime.Text(Plan.Of(Written.Load(text)), workers);
    }

    [TestCase("eu-central-1: 150ms", "eu-north-9: 150ms", "s.yaml:9:46: region 'eu-north-9' is not in the matrix")]
    [TestCase("eu-central-1: 150ms", "eu-central-1: 150", "s.yaml:9:60: '150' has no unit; ")]
    public void A_mistake_has_its_place(string from, string to, string message)
    {
        using Written files = new Written().With("s.yaml", Text.Replace(from, to, StringComparison.Ordinal));
        Assert.That(files.Mistake(), Does.StartWith(message));
    }

    [Test]
    public void A_region_without_nodes_has_no_effect() => Assert.That(
        Written.Load(Text.Replace("us-east-1: 10ms", "af-south-1: 10ms", StringComparison.Ordinal)).Scenarios[0]
            .Notes.IdleKeys!.Value.Single().Path, Is.EqualTo("network.extra-rtt.af-south-1"));
}
