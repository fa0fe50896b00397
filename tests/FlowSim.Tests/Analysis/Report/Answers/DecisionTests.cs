using FlowSim.Tests.Analysis;

namespace FlowSim.Tests.Answers;

/// <summary>The one decision rule, on made-up runs.</summary>
public sealed class DecisionTests
{
    private const string P50 = "wait-to-finality-p50";
    private const string P99 = "wait-to-finality-p99";
    private const string Timeouts = "local-timeouts";
    private const string EndError = "epoch-end-error";

    [Test]
    public void Every_primary_metric_counts_in_any_order([Values] bool isSwapped)
    {
        Decision decision = Decision.Of(Judged(isSwapped ? [P99, P50] : [P50, P99],
            Set("today", (P50, 2), (P99, 5)), Set("other", (P50, 2), (P99, 4))));
        Assert.That(decision.Winners, Is.EqualTo(new[] { "other" }));
        Assert.That(decision.Gains.Select(gain => (gain.Metric, gain.Lower, gain.Higher)),
            Is.EqualTo(new[] { (P99, 10, 0) }));
    }

    [Test]
    public void A_gain_with_a_cost_is_a_trade_off()
    {
        Decision decision = Decision.Of(Judged([P50, P99],
            Set("today", (P50, 2), (P99, 5)), Set("other", (P50, 1.5), (P99, 7))));
        Assert.That((decision.Outcome, decision.Leader, decision.Gains.Single().Metric, decision.Costs.Single().Metric),
            Is.EqualTo((DecisionOutcome.TradeOff, "other", P50, P99)));
        Assert.That(decision.Winners, Is.Empty);
    }

    [TestCase(2.5, DecisionOutcome.Winner)]
    [TestCase(3.0, DecisionOutcome.Winner)]
    [TestCase(3.5, DecisionOutcome.TradeOff)]
    public void Conditions_count_like_the_base_case(double onBadDay, DecisionOutcome outcome)
    {
        StudyComparison comparison = Judged([P50], Set("today", (P50, 2)), Set("other", (P50, 1.8))) with
        {
            Conditions = [new("bad-day", Judged([P50], Set("today", (P50, 3)), Set("other", (P50, onBadDay))))],
        };
        Decision decision = Decision.Of(comparison);
        Assert.That(decision.Outcome, Is.EqualTo(outcome));
        Assert.That(decision.Costs.Select(cost => cost.Condition),
            Is.EqualTo(outcome is DecisionOutcome.TradeOff ? ["bad-day"] : Array.Empty<string>()));
    }

    [Test]
    public void Equal_winners_are_all_named_whatever_their_order([Range(0, 1)] int first)
    {
        Measurement[][] sets = [Set("a", (P50, 2)), Set("b", (P50, 2.01))];
        ScenarioResult result =
            SetEvaluation.Evaluate(Judged([P50], Set("today", (P50, 3)), sets[first], sets[1 - first]));
        Assert.That(result.Decision!.Winners, Is.EqualTo(new[] { "a", "b" }));
        Assert.That(result.Decision.PlaceOf("today").Place, Is.EqualTo(SetPlace.Beaten));
        Assert.That(result.Decision.AreEquivalent, Is.False, "ten seeds cannot show it");
    }

    [TestCase(10, DecisionOutcome.Inconclusive)]
    [TestCase(45, DecisionOutcome.Equivalent)]
    public void Equivalence_takes_forty_seeds(int seeds, DecisionOutcome outcome) => Assert.That(
        Decision.Of(Judged([P50], Runs("a", seeds, _ => [(P50, 2)]),
            Runs("b", seeds, seed => [(P50, 2 + 0.001 * (seed % 3))]))).Outcome, Is.EqualTo(outcome));

    /// <summary>One pair is so far off that the adjusted test shows nothing, though the other nine are worse too.
    /// </summary>
    [Test]
    public void A_suspected_cost_keeps_a_set_from_winning()
    {
        Decision decision = Decision.Of(Judged([P50, P99], Set("today", (P50, 2), (P99, 5)),
            Runs("other", 10, seed => [(P50, 1.5 + 0.002 * seed), (P99, seed == 0 ? 60 : 6)])));
        Assert.That((decision.Outcome, decision.Gains.Single().Metric, decision.Open.Single().Verdict),
            Is.EqualTo((DecisionOutcome.Inconclusive, P50, VerdictKind.Undecided)));
    }

