using MathNet.Numerics.RootFinding;

namespace FlowSim.Analysis.Statistics;

/// <summary>The mean of bounded values, with a 95% confidence interval that also holds if most of them are 0.</summary>
/// <remarks>Gaffke's bound (2005): each end adds the most extreme possible value to the sample, and is a quantile of
/// the mean under uniform Dirichlet weights. For values of 0 and 1 it is the Clopper-Pearson interval. The added value
/// stands for rare runs that the sample has missed, which a t or bootstrap interval ignores.</remarks>
internal static class CensoredMean
{
    private const double TailProbability = (1 - Estimate.Confidence) / 2;

    /// <summary>The normal quantiles for 95% confidence and for 80% power, and their sum.</summary>
    private const double ZConfidence = 1.96, ZPower = 0.84, ZSum = 2.8;

    /// <summary>The mean with its confidence interval; null without values.</summary>
    /// <param name="values">One value for each independent run, or pair of runs.</param>
    /// <param name="min">The smallest possible value.</param>
    /// <param name="max">The largest possible value.</param>
    public static Estimate? Compute(IReadOnlyList<double> values, double min, double max, string unit) =>
        values.Count == 0 ? null
            : new Estimate(values.Average(), LowerEnd(values, min), UpperEnd(values, max), unit, values.Count)
            { IsAsymmetric = true };

    /// <summary>The lower end of the mean's confidence interval.</summary>
    public static double LowerEnd(IEnumerable<double> values, double min) =>
        0 - UpperQuantile([.. values.Select(value => -value), -min]);

    /// <summary>The upper end of the mean's confidence interval.</summary>
    public static double UpperEnd(IEnumerable<double> values, double max) => UpperQuantile([.. values, max]);

    /// <summary>
    /// An e-value for the mean lying beyond <c>limit</c>, on the side away from <c>worst</c>. Under the null
    /// hypothesis, it ever reaches K with probability at most 1/K, whatever the distribution.
    /// </summary>
    /// <remarks>
    /// It is a betting e-value: the mean final capital of three bets with constant stakes (Waudby-Smith and Ramdas
    /// 2024).
    /// </remarks>
    public static double Evidence(IReadOnlyList<double> values, double worst, double limit)
    {
        double fairDistance = Math.Max(Math.Abs(worst - limit), 1e-9);
        double[] stakes = [0.2, 0.5, 0.999];
        return stakes.Average(FinalCapital);

        // A bet wins whenever a value is further from the worst one than the limit is.
        double FinalCapital(double stake)
        {
            double capital = 1;
            foreach (double value in values) capital *= 1 - stake + stake * Math.Abs(worst - value) / fairDistance;
            return capital;
        }
    }

    /// <summary>
    /// The total seeds needed for 80% power, if the estimates hold. Null if the difference is within the margin, or
    /// needs more than <see cref="SeedsNeeded.Max"/>.
    /// </summary>
    /// <param name="sample">The differences so far.</param>
    /// <param name="interval">Their confidence interval.</param>
    /// <param name="margin">The equivalence margin.</param>
    /// <param name="requiredEvidence">The sequential test's e-value threshold.</param>
    public static int? SeedsFor(PairedSample sample, Estimate interval, double margin, double requiredEvidence)
    {
        double effect = Math.Abs(sample.Mean) - margin;
        double observedHalfWidth = sample.Mean < 0 ? interval.High - sample.Mean : sample.Mean - interval.Low;
        double standardError = sample.Deviation / Math.Sqrt(sample.N);
        if (!(effect > 0 && sample.HasStandardError)) return null;
        for (int n = sample.N + 1; n <= SeedsNeeded.Max; n = SeedsNeeded.NextSize(n))
        {
            // The sampling error shrinks as 1/√n, and the allowance for a missed extreme value as 1/n.
            double sizeRatio = (double)sample.N / n, errorAtN = standardError * Math.Sqrt(sizeRatio);
            double allowance = Math.Max(0, observedHalfWidth - ZConfidence * standardError) * sizeRatio;
            bool clearsMargin = ZSum * errorAtN + allowance < effect;
            if (!clearsMargin) continue;
            double t = Math.Max(0, effect / errorAtN - ZPower);
            double expectedEvidence =
                sample.HasSpread ? SequentialTest.Evidence(n, t * t) : SequentialTest.SignEvidence(n);
            if (expectedEvidence >= requiredEvidence) return n;
        }

        return null;
    }

    /// <summary>The 97.5% quantile of the values' mean under uniform Dirichlet weights.</summary>
    private static double UpperQuantile(double[] values)
    {
        (double min, double max) = (values.Min(), values.Max());
        if (min == max || double.IsPositiveInfinity(max)) return max;
        return Brent.FindRoot(threshold => ProbabilityBelow(values, threshold) - (1 - TailProbability), min, max,
            accuracy: 1e-12 * (max - min), maxIterations: 200);
    }

    /// <summary>The probability that the weighted mean is below a value, by Varsi's recursion (1973).</summary>
    private static double ProbabilityBelow(double[] values, double threshold)
    {
        double[] above = [.. values.Where(value => value >= threshold).Select(value => value - threshold)];
        double[] volumes = new double[above.Length + 1];
        volumes[0] = 1;
        foreach (double below in values.Where(value => value < threshold).Select(value => threshold - value))
        {
            for (int k = 1; k < volumes.Length; k++)
                volumes[k] = (above[k - 1] * volumes[k] + below * volumes[k - 1]) / (above[k - 1] + below);
        }

        return volumes[^1];
    }
}
