using FlowSim.Tests.Divergence;

namespace FlowSim.Tests.Answers;

/// <summary>A halt never helps an arm.</summary>
public sealed class HaltedArmTests
{
    private const int Nodes = 5;
    private const double WindowSeconds = 600;
    private static readonly string Diverged = WindowMetrics.DivergedExecutionShare.Name, Halted =
        WindowMetrics.Halted.Name,
        Paused = WindowMetrics.ExecutionPause.Name;

    private static readonly string[][] Aims = [[Diverged, Halted], [Diverged], [Paused], [Diverged, Paused]];

    private static IEnumerable<TestCaseData> Batches =>
        from aims in Enumerable.Range(0, Aims.Length)
        from batch in Sizes.Of([aims], full: Enumerable.Range(0, 5))
        select new TestCaseData(aims, batch);

    [TestCaseSource(nameof(Batches)), Long]
    public void Halting_earlier_never_improves_rank_or_limits(int aims, int batch)
    {
        int worsened = 0;
        for (int seed = 40 * batch; seed < 40 * batch + Sizes.Of(20, full: 40); seed++)
        {
            Random random = new(seed);
            int seeds = random.GetItems([3, 12, 40], 1)[0], arm = random.Next(3);
            Course[][] before = [.. Enumerable.Range(0, 3).Select(_ => Courses(random, seeds))];
            double share = random.GetItems([0.1, 0.5, 1], 1)[0];
            Course[][] after = [.. before];
            after[arm] = [.. before[arm].Select(run =>
                random.NextDouble() < share ? run with { HaltsAt = run.HaltsAt * random.NextDouble() } : run)];
            Limit? limit = random.Next(3) switch
            {
                0 => new Limit(WindowMetrics.DivergedExecutionShare, null, 0.2 + 0.7 * random.NextDouble()),
                1 => new Limit(WindowMetrics.ExecutionPause, null, 15 + 40 * random.NextDouble()),
                _ => null,
            };
            (int Rank, bool IsBest, bool IsMet) was = Standing(Judged(Aims[aims], limit, before), Name(arm)),
                now = Standing(Judged(Aims[aims], limit, after), Name(arm));
            Assert.That((now.Rank < was.Rank, now.IsBest && !was.IsBest, now.IsMet && !was.IsMet),
                Is.EqualTo((false, false, false)), $"seed {seed}: {was} became {now}");
            worsened += now.Rank > was.Rank ? 1 : 0;
        }

        Assert.That(worsened, Is.Positive, "the property must see ranks change");
    }

    [Test]
    public void An_arm_with_a_few_halts_and_a_large_lead_wins()
    {
        Course[] bad = [.. Enumerable.Repeat(new Course(4, 0, 1), 40)];
        Course[] good = [.. Enumerable.Range(0, 40).Select(run => new Course(0, 0, run < 2 ? 0.5 : 1))];
        Decision decision = Decision.Of(Judged([Diverged], null, bad, good));
        Assert.That(decision.Best, Is.EqualTo([Name(1)]));
        // In the two halted runs, every node may have diverged.
        Assert.That(decision.Gains.Single().Difference!.High, Is.InRange(2.0 / 40 - 0.8, 0));
    }

    [Test]
    public void An_arm_that_always_halts_beats_none_and_meets_no_limit()
    {
        Course[] live = [.. Enumerable.Repeat(new Course(3, 20, 1), 40)];
        Course[] dead = [.. Enumerable.Repeat(new Course(3, 20, 0.01), 40)];
        foreach (string[] aims in Aims)
        {
            Assert.That(Decision.Of(Judged(aims, null, dead, live)).Ranking.Select(set => set.Set),
                Is.EqualTo([Name(1), Name(0)]));
        }

        StudyComparison limited = Judged([Paused], new Limit(WindowMetrics.ExecutionPause, null, 25), dead, live);
        Assert.That(limited.Shortlist!.Sets.Select(set => set.MeetsAllLimits), Is.EqualTo([false, true]));
    }

    [Test]
    public void A_zero_holds_by_construction_only_if_the_upgrade_took_effect([Values] bool tookEffect)
    {
        RunSpec plan = Scenarios.Studies.SomeStudy.Runs("strategies: [protocol-version], change: { chunks-affected: "
            + "100% }, rollout: { waves: 1, over: 1m }")[0].Spec;
        Measurement run = MadeUpRuns.Run([], haltedAt: 200);
        RuleChange change = new("new", 9, null, null, tookEffect ? MadeUpRuns.At(150) : null);
        ArmRuns arm = new("a", [run with { Upgrade = run.Upgrade! with { Changes = [change] } }], 1) { Plans = [plan] };
        RoleDivergence role =
            DivergenceResult.Of("s", MadeUpRuns.Window, plan.Nodes, [arm]).Arms[0].Find(Role.Execution)!;
        Assert.That((role.ByConstruction is not null, role.Nodes.Censored == 0), Is.EqualTo((tookEffect, tookEffect)));
    }