    [Test]
    public void A_set_that_is_usually_better_and_worse_on_average_is_a_trade_off()
    {
        ScenarioResult result = SetEvaluation.Evaluate(Judged([P50], Runs("today", 200, _ => [(P50, 2)]),
            Runs("risky", 200, seed => [(P50, seed % 5 == 0 ? 9 : 1.8)])));
        Assert.That(result.Decision!.Outcome, Is.EqualTo(DecisionOutcome.TradeOff));
        Assert.That(result.Find(P50, "risky")!.SkewedMean, Is.EqualTo(3.24).Within(1e-9));
    }

    [Test]
    public void Rare_harm_is_a_drawback_before_it_is_significant()
    {
        ScenarioResult result = SetEvaluation.Evaluate(Judged([P50], Set("today", (P50, 2)),
            Runs("short", 10, seed => [(P50, seed == 7 ? 20 : 1.8)])));
        Assert.That(result.Decision!.Outcome, Is.EqualTo(DecisionOutcome.Inconclusive));
        Assert.That(result.Drawbacks.Select(drawback => (drawback.Kind, drawback.Contrast.Set)),
            Is.EqualTo(new[] { (DrawbackKind.RareHarm, "short") }));
    }

    [Test]
    public void A_set_that_halts_cannot_win_however_fast_it_was()
    {
        Measurement[] halting = [.. Set("halting", (P50, 0.1))
            .Select((run, i) => i < 3 ? run with { Halted = new Halt(SimTime.FromSeconds(9), null) } : run)];
        Decision decision = Decision.Of(Judged([P50], Set("today", (P50, 2)), Set("slow", (P50, 3)), halting));
        Assert.That(decision.Ranking.Select(set => (set.Set, set.Place)), Is.EqualTo(new[]
        {
            ("today", SetPlace.Winner), ("slow", SetPlace.Beaten), ("halting", SetPlace.Halts),
        }));
    }

    [Test]
    public void A_set_that_halts_more_often_does_not_win_because_the_other_halts_too()
    {
        StudyComparison comparison = Judged([P50], Set("safe", (P50, 2)), Set("fast", (P50, 1))) with
        {
            Conditions = [new("outage", Judged([P50], Halting("safe", 1), Halting("fast", 6)))],
        };
        Assert.That(Decision.Of(comparison).Outcome, Is.EqualTo(DecisionOutcome.NoneEligible));

        static Measurement[] Halting(string set, int runs) => [.. Set(set, (P50, 3))
            .Select((run, i) => i < runs ? run with { Halted = new Halt(SimTime.FromSeconds(9), null) } : run)];
    }

    [Test]
    public void A_primary_metric_that_no_run_measured_is_not_dropped()
    {
        Decision decision = Decision.Of(Judged([P50, EndError], Set("today", (P50, 2)), Set("other", (P50, 1))));
        Assert.That((decision.Outcome, decision.Unmeasured.Single()),
            Is.EqualTo((DecisionOutcome.Inconclusive, EndError)));
    }

    [Test]
    public void A_set_that_lacks_runs_neither_wins_nor_makes_another_win() => Assert.That(
        Decision.Of(Judged([P50], Set("today", (P50, 2)), Set("partial", (P50, 1))[..8])),
        Has.Property(nameof(Decision.Outcome)).EqualTo(DecisionOutcome.Inconclusive));

    [TestCase(100, "fast", DecisionOutcome.Winner)]
    [TestCase(30, "middle", DecisionOutcome.Winner)]
    [TestCase(1, null, DecisionOutcome.NoneEligible)]
    public void Limits_rule_sets_out(double most, string? winner, DecisionOutcome outcome)
    {
        Measurement[] runs = [.. Set("slow", (P50, 3), (Timeouts, 5)), .. Set("middle", (P50, 2), (Timeouts, 20)),
            .. Set("fast", (P50, 1), (Timeouts, 90))];
        Bound limit = new(new Limit(MetricCatalogue.Named(Timeouts), null, most), null, []);
        Decision decision = Decision.Of(Judged([P50], runs) with
        {
            Shortlist = Shortlist.Of([limit], [new VariantRuns("calm", runs)]),
        });
        Assert.That((decision.Outcome, decision.Winners.SingleOrDefault()), Is.EqualTo((outcome, winner)));
    }

