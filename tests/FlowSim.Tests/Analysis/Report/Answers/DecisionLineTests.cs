using FlowSim.Tests.Divergence;
using static FlowSim.Tests.Answers.DecisionTests;

namespace FlowSim.Tests.Answers;

/// <summary>Each sentence that states a decision, on made-up runs.</summary>
public sealed class DecisionLineTests
{
    private const string P50 = "wait-to-finality-p50", P99 = "wait-to-finality-p99", Timeouts = "local-timeouts";
    private const string NoGain = "No set is shown to beat today. ";

    [TestCase(1, 10, "a is best in typical runs.")]
    [TestCase(1, 60, "a is best.")]
    [TestCase(2, 20, "a beats today in typical runs; it is not shown to be better than b.")]
    [TestCase(3, 60, "a beats today; it is equivalent to b and c.")]
    [TestCase(6, 60, "a beats today; it is equivalent to 5 other sets.")]
    public void Winners_beside_rare_outages(int winners, int seeds, string expected)
    {
        IEnumerable<Measurement[]> better = "abcdef".Take(winners)
            .Select((name, i) => Runs($"{name}", seeds, _ => [(P50, 2 + 0.001 * i)]));
        ScenarioResult result =
            SetEvaluation.Evaluate(Judged([P50], [Runs("today", seeds, _ => [(P50, 3)]), .. better]));

        Assert.That(FirstLine(result with { SeedsWithOutage = 1 }), Is.EqualTo(expected));
    }

    [TestCase(10, 1, "a is best.")]
    [TestCase(10, -1, "today is best.")]
    [TestCase(45, 0.001, "today and a are equivalent.")]
    [TestCase(10, 0.001, "Inconclusive: a has a gain over today, but so far by less than the margin.")]
    [TestCase(10, -0.001, NoGain + "today and a so far differ by less than the equivalence margin.")]
    [TestCase(5, 0.001, NoGain + "today and a so far differ by less than the equivalence margin.")]
    [TestCase(5, 1, NoGain + "a is likely better than today, but that needs more seeds.")]
    [TestCase(5, -1, NoGain + "today is likely better than a, but that needs more seeds.")]
    [TestCase(2, 1, NoGain + "2 seeds cannot separate the sets.")]
    public void One_metric(int seeds, double gain, string expected) => Assert.That(
        Verdict(Judged([P50], Runs("today", seeds, _ => [(P50, 3)]), Runs("a", seeds, _ => [(P50, 3 - gain)]))),
        Is.EqualTo(expected));

    [TestCase(6, "It is a trade-off between a and today.")]
    [TestCase(60, "Inconclusive: a has a gain over today, but may be worse in p99 finality latency.")]
    public void A_gain_with_a_loss(double firstP99, string expected) => Assert.That(
        FirstLine(Judged([P50, P99], Set("today", (P50, 3), (P99, 5)),
            Runs("a", 10, seed => [(P50, 1), (P99, seed == 0 ? firstP99 : 6)]))), Is.EqualTo(expected));

    [Test]
    public void A_metric_without_a_direction()
    {
        const string Target = "target-view-duration";
        Assert.That(FirstLine(Judged([Target], Set("a", (Target, 1)), Set("b", (Target, 2)))),
            Is.EqualTo("The sets differ, but no direction is better."));
    }

    [TestCase(5, "Only today is shown to qualify.")]
    [TestCase(90, "No verdict: no set is shown to meet the limits; ")]
    public void A_rival_that_may_break_a_limit(double timeouts, string expected)
    {
        Measurement[] runs =
        [
            .. Set("today", (P50, 3), (Timeouts, timeouts)),
            .. Runs("a", 10, seed => [(P50, 2), (Timeouts, seed % 2 == 0 ? 10 : 50)]),
        ];
        Bound limit = new(new Limit(MetricCatalogue.Named(Timeouts), null, 30), null, []);
        var shortlist = Shortlist.Of([limit], [new VariantRuns("calm", runs)]);

        Assert.That(FirstLine(Judged([P50], runs) with { Shortlist = shortlist }), Does.StartWith(expected));
    }

