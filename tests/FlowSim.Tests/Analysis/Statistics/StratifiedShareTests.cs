using MathNet.Numerics.Distributions;

namespace FlowSim.Tests.Analysis;

/// <summary>Risks from strata whose weights are estimated.</summary>
public sealed class StratifiedShareTests
{
    private const int Schedules = 2_000, Runs = 30, Repetitions = 300;

    private static readonly double[] Weights = [0.01, 0.09, 0.3, 0.6];

    /// <summary>The risk in each stratum, the rarest first. Few schedules make the weights' error matter.</summary>
    [TestCase(1.0, 0.0, 0.0, 0.0, TestName = "A right stratification covers")]
    [TestCase(0.0, 0.0, 0.0, 0.04, TestName = "A reversed stratification covers")]
    [TestCase(0.3, 0.3, 0.3, 0.3, TestName = "An unrelated stratification covers")]
    [TestCase(0.0, 0.05, 0.9, 0.02, TestName = "A shuffled stratification covers")]
    public void Intervals_cover(double top, double high, double low, double bottom)
    {
        double[] risks = [top, high, low, bottom];
        Random random = new(1);
        (int total, int part, int rest) = (0, 0, 0);
        for (int i = 0; i < Repetitions; i++)
        {
            int[] schedules = Multinomial.Sample(random, Weights, Schedules);
            StratumCount[] strata = [.. risks.Select((risk, h) =>
                new StratumCount(schedules[h], Binomial.Sample(random, risk, Runs), Runs))];
            total += Covers(StratifiedShare.EstimateStrata(strata, _ => true), Enumerable.Range(0, 4));
            part += Covers(StratifiedShare.EstimateStratum(strata[0], Schedules, strata.Length), [0]);
            rest += Covers(StratifiedShare.EstimateStrata(strata, count => count.Events == 0),
                Enumerable.Range(0, 4).Where(h => strata[h].Events == 0));
        }

        TestContext.Out.WriteLine(FormattableString.Invariant($"covered: {total}, {part}, {rest} of {Repetitions}"));
        Assert.That((int[])[total, part, rest], Has.All.AtLeast(0.93 * Repetitions));

        int Covers(Estimate estimate, IEnumerable<int> parts) =>
            parts.Sum(h => Weights[h] * risks[h]) is var truth && estimate.Low <= truth && truth <= estimate.High
                ? 1
                : 0;
    }

    /// <summary>The total is near the limit of 100 runs without an event in some cases, where coverage is lowest.
    /// </summary>
    [TestCase(1.0, 0.0, 0.0, 0.0)]
    [TestCase(0.0, 0.41, 0.0, 0.0)]
    [TestCase(0.0, 0.0, 0.0, 0.062)]
    [TestCase(0.3, 0.3, 0.3, 0.3)]
    [TestCase(0.0, 0.05, 0.9, 0.02)]
    [Long]
    public void Intervals_of_runs_allocated_by_weight_cover(double top, double high, double low, double bottom)
    {
        const int Ordinary = 100, Least = 5, Studies = 1_000;
        double[] risks = [top, high, low, bottom];
        Random random = new(1);
        (int total, int rest) = (0, 0);
        for (int i = 0; i < Studies; i++)
        {
            int[] schedules = Multinomial.Sample(random, Weights, Schedules);
            int[] runs = Multinomial.Sample(random, Weights, Ordinary);
            int[] events = [.. risks.Select((risk, h) => Binomial.Sample(random, risk, runs[h]))];
            StratumCount[] strata = [.. risks.Select((risk, h) => new StratumCount(schedules[h],
                events[h] + Binomial.Sample(random, risk, Math.Max(0, Least - runs[h])), Math.Max(Least, runs[h])))];
            StratumCount ordinary = new(Schedules, events.Sum(), Ordinary);
            total += Covers(StratifiedShare.EstimateTotal(strata, ordinary), _ => true);
            rest += Covers(StratifiedShare.EstimateStrataWithoutEvent(strata, ordinary), h => strata[h].Events == 0);
        }

        TestContext.Out.WriteLine(FormattableString.Invariant($"covered: {total}, {rest} of {Studies}"));
        Assert.That((int[])[total, rest], Has.All.AtLeast(0.95 * Studies));

        int Covers(Estimate estimate, Func<int, bool> isPart) =>
            Enumerable.Range(0, 4).Where(isPart).Sum(h => Weights[h] * risks[h]) is var truth
            && estimate.Low <= truth && truth <= estimate.High ? 1 : 0;
    }