    [Test]
    public void A_metric_without_a_direction_ranks_nothing()
    {
        const string Target = "target-view-duration";
        Assert.That(Decision.Of(Judged([Target], Set("a", (Target, 1)), Set("b", (Target, 2)))).Outcome,
            Is.EqualTo(DecisionOutcome.Unranked));
    }

    /// <summary>The winner stalls less, which turns its verdicts in per-view metrics into "differs".</summary>
    [Test]
    public void A_drawback_names_the_winner_even_if_it_is_the_baseline_and_the_verdict_is_unrated()
    {
        ScenarioResult result = SetEvaluation.Evaluate(Judged([P50],
            Set("today", (P50, 2), (Timeouts, 244), ("wait-over-10s", 0)),
            Set("longer", (P50, 3), (Timeouts, 186), ("wait-over-10s", 0.2))));
        Contrast drawback = result.Drawbacks.Single().Contrast;
        Assert.That((drawback.Set, drawback.Reference, drawback.Metric, drawback.Verdict, drawback.Higher),
            Is.EqualTo(("today", "longer", Timeouts, VerdictKind.Differs, 10)));
        Assert.That(drawback.Difference!.Value, Is.EqualTo(58).Within(1e-9));
    }

    [Test]
    public void Epochs_that_end_early_are_the_first_drawback()
    {
        ScenarioResult result = SetEvaluation.Evaluate(Judged([P50],
            Set("today", (P50, 2), (EndError, 0.3), (Timeouts, 1)),
            Set("tuned", (P50, 1), (EndError, -3), (Timeouts, 900))));
        Assert.That(result.Drawbacks.Select(drawback => (drawback.Contrast.Set, drawback.Contrast.Metric)),
            Is.EqualTo(new[] { ("tuned", EndError), ("tuned", Timeouts) }));
    }

    /// <summary>The one-sided Clopper-Pearson bound for 5 of 39 is 25%; for none it would be 7.4%.</summary>
    [Test]
    public void Contrary_runs_are_counted_and_bounded()
    {
        ScenarioResult result = SetEvaluation.Evaluate(Judged([P50], Runs("today", 39, _ => [(P50, 2)]),
            Runs("other", 39, seed => [(P50, seed < 5 ? 2.01 : 1.5)])));
        Contrast gain = result.Decision!.Gains.Single();
        Assert.That((gain.Lower, gain.Higher, gain.Pairs, gain.IsOfMostRuns), Is.EqualTo((34, 5, 39, true)));
        Assert.That(result.InDetails(), Has.One.Match(@"\b5 of 39\b.* 25%"));
    }

    /// <summary>Each condition is tested at 5%, so the rule as a whole needs a check of its own.</summary>
    [Test, Long]
    public void Equal_sets_rarely_get_a_winner_across_metrics_and_conditions()
    {
        const int Studies = 60;
        int wrong = Enumerable.Range(0, Studies).Count(study =>
        {
            KeyedRandom.Purpose noise = new KeyedRandom((ulong)study).For("noise");
            ulong draw = 0;
            StudyComparison World() => Judged([P50, P99], [.. "abc".Select(set => Runs($"{set}", 12,
                _ => [(P50, 2 + noise.Draw(draw++) % 1000 / 1e3), (P99, 5 + noise.Draw(draw++) % 1000 / 2e2)]))]);
            return Decision.Of(World() with { Conditions = [new("x", World()), new("y", World())] }).Outcome
                is not DecisionOutcome.Inconclusive;
        });
        Assert.That(wrong, Is.LessThanOrEqualTo(Studies / 20));
    }

    internal static StudyComparison Judged(string[] decides, params Measurement[][] sets) =>
        StudyComparison.Of([.. sets.SelectMany(set => set)], Criteria.Default with { Decides = decides });

    /// <summary>Ten runs about some values.</summary>
    internal static Measurement[] Set(string name, params (string Metric, double Value)[] values) =>
        Runs(name, 10, seed => [.. values.Select(value => (value.Metric, value.Value + 0.002 * seed))]);

    internal static Measurement[] Runs(string name, int seeds, Func<int, (string Metric, double Value)[]> values) =>
    [
        .. Enumerable.Range(0, seeds).Select(seed => StudyTests.Run(name, (ulong)seed, null) with
        {
            Values = [.. values(seed).Select(entry => new MetricValue(entry.Metric, entry.Value))],
        }),
    ];
}
