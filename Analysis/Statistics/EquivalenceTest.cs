namespace FlowSim.Analysis.Statistics;

/// <summary>Gives the verdict on paired differences: a significant difference beyond the equivalence margin,
/// equivalence, or neither.</summary>
/// <remarks>
/// The tests for a difference and for equivalence both use <see cref="SequentialTest"/>, so seeds can be added until
/// one decides. A difference beyond the margin is claimed when its p-value, adjusted by <see cref="Holm"/> over all
/// claims of a comparison, is at most 5 %. Equivalence is tested per metric.
/// </remarks>
internal static class EquivalenceTest
{
    /// <summary>The family-wise error rate of a comparison.</summary>
    public const double Alpha = 0.05;

    /// <summary>Whether a difference holds only for most runs, as the pairs are too few or censoring leaves the sign of
    /// their mean unknown.</summary>
    internal static bool HoldsForMostRuns(VerdictKind verdict, int pairs, bool isMeanUnknown) =>
        (isMeanUnknown || pairs < SequentialTest.MinPairsForMean)
        && verdict is (VerdictKind.Better or VerdictKind.Worse or VerdictKind.Differs);

    /// <summary>The verdict on a complete sample.</summary>
    /// <remarks>With censored values, a verdict must hold for any true values. The p-value allows for that in a
    /// difference. Equivalence is a claim about the mean, which a censored sample never establishes.</remarks>
    /// <param name="sample">The differences: set minus baseline.</param>
    /// <param name="typicalDifference">The typical difference of a pair. If rare pairs outweigh it, neither set is
    /// better.</param>
    /// <param name="adjustedP">The adjusted p-value of a difference beyond the margin.</param>
    /// <param name="margin">The equivalence margin, in the sample's unit; null for none.</param>
    /// <param name="isHigherGood">Whether a positive difference is good; null if neither sign is.</param>
    public static VerdictKind Judge(
        PairedSample sample, double typicalDifference, double adjustedP, double? margin, bool? isHigherGood)
    {
        if (!sample.HasStandardError) return VerdictKind.Undecided;
        bool isEquivalent = margin is { } width && SequentialTest.IsEquivalent(sample, width);
        if (sample is { Mean: 0, HasSpread: false, Censoring: CensoringKind.None }) return VerdictKind.Identical;
        if (isEquivalent)
            return sample.Censoring is CensoringKind.None ? VerdictKind.Equivalent : VerdictKind.Incomplete;
        bool isSignificant = adjustedP <= Alpha;
        if (!isSignificant) return VerdictKind.Undecided;
        bool doOutliersReverseSign = typicalDifference * sample.Mean < 0;
        if (isHigherGood is not { } prefersHigher || doOutliersReverseSign) return VerdictKind.Differs;
        return (sample.Mean > 0) == prefersHigher ? VerdictKind.Better : VerdictKind.Worse;
    }

    /// <summary>The verdict on the mean difference of a count or proportion where lower is better.</summary>
    internal static VerdictKind JudgeMean(PairedSample sample, Estimate difference, double adjustedP, double margin)
    {
        if (!sample.HasStandardError) return VerdictKind.Undecided;
        bool isCensored = difference.PossibleMeans is not null;
        if (sample is { Mean: 0, HasSpread: false } && !isCensored) return VerdictKind.Identical;
        if (adjustedP <= Alpha) return sample.Mean < 0 ? VerdictKind.Better : VerdictKind.Worse;
        return difference.Low > -margin && difference.High < margin ? VerdictKind.Equivalent : VerdictKind.Undecided;
    }

    /// <summary>A verdict's name, such as <c>mostly better</c>. Data files and baselines store it, so it must not
    /// change.</summary>
    internal static string NameOf(VerdictKind verdict, bool holdsForMostRuns = false) =>
        (holdsForMostRuns ? "mostly " : "")
        + (verdict is VerdictKind.NotMeasured ? "not measured" : verdict.ToString().ToLowerInvariant());
}

/// <summary>A verdict: how a parameter set compares with the baseline on one metric.</summary>
public enum VerdictKind
{
    /// <summary>No seed was measured in both sets.</summary>
    NotMeasured,

    /// <summary>Censoring prevents a verdict, or some seeds were measured in only one set, which may bias the
    /// rest.</summary>
    Incomplete,

    /// <summary>Neither a difference nor equivalence is significant.</summary>
    Undecided,

    /// <summary>Every paired difference is 0, which does not rule out rare differences.</summary>
    Identical,

    /// <summary>The difference lies within the margin.</summary>
    Equivalent,

    /// <summary>There is a difference, in the good direction.</summary>
    Better,

    /// <summary>There is a difference, in the bad direction.</summary>
    Worse,

    /// <summary>
    /// There is a difference, but neither set is called better. Either the metric has no good direction, or the mean
    /// and typical differences have opposite signs, or the verdict would favour the set that stalled longer.
    /// </summary>
    Differs,
}

/// <summary>Bounds the probability of an event that a sample did not contain.</summary>
internal static class ZeroEventBound
{
    /// <summary>The 95 % upper confidence bound on the probability of an event that none of these runs had.</summary>
    public static double UpperBound(int runs)
    {
        ArgumentOutOfRangeException.ThrowIfNegativeOrZero(runs);
        return 1 - Math.Pow(1 - Estimate.Confidence, 1.0 / runs);
    }

    /// <summary>For instance <c>10 seeds can miss events that occur in under 26% of the runs</c>.</summary>
    /// <param name="runs">Runs without the event.</param>
    public static string Text(int runs) =>
        FormattableString.Invariant($"{runs} {(runs == 1 ? "seed" : "seeds")} can miss events that occur in under ")
        + FormattableString.Invariant($"{100 * UpperBound(runs):G2}% of the runs");
}
