namespace FlowSim.Tests.Answers;

/// <summary>Expected downtime over conditions with chances, from made-up runs.</summary>
public sealed class WeightedDowntimeTests
{
    private const string Metric = "expected-downtime";
    private const double Pause = 30;

    [Test]
    public void An_arm_may_be_worse_under_a_rare_condition_and_still_win()
    {
        ScenarioResult result = Study(0.05, ("a", _ => 1_800, _ => 1_800), ("b", _ => 0, _ => 6_000));
        Assert.That(result.Find(Metric, "b")!.Estimate!.Value, Is.EqualTo(Pause + 0.05 * 6_000).Within(1e-9));
        Assert.That(result.Decision!.Winners, Is.EqualTo(["b"]));
    }

    [Test]
    public void The_best_procedure_of_today_is_followed_by_the_best_change_to_flow_go()
    {
        (string Set, double Outage)[] arms = [("slow", 1_800), ("fast", 600), ("changed", 300), ("ideal", 0)];
        StudyComparison comparison =
            Judge([.. arms.SelectMany(arm => Arm(arm.Set, 0.05, _ => arm.Outage, _ => arm.Outage))]);
        DowntimeText text = new(SetEvaluation.WithArms(SetEvaluation.Evaluate(comparison), comparison,
            [.. arms.Select((arm, i) => new StudyArm(arm.Set, arm.Set, "hcu") { IsInFlowGo = i < 2 })]));
        Assert.That(text.BestChange()!.Text, Does.Contain("is ideal, with 0.5 min")
            .And.Contain("significantly less than with fast"));
    }

    /// <summary>The lines 1,800 and 6,000 p cross at 0.3, and c's line 900 + 3,300 p is never the lowest.</summary>
    [TestCase(0.05)]
    [TestCase(0.8)]
    public void The_break_even_is_where_the_lowest_lines_cross(double chance)
    {
        BreakEven found = Study(chance, ("a", _ => 1_800, _ => 1_800), ("b", _ => 0, _ => 6_000),
            ("c", _ => 900, _ => 4_200)).Downtime!.BreakEvens.Single();
        Assert.That(found.Chance, Is.EqualTo(0.3).Within(1e-12));
        Assert.That((found.Below, found.Above, found.IsConfirmed), Is.EqualTo(("b", "a", true)));
    }

    [Test]
    public void A_break_even_that_rests_on_one_run_is_not_confirmed() => Assert.That(
        Study(0.05, ("a", _ => 1_800, _ => 0), ("b", _ => 0, seed => seed == 1 ? 3_000 : 0)).Downtime!.BreakEvens
            .Select(breakEven => breakEven.IsConfirmed), Is.EqualTo([false]));

    [Test]
    public void A_seed_that_lacks_a_condition_has_no_expected_downtime() => Assert.That(
        WeightedDowntime.Sum(new WeightedRun("calm", 0.9, Run("a", 1, 0)), [null])[Metric], Is.Null);

    [TestCase(0.1, CensoringKind.AtLeast)]
    [TestCase(0, CensoringKind.None)]
    public void An_outage_that_never_ended_makes_the_sum_a_lower_bound(double chance, CensoringKind censoring)
    {
        Measurement halted = Run("a", 1, 0) with { Values = [new(Metric, 500, CensoringKind.AtLeast)] };
        Assert.That(WeightedDowntime.Sum(new WeightedRun("calm", 1 - chance, Run("a", 1, 0)),
            [new WeightedRun("bad", chance, halted)]).Find(Metric)!.Value.Censoring, Is.EqualTo(censoring));
    }

    /// <summary>Arm b calls off some of its 40 upgrades, under a condition with a chance of 5%.</summary>
    [TestCase(1, "b")]
    [TestCase(10, "a")]
    public void Failures_are_weighted_too(int calledOff, string first)
    {
        Measurement[] runs =
        [
            .. Arm("a", 0.05, _ => 1_800, _ => 1_800),
            .. Enumerable.Range(1, 40).Select(seed => Sum(0.05, Run("b", seed, 0), Run("b", seed, 0) with
            {
                Values = [new(Metric, Pause), new("called-off", seed <= calledOff ? 1 : 0)],
            })),
        ];
        Assert.That(Decision.Of(Judge(runs)).Ranking[0].Set, Is.EqualTo(first));
    }

