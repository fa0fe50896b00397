using MathNet.Numerics.Distributions;

namespace FlowSim.Tests.Analysis;

/// <summary>The interval of a nightly pool, which is read after every night.</summary>
public sealed class AnytimeShareTests
{
    private const int Nights = 90;

    [TestCase(0.05, 1)]
    [TestCase(0.05, 5)]
    [TestCase(0.05, 10)]
    [TestCase(0.005, 5)]
    [TestCase(0.5, 2)]
    public void The_interval_ever_misses_in_at_most_5_percent_of_histories(double rate, int seeds) =>
        Assert.That(EverMissed(rate, seeds, (events, runs) => Proportion.Anytime(events, runs, 0)), Is.AtMost(0.05));

    [Test]
    public void A_fixed_sample_interval_misses_far_more_often() =>
        Assert.That(EverMissed(0.05, 5, Proportion.Exact), Is.GreaterThan(0.15));

    /// <summary>So the coverage holds whichever runs are unfinished, even if they are just those that halt.</summary>
    [Test]
    public void Unknown_runs_give_an_interval_that_contains_that_of_each_possible_outcome([Values(2, 7, 30)] int runs)
    {
        Estimate[] whole = [.. Enumerable.Range(0, runs + 1).Select(events => Proportion.Anytime(events, runs, 0))];
        for (int unknown = 1; unknown < runs; unknown++)
        {
            for (int events = 0; events + unknown <= runs; events++)
            {
                Estimate known = Proportion.Anytime(events, runs - unknown, unknown);
                Estimate[] possible = whole[events..(events + unknown + 1)];
                Assert.That((known.Low, known.High),
                    Is.EqualTo((possible.Min(estimate => estimate.Low), possible.Max(estimate => estimate.High))));
            }
        }
    }

    /// <summary>The exact probability, summed over all histories.</summary>
    private static double EverMissed(double rate, int seeds, Func<int, int, Estimate> interval)
    {
        // By number of events, the histories without a miss. Negligible ones count as missed, which saves time.
        double[] covered = [1];
        for (int night = 1; night <= Nights; night++)
        {
            double[] next = new double[covered.Length + seeds];
            for (int more = 0; more <= seeds; more++)
            {
                double chance = Binomial.PMF(rate, seeds, more);
                for (int events = 0; events < covered.Length; events++) next[events + more] += chance * covered[events];
            }

            covered = [.. next.Select((chance, events) => chance > 1e-10
                && interval(events, night * seeds) is var share && share.Low <= rate && rate <= share.High
                    ? chance
                    : 0)];
        }

        TestContext.Out.WriteLine(FormattableString.Invariant($"ever missed: {1 - covered.Sum():P2}"));
        return 1 - covered.Sum();
    }
}
