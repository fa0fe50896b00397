using static FlowSim.Tests.Answers.DecisionTests;
using MadeUpArms = FlowSim.Tests.Divergence.MadeUpArms;
using MadeUpRuns = FlowSim.Tests.Divergence.MadeUpRuns;

namespace FlowSim.Tests.Answers;

/// <summary>The first sentence answers the scenario's question, on made-up runs.</summary>
public sealed class FirstSentenceTests
{
    private const string P50 = "wait-to-finality-p50";
    private const string P99 = "wait-to-finality-p99";
    private const string Timeouts = "local-timeouts";
    private const string EndError = "epoch-end-error";

    [Test]
    public void A_set_that_beats_the_baseline_leads_although_the_best_set_is_open()
    {
        ScenarioResult result = SetEvaluation.Evaluate(Judged([P50], Set("today", (P50, 3)), Set("a", (P50, 2)),
            Runs("noisy", 10, seed => [(P50, seed % 2 == 0 ? 1 : 4)])));
        ComposedAnswer said = ResultText.Of(result);
        Assert.That(result.Decision!.Outcome, Is.EqualTo(DecisionOutcome.Inconclusive));
        Assert.That(said.Parts.Answer, Is.EqualTo(["a beats today; it is not shown to be better than noisy.",
            "For a: median finality latency 2.01 s, vs 3.01 s with today."]));
    }

    [Test]
    public void A_baseline_that_may_break_a_limit_is_told_beside_the_open_tie()
    {
        Measurement[] runs =
        [
            .. Runs("today", 10, seed => [(P50, 2), (Timeouts, seed % 2 == 0 ? 10 : 50)]),
            .. Set("a", (P50, 2), (Timeouts, 5)),
            .. Runs("noisy", 10, seed => [(P50, seed % 2 == 0 ? 1 : 4), (Timeouts, 5)]),
        ];
        Bound limit = new(new Limit(MetricCatalogue.Named(Timeouts), null, 30), null, []);
        ComposedAnswer said = Said(Judged([P50], runs) with
        {
            Shortlist = Shortlist.Of([limit], [new VariantRuns("calm", runs)]),
        });
        Assert.That(said.Parts.Answer.Take(2),
            Is.EqualTo(["No set is shown to beat today.", "10 seeds cannot separate a and noisy."]));
        Assert.That(said.Parts.Answer[^1], Is.EqualTo("Not shown to qualify: today (limit on local timeouts)"));
    }

    [Test]
    public void The_answer_names_the_drawbacks_of_the_recommended_set()
    {
        StudyComparison comparison = Judged([P50], Set("today", (P50, 3), (Timeouts, 100), (EndError, 0.1)),
            Set("fast", (P50, 2), (Timeouts, 300), (EndError, -35)));
        Assert.That(Said(comparison).Parts.Answer[^1],
            Is.EqualTo("Against fast: epochs end 35.0 s early; also worse in local timeouts."));
    }

    [Test]
    public void A_plan_deviation_names_a_run_that_has_it()
    {
        Measurement[] runs = [MadeUpRuns.Run([]), MadeUpRuns.Run([], set: "b"),
            MadeUpRuns.Run([], seed: 2, set: "b") with { Values = [new MetricValue(SkippedActions.Count.Name, 1)] }];
        ResultFinding found = ResultText.FindingsOf(FindingCatalogue.EmptyResult(["a", "b"]) with
        {
            Divergence = MadeUpRuns.Result(runs),
            Samples = [.. ScopedRuns.Group(runs, condition: null)],
        }).Single(finding => finding.Code is "plan-deviation");
        Assert.That(found.Message, Does.Contain("in 1 of 2 runs of b (1 action)."));
        Assert.That(found.Example, Is.EqualTo(runs[2].Key));
    }

    [Test]
    public void A_tie_among_better_sets_keeps_the_gain_over_the_baseline()
    {
        ComposedAnswer said = Said(Judged([P50], Set("today", (P50, 3)), Set("a", (P50, 2)), Set("b", (P50, 2.01))));
        Assert.That(said.Parts.Answer, Is.EqualTo(["a beats today; it is not shown to be better than b.",
            "b also beats today.",
            "For a: median finality latency 2.01 s, vs 3.01 s with today."]));
    }

