using MathNet.Numerics.Distributions;

namespace FlowSim.Tests.Divergence;

/// <summary>The paired difference of two rates that are ratios of sums.</summary>
public sealed class PairedRatesTests
{
    private const int Samples = 300;

    private static readonly MetricDefinition Rejoin = RateMetrics.Rejoin.Metric;

    private static readonly RateCount None = default;

    [Test]
    public void A_rate_is_a_ratio_of_sums_and_so_is_its_difference()
    {
        RateCount[] set = [new(1, 1, 0), new(0, 9, 0), None], other = [new(0, 2, 0), None, new(1, 2, 1)];
        Assert.That(SetEstimate.Of(Set("a", set), Rejoin).Estimate!.Value, Is.EqualTo(0.1));
        Assert.That(SetEstimate.Of(Set("b", other), Rejoin).Estimate!.PossibleMeans, Is.EqualTo((0.25, 0.5)));
        Differences gap = Gap([.. set.Zip(other)]);
        Assert.That((gap.Unpaired, gap.TypicalDifference!.Censoring), Is.EqualTo((0, CensoringKind.AtMost)));
        Assert.That(gap.TypicalDifference.Value, Is.EqualTo(0.1 - 0.25).Within(1e-12));
    }

    /// <summary>No event in two cases allows a rate of 1 - 0.025^(1/2) (Clopper-Pearson).</summary>
    [TestCase(0), TestCase(18), TestCase(200)]
    public void Seeds_without_a_case_are_no_evidence(int empty)
    {
        RateCount harmless = new(0, 1, 0);
        Differences gap = Gap([(harmless, harmless), (harmless, harmless), .. Enumerable.Repeat((None, None), empty)]);
        double limit = 1 - Math.Sqrt(0.025);
        Assert.That((gap.TypicalDifference!.Low, gap.TypicalDifference.High), Is.EqualTo((-limit, limit)).Within(1e-6));
        Assert.That((gap.TypicalDifference.N, gap.Unpaired, gap.SeedsFor(4)), Is.EqualTo((2, 0, 2 * (2 + empty))));
    }

    /// <summary>Both sets meet the same rejoins, as in a sweep of the backup age.</summary>
    [TestCase(30, 0.05, 0.5, 0.5), TestCase(30, 0.1, 0.3, 0.3), TestCase(30, 0.3, 0.2, 0), TestCase(100, 0.1, 0.1, 0)]
    [TestCase(30, 3, 0.4, 0.1)]
    public void The_interval_covers_with_shared_cases(int seeds, double cases, double rate, double otherRate) =>
        AssertCovers(seeds, rate - otherRate, random =>
        {
            int total = Poisson.Sample(random, cases);
            return (Drawn(random, total, rate), Drawn(random, total, otherRate));
        });

    /// <summary>The sets differ in how often nodes rejoin.</summary>
    [TestCase(0.1, 5, 0.3, 0.3), TestCase(0.3, 5, 0.2, 0), TestCase(0.2, 0.2, 0.5, 0.5)]
    public void The_interval_covers_with_separate_cases(double cases, double others, double rate, double otherRate) =>
        AssertCovers(30, rate - otherRate, random => (Drawn(random, Poisson.Sample(random, cases), rate),
            Drawn(random, Poisson.Sample(random, others), otherRate)));

    /// <summary>Failing runs are rare, and have more cases than the others.</summary>
    [TestCase(0.1, 0.1, 10), TestCase(0.3, 0.0, 10), TestCase(0.4, 0.1, 30), TestCase(0.07, 0.0, 30)]
    public void The_interval_covers_with_large_failing_runs(double failing, double otherFailing, int seeds)
    {
        AssertCovers(seeds, Rate(failing) - Rate(otherFailing),
            random => (Run(random, failing), Run(random, otherFailing)));

        static double Rate(double share) => 8 * share / (8 * share + 4 * (1 - share));

        static RateCount Run(Random random, double share) =>
            random.NextDouble() < share ? new RateCount(8, 8, 0) : new RateCount(0, random.Next(1, 8), 0);
    }

    [Test]
    public void A_large_difference_in_many_cases_is_found()
    {
        Differences[] gaps = Sampled(30, random => Poisson.Sample(random, 3) is var total
            ? (Drawn(random, total, 0.5), Drawn(random, total, 0))
            : default);
        Assert.That(gaps.Count(gap => gap.PValue <= EquivalenceTest.Alpha), Is.AtLeast(0.9 * Samples));
    }

    private static void AssertCovers(int seeds, double truth, Func<Random, (RateCount, RateCount)> pair)
    {
        Differences[] gaps = Sampled(seeds, pair);
        Assert.That(gaps.Count(gap => gap.TypicalDifference!.Low <= truth && truth <= gap.TypicalDifference.High),
            Is.AtLeast(0.95 * Samples));
        if (truth == 0)
            Assert.That(gaps.Count(gap => gap.PValue <= EquivalenceTest.Alpha),
                Is.AtMost(EquivalenceTest.Alpha * Samples));
    }

    /// <summary>The differences of samples in which both sets have a case.</summary>
    private static Differences[] Sampled(int seeds, Func<Random, (RateCount, RateCount)> pair)
    {
        Random random = new(1);
        return [.. Enumerable.Range(0, int.MaxValue)
            .Select(_ => Gap([.. Enumerable.Range(0, seeds).Select(_ => pair(random))]))
            .Where(gap => gap.TypicalDifference is not null).Take(Samples)];
    }

    private static RateCount Drawn(Random random, int total, double rate) =>
        new(Enumerable.Range(0, total).Count(_ => random.NextDouble() < rate), total, 0);

    private static Differences Gap((RateCount Set, RateCount Other)[] pairs) => Differences.Of(
        Set("a", pairs.Select(pair => pair.Set)), Set("b", pairs.Select(pair => pair.Other)), pairs.Length, Rejoin,
        0.01);

    private static SetSample Set(string name, IEnumerable<RateCount> counts)
    {
        (DurationHistogram times, ViewSeries views) = (new(), new(1, []));
        return new(name,
        [
            .. counts.Select((count, seed) => new Measurement(new RunKey("s", name, (ulong)seed),
                [new MetricValue(Rejoin.Name, (double)count.Events / Math.Max(1, count.Total))], times, views)
            { Counts = new Dictionary<string, RateCount>() { [Rejoin.Name] = count } }),
        ]);
    }
}
