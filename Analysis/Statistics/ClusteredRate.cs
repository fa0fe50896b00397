using MathNet.Numerics.Distributions;

namespace FlowSim.Analysis.Statistics;

/// <summary>A rate of events per case (trial), with a 95% confidence interval whose sampling unit is the run.</summary>
/// <remarks>
/// Each end of the interval adds one worst-case run to the sample: for the upper end all of its cases are events, and
/// for the lower end none. The end is then a quantile of the beta distribution that matches the rate's mean and
/// variance under Dirichlet weights on the runs. This equals the Clopper-Pearson interval over runs if each run has one
/// case, or if runs are equally large and all-or-nothing. The added run keeps the coverage when nodes fail together in
/// rare runs that a small sample misses; an interval from the sample variance alone does not.
/// </remarks>
internal static class ClusteredRate
{
    private const double TailProbability = (1 - Estimate.Confidence) / 2;

    /// <summary>The event rate with its interval; null without cases. Its n is the number of runs with cases.</summary>
    /// <param name="runs">Events and cases of each run.</param>
    public static Estimate? Compute(IEnumerable<(int Events, int Cases)> runs) =>
        OfSample([.. runs.Where(run => run.Cases > 0).Select(run => ((double)run.Events, (double)run.Cases))]);

    /// <summary>The rate and its interval from per-run shares, for runs with equally many cases.</summary>
    public static Estimate? OfShares(IEnumerable<double> shares) => OfSample([.. shares.Select(share => (share, 1.0))]);

    /// <summary>The rate and its interval from per-run shares that cannot exceed <paramref name="max"/>, which then is
    /// the worst case.</summary>
    public static Estimate? OfShares(IReadOnlyList<double> shares, double max)
    {
        if (max == 1) return OfShares(shares);
        if (OfShares(shares.Select(share => Math.Min(1, share / max))) is not { } scaled) return null;
        return scaled with { Value = shares.Average(), Low = max * scaled.Low, High = max * scaled.High };
    }

    private static Estimate? OfSample((double Events, double Cases)[] sample)
    {
        if (sample.Length == 0) return null;
        double rate = sample.Sum(run => run.Events) / sample.Sum(run => run.Cases);
        (double meanCases, double maxCases) = (sample.Average(run => run.Cases), sample.Max(run => run.Cases));
        // A sample can miss rare failing runs that are also larger than others. So also compute the upper bound as if
        // only one added run of the largest size had events, and the lower bound as if only that run had none. Keep the
        // wider bounds; without that, coverage falls to 77%.
        double low = 0, high = 1;
        if (rate != 0)
        {
            (double, double)[] allEvents = [.. sample.Select(run => (run.Cases, run.Cases)), (0, maxCases)];
            low = Math.Min(BetaQuantile([.. sample, (0, meanCases)], TailProbability),
                BetaQuantile(allEvents, TailProbability));
        }

        if (rate != 1)
        {
            (double, double)[] noEvents = [.. sample.Select(run => (0.0, run.Cases)), (maxCases, maxCases)];
            high = Math.Max(BetaQuantile([.. sample, (meanCases, meanCases)], 1 - TailProbability),
                BetaQuantile(noEvents, 1 - TailProbability));
        }

        return new Estimate(rate, low, high, "share", sample.Length);
    }

    private static double BetaQuantile((double Events, double Cases)[] runs, double probability)
    {
        double cases = runs.Sum(run => run.Cases);
        double mean = runs.Sum(run => run.Events) / cases;
        double effectiveRuns = cases * cases / runs.Sum(run => run.Cases * run.Cases);
        double squaredResiduals = runs.Sum(run => (run.Events - mean * run.Cases) * (run.Events - mean * run.Cases));
        double variance = squaredResiduals / (cases * cases) * effectiveRuns / (effectiveRuns + 1);
        double concentration = mean * (1 - mean) / variance - 1;
        return Beta.InvCDF(mean * concentration, (1 - mean) * concentration, probability);
    }
}

/// <summary>The median of times of which some are right-censored.</summary>
internal static class KaplanMeier
{
    /// <summary>The median; if the survival curve stays above one half, the longest time as a lower bound.</summary>
    /// <param name="times">At least one; censored ones are lower bounds.</param>
    public static CensoredValue Median(IReadOnlyList<CensoredValue> times)
    {
        CensoredValue[] ordered =
            [.. times.OrderBy(time => time.Value).ThenBy(time => time.Censoring != CensoringKind.None)];
        double survival = 1;
        for (int i = 0; i < ordered.Length; i++)
        {
            if (ordered[i].Censoring != CensoringKind.None) continue;
            survival *= 1 - 1.0 / (ordered.Length - i);
            if (survival <= 0.5 + Estimate.RoundingTolerance) return ordered[i];
        }

        return new CensoredValue(ordered[^1].Value, CensoringKind.AtLeast);
    }
}