    [Test]
    public void Runs_without_a_pause_do_not_rule_one_out()
    {
        StudyComparison comparison = Judged([Paused], null, [.. Enumerable.Repeat(new Course(0, 0, 1), 5)]);
        // A pause lasts over 10 s, and five runs leave a chance of 1 - 0.025^(1/5) for one.
        Assert.That(SetEvaluation.Evaluate(comparison).Find(Paused, Name(0))!.Estimate!.High,
            Is.GreaterThan(10 * (1 - Math.Pow(0.025, 0.2))));
    }

    [Test]
    public void A_short_pause_does_not_rule_out_the_planned_one()
    {
        Assert.That(High(10.2), Is.GreaterThanOrEqualTo(High(0)).And.GreaterThan(180 * (1 - Math.Sqrt(0.025))));

        static double High(double pause) => SetEvaluation.Evaluate(StudyComparison.Of(
            [.. ((double[])[0, pause]).Select((value, seed) => new Course(0, value, 1).Measured("a", seed) with
            {
                PlannedPause = 180,
            })], Criteria.Default with { Decides = [Paused] })).Find(Paused, "a")!.Estimate!.High!.Value;
    }

    [Test]
    public void A_map_marks_a_cell_in_which_sealing_halted()
    {
        Measurement run = new Course(0, 0, 1).Measured("a", 1) with { UnsealedSince = SimTime.Zero };
        Assert.That(MapCell.Of("x", "y", new Limit(WindowMetrics.ExecutionPause, null, 5), [run]).HaltedRuns,
            Is.EqualTo(1));
    }

    private static Course[] Courses(Random random, int seeds)
    {
        double diverges = random.NextDouble(), pauses = random.NextDouble();
        double halts = random.GetItems([0, 0, 0.1, 0.6], 1)[0];
        return [.. Enumerable.Range(0, seeds).Select(_ => new Course(
            Enumerable.Range(0, Nodes).Count(_ => random.NextDouble() < diverges),
            random.NextDouble() < pauses ? 10 + 40 * random.NextDouble() : 0,
            random.NextDouble() < halts ? random.NextDouble() : 1))];
    }

    private static string Name(int arm) => $"arm-{(char)('a' + arm)}";

    private static StudyComparison Judged(string[] aims, Limit? limit, params Course[][] arms)
    {
        Measurement[] runs = [.. arms.SelectMany((arm, i) => arm.Select((run, seed) => run.Measured(Name(i), seed)))];
        Criteria criteria = Criteria.Default with { Decides = aims };
        return StudyComparison.Of(runs, criteria) with
        {
            Shortlist = limit is null ? null
                : Shortlist.Of([new Bound(limit, null, [])], [new VariantRuns("calm", runs)]),
        };
    }

    private static (int, bool, bool) Standing(StudyComparison comparison, string set)
    {
        var decision = Decision.Of(comparison);
        return (decision.Ranking.Select(placedSet => placedSet.Set).ToList().IndexOf(set),
            decision.Best.Contains(set),
            comparison.Shortlist?.Sets.Single(standing => standing.Set == set).MeetsAllLimits ?? true);
    }

    /// <summary>A run's nodes diverge one by one, and its pause comes halfway. A halt hides all that follows.</summary>
    /// <param name="Diverging">Nodes that diverge without a halt.</param>
    /// <param name="Pause">Its pause in seconds.</param>
    /// <param name="HaltsAt">The share of the window before its halt; 1 for none.</param>
    private sealed record Course(int Diverging, double Pause, double HaltsAt)
    {
        public Measurement Measured(string set, int seed)
        {
            Measurement run = MadeUpArms.Arm(set, [(Math.Floor(Diverging * HaltsAt) / Nodes, HaltsAt < 1 ? 1 : 0)])[0];
            return run with
            {
                Key = run.Key with { Seed = (ulong)seed },
                Values = [.. run.Values, new(Paused, HaltsAt > 0.5 ? Pause : 0)],
                WindowExtent = (WindowSeconds, Nodes, Nodes),
            };
        }
    }
}
