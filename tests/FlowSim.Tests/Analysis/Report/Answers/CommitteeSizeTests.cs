using System.Text.Json;
using FlowSim.Tests.Scenarios;

namespace FlowSim.Tests.Answers;

/// <summary>A sweep of the committee size says which sizes meet the limits, and compares none with another.</summary>
public sealed class CommitteeSizeTests
{
    private const string Base = """
        format: 2
        scenarios:
          - name: tiny
            question: Which committee sizes do these settings support?
            profile: mainnet-2024
            nodes: { collection: 0, execution: 0, verification: 0, access: 0 }
            epoch: { views: 80, target-view-time: 800ms }
            seeds: 1..5
            duration: { epochs: 1 }

        """;

    private const string Sizes = Base + "    sweep: { consensus-nodes: [3, 5, 24] }\n";

    /// <summary>Three nodes have no quorum without the offline one. Of five, it leads every fifth view.</summary>
    private const string Limited = Sizes + """
            faults: [ { crash: { role: consensus, count: 1 }, during: 5s.. } ]
            may-halt: true
            limits: [ { metric: lost-views, max: 170 } ]

        """;

    [Test]
    public void A_size_has_the_runs_of_a_scenario_with_that_many_nodes()
    {
        IReadOnlyList<PlannedRun> swept = Plan.Of(ScenarioFile.Of("s.yaml", Sizes));
        foreach (string size in (string[])["3", "24"])
        {
            string alone = Base.Replace("nodes: {", $"nodes: {{ consensus: {size},");
            Assert.That(swept.Where(run => run.Set.Name == $"consensus-nodes={size}")
                .Select(run => run.Id), Is.EqualTo(Plan.Of(ScenarioFile.Of("s.yaml", alone)).Select(run => run.Id)));
        }
    }

    [Test]
    [Long]
    public void Every_format_says_which_sizes_meet_the_limits()
    {
        using Tiny tiny = new(Limited);
        foreach (string shard in (string[])["1/2", "2/2"]) tiny.Run("--shard", shard);
        (int code, string output, string error) = tiny.Call("compare", "--workers", "1");
        Assert.That(code, Is.Zero, error);
        JsonElement result = tiny.Result();
        Assert.That(result.All("committees").Select(json => (json.GetProperty("consensusNodes").GetInt32(),
                json.GetProperty("meetsLimits").GetBoolean(), json.Text("exclusion"))),
            Is.EqualTo(new[] { (3, false, "halts"), (5, false, "breaks-limit"), (24, true, null) }), output);
        Assert.That(result.Part("decision"), Is.Null);
        Assert.That(result.All("contrasts"), Is.Empty);
        Assert.That(result.All("estimates").Select(json => json.Part("versusBaseline")), Is.All.Null);
        string[] formats =
        [
            result.Text("answer")!, string.Join(' ', tiny.Html().Sentences()), output,
            File.ReadAllText(Path.Combine(tiny.Derived, "compare.md")),
        ];
        Assert.That(formats.Select(Wording.Flat),
            Has.All.Contain("is met for consensus nodes at 24, but not at 5.")
                .And.All.Contain("It is not confirmed at 3 (a halt hid the value)."));
        Assert.That(output, Does.Contain("0 runs simulated"));
        Assert.That(File.ReadAllLines(Path.Combine(tiny.Derived, "compare.csv"))
            .Where(line => line.Contains(",consensus-nodes=24,")),
            Is.Not.Empty.And.All.Contain(",unpaired,"));
    }

    [Test]
    [Long]
    public void Crossed_with_a_parameter_only_equal_sizes_are_paired()
    {
        ScenarioResult result = Simulate.Yaml(Base + """
                sweep: { consensus-nodes: [4, 7], target-view-time: [600ms, 800ms] }
                limits: [ { metric: mean-view-time, max: 0.7 } ]
            """).Scenarios.Single();
        Assert.That(result.Answer, Does.StartWith("The limit on mean view time, by consensus nodes:\n"
            + "  target-view-time=600ms: met at every level, from 4 up to 7\n"
            + "  target-view-time=800ms: not met at any level, from 4 up to 7\n"));
        Assert.That(result.Estimates.Select(estimate => estimate.VersusBaseline?.Set).OfType<string>(),
            Is.Not.Empty.And.All.EqualTo("consensus-nodes=4+800ms"));
    }

    [Test]
    [Long]
    public void Without_limits_sizes_that_fare_alike_share_a_wait() => Assert.That(
        Simulate.Yaml(Sizes.Replace("1..5", "[1]")).Scenarios.Single().Answer,
        Is.EqualTo("No outcome differs clearly."));

    [Test]
    public void A_size_that_is_not_confirmed_gets_the_limit_and_the_reason()
    {
        const string P50 = "wait-to-finality-p50";
        Measurement[] runs =
            [.. DecisionTests.Runs("a", 3, _ => [(P50, 2)]), .. DecisionTests.Runs("b", 3, _ => [(P50, 2)])];
        Criteria criteria =
            Criteria.Default.WithDefaultPrimary with { Committees = [new("a", 4, ""), new("b", 7, "")] };
        Bound limit = new(new Limit(MetricCatalogue.Named(P50), null, 1), null, []);
        StudyComparison comparison = StudyComparison.Of(runs, criteria) with
        {
            Shortlist = Shortlist.Of([limit], [new VariantRuns("calm", runs)]),
        };
        Assert.That(ResultText.Of(SetEvaluation.Evaluate(comparison)).Answer, Does.StartWith(
            "The limit on median finality latency is not confirmed at any level, for consensus nodes from 4 up to 7 "
            + "(too few seeds)."));
    }

    [Test]
    public void A_live_candidate_keeps_the_sizes()
    {
        var file = ScenarioFile.Of("s.yaml", Sizes);
        LiveDraft draft = new LiveScenario(file, file.Scenarios[0], Plan.Of(file)).Draft(new LiveEdits
        {
            Values = [new ControlValue(ParameterControls.All[0], "1")],
            BaseName = "consensus-nodes=5",
        });
        Assert.That(draft.Scenario.Criteria.Committees.Select(size => (size.ConsensusNodes, size.Settings)),
            Is.EqualTo(new[] { (3, ""), (5, ""), (24, ""), (5, "candidate") }));
    }

    [TestCase("limits: [ { metric: lost-views, max: 0, than: consensus-nodes=5 } ]", "'than' limits a paired")]
    [TestCase("conditions: [ { name: more, nodes: { consensus: 9 } } ]", "under every condition")]
    [TestCase("faults: [ { crash: { nodes: [consensus-004] }, during: 0s.. } ]", "consensus-004")]
    public void What_cannot_hold_at_every_size_is_refused(string key, string reason) => Assert.That(
        () => Plan.Of(ScenarioFile.Of("s.yaml", $"{Sizes}    {key}\n")),
        Throws.TypeOf<ScenarioException>().With.Message.Contain(reason));

    [TestCase("sweep: { consensus-nodes: [5, 8] }")]
    [TestCase("sets: [ { name: a }, { name: b, consensus-nodes: 8 } ]")]
    public void An_upgrade_study_refuses_it_and_says_why(string key) => Assert.That(
        () => ScenarioFile.Of("s.yaml", $$"""
            format: 2
            scenarios:
              - name: tiny
                question: Does it diverge?
                profile: mainnet-2026
                seeds: [1]
                upgrade-study: { strategies: [hcu] }
                {{key}}
            """), Throws.TypeOf<ScenarioException>().With.Message.Contain("or assignments and are not paired"));
}