    [Test]
    public void A_set_that_lacks_runs() => Assert.That(
        FirstLine(Judged([P50], Set("today", (P50, 3)), Set("a", (P50, 2))[..8])),
        Is.EqualTo("No verdict: a lacks some of the runs that other sets have; repeat the command."));

    [Test]
    public void A_metric_that_no_run_measured() => Assert.That(
        FirstLine(Judged([P50, "epoch-end-error"], Set("today", (P50, 3)), Set("a", (P50, 2)))),
        Does.StartWith("No verdict: ").And.Match("epoch.end.error").And.Contain("measured"));

    [Test]
    public void A_winner_with_a_problem()
    {
        Measurement[] troubled = [.. Runs("a", 10, _ => [(P50, 2), ("collection-outage", 90)])
            .Select(Released.MigratedRecord.Complete)];
        Assert.That(FirstLine(Judged([P50], Set("today", (P50, 3)), troubled)),
            Is.EqualTo("a leads, but has a problem that today avoids: collection stalls."));
    }

    [Test]
    public void A_rival_with_a_smaller_problem_does_not_avoid_it()
    {
        static Measurement[] Stalling(string set, double latency, double seconds) =>
            [.. Runs(set, 10, _ => [(P50, latency), ("collection-outage", seconds)])
                .Select(Released.MigratedRecord.Complete)];
        Assert.That(FirstLine(Judged([P50], Stalling("today", 3, 70), Stalling("a", 2, 300))),
            Is.EqualTo("a leads, but has a problem that is smaller with today: collection stalls."));
    }

    [TestCase(2, "a leads, but its runs ended too early for a full comparison.")]
    [TestCase(3,
        NoGain + "The runs cannot separate the sets, because some runs ended too early; lengthen 'duration'.")]
    public void A_censored_metric(double median, string expected)
    {
        Measurement[] censored = [.. Set("a", (P50, median))
            .Select(run => run with { Values = [.. run.Values, new(P99, 4, CensoringKind.AtLeast)] })];
        Assert.That(Verdict(Judged([P50, P99], Set("today", (P50, 3), (P99, 5)), censored)), Is.EqualTo(expected));
    }

    [Test]
    public void A_gain_per_view_with_longer_stalls() => Assert.That(
        Verdict(Judged([Timeouts], Set("today", (Timeouts, 244), ("wait-over-10s", 0)),
            Set("a", (Timeouts, 186), ("wait-over-10s", 0.2)))),
        Is.EqualTo(NoGain + "a has a gain over today, but stalls for longer."));

    [TestCase("today", "only today remains.")]
    [TestCase("today a", "a is best.")]
    [TestCase("a b", "no set is shown to beat a. a has a gain over b, but so far by less than the margin.")]
    public void Among_the_sets_that_flow_go_has(string sets, string expected)
    {
        StudyComparison comparison = Judged([P50], Set("today", (P50, 3)), Set("a", (P50, 2)), Set("b", (P50, 2.01)));
        ScenarioResult result = SetEvaluation.Evaluate(comparison);
        Decision decision = new DecisionRule(comparison.Variants, null, set => sets.Split(' ').Contains(set)).Decide();

        Assert.That(new DecisionLine(result, decision, new DisplayNames(result)) { IsInFlowGo = true }.Text(),
            Is.EqualTo($"In today's flow-go, {expected}"));
    }

    [TestCase(true, "its upgrade fails more often"), TestCase(false, "takes longer to settle")]
    public void A_gain_that_does_not_win(bool failsMore, string doubt)
    {
        ScenarioResult result = WithWinner();
        Decision open = Opened(result) with
        {
            SetsThatFailMore = failsMore ? [("a", Harm.IncorrectSeal)] : [],
            Standing = result.Decision!.Standing with { Improvers = [], AheadOfBaseline = ["a"] },
        };

        Assert.That(Line(result, open), Is.EqualTo($"Inconclusive: a has a gain over today, but {doubt}."));
    }

    [Test]
    public void A_win_that_rests_on_halted_runs()
    {
        ScenarioResult result = WithWinner();
        Contrast atWorst = result.Decision!.Gains[0] with { Verdict = VerdictKind.Incomplete, IsBetterAtWorst = true };

        Assert.That(Line(result, result.Decision with { Gains = [], Open = [atWorst] }),
            Is.EqualTo("a is best if halted runs count at their worst."));
    }

