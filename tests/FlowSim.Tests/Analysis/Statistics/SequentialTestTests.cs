namespace FlowSim.Tests.Analysis;

/// <summary>The t test that may be looked at after every seed.</summary>
public sealed class SequentialTestTests
{
    /// <summary>Two differences: (1 + t²) / (1 + t²/3) / √3. Without any t, 1/√(1 + n); with an infinite one,
    /// (1 + n)^((n − 1)/2).</summary>
    [TestCase(2, 3.0, 1.1547005383792515)]
    [TestCase(3, 0.0, 0.5)]
    [TestCase(24, 0.0, 0.2)]
    [TestCase(5, 1e18, 36.0)]
    [TestCase(7, 1e18, 512.0)]
    public void Evidence_has_closed_forms(int n, double tSquared, double evidence) =>
        Assert.That(SequentialTest.Evidence(n, tSquared), Is.EqualTo(evidence).Within(1e-9));

    /// <summary>The evidence is the ratio of two marginal likelihoods: its mean over normal effects, and the one
    /// without any effect.</summary>
    [TestCase(4, 2.0)]
    [TestCase(10, 3.0)]
    [TestCase(30, 0.5)]
    public void Evidence_is_the_mean_likelihood_over_effects(int n, double t)
    {
        double mean = 0;
        for (double effect = -8; effect <= 8; effect += 0.01)
            mean += 0.01 * Math.Exp(-effect * effect / 2) / Math.Sqrt(2 * Math.PI) * Likelihood(n, t, effect);
        Assert.That(SequentialTest.Evidence(n, t * t), Is.EqualTo(mean / Likelihood(n, t, 0)).Within(0.1).Percent);
    }

    /// <summary>Looking after every seed, up to 300: there is no difference, or one of exactly a margin.</summary>
    [TestCase(0.0)]
    [TestCase(0.5)]
    [TestCase(1.0)]
    [TestCase(3.0)]
    public void It_errs_in_5_percent_of_the_studies_at_most_however_often_one_looks(double truth)
    {
        const int Studies = 2000;
        int wrong = 0;
        for (int study = 0; study < Studies; study++) wrong += Errs((ulong)study, truth) ? 1 : 0;
        // 5 % and two standard errors of the count
        Assert.That(wrong / (double)Studies, Is.LessThan(0.06));
        Assert.That(wrong, Is.Positive, "or it would never decide");
    }

    /// <summary>A difference of one standard deviation, and none within a margin of one.</summary>
    [Test]
    public void It_decides_what_is_clear()
    {
        int better = 0;
        int equivalent = 0;
        for (ulong study = 0; study < 200; study++)
        {
            better += SequentialTest.PValue(Sample(study, 40, 1), 0) <= 0.05 ? 1 : 0;
            equivalent += SequentialTest.IsEquivalent(Sample(study, 40, 0), 1) ? 1 : 0;
        }

        Assert.That(better, Is.GreaterThan(180));
        Assert.That(equivalent, Is.GreaterThan(180));
    }

    [Test]
    public void Few_seeds_show_no_equivalence()
    {
        Assert.That(SequentialTest.IsEquivalent(new PairedSample(39, 0, 0.001), 1), Is.False);
        Assert.That(SequentialTest.IsEquivalent(new PairedSample(40, 0, 0.001), 1), Is.True);
    }

    /// <summary>Student's t would be certain of two differences that are the same; their sides are not.</summary>
    [TestCase(2, 3 / 4.0)]
    [TestCase(8, 9 / 256.0)]
    public void Differences_that_are_all_the_same_count_by_their_side(int n, double p) =>
        Assert.That(1 / SequentialTest.EvidenceAgainstMean(new PairedSample(n, 1, 0), 0), Is.EqualTo(p));

    /// <summary>2ⁿ over n + 1 and over the ways to choose the pairs on the other side.</summary>
    [TestCase(8, 8, 256 / 9.0)]
    [TestCase(12, 11, 4096 / 13.0 / 12)]
    [TestCase(20, 17, 1048576 / 21.0 / 1140)]
    public void Sides_count_whatever_the_differences(int n, int there, double evidence) =>
        Assert.That(SequentialTest.SignEvidence(n, there), Is.EqualTo(evidence).Within(1e-9));

    /// <summary>A difference that a single pair makes is none of most runs, and none if the worst pair came again.
    /// </summary>
    [Test]
    public void One_pair_shows_nothing()
    {
        double[] differences = [.. Enumerable.Repeat(-1.0, 44), 10];
        Assert.That(SequentialTest.PValue(PairedSample.Of(differences)!, 0), Is.GreaterThan(0.05));
        Assert.That(SequentialTest.PValue(PairedSample.Of(differences[..44])!, 0), Is.LessThan(1e-9));
    }

    /// <summary>The rule of three: about 3/n.</summary>
    [TestCase(5, 0.4507, "45%")]
    [TestCase(10, 0.2589, "26%")]
    [TestCase(20, 0.1391, "14%")]
    [TestCase(300, 0.0099, "0.99%")]
    public void What_may_have_been_missed(int runs, double share, string word)
    {
        Assert.That(ZeroEventBound.UpperBound(runs), Is.EqualTo(share).Within(1e-4));
        Assert.That(ZeroEventBound.Text(runs), Does.Contain($"under {word} of the runs"));
    }

    private static bool Errs(ulong study, double truth)
    {
        (double sum, double squares) = (0, 0);
        (int below, double least, double most) = (0, double.MaxValue, double.MinValue);
        for (int n = 1; n <= 300; n++)
        {
            double difference = truth + Normal(study, n);
            sum += difference;
            squares += difference * difference;
            below += difference < 0 ? 1 : 0;
            (least, most) = (Math.Min(least, difference), Math.Max(most, difference));
            if (n == 1) continue;
            double mean = sum / n;
            PairedSample sample = new(n, mean, Math.Sqrt((squares - n * mean * mean) / (n - 1)))
            {
                NegativePairs = below,
                PositivePairs = n - below,
                Min = least,
                Max = most,
            };
            bool isWrong = truth == 0
                ? SequentialTest.PValue(sample, 0) <= 0.05
                : SequentialTest.IsEquivalent(sample, truth);
            if (isWrong) return true;
        }

        return false;
    }

    private static PairedSample Sample(ulong study, int n, double truth) =>
        PairedSample.Of([.. Enumerable.Range(1, n).Select(i => truth + Normal(study, i))])!;

    /// <summary>Box and Muller's normal number.</summary>
    private static double Normal(ulong study, int occasion)
    {
        double u = Unit(Mix64.Then(Mix64.Then(1, study), (ulong)occasion));
        double v = Unit(Mix64.Then(Mix64.Then(2, study), (ulong)occasion));
        return Math.Sqrt(-2 * Math.Log(u)) * Math.Cos(2 * Math.PI * v);

        static double Unit(ulong bits) => ((bits >> 11) + 0.5) / (1ul << 53);
    }

    /// <summary>The density of t with an effect, up to a factor: the integral over the scale of the data.</summary>
    private static double Likelihood(int n, double t, double effect)
    {
        // With ν s² = 1, the scale's reciprocal r weighs r^(n−1) exp(−½ (r² + n (r x̄ − effect)²)).
        double mean = t / Math.Sqrt(n * (n - 1.0));
        double sum = 0;
        for (double r = 0.005; r < 40; r += 0.01)
        {
            double off = r * mean - effect;
            sum += 0.01 * Math.Exp((n - 1) * Math.Log(r) - (r * r + n * off * off) / 2);
        }

        return sum;
    }
}