    /// <summary>Samples are drawn from one pool of 2,000 seeds, whose mean is the truth. Outages are lognormal.
    /// </summary>
    [Test, Long]
    public void Intervals_cover_the_mean_of_a_pool(
        [Values(10, 20, 40)] int seeds, [Values(0.02, 0.5, 0.9)] double share)
    {
        Random random = new(seeds);
        (double Calm, double Bad)[] pool = [.. Enumerable.Range(0, 2_000)
            .Select(_ => (Outage(random, share), Outage(random, 0.6)))];
        double truth = Pause + pool.Average(entry => 0.95 * entry.Calm + 0.05 * entry.Bad);
        int studies = Sizes.Of(300, full: 1_000);
        int covered = Enumerable.Range(0, studies).Count(_ =>
        {
            (double Calm, double Bad)[] drawn = random.GetItems(pool, seeds);
            Measurement[] runs =
                [.. drawn.Select((entry, i) => Sum(0.05, Run("a", i, entry.Calm), Run("a", i, entry.Bad)))];
            Estimate mean = SetEstimate.Of(SetSample.Group(runs)[0], WindowMetrics.Downtime).Estimate!;
            return mean.Low <= truth && truth <= mean.High;
        });
        Assert.That(covered / (double)studies, Is.GreaterThanOrEqualTo(0.93));
    }

    [Test, Long]
    public void Labels_that_are_swapped_at_random_seldom_give_a_verdict()
    {
        Random random = new(1);
        int verdicts = Enumerable.Range(0, 100).Count(_ =>
        {
            Measurement[][] pairs = [.. Enumerable.Range(1, 24).Select(seed =>
            {
                double[] shares = random.Next(2) == 0 ? [0.5, 0.05] : [0.05, 0.5];
                return shares.Zip(["a", "b"], (share, set) =>
                    Sum(0.05, Run(set, seed, Outage(random, share)), Run(set, seed, Outage(random, 0.6)))).ToArray();
            })];
            return Decision.Of(Judge([.. pairs.SelectMany(pair => pair)])).Winners.Count > 0;
        });
        Assert.That(verdicts, Is.LessThanOrEqualTo(5));
    }

    /// <summary>Five minutes until the alert, and a diagnosis with a median of 30 min and sigma 0.8.</summary>
    private static double Outage(Random random, double share) => random.NextDouble() >= share ? 0
        : 300 + MathNet.Numerics.Distributions.LogNormal.Sample(random, Math.Log(1_800), 0.8);

    private static ScenarioResult Study(
        double chance, params (string Set, Func<int, double> Calm, Func<int, double> Bad)[] arms)
    {
        StudyComparison comparison = Judge([.. arms.SelectMany(arm => Arm(arm.Set, chance, arm.Calm, arm.Bad))]);
        return SetEvaluation.WithArms(
            SetEvaluation.Evaluate(comparison), comparison,
            [.. arms.Select(arm => new StudyArm(arm.Set, arm.Set, "hcu"))]);
    }

    private static StudyComparison Judge(Measurement[] runs) =>
        StudyComparison.Of(runs, Criteria.Default with { Decides = [Metric] });

    private static IEnumerable<Measurement> Arm(
        string set, double chance, Func<int, double> calm, Func<int, double> bad) =>
        Enumerable.Range(1, 40).Select(seed => Sum(chance, Run(set, seed, calm(seed)), Run(set, seed, bad(seed))));

    private static Measurement Sum(double chance, Measurement calm, Measurement bad) =>
        WeightedDowntime.Sum(new WeightedRun("calm", 1 - chance, calm), [new WeightedRun("bad", chance, bad)]);

    private static Measurement Run(string set, int seed, double outage) => new(new RunKey("s", set, (ulong)seed),
        [new(Metric, Pause + outage), new("recovered-outages", Math.Sign(outage)), new("outage-time", outage)],
        new DurationHistogram(), new ViewSeries(1, []))
    { ZeroByConstruction = [], PlannedOutage = 2_800 };
}
