using System.Text.Json;
using FlowSim.Tests.Scenarios;

namespace FlowSim.Tests.Tuning;

/// <summary>A scenario with a search as its user meets it.</summary>
[Long]
public sealed class TuneCommandTests
{
    /// <summary>With views of 0.2 s a node gives up on many; a longer timeout spares that.</summary>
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
            tune: { runs: 400, ranges: { hotstuff-min-timeout: 900ms..3s } }
        """;

    [Test]
    [Category(Wording.Category)]
    public void Proposes_what_is_better_and_writes_it_as_a_file()
    {
        using Tiny tiny = new(Text);
        (int code, string output, string error) = tiny.Run();
        string proposals = Path.Combine(tiny.Results, "s", "tiny-proposals.yaml");
        using (Assert.EnterMultipleScope())
        {
            Assert.That((code, error), Is.EqualTo((ExitCode.Ok, "")));
            Assert.That(Recommended(tiny).Text("flags"), Does.Match("^--hotstuff-min-timeout=[0-9]+ms$"));
            Wording.Matches("tune.txt", Wording.Of(Answer(output)));
            Assert.That(File.ReadAllText(proposals), Does.Contain("name: tuned-1").And.Not.Contain("tune:"));
        }

        Assert.That(tiny.PartsShown().Table!.FlatHeadings(), Has.One.EqualTo(Recommended(tiny).Text("set")));

        // Nothing is simulated again, and the course does not hang on who makes the runs.
        (_, string again, _) = tiny.Run("--workers", "2");
        Assert.That(again, Does.Contain("\n0 runs simulated"));
        Assert.That(Answer(again), Is.EqualTo(Answer(output)));
        string[] winners = tiny.Result().GetProperty("decision").Texts("winners");
        foreach (string verb in (string[])["compare", "robustness"])
        {
            using StringWriter json = new();
            CommandLine.Run([verb, proposals, "--out", tiny.Results, "--workers", "1", "--json"], json,
                TextWriter.Null);
            Assert.That(JsonDocument.Parse(json.ToString()).RootElement.All("scenarios")[0].GetProperty("decision")
                .Texts("winners"), Is.EqualTo(winners).And.Not.Empty, verb);
        }
    }

    /// <summary>KD has next to no effect in this range, and the timeout does all the work.</summary>
    [Test]
    public void It_asks_for_no_release_for_nothing_and_keeps_within_its_budget()
    {
        string text = Text.Replace("900ms..3s", "900ms..3s, KD: 2.99..3.01", StringComparison.Ordinal);
        using Tiny tiny = new(text);
        string printed = tiny.Run("--json").Output;
        FileResult result = Simulate.Yaml(text, "s.yaml");
        TuneResult tune = result.Scenarios[0].Tune!;
        Assert.That((tune.Overall.Advice, tune.SearchedConstants), Is.EqualTo((TuneAdvice.Change, true)));
        Assert.That(tune.Proposals.Select(set => set.NeedsRelease), Is.All.False);
        Assert.That(tiny.Records(), Has.Count.InRange(200, 400));
        Assert.That(ResultJson.Of(result), Is.EqualTo(printed), "the library call searches too");
    }

    [Test]
    public void A_timeout_close_to_the_longest_view_is_flagged()
    {
        TuneResult tune = Simulate.Yaml(Text.Replace("900ms..3s", "[920ms, 2s]", StringComparison.Ordinal)
            .Replace("{ name: base }", "{ name: base }, { name: tight, hotstuff-min-timeout: 920ms }, "
                + "{ name: fast, hotstuff-min-timeout: 2s, epoch: { target-view-time: 600ms } }",
                StringComparison.Ordinal)).Scenarios[0].Tune!;
        Assert.That(tune.Proposals.Take(2).Select(set => (set.LowHeadroom, set.HasOtherChanges, set.Flags is null)),
            Is.EqualTo(new (TimeoutHeadroom?, bool, bool)[] { (new(0.010, 0.135), false, false), (null, true, true) }));
    }

    /// <summary>A timeout that follows the longest view, as people set it.</summary>
    [Test]
    public void A_range_may_be_relative_to_another_duration()
    {
        using Tiny tiny = new(Text.Replace("900ms..3s",
            "cruise-ctl-max-view-duration + 50ms..2s, cruise-ctl-max-view-duration: 880ms..950ms",
            StringComparison.Ordinal));
        (int code, _, string error) = tiny.Run();
        Assert.That((code, error), Is.EqualTo((ExitCode.Ok, "")));
        Assert.That(Recommended(tiny).Text("flags"), Does.Match("--hotstuff-min-timeout=[0-9]+ms"));
        Assert.That(File.ReadAllText(Path.Combine(tiny.Results, "s", "tiny-proposals.yaml")),
            Does.Match(@"hotstuff-min-timeout: cruise-ctl-max-view-duration \+ [0-9]+ms"));
    }

    /// <summary>While the controller steers, nobody reads the delay that holds without it.</summary>
    [Test]
    public void Without_influence_it_recommends_what_is_there()
    {
        using Tiny tiny = new(Text.Replace("hotstuff-min-timeout: 900ms..3s",
            "cruise-ctl-fallback-proposal-duration: 100ms..500ms", StringComparison.Ordinal));
        (int code, _, string error) = tiny.Run();
        Assert.That((code, error, Overall(tiny).Text("advice")), Is.EqualTo((ExitCode.Ok, "", "keep")));
    }

    [Test]
    public void It_says_that_nothing_keeps_to_the_limits()
    {
        using Tiny tiny = new(Text + "\n    limits: [ { metric: block-rate, min: 100 } ]\n");
        tiny.Run();
        Assert.That(Overall(tiny).Text("advice"), Is.EqualTo("none-eligible"));
    }

    [Test]
    public void A_plan_says_how_many_runs_fit_into_the_time()
    {
        using Tiny tiny = new(Text);
        using StringWriter output = new();
        Assert.That(CommandLine.Run(["plan", tiny.Scenario], output, TextWriter.Null), Is.EqualTo(ExitCode.Ok));
        Assert.That(output.ToString(), Does.Match(@"\nsearch of tiny: up to 400 runs: [0-9,]+ to search, "
            + ".* other budgets: 5 min 'runs: [0-9]+', 20 min 'runs: [0-9]+', 60 min 'runs: [0-9]+'\n"));
    }

    [TestCase("900ms..3s", "900ms", "one value leaves nothing to search; write a range such as 900ms..2s")]
    [TestCase("900ms..3s", "3s..900ms", "the range 3s..900ms is reversed; write the smaller value first")]
    [TestCase("900ms..3s", "longest-view + 1s..2s", "'longest-view' is not a duration parameter; ")]
    [TestCase("900ms..3s", "hotstuff-min-timeout + 1s..2s", "'hotstuff-min-timeout' is relative to itself; ")]
    [TestCase("tune: {", "sweep: { KI: [0.06, 0.6] }\n    tune: {", "'tune' generates its own sets; ")]
    [TestCase("900ms..3s", "900..3000", "'900' has no unit; write 900ms or 900s")]
    [TestCase("hotstuff-min-timeout:", "timeout:", "'timeout' is not a parameter; did you mean ")]
    [TestCase("runs: 400", "runs: 100",
        "100 runs are too few for a search with 8 seeds and 0 conditions; write 'runs: ")]
    [TestCase("[local-timeouts]", "[mean-view-time]", "mean-view-time has no preferred direction")]
    public void A_mistake_is_one_line_with_its_place(string from, string to, string message)
    {
        using Tiny tiny = new(Text.Replace(from, to, StringComparison.Ordinal));
        (int code, _, string error) = tiny.Run();
        Assert.That(code, Is.EqualTo(ExitCode.BadInput));
        Assert.That(error, Does.Match(@"^[^\n]*s\.yaml:[0-9]+:[0-9]+: ").And.Contain(message));
    }

    /// <summary>While the controller steers, the second parameter changes nothing; and the first round's set is in use.
    /// </summary>
    [Test]
    public void It_proposes_no_idle_change_and_no_name_twice()
    {
        using Tiny tiny = new(Text.Replace("name: base", "name: tuned-1", StringComparison.Ordinal)
            .Replace("900ms..3s", "900ms..3s, cruise-ctl-fallback-proposal-duration: 100ms..500ms",
                StringComparison.Ordinal));
        (int code, _, string error) = tiny.Run();
        Assert.That((code, error), Is.EqualTo((ExitCode.Ok, "")));
        Assert.That(Recommended(tiny).Text("set"), Does.Match("^tuned-[2-5]$"));
        Assert.That(Recommended(tiny).All("changes").Single().Text("name"), Is.EqualTo("hotstuff-min-timeout"));
    }

    /// <summary>The present timeout of 1045 ms is no round number; outside the range no proposal may have it.</summary>
    [TestCase("900ms..3s", true)]
    [TestCase("2s..3s", false)]
    public void A_proposal_may_keep_a_present_value_that_lies_in_its_range(string range, bool isAllowed)
    {
        ScenarioFile file = Written.Load(Text.Replace("900ms..3s", $"{range}, KI: 0.05..1", StringComparison.Ordinal));
        Space space = new TunedScenario(file, file.Scenarios[0]).Space;
        Assert.That(space.IsAllowed(new Point([space.Reference.Levels[0], 0])), Is.EqualTo(isAllowed));
    }

    [TestCase("KI", "0.01..1", "0.01 0.015 0.02 0.03 0.05 0.07 0.1 0.15 0.2 0.3 0.5 0.7 1")]
    [TestCase("N_ewma", "2 to 6", "2 3 4 5 6")]
    [TestCase("hotstuff-min-timeout", "1s..1.2s",
        "1000ms 1010ms 1020ms 1030ms 1040ms 1050ms 1060ms 1070ms 1080ms 1090ms 1100ms 1110ms 1120ms 1130ms 1140ms "
        + "1150ms 1160ms 1170ms 1180ms 1190ms 1200ms")]
    [TestCase("cruise-ctl-enabled", "[true, false]", "true false")]
    public void A_range_stands_for_round_numbers(string parameter, string range, string values)
    {
        Scenario scenario = Written.Load(Text.Replace("hotstuff-min-timeout: 900ms..3s", $"{parameter}: {range}",
            StringComparison.Ordinal)).Scenarios[0];
        Assert.That(string.Join(' ', scenario.Tune!.Ranges[0].Values), Is.EqualTo(values));
    }

    private static JsonElement Overall(Tiny tiny) => tiny.Result().GetProperty("tune").GetProperty("overall");

    private static JsonElement Recommended(Tiny tiny)
    {
        Assert.That(Overall(tiny).Text("advice"), Is.EqualTo("change"));
        return tiny.Result().GetProperty("tune").All("proposals")
            .Single(set => string.Equals(set.Text("set"), Overall(tiny).Text("set"), StringComparison.Ordinal));
    }

    /// <summary>What is said of the sets, without what depends on the moment.</summary>
    private static string Answer(string output)
    {
        string from = output[output.IndexOf("tiny: Which timeout?", StringComparison.Ordinal)..];
        return from[..from.IndexOf("\nResults: ", StringComparison.Ordinal)];
    }
}
