namespace FlowSim.Analysis.Statistics;

/// <summary>A test of paired differences that may be looked at after every seed, and continued until it decides.
/// </summary>
/// <remarks>
/// <para>An ordinary test errs in 5 % of the cases if it is looked at once; whoever adds seeds until it shows
/// something errs much more often. This one errs in at most 5 % however often one looks, as its evidence reaches K
/// with a chance of at most 1/K in the whole course of a study without a difference (Ville's inequality). The
/// evidence is how much likelier the differences are if the mean is off by some standard deviations (normal, variance
/// 1) than if it is not: Wang and Ramdas, Anytime-valid t-tests and confidence sequences for Gaussian means with
/// unknown variance (2025), theorem 4.9; Rouder et al. (2009), equation 1, at a fixed g of 1. It is made of sums,
/// products, quotients and one square root, which every processor rounds alike.</para>
/// <para>That holds for differences that are about normal. Rare harm is not, and no test of a mean can exclude what
/// never came up (Bahadur and Savage 1956). So a few seeds speak for <em>most runs</em> only, which a sign test has
/// to show too: that holds for any distribution. Only <see cref="FewestForMean"/> pairs speak for the mean, and only
/// if it would still be shown if the worst of them had come once more.</para>
/// </remarks>
public static class SequentialTest
{
    /// <summary>Least evidence against either end of the margin for equivalence. Only one side of an end
    /// counts, so that 10 errs as rarely as 20 does for a difference.</summary>
    public const double Equivalence = 10;

    /// <summary>Fewer pairs never speak for the mean: what comes in one run of thirteen is missed by 40 seeds in 4 % of
    /// the studies, and may be what matters.</summary>
    public const int FewestForMean = 40;

    /// <summary>Least evidence that most pairs differ to one side.</summary>
    private const double Most = 20;

    /// <summary>Chance, in a whole course of looks, of as much evidence for a difference beyond a margin where there is
    /// none: in the mean, or before there are pairs enough, in most runs.</summary>
    public static double P(PairedSample sample, double margin) =>
        sample.HasSign && Math.Abs(sample.Mean) > margin && (sample.N >= FewestForMean || IsMostly(sample))
            ? Math.Min(1, 1 / AgainstMean(sample, End(sample, margin)))
            : 1;

    /// <summary>Whether the differences are shown to lie within a margin.</summary>
    public static bool IsEquivalent(PairedSample sample, double margin) =>
        sample.N - sample.SameRuns >= FewestForMean && Math.Abs(sample.Mean) < margin
        && AgainstMean(sample, End(sample, margin)) >= Equivalence;

    /// <summary>Evidence against a mean.</summary>
    /// <remarks>Of differences that are all the same only the side says anything. The evidence is then how much
    /// likelier that is if the chance of a side may be anything than if it is one half.</remarks>
    public static double AgainstMean(PairedSample sample, double mean)
    {
        if (!sample.HasError || sample.Mean == mean) return 1;
        if (!sample.HasSpread) return OfSigns(sample.N);
        bool isAbove = sample.Mean > mean;
        PairedSample tested = sample.N < FewestForMean ? sample : sample.With(isAbove ? sample.Least : sample.Most);
        if (tested.Mean > mean != isAbove) return 1;
        double off = (tested.Mean - mean) / tested.Deviation;
        return Evidence(tested.N, tested.N * off * off);
    }

    /// <summary>Whether most pairs are shown to differ to the side of the mean.</summary>
    private static bool IsMostly(PairedSample sample) =>
        IsMostly(sample.N, sample.Mean < 0 ? sample.Below : sample.Above);

    /// <summary>Whether so many of n pairs show that most differ to their side.</summary>
    internal static bool IsMostly(int n, int there) => 2 * there > n && OfSigns(n, there) >= Most;

    /// <summary>The end of the margin on the side of the mean.</summary>
    private static double End(PairedSample sample, double margin) => sample.Mean < 0 ? -margin : margin;

    /// <summary>Evidence of n differences all on one side.</summary>
    public static double OfSigns(int n) => OfSigns(n, n);

    /// <summary>Evidence of n differences of which so many are on one side.</summary>
    public static double OfSigns(int n, int there)
    {
        double evidence = Math.ScaleB(1, n) / (n + 1);
        for (int i = 1; i <= n - there; i++) evidence *= (double)i / (there + i);
        return evidence;
    }

    /// <summary>Evidence of n differences with this t, squared.</summary>
    public static double Evidence(int n, double tSquared)
    {
        double explained = tSquared / (n - 1);
        double ratio = (1 + explained) / (1 + explained / (1 + n));
        return Math.Sqrt(Power(ratio, n) / (1 + n));
    }