    [Test]
    public void Sets_without_a_comparison()
    {
        ScenarioResult result = WithWinner();
        Assert.That(Line(result, Opened(result) with { Gains = [] }),
            Is.EqualTo(NoGain + "No deciding metric can compare the sets; name another metric under 'decides'."));
    }

    [Test]
    public void Sets_that_cannot_differ()
    {
        ScenarioResult result = WithWinner();
        Contrast same = result.Decision!.Gains[0] with { Verdict = VerdictKind.Undecided, CannotDiffer = true };

        Assert.That(Line(result, Opened(result) with { Gains = [], Open = [same] }),
            Is.EqualTo(NoGain + "today and a cannot differ in the deciding metrics."));
    }

    [Test]
    public void Nodes_that_return_too_early_to_compare()
    {
        ScenarioResult result = WithWinner();
        DivergenceResult rates = MadeUpRuns.Result(MadeUpRuns.Run([], set: "today"), MadeUpRuns.Run([]));
        result = result with
        {
            Scenario = "made-up",
            PrimaryMetrics = [RateMetrics.Rejoin.Metric.Name],
            Divergence = rates with { Arms = [rates.Arms[0], rates.Arms[1] with { TimedReturns = new(true, null) }] },
        };

        Assert.That(Line(result, Opened(result)), Does.StartWith(NoGain + "The rate per rejoin ranks no rolling"));
    }

    [Test]
    public void Fewer_diverged_runs_separate_sets_that_the_deciding_metric_does_not()
    {
        ScenarioResult result = WithDivergence(runsOfLeader: 0);
        Assert.That(Line(result, Opened(result)), Is.EqualTo("a diverges in significantly fewer runs than today."));
    }

    [Test]
    public void A_winner_whose_nodes_diverge()
    {
        ScenarioResult result = WithDivergence(runsOfLeader: 1);
        Assert.That(Line(result, result.Decision!), Is.EqualTo("a leads, although its nodes diverge."));
    }

    private static ScenarioResult WithDivergence(int runsOfLeader)
    {
        Measurement[] runs = [.. Arm("today", divergedRuns: 20), .. Arm("a", runsOfLeader)];
        StudyComparison comparison = MadeUpArms.Judge(runs);
        ScenarioResult result = SetEvaluation.Evaluate(comparison) with
        {
            Arms = [new("today", "today", "hcu"), new("a", "a", "hcu")],
            Divergence = MadeUpRuns.Result(runs),
        };
        return DecisionReview.Apply(result with { DivergedRuns = DivergedRuns.Of(result, comparison) });
    }

    private static IEnumerable<Measurement> Arm(string set, int divergedRuns)
    {
        DivergenceCase[] cases = [MadeUpRuns.Case(CaseKind.Upgrade, 200, 210)];
        return MadeUpArms.Arm(set, Enumerable.Range(0, 20).Select(i => (i < divergedRuns ? 0.5 : 0, 0.0)))
            .Select((run, i) => MadeUpRuns.Run(i < divergedRuns ? cases : []) with
            {
                Key = run.Key,
                Values = run.Values,
                ZeroByConstruction = [],
            });
    }

    private static ScenarioResult WithWinner() =>
        SetEvaluation.Evaluate(Judged([P50], Set("today", (P50, 3)), Set("a", (P50, 2))));

    /// <summary>A result's decision, but with every set unbeaten.</summary>
    private static Decision Opened(ScenarioResult result) => result.Decision! with
    {
        Outcome = DecisionOutcome.Inconclusive,
        Standing = new("today"),
        Ranking = [.. result.Decision.Ranking.Select(placedSet => new PlacedSet(placedSet.Set, SetPlace.Unbeaten, []))],
    };

    private static string Line(ScenarioResult result, Decision decision) =>
        new DecisionLine(result, decision, new DisplayNames(result)).Text();

    private static string Verdict(StudyComparison comparison)
    {
        ScenarioResult result = SetEvaluation.Evaluate(comparison);
        return Line(result, result.Decision!);
    }

    private static string FirstLine(StudyComparison comparison) => FirstLine(SetEvaluation.Evaluate(comparison));

    private static string FirstLine(ScenarioResult result) => ResultText.Of(result).Parts.Answer[0];
}
