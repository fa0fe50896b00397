using static FlowSim.Tests.Answers.DecisionTests;

namespace FlowSim.Tests.Answers;

/// <summary>The decision starts from the baseline, on made-up runs.</summary>
public sealed class BaselineDecisionTests
{
    private const string P50 = "wait-to-finality-p50", P99 = "wait-to-finality-p99", Timeouts = "local-timeouts";

    [Test]
    public void Poor_sets_change_neither_the_choice_nor_the_quoted_values()
    {
        Measurement[][] close = [Noisy("today", 3), Noisy("t919", 2.97)];
        ScenarioResult two = Result(close), four = Result([.. close, Noisy("t1500", 6), Noisy("t2000", 9)]);

        Assert.That(four.Decision!.SetsAt(SetPlace.Beaten), Is.EqualTo(["t1500", "t2000"]));
        Assert.That((four.Decision.Outcome, four.Decision.Best.Count), Is.EqualTo((DecisionOutcome.Inconclusive, 0)));
        Assert.That(Answer(four)[0], Is.EqualTo("No set is shown to beat today.").And.EqualTo(Answer(two)[0]));
        Assert.That(Answer(four), Has.None.Match("t1500|t2000"));
    }

    [Test]
    public void Leaders_that_are_equivalent_to_the_baseline_do_not_win()
    {
        ScenarioResult result = Result(Steady("today", 3), Steady("same", 3.001), Steady("poor", 6));
        Assert.That(result.Decision!.Outcome, Is.EqualTo(DecisionOutcome.Equivalent));
    }

    [Test]
    public void Equivalent_leaders_do_not_hide_that_one_beats_the_baseline()
    {
        ScenarioResult result = Result(Steady("today", 3), Steady("a", 2.93), Steady("b", 2.96));
        Assert.That(result.Decision!.Outcome, Is.EqualTo(DecisionOutcome.Inconclusive));
        Assert.That(Answer(result)[0], Is.EqualTo("a beats today; it is equivalent to b."));
    }

    [Test]
    public void Equivalent_leaders_are_not_said_to_be_incomparable()
    {
        ScenarioResult result = Result(Steady("today", 3), Steady("a", 2.92), Steady("b", 2.955), Steady("c", 2.956));
        Assert.That(Answer(result)[0], Does.StartWith("a beats today").And.Not.Contain("can compare"));
    }

    [Test]
    public void The_forecast_is_for_the_set_that_opens_the_answer()
    {
        Decision decision = Result(Noisy("today", 3, 0.01), Noisy("wide", 2.4, 3), Noisy("wider", 2.3, 4),
            Noisy("v750", 2.5, 0.01)).Decision!;
        Assert.That(decision.Standing.Candidate, Is.EqualTo("v750"));
        Assert.That(decision.Forecast!.Rivals.SelectMany(open => open).Select(contrast => contrast.Reference),
            Is.Not.Empty.And.All.EqualTo("v750"));
    }

    [Test]
    public void A_set_that_beats_the_baseline_opens_the_answer_although_a_noisy_rival_is_left()
    {
        string[] answer = Answer(Result(Noisy("today", 3, 0.01), Noisy("low-ki", 2.4, 3), Noisy("v750", 2.5, 0.01)));

        Assert.That(answer[0], Is.EqualTo("v750 beats today; it is not shown to be better than low-ki."));
        Assert.That(answer[1], Does.StartWith("For v750: ").And.EndWith("with today."));
    }

    [Test]
    public void A_winner_has_no_gain_quoted_over_a_poor_set()
    {
        ScenarioResult result = SetEvaluation.Evaluate(Judged([P50, P99],
            Set("today", (P50, 3), (P99, 5)), Set("a", (P50, 2), (P99, 5)), Set("poor", (P50, 4), (P99, 9))));
        Assert.That(Answer(result), Has.Member("a is best.").And.None.Contain("poor"));
    }