    [Test]
    public void By_weight_the_total_is_bounded_nearly_as_by_plain_sampling_and_a_rare_outcome_still_shows()
    {
        StratumCount[] strata = [new(790, 3, 13), new(10_000, 0, 13), new(59_210, 0, 15), new(930_000, 0, 232)];
        StratumCount ordinary = new(1_000_000, 0, 250);
        Estimate total = StratifiedShare.EstimateTotal(strata, ordinary);
        Assert.That(total.High, Is.LessThan(1.1 * Proportion.Exact(0, total.N).High));
        Assert.That(total.Low, Is.Positive);
        Assert.That(StratifiedShare.EstimateStrataWithoutEvent(strata, ordinary).High, Is.AtMost(total.High));
        Assert.That(StratifiedShare.EstimateTotal(strata, ordinary with { Unknown = 2 }).High,
            Is.EqualTo(Proportion.Exact(2, 250).High));
    }

    [Test]
    public void Without_an_event_the_total_is_bounded_about_as_by_the_heaviest_stratum_alone()
    {
        Estimate total =
            StratifiedShare.EstimateStrata([new(800, 0, 75), new(9_200, 0, 75), new(990_000, 0, 75)], _ => true);
        double plain = Proportion.Exact(0, 75).High;
        Assert.That(total.High, Is.InRange(plain, 1.05 * plain));
        Assert.That(StratifiedShare.EstimateStrata([new(1, 0, 75)], _ => true).High, Is.EqualTo(plain).Within(1e-12));
    }

    [Test]
    public void An_uncertain_weight_widens_the_interval()
    {
        Estimate few = StratifiedShare.EstimateStratum(new(100, 500, 500), 1_000_000, 2);
        Assert.That(few.Low, Is.LessThan(0.8e-4));
        Assert.That(few.High, Is.GreaterThan(1.2e-4));
    }

    [Test]
    public void A_stratum_without_runs_and_forked_runs_count_in_full_for_the_upper_end()
    {
        Assert.That(StratifiedShare.EstimateStrata([new(100, 5, 10), new(900, 0, 0)], _ => true).High,
            Is.GreaterThan(0.9));
        Assert.That(StratifiedShare.EstimateStrata([new(1, 0, 10) { Unknown = 10 }], _ => true),
            Has.Property("Low").Zero.And.Property("High").EqualTo(1));
    }

    [TestCase(new[] { 400_000, 350_000, 180_000, 59_180, 10_000, 790, 30 }, "5 or 6 of 6|4 of 6|3 of 6|0 to 2 of 6")]
    [TestCase(new[] { 999_800, 200, 0, 0 }, "1 to 3 of 3|0 of 3")]
    [TestCase(new[] { 999_950, 50, 0, 0 }, "0 to 3 of 3")]
    [TestCase(new[] { 0, 20, 5_000, 5_000 }, "3 of 3|0 to 2 of 3")]
    public void Strata_that_are_too_rare_or_too_many_are_merged(int[] schedules, string expected)
    {
        IReadOnlyList<ScreenedStratum> strata = OrderingScreening.MergeIntoStrata(schedules);
        Assert.That(string.Join('|', strata.Select(stratum => stratum.LostNodes)), Is.EqualTo(expected));
        Assert.That(strata.Sum(stratum => stratum.Weight), Is.EqualTo(1).Within(1e-12));
    }
}