    [TestCase(39, true)]
    [TestCase(40, false)]
    public void Better_is_about_typical_runs_below_forty_seeds(int seeds, bool isTypical)
    {
        ComposedAnswer said = Said(Judged([P50], Runs("today", seeds, _ => [(P50, 3)]),
            Runs("a", seeds, seed => [(P50, 2 + 0.001 * seed)])));
        Assert.That(said.InDetails(), Has.Exactly(isTypical ? 1 : 0).Contains("not only on typical runs"));
    }

    [Test]
    public void Tied_sets_get_the_same_drawbacks_in_any_order([Range(0, 1)] int first)
    {
        Measurement[][] twins = [Set("a", (P50, 2), (Timeouts, 300)), Set("b", (P50, 2.001), (Timeouts, 300))];
        ScenarioResult result = SetEvaluation.Evaluate(
            Judged([P50], Set("long", (P50, 3), (Timeouts, 200)), twins[first], twins[1 - first]));
        Assert.That(result.Drawbacks.Select(
            drawback => (drawback.Contrast.Set, drawback.Contrast.Metric, drawback.Contrast.Reference)),
            Is.EquivalentTo(new[] { ("a", Timeouts, "long"), ("b", Timeouts, "long") }));
        Assert.That(ResultText.Of(result).Parts.Answer, Has.Member("b also beats long.")
            .And.One.Match("^Against (a and b|b and a):"));
    }

    [Test]
    public void Sets_in_contention_all_get_their_drawbacks()
    {
        ScenarioResult result = SetEvaluation.Evaluate(Judged([P50], Set("today", (P50, 2), (Timeouts, 100)),
            Set("a", (P50, 1.99), (Timeouts, 300)), Set("b", (P50, 1.995), (Timeouts, 300))));
        Assert.That(result.Decision!.Outcome, Is.EqualTo(DecisionOutcome.Inconclusive));
        Assert.That(result.Drawbacks.Select(drawback => drawback.Contrast.Set), Is.EqualTo((string[])["a", "b"]));
    }

    [Test]
    public void Inconclusive_beside_an_interval_without_zero_gives_margin_and_seeds()
    {
        StudyComparison comparison = Judged([P50], Set("today", (P50, 2)),
            Runs("a", 10, seed => [(P50, 1.8 + 0.025 * (seed * 7 % 10))]));
        ScenarioResult result = SetEvaluation.Evaluate(comparison);
        Contrast open = result.Decision!.Open.Single();
        Assert.That((open.Verdict, open.Difference!.High < 0), Is.EqualTo((VerdictKind.Undecided, true)));
        string seeds = FormattableString.Invariant($"about {open.SeedsNeeded} seeds should decide");
        ComposedAnswer said = ResultText.Of(result);
        Assert.That(said.Answer, Does.StartWith("No set is shown to beat today. 10 seeds cannot separate the sets."));
        Assert.That(said.InDetails().Single(text => text.Contains(seeds)), Does.Contain("0.050 s margin"));
        Assert.That(result.Whole().Rows[0].Margin, Is.EqualTo(0.05));
    }

    [Test]
    public void Without_a_primary_metric_the_expectations_are_the_question()
    {
        ScenarioResult result = SetEvaluation.Evaluate(Judged([], Set("a", (P50, 3), (EndError, 0.1)),
            Set("b", (P50, 2), (EndError, 0.2))));
        result = WithMetExpectation(result, new Limit(MetricCatalogue.Named(EndError), -1, 1));
        Assert.That(ResultText.Of(result).Answer,
            Does.StartWith("The scenario passes: its expectation is met. Median finality latency was 3"));
        ResultProblem miss = new(ProblemKind.ExpectationMissed, 3, 10)
        { Set = "b", Metric = EndError, Min = -1, Max = 1, Value = 4, Status = ResultStatus.CheckFailed };
        Assert.That(ResultText.Of(result with { Problems = [miss] }).Answer,
            Does.StartWith("The scenario fails, as |epoch-end-error| ≤ 1 s was missed with b."));
    }