    /// <summary>Fewest pairs that can show a difference at all, however clear it is.</summary>
    /// <param name="evidence">What is asked of them.</param>
    public static int Fewest(double evidence)
    {
        int n = 2;
        while (Evidence(n, double.MaxValue) < evidence || !IsMostly(n, n)) n++;
        return n;
    }

    private static double Power(double number, int exponent)
    {
        double power = 1;
        for (; exponent > 0; exponent >>= 1)
        {
            if ((exponent & 1) != 0) power *= number;
            number *= number;
        }

        return power;
    }
}

/// <summary>Differences of pairs, as far as tests need them.</summary>
/// <param name="N">Pairs.</param>
/// <param name="Mean">Mean difference.</param>
/// <param name="Deviation">Standard deviation of the differences; not a number for a single pair.</param>
public sealed record PairedSample(int N, double Mean, double Deviation)
{
    /// <summary>The sample of some differences; null without any.</summary>
    public static PairedSample? Of(IReadOnlyList<double> differences) =>
        Of([.. differences.Select(difference => (Bounded)difference)]);

    /// <summary>The sample of differences of which some may be bounds.</summary>
    public static PairedSample? Of(IReadOnlyList<Bounded> differences)
    {
        int n = differences.Count;
        if (n == 0) return null;
        double first = differences[0].Value;
        double sum = 0;
        foreach (Bounded difference in differences) sum += difference.Value - first;
        double mean = first + sum / n;
        double squares = 0;
        foreach (Bounded difference in differences)
            squares += (difference.Value - mean) * (difference.Value - mean);
        return new PairedSample(n, mean, n == 1 ? double.NaN : Math.Sqrt(squares / (n - 1)))
        {
            Least = differences.Min(difference => difference.Value),
            Most = differences.Max(difference => difference.Value),
            Below = differences.Count(difference => difference.High < 0),
            Above = differences.Count(difference => difference.Low > 0),
            Bound = Bounded.OfSum(differences),
        };
    }

    /// <summary>The least difference.</summary>
    public double Least { get; init; } = Mean;

    /// <summary>The largest.</summary>
    public double Most { get; init; } = Mean;

    /// <summary>Pairs that are certain to differ to the negative side.</summary>
    public int Below { get; init; }

    /// <summary>Those to the positive side.</summary>
    public int Above { get; init; }

    /// <summary>Pairs whose two runs took the same course, as what differs between the sets never came up. They say
    /// nothing about how much it changes where it does.</summary>
    public int SameRuns { get; init; }

    /// <summary>What is known of the mean.</summary>
    public Bound Bound { get; init; }

    /// <summary>Whether the sign of the mean is that of the truth: a bound tells only of what lies beyond it.</summary>
    public bool HasSign => Bound switch
    {
        Bound.None => true,
        Bound.AtLeast => Mean > 0,
        Bound.AtMost => Mean < 0,
        Bound.InPart => false,
        _ => throw new InvalidOperationException($"{Bound} has no sign"),
    };

    /// <summary>Whether the sample says anything about its own error.</summary>
    public bool HasError => N > 1;

    /// <summary>False if the differences are the same but for rounding, as those of rare counts may be: a t test would
    /// then be certain of anything.</summary>
    public bool HasSpread => Deviation > Estimate.Rounding * Math.Abs(Mean);

    /// <summary>The sample with one more pair.</summary>
    public PairedSample With(double difference)
    {
        double off = difference - Mean;
        double mean = Mean + off / (N + 1);
        double squares = Deviation * Deviation * (N - 1) + off * (difference - mean);
        return this with { N = N + 1, Mean = mean, Deviation = Math.Sqrt(squares / N) };
    }
}

/// <summary>Holm's step-down adjustment: of all claims made, the chance that any is false stays below α.</summary>
/// <remarks>Holm, A simple sequentially rejective multiple test procedure (1979), also with weights: what matters most
/// may take a larger share of α. No independence is needed.</remarks>
public static class Holm
{
    /// <summary>Adjusted p-values in the order given: a claim stands if its own is at most α.</summary>
    /// <param name="claims">p-values with their weights, which are positive.</param>
    public static double[] Adjusted(IReadOnlyList<(double P, double Weight)> claims)
    {
        int[] order = [.. Enumerable.Range(0, claims.Count).OrderBy(i => claims[i].P / claims[i].Weight)];
        double[] adjusted = new double[claims.Count];
        double left = claims.Sum(claim => claim.Weight);
        double highest = 0;
        foreach (int i in order)
        {
            highest = Math.Max(highest, Math.Min(1, left * claims[i].P / claims[i].Weight));
            adjusted[i] = highest;
            left -= claims[i].Weight;
        }

        return adjusted;
    }
}
