namespace FlowSim.Analysis.Statistics;

/// <summary>From differences to a claim: a difference that is shown and matters, equivalence, or neither.</summary>
/// <remarks>
/// Both rest on <see cref="SequentialTest"/>, so that seeds can be added until it is decided. A difference is claimed
/// when it is shown to lie beyond the margin: its p-value, adjusted by <see cref="Holm"/> over all claims of a
/// comparison, is at most 5 %. Equivalence is shown metric by metric.
/// </remarks>
public static class Judgement
{
    /// <summary>Chance of any false difference in a comparison.</summary>
    public const double Alpha = 0.05;

    /// <summary>Whether a difference that so many pairs show is one in most runs only: what is rare may outweigh it.
    /// </summary>
    public static bool IsOfMost(Claim claim, int pairs) =>
        pairs < SequentialTest.FewestForMean && claim is (Claim.Better or Claim.Worse or Claim.Differs);

    /// <summary>The claim of a complete sample.</summary>
    /// <remarks>Of bounds a claim must hold wherever the truth lies. Their mean bounds the true one, so that a
    /// difference beyond them is shown as soon as theirs is; that there is none never is.</remarks>
    /// <param name="sample">Set less baseline.</param>
    /// <param name="typical">By how much a pair typically differs. If rare pairs outweigh it, neither set is better.
    /// </param>
    /// <param name="adjustedP">The adjusted p-value of a difference beyond the margin.</param>
    /// <param name="margin">Half-width of what counts as equal, in the unit of the sample; null for none.</param>
    /// <param name="isHigherGood">Whether a positive difference is good; null if neither sign is.</param>
    public static Claim Of(
        PairedSample sample, double typical, double adjustedP, double? margin, bool? isHigherGood)
    {
        if (!sample.HasSign) return Claim.Incomplete;
        if (!sample.HasError) return Claim.Undecided;
        bool isEquivalent = margin is { } width && SequentialTest.IsEquivalent(sample, width);
        if (sample.Bound != Bound.None && (isEquivalent || !(adjustedP <= Alpha))) return Claim.Incomplete;
        if (sample is { Mean: 0, HasSpread: false }) return Claim.Identical;
        if (isEquivalent) return Claim.Equivalent;
        if (!(adjustedP <= Alpha)) return Claim.Undecided;
        return isHigherGood is not { } higher || typical * sample.Mean < 0 ? Claim.Differs
            : sample.Mean > 0 == higher ? Claim.Better
            : Claim.Worse;
    }

    /// <summary>The same for the mean of a count or share of which less is better, with its interval.</summary>
    internal static Claim OfMean(PairedSample sample, Estimate difference, double adjustedP, double margin) =>
        !sample.HasError ? Claim.Undecided
        : sample is { Mean: 0, HasSpread: false } && difference.Span is null ? Claim.Identical
        : adjustedP <= Alpha ? sample.Mean < 0 ? Claim.Better : Claim.Worse
        : difference.Low > -margin && difference.High < margin ? Claim.Equivalent
        : Claim.Undecided;
}

/// <summary>What a set is, held against the baseline by one metric.</summary>
public enum Claim
{
    /// <summary>No seed was measured in both.</summary>
    NotMeasured,

    /// <summary>Some seeds were measured in one of the two only; those left may be the lucky ones.</summary>
    Incomplete,

    /// <summary>Neither a difference nor equivalence is shown.</summary>
    Undecided,

    /// <summary>Every pair agrees: nothing shows, which does not bound what is rare.</summary>
    Identical,

    /// <summary>The difference lies within the margin.</summary>
    Equivalent,

    /// <summary>There is a difference, in the good direction.</summary>
    Better,

    /// <summary>There is a difference, in the bad direction.</summary>
    Worse,

    /// <summary>There is a difference, and the metric has no good direction, or none that holds here.</summary>
    Differs,
}

