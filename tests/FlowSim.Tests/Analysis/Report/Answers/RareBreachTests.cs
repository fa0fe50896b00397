using static FlowSim.Tests.Answers.DecisionTests;

namespace FlowSim.Tests.Answers;

/// <summary>Limits and the rare runs that break them, on made-up runs.</summary>
public sealed class RareBreachTests
{
    private const string P99 = "wait-to-finality-p99";
    private const string Forks = "execution-forks";

    [TestCase(CensoringKind.None, "worst: 40.0 s"), TestCase(CensoringKind.AtLeast, "worst: at least 40.0 s")]
    [TestCase(CensoringKind.InPart, "censored by a halt")]
    public void The_answer_of_one_set_counts_the_runs_that_break_a_limit(CensoringKind censoring, string worst) =>
        Assert.That(Said(Limited(P99, 25, null, Spiking("base", censoring))),
            Does.Contain("base meets the limits in typical runs, but breaks one in 2 of 20 runs.")
                .And.Contain($"base breaks {P99} ≤ 25 s in 2 of 20 runs ({worst}), although its median"));

    [Test]
    public void A_set_that_meets_the_limits_has_its_breach_told_although_it_does_not_win()
    {
        string said = Said(Limited(P99, 25, null,
            [.. Runs("steady", 20, _ => [(P99, 1)]), .. Spiking("spiky", CensoringKind.None)]));
        Assert.That(said, Does.Contain("steady and spiky meet the limits in typical runs.")
            .And.Contain($"spiky breaks {P99} ≤ 25 s in 2 of 20 runs"));
    }

    [Test]
    public void Without_a_winner_every_set_has_its_breach_told()
    {
        StudyComparison comparison =
            Limited(P99, 25, null, [.. Spiking("a", CensoringKind.None), .. Spiking("b", CensoringKind.None)], P99);
        ScenarioResult result = SetEvaluation.Evaluate(comparison);
        Assert.That(result.Decision!.Winners, Is.Empty);
        Assert.That(result.PartsShown().AffectedBy("limit"), Is.EqualTo(["a: 2", "b: 2"]));
        Assert.That(ResultText.SummaryLine(result), Does.StartWith("limit; "));
    }

    [Test]
    public void The_row_of_a_limit_also_counts_a_set_that_it_rules_out()
    {
        StudyComparison comparison =
            Limited(P99, 25, null, [.. Spiking("a", CensoringKind.None), .. Runs("b", 20, _ => [(P99, 40)])], P99);
        Assert.That(SetEvaluation.Evaluate(comparison).PartsShown().AffectedBy("limit"), Is.EqualTo(["a: 2", "b: 20"]));
    }

    [Test]
    public void An_unconfirmed_limit_is_told_although_the_answer_is_about_a_primary_metric() => Assert.That(
        Said(Limited(P99, 25, null, Spiking("base", CensoringKind.None)[..3], P99)),
        Does.Contain($"base may break {P99} ≤ 25 s").And.Contain("It is broken in 2 of 3 runs."));

    [Test]
    public void The_answer_names_the_sets_that_a_limit_rules_out() => Assert.That(
        Said(Limited(P99, 25, null, [.. Set("a", (P99, 5)), .. Set("b", (P99, 9)), .. Set("c", (P99, 40))], P99)),
        Does.Contain("Ruled out: c (limit on p99"));

    /// <summary>With no failure in n runs, the exact upper 97.5% bound is 1 - 0.025^(1/n).</summary>
    [TestCase(5, false), TestCase(35, false), TestCase(36, true)]
    public void Runs_without_a_failure_confirm_a_failure_rate_only_if_they_are_enough(int runs, bool isMet)
    {
        Shortlist list = Limited(Forks, 0.1, null, Runs("base", runs, _ => [(Forks, 0)])).Shortlist!;
        SetStanding set = list.Sets.Single();
        Assert.That((set.MeetsAllLimits, set.IsRuledOut), Is.EqualTo((isMet, false)));
        Assert.That(JudgedBounds.Of(list, areListed: true).Breaches.SingleOrDefault()?.Estimate!.High,
            isMet ? Is.Null : Is.EqualTo(1 - Math.Pow(0.025, 1.0 / runs)).Within(1e-9));
    }

    [Test]
    public void One_run_breaks_a_limit_of_no_failures([Values(Forks, "halted")] string metric, [Values] bool fails)
    {
        SetStanding set = Limited(metric, 0, null, Runs("base", 20, seed => [(metric, fails && seed == 0 ? 1 : 0)]))
            .Shortlist!.Sets.Single();
        Assert.That((set.MeetsAllLimits, set.IsRuledOut), Is.EqualTo((!fails, fails)));
    }

    [TestCase(5, 0, true), TestCase(5, 1, false), TestCase(4, 0, false)]
    public void No_divergence_is_not_confirmed_by_halted_runs_or_too_few(int runs, int halts, bool isMet)
    {
        string diverged = WindowMetrics.DivergedExecutionShare.Name;
        SetStanding set = Limited(diverged, 0, null,
            Runs("base", runs, seed => [(diverged, 0), (WindowMetrics.Halted.Name, seed < halts ? 1 : 0)]))
            .Shortlist!.Sets.Single();
        Assert.That((set.MeetsAllLimits, set.IsRuledOut), Is.EqualTo((isMet, false)));
    }

    [Test]
    public void No_more_failures_than_another_set_is_met_if_no_seed_has_more()
    {
        StudyComparison comparison = Limited(Forks, 0, "today",
        [
            .. Runs("today", 10, seed => [(Forks, seed == 0 ? 1 : 0)]), .. Runs("fewer", 10, _ => [(Forks, 0)]),
            .. Runs("other", 10, seed => [(Forks, seed == 1 ? 1 : 0)]),
        ]);
        Assert.That(comparison.Shortlist!.Sets.Select(set => (set.Set, set.MeetsAllLimits, set.IsRuledOut)),
            Is.EqualTo(new[] { ("today", true, false), ("fewer", true, false), ("other", false, false) }));
    }

    private static Measurement[] Spiking(string set, CensoringKind censoring) => [.. Runs(set, 20, _ => [(P99, 5)])
        .Select((run, i) => i < 2 ? run with { Values = [new MetricValue(P99, 40, censoring)] } : run)];

    private static StudyComparison Limited(
        string metric, double max, string? than, Measurement[] runs, params string[] decides) =>
        Judged(decides, runs) with
        {
            Shortlist = Shortlist.Of([new Bound(new Limit(MetricCatalogue.Named(metric), null, max), than, [])],
                [new VariantRuns("calm", runs)]),
        };

    private static string Said(StudyComparison comparison)
    {
        ScenarioResult result = SetEvaluation.Evaluate(comparison);
        using StringWriter text = new();
        ComposedAnswerWriter.WriteTerminal(text, ResultText.Of(result), columns: null);
        return string.Join(' ', text.ToString().Split([' ', '\n'], StringSplitOptions.RemoveEmptyEntries));
    }
}
