using static FlowSim.Tests.Scenarios.Inputs.SomeInputs;

namespace FlowSim.Tests.Scenarios.Inputs;

/// <summary>The answers and charts of sweeps.</summary>
public sealed class CurveTests
{
    private const string Asked = "seeds: 1..8, decides: [wait-to-finality-p50]";

    private const string Study = "upgrade-study: { strategies: [protocol-version, rolling], rollout: { over: 1m } }";

    [Test]
    public void A_slower_disk_is_not_better_in_the_answer_or_the_decision()
    {
        ScenarioResult result = Run(Asked, "sweep: { processing.persist: [2ms, 80ms] }");
        Assert.That(result.Decision, Is.Null);
        Assert.That(result.Claims[0].Sets, Is.Empty);

        ComposedAnswer answer = ResultText.Of(result);
        Assert.That(result.Claims[0].Sentence, Is.EqualTo(answer.Claims[0].Sentence));
        Assert.That(ComposedAnswerWriter.Markdown(answer), Does.Not.Match("better|best").And.Contain("is no gain"));
        Assert.That(answer.Claims[0].Content.Values.Select(value => value.Value),
            Is.EqualTo(Values("wait-to-finality-p50")));
        Assert.That(answer.Parts.Table!.RowOf("protocol-runtime").Cells.Select(cell => cell.Value!.Value),
            Is.EqualTo(Values("protocol-runtime")));

        double[] Values(string metric) => [.. result.Sets.Select(set => result.Find(metric, set)!.Estimate!.Value)];
    }

    [Test]
    public void Sets_are_compared_at_each_level_as_they_would_be_alone()
    {
        const string Sets = "sets: [{ name: a }, { name: b, target-view-time: 600ms }]";
        ScenarioResult curve = Run(Asked, Sets, $"faults: [{SlowLink}]", "sweep: { slow-link.extra: [0s, 50ms] }");
        ScenarioResult alone = Run(Asked, Sets, $"faults: [{SlowLink}]");
        Assert.That(curve.Decision, Is.Null);
        Assert.That(curve.Curve!.Levels.SelectMany(level => level.Decision.Winners), Is.EqualTo(["b+0s", "b+50ms"]));
        Assert.That(curve.Find("wait-to-finality-p50", "b+50ms")!.VersusBaseline! with { Set = "b", Reference = "a" },
            Is.EqualTo(alone.Find("wait-to-finality-p50", "b")!.VersusBaseline));
        Assert.That(curve.SweepCharts()[0].Series.Select(line => line.Name), Is.EqualTo(["a", "b"]));
    }

    [TestCase("crash.share: [60%, 0%, 40%]", "at 2 of 5 offline nodes (40%) and above")]
    [TestCase("uplink: [1bps, 2bps, 1Gbps], crash.share: [0%]", "at uplink 2bps and below")]
    public void A_problem_is_told_with_its_levels(string sweep, string words) => Assert.That(
        Run($"faults: [{Crash}]", "duration: 90s", $"sweep: {{ {sweep} }}").Answer,
        Does.Contain(words));

    [Test]
    public void The_environment_is_the_axis_and_a_column_of_numbers()
    {
        ScenarioResult result = Run("sweep: { hotstuff-min-timeout: [2s, 3s], network.uplink: [100Mbps, 1Gbps] }");
        Assert.That(result.SweepCharts()[0].Levels.Select(level => level.Position).Distinct(),
            Is.EqualTo((double?[])[1e8, 1e9]));
        using Tiny tiny = new(Text("sweep: { network.extra-rtt.eu-central-1: [50ms, 150ms] }"));
        tiny.Run();
        Assert.That(File.ReadLines(Path.Combine(tiny.Derived, "all-runs.csv")).Select(row => row.Split(',')[3]),
            Is.EqualTo(["network.extra-rtt.eu-central-1", "0.05", "0.15"]));
    }

    [Test]
    public void Three_factors_give_panels()
    {
        ScenarioResult result = Run(Asked, "seeds: 1..2", "sweep: { KP: [1, 2.0], KI: [0.06, 0.6], KD: [1, 3] }");
        Assert.That(result.Sets[0], Is.EqualTo("KP=2.0+KI=0.6+KD=3"), "the own values are the baseline");
        Curves chart = result.SweepCharts()[0];
        Assert.That(chart.Facets.Select(facet => (facet.Title, facet.Marks.Count())),
            Is.EqualTo([("KD 1", 4), ("KD 3", 4)]));
    }

