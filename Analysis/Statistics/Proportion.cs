using MathNet.Numerics.Distributions;

namespace FlowSim.Analysis.Statistics;

/// <summary>A share k of n independent trials with its 95 % interval.</summary>
/// <remarks>
/// Wilson's score interval (Wilson 1927) in between, which stays within 0 … 1 and covers 95 % on average over shares.
/// Where every trial or none succeeded it covers too little, so that Clopper and Pearson's exact interval (1934) stands
/// there.
/// </remarks>
public static class Proportion
{
    /// <summary>Wilson's interval, at k = 0 and k = n that of Clopper and Pearson.</summary>
    public static Estimate Of(int successes, int trials)
    {
        ArgumentOutOfRangeException.ThrowIfNegativeOrZero(trials);
        ArgumentOutOfRangeException.ThrowIfNegative(successes);
        ArgumentOutOfRangeException.ThrowIfGreaterThan(successes, trials);
        return successes == 0 || successes == trials ? Exact(successes, trials) : Wilson(successes, trials);
    }

    private static Estimate Wilson(int successes, int trials)
    {
        double z = Normal.InvCDF(0, 1, (1 + Estimate.Confidence) / 2);
        double share = (double)successes / trials;
        double shrink = 1 + z * z / trials;
        double centre = (share + z * z / (2.0 * trials)) / shrink;
        double spread = share * (1 - share) / trials + z * z / (4.0 * trials * trials);
        double half = z * Math.Sqrt(spread) / shrink;
        return new Estimate(share, centre - half, centre + half, "share", trials);
    }

    /// <summary>Clopper and Pearson's interval, which covers at least 95 % whatever the share: for what is rare.
    /// </summary>
    public static Estimate Exact(int successes, int trials) => Exact(successes, trials, (1 - Estimate.Confidence) / 2);

    /// <summary>The same with another error rate for each end.</summary>
    internal static Estimate Exact(int successes, int trials, double tail)
    {
        double low = successes == 0 ? 0 : Beta.InvCDF(successes, trials - successes + 1, tail);
        double high = successes == trials ? 1 : Beta.InvCDF(successes + 1, trials - successes, 1 - tail);
        return new Estimate((double)successes / trials, low, high, "share", trials);
    }

    /// <summary>A confidence sequence: in at least 95 % of growing samples, it covers the share at every size. So it
    /// may be read after each trial.</summary>
    /// <remarks>It keeps each share under which the trials are at least 5 % as likely as under Jeffreys' prior. At the
    /// true share, the prior's likelihood ratio is a martingale, which Ville's inequality bounds (Robbins 1970).
    /// </remarks>
    /// <param name="successes">Trials with the outcome.</param>
    /// <param name="trials">Trials whose outcome is known; at least one.</param>
    /// <param name="unknown">Further trials. Each end assumes the worst of them, so it does not matter why their
    /// outcome is missing.</param>
    public static Estimate Anytime(int successes, int trials, int unknown)
    {
        ArgumentOutOfRangeException.ThrowIfNegativeOrZero(trials);
        ArgumentOutOfRangeException.ThrowIfNegative(successes);
        ArgumentOutOfRangeException.ThrowIfGreaterThan(successes, trials);
        ArgumentOutOfRangeException.ThrowIfNegative(unknown);
        int failures = trials - successes;
        return new Estimate((double)successes / trials, 1 - AnytimeHigh(failures + unknown, successes),
            AnytimeHigh(successes + unknown, failures), "share", trials);
    }

    private static double AnytimeHigh(int successes, int failures)
    {
        const double Precision = 1e-13;
        double least = DeterministicMath.Log(1 - Estimate.Confidence);
        for (int i = 0; i < successes + failures; i++)
            least += DeterministicMath.Log(((i < successes ? i : i - successes) + 0.5) / (i + 1));
        (double inside, double outside) = ((double)successes / (successes + failures), 1);
        while (outside - inside > Precision)
        {
            double share = (inside + outside) / 2;
            if (successes * DeterministicMath.Log(share) + failures * DeterministicMath.Log(1 - share) > least)
                inside = share;
            else outside = share;
        }

        return outside;
    }
}

/// <summary>A share of trials that come in runs, with its 95 % interval: trials of one run are not independent.
/// </summary>
/// <remarks>
/// The ratio of two totals with the linearised variance over runs and Student's t of one degree of freedom less than
/// runs (Cochran 1977, 6.4). With one trial per run it is Wilson's interval. Where all trials or none succeeded runs
/// stand for trials in Clopper and Pearson's interval, as if a run's trials always went the same way: that is cautious.
/// Runs that come out alike by chance would give no width at all, so the interval is never narrower than Wilson's of
/// all trials, as if they were independent.
/// </remarks>
public static class ClusteredProportion
{
    /// <summary>The share; null without trials. Its n is the number of runs with trials.</summary>
    /// <param name="runs">Successes and trials of each run.</param>
    public static Estimate? Of(IReadOnlyList<(int Successes, int Trials)> runs)
    {
        (int successes, int trials, int n) = (0, 0, 0);
        foreach ((int s, int t) in runs)
        {
            if (s < 0 || s > t) throw new ArgumentOutOfRangeException(nameof(runs));
            (successes, trials, n) = (successes + s, trials + t, n + (t > 0 ? 1 : 0));
        }

        if (trials == 0) return null;
        if (successes == 0) return Proportion.Of(0, n);
        if (successes == trials) return Proportion.Of(n, n);
        if (trials == n) return Proportion.Of(successes, trials);
        List<(double, int)> sums = [];
        foreach ((int s, int t) in runs) sums.Add((s, t));
        Estimate share = OfChances(sums)!;
        if (n == 1) return share;
        Estimate apart = Proportion.Of(successes, trials);
        return share with
        {
            Low = Math.Max(0, Math.Min(share.Low, apart.Low)),
            High = Math.Min(1, Math.Max(share.High, apart.High)),
        };
    }

    /// <summary>The mean chance of trials of which each has one of its own; null without trials.</summary>
    /// <param name="runs">Sum of the chances, and trials, of each run.</param>
    public static Estimate? OfChances(IReadOnlyList<(double Sum, int Trials)> runs)
    {
        (double sum, int trials, int n) = (0, 0, 0);
        foreach ((double s, int t) in runs) (sum, trials, n) = (sum + s, trials + t, n + (t > 0 ? 1 : 0));
        if (trials == 0) return null;
        double mean = sum / trials;
        if (n == 1) return new Estimate(mean, double.NaN, double.NaN, "share", 1);
        double squares = 0;
        foreach ((double s, int t) in runs) squares += (s - mean * t) * (s - mean * t);
        double error = Math.Sqrt(squares * n / (n - 1)) / trials;
        double half = StudentT.InvCDF(0, 1, n - 1, (1 + Estimate.Confidence) / 2) * error;
        return new Estimate(mean, mean - half, mean + half, "share", n);
    }
}