/// <summary>What some runs may have missed because it is rare.</summary>
public static class Missed
{
    /// <summary>The greatest share of runs that may have an event of which so many runs showed none. A more
    /// frequent one shows in 95 of 100 such studies.</summary>
    public static double Share(int runs)
    {
        ArgumentOutOfRangeException.ThrowIfNegativeOrZero(runs);
        return 1 - Math.Pow(1 - Estimate.Confidence, 1.0 / runs);
    }

    /// <summary>For instance <c>10 seeds can miss events that occur in under 26% of the runs</c>.</summary>
    /// <param name="runs">Runs without the event.</param>
    /// <param name="whom">What the runs are called.</param>
    public static string Text(int runs, string whom = "the runs") =>
        FormattableString.Invariant($"{runs} {(runs == 1 ? "seed" : "seeds")} can miss events that occur in under ")
        + FormattableString.Invariant($"{100 * Share(runs):G2}% of {whom}");
}

/// <summary>How many seeds would likely decide what the seeds so far left open.</summary>
/// <remarks>
/// The least number whose evidence would suffice in 80 of 100 studies, if mean and deviation are as they are now. Both
/// are estimates of the seeds so far: a guide for planning, no promise.
/// </remarks>
public static class SeedsNeeded
{
    /// <summary>More than this is not worth naming.</summary>
    public const int Most = 500;

    /// <summary>In 80 of 100 studies t is at most this much smaller than expected.</summary>
    private const double OneSided = 0.84;

    /// <summary>In 80 of 100 studies t is at most this far off, to either side.</summary>
    private const double TwoSided = 1.28;

    /// <summary>How many standard deviations the worst of some forty normal differences is off.</summary>
    private const double UsualWorst = 2.2;

    /// <summary>Seeds in all; null if even the most would not do.</summary>
    /// <param name="sample">The seeds so far.</param>
    /// <param name="margin">Half-width of what counts as equal; null for none.</param>
    /// <param name="evidence">What a difference must be shown with.</param>
    public static int? Of(PairedSample sample, double? margin, double evidence)
    {
        if (!sample.HasError) return null;
        double off = Math.Abs(sample.Mean);
        if (!(off < margin))
        {
            double there = (sample.Mean < 0 ? sample.Below : sample.Above) / (double)sample.N;
            int fewest = 2;
            while (fewest < SequentialTest.FewestForMean && !SequentialTest.IsMostly(
                fewest, (int)(there * fewest - OneSided * Math.Sqrt(fewest * there * (1 - there))))) fewest++;
            return Least(sample, off - (margin ?? 0), evidence, fewest, OneSided);
        }

        double acting = (double)SequentialTest.FewestForMean * sample.N / (sample.N - sample.SameRuns);
        return acting <= Most
            ? Least(sample, margin.Value - off, SequentialTest.Equivalence, (int)Math.Ceiling(acting), TwoSided)
            : null;
    }

    private static int? Least(
        PairedSample sample, double distance, double evidence, int fewest, double badLuck)
    {
        if (!(distance > 0)) return null;
        // Steps of 2 %: it is an estimate.
        for (int n = fewest; n <= Most; n += 1 + n / 50)
        {
            if (Expected(n, sample, distance, badLuck) >= evidence) return n;
        }

        return null;
    }

    private static double Expected(int n, PairedSample sample, double distance, double badLuck)
    {
        if (!sample.HasSpread) return SequentialTest.OfSigns(n);
        PairedSample likely = new(n, distance, sample.Deviation);
        if (n >= SequentialTest.FewestForMean)
        {
            double worst = Math.Max(sample.Most - sample.Mean, sample.Mean - sample.Least);
            likely = likely.With(distance - Math.Max(worst, UsualWorst * sample.Deviation));
        }

        double t = Math.Max(0, Math.Sqrt(n) * likely.Mean / likely.Deviation - badLuck);
        return SequentialTest.Evidence(n, t * t);
    }
}
