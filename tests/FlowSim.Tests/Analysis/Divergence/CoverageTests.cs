namespace FlowSim.Tests.Divergence;

/// <summary>The 95% interval of a divergence rate covers the rate of a pool of runs, in samples from that pool.
/// </summary>
public sealed class CoverageTests
{
    private const int Samples = 2000;

    /// <summary>Diverged cases and cases of each run.</summary>
    private static readonly Dictionary<string, Func<Random, (int, int)>> Pools = new()
    {
        ["independent"] = random => (Enumerable.Range(0, 7).Count(_ => random.NextDouble() < 0.3), 7),
        ["rarely all together"] = random => (random.NextDouble() < 0.1 ? random.Next(4, 8) : 0, 7),
        ["one always, rarely all"] = random => (random.NextDouble() < 0.08 ? 7 : 1, 7),
        ["nearly always all"] = random => (random.NextDouble() < 0.9 ? 7 : 0, 7),
        ["unequal runs, all or none"] = random => random.Next(5) is var cases && random.NextDouble() < 0.25
            ? (cases, cases)
            : (0, cases),
        ["larger runs fail"] = random => random.NextDouble() < 0.1 ? (6, 6) : (0, random.Next(1, 4)),
        ["slightly larger runs fail"] = random => random.NextDouble() < 0.1 ? (4, 4) : (0, random.Next(1, 4)),
        ["any case can fail its run"] = random => Geometric(random, 0.7) + 1 is var cases
            && random.NextDouble() > Math.Pow(0.97, cases) ? (cases, cases) : (0, cases),
        ["small group, independent"] = random => Geometric(random, 0.35) is var cases
            ? (Enumerable.Range(0, cases).Count(_ => random.NextDouble() < 0.55), cases)
            : default,
        ["small group, all or none"] = random => Geometric(random, 0.35) is var cases && random.NextDouble() < 0.5
            ? (cases, cases)
            : (0, cases),
    };

    private static IEnumerable<string> Names => Pools.Keys.Order(StringComparer.Ordinal);

    [Test]
    public void It_covers_at_least_93_percent(
        [ValueSource(nameof(Names))] string name, [Values(5, 10, 20, 40)] int seeds)
    {
        Random random = new(seeds);
        Assert.That(Coverage([.. Enumerable.Range(0, 200).Select(_ => Pools[name](random))], seeds), Is.AtLeast(0.93));
    }

    private static int Geometric(Random random, double more) => (int)Math.Log(1 - random.NextDouble(), more);

    /// <summary>The share of samples from a pool whose interval contains the pool's rate.</summary>
    internal static double Coverage((int Diverged, int Cases)[] pool, int seeds)
    {
        Random random = new(1);
        double truth = pool.Sum(run => run.Diverged) / (double)pool.Sum(run => run.Cases);
        Estimate[] intervals = [.. Enumerable.Range(0, Samples)
            .Select(_ => ClusteredRate.Compute(random.GetItems(pool, seeds))).OfType<Estimate>()];
        double coverage =
            intervals.Count(estimate => estimate.Low <= truth && truth <= estimate.High) / (double)intervals.Length;
        TestContext.Out.WriteLine(FormattableString.Invariant($"coverage at {seeds} seeds: {coverage:F3}"));
        return coverage;
    }

    [TestCase(0, 1)]
    [TestCase(17, 1)]
    [TestCase(0, 7)]
    [TestCase(3, 7)]
    [TestCase(20, 7)]
    public void Runs_whose_cases_all_go_one_way_give_the_Clopper_Pearson_interval(int failed, int cases)
    {
        Estimate rate =
            ClusteredRate.Compute(Enumerable.Range(0, 20).Select(run => (run < failed ? cases : 0, cases)))!;
        Estimate exact = Proportion.Exact(failed, 20);
        Assert.That((double[])[rate.Low, rate.High], Is.EqualTo((double[])[exact.Low, exact.High]).Within(1e-9));
    }

    [Test]
    public void One_large_run_widens_a_zero_but_hardly_a_common_rate()
    {
        Assert.That(Widening(events: 0), Is.GreaterThan(1.5));
        Assert.That(Widening(events: 1), Is.LessThan(1.2));

        static double Widening(int events) => Width([.. Enumerable.Repeat((events, 2), 19), (4 * events, 8)])
            / Width(Enumerable.Repeat((events, 2), 20));

        static double Width(IEnumerable<(int, int)> runs) =>
            ClusteredRate.Compute(runs)!.High - ClusteredRate.Compute(runs)!.Low;
    }

    [Test]
    public void Runs_that_agree_give_a_narrower_interval_than_runs_that_do_not()
    {
        Estimate alike = ClusteredRate.Compute(Enumerable.Repeat((4, 8), 20))!;
        Estimate apart = ClusteredRate.Compute(Enumerable.Range(0, 20).Select(run => (run % 2 * 8, 8)))!;
        Assert.That(alike.High - alike.Low, Is.LessThan((apart.High - apart.Low) / 2));
    }
}