    [Test]
    public void Without_a_primary_metric_the_limits_are_the_question()
    {
        Measurement[] runs = [.. Set("slow", (P50, 3), (Timeouts, 5)), .. Set("fast", (P50, 1), (Timeouts, 90))];
        Bound limit = new(new Limit(MetricCatalogue.Named(Timeouts), null, 30), null, []);
        Assert.That(Said(Judged([], runs) with
        {
            Shortlist = Shortlist.Of([limit], [new VariantRuns("calm", runs)]),
        }).Answer, Is.EqualTo("slow meets the limits; fast breaks one."));
    }

    [Test]
    public void The_best_arm_does_not_hide_its_halts_under_any_condition([Values] bool isInBaseCase)
    {
        StudyComparison comparison = Study(isInBaseCase) with { Conditions = [new("slow", Study(!isInBaseCase))] };
        string where = isInBaseCase ? "in the base case" : "under condition 'slow'";
        Assert.That(OfArms(comparison).Parts.Answer, Has.One.StartWith("safe leads, but has a problem")
            .And.One.Match($"^Finalization halted in 2 of 20 runs with safe {where}"));

        static StudyComparison Study(bool halts) => StudyComparison.Of(
        [
            .. MadeUpArms.Arm("today", Enumerable.Repeat((0.75, 0.0), 20)),
            .. MadeUpArms.Arm("safe", Enumerable.Range(0, 20).Select(i => (0.0, halts && i < 2 ? 1.0 : 0))),
        ], Criteria.Default with { Decides = [WindowMetrics.DivergedExecutionShare.Name] });
    }

    [Test]
    public void An_arm_is_ahead_with_more_where_more_is_better()
    {
        const string Rate = "block-rate";
        Measurement[] runs = [.. Runs("today", 2, _ => [(Rate, 1)]), .. Runs("fast", 2, seed => [(Rate, 2 + seed)])];
        ComposedAnswer said = OfArms(Judged([Rate], [.. runs.Select(run => run with { ZeroByConstruction = [] })]));
        Assert.That(said.Source!.Decision!.Ranking.Select(set => set.Set), Is.EqualTo(["fast", "today"]));
    }

    [Test]
    public void An_arm_that_escaped_by_chance_has_a_finding_but_no_line()
    {
        DivergenceResult rates = MadeUpRuns.Result(MadeUpRuns.Run(
            [MadeUpRuns.Case(CaseKind.Restart, 150) with { Exposure = new(MadeUpRuns.At(150), MadeUpRuns.At(160)) }]));
        ComposedAnswer said = UpgradeEvidence.Of(
            rates with { Arms = [rates.Arms[0] with { HasHarmfulExposure = true }] }, isShort: true);
        Assert.That(said.Findings.Select(finding => finding.Code), Does.Contain("wrong-rules"));
        Assert.That(said.Answer, Does.Not.Match("wrong rules|chance"));
    }

    private static ComposedAnswer Said(StudyComparison comparison) => ResultText.Of(SetEvaluation.Evaluate(comparison));

    private static ComposedAnswer OfArms(StudyComparison comparison) => ResultText.Of(SetEvaluation.WithArms(
        SetEvaluation.Evaluate(comparison), comparison,
        [.. comparison.Study.Sets.Select(set => new StudyArm(set, set, "hcu"))]) with
    {
        Divergence = MadeUpRuns.Result([.. comparison.Study.Sets.Select(set => MadeUpRuns.Run([], set: set))]),
    });

    /// <summary>A result whose only bound is an expectation that a run meets, and that no table shows.</summary>
    internal static ScenarioResult WithMetExpectation(ScenarioResult result, Limit limit)
    {
        RunCheck run = new(new RunKey(result.Scenario, result.Sets[0], 1), null, new(Value: null), BoundVerdict.Met);
        SetCheck check = new(new Bound(limit, null, []), result.Sets[0], "calm", [run]) { Verdict = BoundVerdict.Met };
        return result with { JudgedBounds = new([new(BoundKey.Expect, 0) { Check = check, IsListed = false }], []) };
    }
}