    [TestCase(90, 90, DecisionOutcome.Winner, "beats today, which is ruled out; it is not shown to be better than")]
    [TestCase(10, 50, DecisionOutcome.Inconclusive, "No set is shown to beat today.")]
    public void Only_a_baseline_that_breaks_a_limit_counts_as_beaten(
        double even, double odd, DecisionOutcome outcome, string line)
    {
        Measurement[] runs =
        [
            .. With(Noisy("today", 3), seed => seed % 2 == 0 ? even : odd),
            .. With(Noisy("a", 3), _ => 5), .. With(Noisy("b", 3), _ => 5), .. With(Noisy("poor", 9), _ => 5),
        ];
        Bound limit = new(new Limit(MetricCatalogue.Named(Timeouts), null, 30), null, []);
        var shortlist = Shortlist.Of([limit], [new VariantRuns("calm", runs)]);
        ScenarioResult result = SetEvaluation.Evaluate(Judged([P50], runs) with { Shortlist = shortlist });

        Assert.That(result.Decision!.Outcome, Is.EqualTo(outcome));
        Assert.That(Answer(result)[0], Does.Contain(line));

        static IEnumerable<Measurement> With(Measurement[] set, Func<int, double> timeouts) =>
            set.Select((run, seed) => run with { Values = [.. run.Values, new(Timeouts, timeouts(seed))] });
    }

    [Test]
    public void A_baseline_that_halts_counts_as_beaten()
    {
        Measurement[] halting = [.. Noisy("today", 1).Select(run => run with { Halted = new(SimTime.Zero, null) })];
        Decision decision = Result(halting, Noisy("a", 3), Noisy("b", 3)).Decision!;
        Assert.That(decision.Winners, Is.EquivalentTo(["a", "b"]));
        Assert.That(decision.Reference, Is.EqualTo("today"));
    }

    [Test]
    public void A_rival_that_is_ruled_out_avoids_no_problem()
    {
        Measurement[] halting = [.. Set("halting", (P50, 1))
            .Select((run, i) => i == 0 ? run with { Halted = new(SimTime.Zero, null) } : run)];
        Assert.That(Result(Stalling("today", 3), Stalling("a", 2), halting).MayBeBest("a"), Is.True);
        Assert.That(Result(Stalling("today", 3), Stalling("a", 2), Set("b", (P50, 4))).MayBeBest("a"), Is.False);

        static Measurement[] Stalling(string set, double median) =>
        [
            .. Runs(set, 10, _ => [(P50, median), ("collection-outage", 90)])
                .Select(Released.MigratedRecord.Complete),
        ];
    }

    [Test, Long]
    public void A_set_that_all_others_beat_makes_no_other_set_a_winner()
    {
        int withoutWinner = 0;
        foreach (int study in Enumerable.Range(0, Sizes.Of(40, full: 400)))
        {
            Random draw = new(study);
            int seeds = draw.GetItems<int>([10, 20, 45], 1)[0];
            List<Measurement[]> sets = [.. Enumerable.Range(0, draw.Next(2, 5))
                .Select(i => Drawn($"s{i}", 3 - 0.1 * draw.Next(3), 0.3 * draw.NextDouble()))];
            Decision before = Decision.Of(Judged([P50, P99], [.. sets]));
            sets.Insert(draw.Next(1, sets.Count + 1), Drawn("poor", 30, 0.1));
            Decision after = Decision.Of(Judged([P50, P99], [.. sets]));

            Assert.That(before.Ranking.All(placedSet => after.Beats(placedSet.Set, "poor")), $"study {study}");
            Assert.That(after.Winners, Is.SubsetOf(before.Winners), $"study {study}");
            if (before.Winners is []) withoutWinner++;

            Measurement[] Drawn(string name, double median, double spread) => Runs(name, seeds, _ =>
                [(P50, median + spread * draw.NextDouble()), (P99, 2 * median + spread * draw.NextDouble())]);
        }

        Assert.That(withoutWinner, Is.Positive);
    }

    private static ScenarioResult Result(params Measurement[][] sets) => SetEvaluation.Evaluate(Judged([P50], sets));

    private static string[] Answer(ScenarioResult result) => [.. ResultText.Of(result).Parts.Answer];

    private static Measurement[] Steady(string name, double median) => Runs(name, 45, _ => [(P50, median)]);

    /// <summary>Ten runs that lie evenly about a median, in an order of the set's own.</summary>
    private static Measurement[] Noisy(string name, double median, double spread = 0.5) =>
        Runs(name, 10, seed => [(P50, median + spread * (((3 * seed + name.Sum(letter => letter)) % 10 / 9.0) - 0.5))]);
}
