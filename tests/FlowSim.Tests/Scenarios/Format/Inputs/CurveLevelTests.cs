using static FlowSim.Tests.Scenarios.Inputs.SomeInputs;

namespace FlowSim.Tests.Scenarios.Inputs;

/// <summary>The problems, bounds and causes at each level of a curve.</summary>
public sealed class CurveLevelTests
{
    private const string Links = $"faults: [{SlowLink}]", Delays = "sweep: { slow-link.extra: [0s, 100ms] }";

    private const string Sets = "sets: [{ name: a }, { name: b, target-view-time: 900ms }]";

    private const string Study = AllRoles + ", upgrade-study: { strategies: [protocol-version, hcu, rolling], "
        + "change: { chunks-affected: 50% }, rollout: { over: 1m }, drain: { window: 10s } }";

    [Test]
    public void A_schedule_that_is_not_judged_is_no_pass_and_the_advice_judges_it()
    {
        const string Sweep = "sweep: { slow-link.extra: [0s, 800ms] }";
        ScenarioResult brief = Run(Links, Sweep, "duration: 50s");
        Assert.That(brief.Answer, Does.Contain("too short to judge the epoch schedule at 800ms."));

        ScenarioResult longer = Run(Links, Sweep, NeededDuration.FormatKey(brief)!.Trim('\''));
        Assert.That(longer.Answer, Does.Match("^The epoch was on course to end .* late at added link latency 800ms"));
        Assert.That(NeededDuration.FormatKey(longer), Is.Null);
    }

    [Test]
    public void A_bound_compares_with_its_line_at_the_same_level([Values("expect", "limits")] string key)
    {
        ScenarioResult result = Run(Links, Delays, Sets, $"{key}: [{Bound("than: a")}]");
        Assert.That(result.Bounds.Select(bound => bound.Set), Is.EqualTo(["b+0s", "b+100ms"]));
        Assert.That(result.Bounds.Select(bound => bound.Value),
            Is.EqualTo((double[])[At("b+0s") - At("a+0s"), At("b+100ms") - At("a+100ms")]).Within(1e-4));

        double At(string set) => result.Find("wait-to-finality-p50", set)!.Estimate!.Value;
    }

    [TestCase(Sets, "set: b", "b+0s/ b+100ms/")]
    [TestCase(Sets, "set: b+100ms, than: a", "b+100ms/a+100ms")]
    [TestCase(Sets, "set: a, than: a+0s", "a+100ms/a+0s")]
    [TestCase("sweep: { slow-link.extra: [0s, 1s], KD: [1, 3] }", "than: KD=3", "0s+KD=1/0s+KD=3 1s+KD=1/1s+KD=3")]
    [TestCase(Study, "set: rolling, than: hcu", "rolling+0s/hcu+0s rolling+100ms/hcu+100ms")]
    public void A_bound_can_name_a_line_also_in_an_expanded_file(string keys, string names, string pairs)
    {
        ScenarioFile file = Load(Links, Delays, keys, $"limits: [{Bound(names)}]");
        Assert.That(PairsIn(file), Is.EqualTo(pairs.Split(' ')));
        Assert.That(PairsIn(ScenarioFile.Of("s.yaml", ExpandedFile.TextOf(file, file.Scenarios))),
            Is.EqualTo(pairs.Split(' ')));

        static IEnumerable<string> PairsIn(ScenarioFile file) =>
            from limit in file.Scenarios[0].Limits
            from set in file.Scenarios[0].Sets.Select(parameterSet => parameterSet.Name)
                .Where(limit.AppliesTo)
            select $"{set}/{limit.ReferenceOf(set)}";
    }

    [Test]
    public void The_only_set_within_the_limits_is_not_called_best()
    {
        ScenarioResult result =
            Run(Links, Delays, Sets, "limits: [{ metric: wait-to-finality-p50, max: 1%, than: a }]");
        Assert.That(ResultText.Of(result).ListSentences(Section.Verdict),
            Does.Contain("At every level, only a is shown to meet the limits."));
    }

    [Test]
    public void A_bound_that_would_judge_no_set_is_refused() => Assert.That(
        () => Load(Links, Delays, "sets: [{ name: a }]", $"expect: [{Bound("than: a")}]"),
        Throws.InstanceOf<ScenarioException>().With.Message.Contains("no other set is compared with 'a'"));

    [Test]
    public void The_causes_are_of_the_same_period_whatever_the_duration()
    {
        double?[] shorter = Delay("4m"), longer = Delay("8m");
        Assert.That(longer, Is.EqualTo(shorter));
        Assert.That(shorter[0] - shorter[1], Is.GreaterThan(0.3));

        static double?[] Delay(string duration)
        {
            ScenarioResult result = Run($"duration: {duration}", "sweep: { slow-link.extra: [1ms, 200ms] }",
                "faults: [{ slow-link: { extra: 50ms }, during: 1m..2m }]");
            string metric = PeriodMetrics.In("publication-delay-p50", Period.During).Name;
            return [.. result.Sets.Select(set => result.Find(metric, set)?.Estimate?.Value)];
        }
    }

    [TestCase(Delays, 3, true)]
    [TestCase(Delays, 10, false)]
    [TestCase("sweep: { waves: [1, 2] }", 3, true)]
    public void The_plan_of_a_study_says_when_the_seeds_cannot_give_a_verdict(string sweep, int seeds, bool isSaid) =>
        Assert.That(SweepRules.WarnOfFewSeeds(Load(Links, sweep, Study, $"seeds: 1..{seeds}").Scenarios[0]).Any(),
            Is.EqualTo(isSaid));

    [Test, Long]
    public void Each_level_of_a_study_has_its_best_arm_in_flow_go()
    {
        ScenarioResult result = Run(Links, Delays, Study, "seeds: 1..8", "decides: [sealing-lost]",
            "nodes: { consensus: 4, collection: 1, execution: 4, verification: 4, access: 1 }",
            $"pipeline: {{ workload: {{ rate: 0 }}, switches: {{ {Written.ApprovalRequired} }} }}");
        Assert.That(result.Curve!.Levels.SelectMany(level => level.BestInFlowGo!.Winners),
            Is.EqualTo(["hcu+0s", "hcu+100ms"]));
        Assert.That(ResultText.Of(result).Parts.Answer, Has.Some.Contains("among the sets that flow-go has, hcu"));
    }

    private static string Bound(string names) => $"{{ metric: wait-to-finality-p50, max: 1s, {names} }}";

    private static ScenarioResult Run(params string[] keys) => Simulate.Yaml(Text(keys)).Scenarios[0];
}