    [Test]
    public void The_answer_and_the_data_compare_with_the_own_values()
    {
        ScenarioResult result = Run(Asked, "sweep: { target-view-time: [900ms, 800ms, 700ms] }");
        AnswerParts parts = ResultText.Of(result).Parts;
        Assert.That(parts.Answer, Has.One.EndsWith("more blocks to execute than with 800ms."));
        Assert.That(parts.Table!.Baseline, Is.EqualTo("800ms"));
        Assert.That(parts.Table.Places().Zip(parts.Table.Rows[0].Verdicts()),
            Is.EqualTo([("900ms", "worse"), ("800ms", ""), ("700ms", "better")]));
        Assert.That((result.Sets[0], result.Decision!.Reference), Is.EqualTo(("800ms", "800ms")));
        Assert.That(result.Estimates.Select(estimate => estimate.VersusBaseline?.Reference).OfType<string>().Distinct(),
            Is.EqualTo(["800ms"]));
        Assert.That(result.Claims[0].Sentence, Does.Not.Contain("900ms"));
    }

    [Test]
    public void A_study_compares_its_strategies_at_each_level()
    {
        ScenarioResult result = Run(AllRoles, Study, $"faults: [{SlowLink}]",
            "sweep: { chunks-affected: [50%], slow-link.extra: [0s, 50ms] }");
        Assert.That(result.Decision, Is.Null);
        Assert.That(result.Curve!.Levels.Select(level => level.Sets.Count), Is.EqualTo([2, 2]));
        Assert.That(result.Contrasts.Select(
            contrast => result.LevelsOf(contrast.Set).Except(result.LevelsOf(contrast.Reference))),
            Is.Not.Empty.And.All.Empty);
        Assert.That(result.Claims.Select(claim => claim.Sentence),
            Has.Some.Match("^Nodes diverged .* at every level of added link latency with rolling"));
        Assert.That(result.SweepCharts()[0].Levels.Select(level => level.Position).Distinct(),
            Is.EqualTo((double?[])[0, 0.05]));
    }

    [TestCase("conditions: [{ name: c, persist: 80ms }]", true)]
    [TestCase($"conditions: [{{ name: c, faults: [{SlowLink}] }}]", true)]
    [TestCase($"conditions: [{{ name: c, faults: [{Crash}] }}]", false)]
    [TestCase($"{AllRoles}, {Study}, sweep: {{ persist: [2ms, 80ms] }}", true)]
    public void Varied_delays_show_their_causes_in_results_and_estimates(string keys, bool areShown)
    {
        string[] causes = ["publication-delay-p50", "finality-p50"], runtime = ["protocol-runtime"];
        ScenarioResult result = Run("decides: [wait-to-finality-p50]", keys);
        Assert.That(new MetricChoice(result).ListRelated()
            .Select(PeriodMetrics.WithoutPeriod).Intersect([.. causes, .. runtime]),
            Is.EqualTo(areShown ? runtime : []));
        if (!areShown) return;
        using StringWriter csv = new();
        EstimatesCsv.Write(csv, result, []);
        Assert.That(csv.ToString(), Does.Contain($",{causes[0]},").And.Contain($",{causes[1]},"));
    }

    [TestCase("decides: [wait-to-finality-p50]", false)]
    [TestCase("decides: [wait-to-finality-p50], sets: [{ name: a }, { name: b, hotstuff-min-timeout: 2s }]", true)]
    public void A_disturbed_curve_gives_during_and_after_and_no_pooled_latency(string keys, bool hasVerdict)
    {
        ScenarioResult result = Run(keys, "duration: 9m", "sweep: { crash.share: [0%, 20%] }",
            "faults: [{ crash: { role: consensus, share: 20% }, during: 1m..90s }]");
        IEnumerable<double> told = ResultText.Of(result).Claims
            .Where(claim => claim.Section <= Section.Evidence)
            .SelectMany(claim => claim.Content.Values).Select(value => value.Value);
        Assert.That(told,
            Is.EqualTo(hasVerdict ? Enumerable.Empty<double>() : Values("during").Concat(Values("after"))));
        Row[] asked = [.. result.Screen().Rows.Where(row => row.Kind is RowKind.Asked)];
        Assert.That(asked.SelectMany(row => row.Cells, (_, cell) => cell.Value!.Value),
            Is.EquivalentTo(Values("during").Concat(Values("after"))));
        Assert.That(result.SweepCharts().Select(chart => chart.Facets[0].Marks.Count()),
            Is.EqualTo([result.Sets.Count, result.Sets.Count]));

        IEnumerable<double> Values(string period) =>
            result.Sets.Select(set => result.Find($"wait-to-finality-p50:{period}", set)!.Estimate!.Value);
    }

    [TestCase(8, true)]
    [TestCase(9, false)]
    public void The_plan_says_when_the_seeds_cannot_give_a_verdict(int seeds, bool isSaid) => Assert.That(
        SweepRules.WarnOfFewSeeds(Load($"seeds: 1..{seeds}", "decides: [wait-to-finality-p50, wait-to-finality-p99]",
            "sweep: { KP: [0.5, 1, 2, 4], KI: [0.06, 0.2, 0.6, 1.2] }").Scenarios[0]).Any(), Is.EqualTo(isSaid));

    private static ScenarioResult Run(params string[] keys) => Simulate.Yaml(Text(keys)).Scenarios[0];
}
