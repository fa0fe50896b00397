using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Statistics;

namespace FlowSim.Analysis.Comparison;

/// <summary>The family of hypotheses in a comparison, which share one family-wise error rate.</summary>
/// <remarks>
/// It covers every metric of every set, displayed or not, so the choice of output changes no verdict. Duplicate
/// hypotheses count once. Primary metrics get 80 % of the error rate; a significant hypothesis passes its share to the
/// others (Holm's method). The evidence that a hypothesis needs is an e-value: the inverse of its share of the error
/// rate.
/// </remarks>
internal sealed class HypothesisFamily
{
    /// <summary>The primary metrics' share of the error rate, by convention. Equal shares would let the many other
    /// metrics take their power.</summary>
    private const double PrimaryShare = 0.8;

    private const int MinDifferingPairs = 5;

    private readonly Dictionary<string, (double Weight, double AdjustedP)> hypotheses = [];

    private readonly (Differences Pairs, double Weight)[] weighted;

    /// <summary>Weights the hypotheses, and adjusts their p-values.</summary>
    /// <param name="differences">Indexed by metric (primary metrics first), then by set.</param>
    /// <param name="primaryCount">The number of primary metrics.</param>
    public HypothesisFamily(IReadOnlyList<IReadOnlyList<Differences>> differences, int primaryCount)
    {
        Differences[] primary = DistinctHypotheses(differences.Take(primaryCount));
        Differences[] secondary = [.. DistinctHypotheses(differences.Skip(primaryCount))
            .ExceptBy(primary.Select(differences => differences.Fingerprint), differences => differences.Fingerprint)];
        double primaryShare = PrimaryShare;
        if (primary.Length == 0) primaryShare = 0;
        else if (secondary.Length == 0) primaryShare = 1;
        int secondaryWeights = secondary.Sum(RelativeWeight);
        weighted =
        [
            .. primary.Select(differences => (differences, primaryShare / primary.Length)),
            .. secondary.Select(differences =>
                (differences, (1 - primaryShare) * RelativeWeight(differences) / secondaryWeights)),
        ];
        double[] adjusted = Holm.Adjust([.. weighted.Select(entry => (entry.Pairs.PValue, entry.Weight))]);
        for (int i = 0; i < weighted.Length; i++)
            hypotheses.Add(weighted[i].Pairs.Fingerprint, (weighted[i].Weight, adjusted[i]));
    }

    /// <summary>The number of distinct hypotheses.</summary>
    public int Count => hypotheses.Count;

    /// <summary>The e-value that the hypothesis with the largest weight needs for significance.</summary>
    public double MinEvidence =>
        EvidenceFor(hypotheses.Count == 0 ? 1 : hypotheses.Values.Max(hypothesis => hypothesis.Weight));

    /// <summary>The <see cref="MinEvidence"/> of a planned study with this many primary hypotheses.</summary>
    internal static double EvidenceAmong(long primary) => EvidenceFor(PrimaryShare / primary);

    /// <summary>The Holm-adjusted p-value; NaN if there is nothing to test.</summary>
    public double AdjustedP(Differences differences) =>
        IsTested(differences) ? hypotheses[differences.Fingerprint].AdjustedP : double.NaN;

    /// <summary>
    /// The e-value that a difference needs for significance, while no other difference is significant.
    /// </summary>
    public double EvidenceFor(Differences differences) =>
        IsTested(differences) ? EvidenceFor(hypotheses[differences.Fingerprint].Weight) : double.PositiveInfinity;

    /// <summary>The verdict on paired differences and, if it is undecided, the seeds that would likely decide it.
    /// </summary>
    public (VerdictKind Kind, int? SeedsNeeded) Verdict(Differences differences, Criterion criterion)
    {
        (double p, double evidence, double? margin) =
            (AdjustedP(differences), EvidenceFor(differences), differences.Margin);
        VerdictKind verdict = differences.IsWindowMetric
            ? EquivalenceTest.JudgeMean(differences.TestedSample!, differences.TypicalDifference!, p, margin ?? 0)
            : EquivalenceTest.Judge(differences.Sample!, differences.TypicalDifference!.Value, p, margin,
                criterion.IsHigherGood);
        if (verdict is not VerdictKind.Undecided) return (verdict, null);
        if (differences.IsUndecidableByCensoring) return (VerdictKind.Incomplete, null);
        if (differences.ConfirmingPairs is { } confirming)
            return (verdict, SeedsNeeded.EstimateForMostRuns(differences.Sample!, margin, evidence, confirming));
        if (!differences.IsWindowMetric) return (verdict, SeedsNeeded.Estimate(differences.Sample!, margin, evidence));
        // If the censored values could put the mean on either side of 0, no number of seeds is likely to decide.
        if (differences.TypicalDifference!.PossibleMeans is ( <= 0, >= 0)) return (verdict, null);
        int? neededPairs = CensoredMean.SeedsFor(differences.TestedSample!, differences.TypicalDifference, margin
            ?? 0, EvidenceOrMinimumFor(differences));
        return (verdict, differences.SeedsFor(neededPairs));
    }

    /// <summary>The significant direction of paired differences; null for none.</summary>
    /// <remarks>The directions share an error rate of their own, so they change no verdict.</remarks>
    internal PairedDirection? DirectionOf(Differences differences, Criterion criterion)
    {
        if (criterion.IsHigherGood is not { } isHigherGood || !IsTested(differences)) return null;
        // Differences that count as one hypothesis may still be censored differently near 0.
        bool isSignificant = differences.DirectionPValue <= EquivalenceTest.Alpha
            && AdjustedDirections[differences.Fingerprint] <= EquivalenceTest.Alpha;
        if (!isSignificant) return null;
        double mean = differences.TestedSample!.Mean;
        // If rare pairs outweigh the typical one, neither set is ahead.
        if (!differences.IsWindowMetric && differences.TypicalDifference!.Value * mean < 0) return null;
        return (mean > 0) == isHigherGood ? PairedDirection.Ahead : PairedDirection.Behind;
    }

    /// <summary>The Holm-adjusted p-value of each hypothesis's direction.</summary>
    private Dictionary<string, double> AdjustedDirections => field ??= weighted.Select(entry => entry.Pairs.Fingerprint)
        .Zip(Holm.Adjust([.. weighted.Select(entry => (entry.Pairs.DirectionPValue, entry.Weight))])).ToDictionary();

    /// <summary>Which of two parameter sets is better if every censored value is replaced by its worst case.</summary>
    internal WorstCaseLead LeadAtWorst(Differences differences) => differences.AtWorst is { IsBeyondMargin: true } worst
        ? new WorstCaseLead(-Math.Sign(worst.TypicalDifference!.Value),
            IsTested(worst) && worst.PValue * EvidenceOrMinimumFor(differences) <= 1)
        : default;

    private double EvidenceOrMinimumFor(Differences differences) =>
        IsTested(differences) ? EvidenceFor(differences) : MinEvidence;

    /// <summary>
    /// A hypothesis's relative weight. The few metrics of the observation window measure an upgrade's impact, so they
    /// outweigh the many whole-run metrics.
    /// </summary>
    private static int RelativeWeight(Differences differences) => differences.IsWindowMetric ? 100 : 1;

    private static double EvidenceFor(double weight) => 1 / (weight * EquivalenceTest.Alpha);

    /// <summary>
    /// Whether the differences count as a hypothesis. A metric of the observation window must differ in at least five
    /// pairs of runs; with fewer, it is untested and takes no share of the error rate, as in Tarone's method (1990).
    /// </summary>
    private static bool IsTested(
        Differences differences) => differences.TestedSample is { HasStandardError: true } sample
        && !(differences.IsWindowMetric && sample.PositivePairs + sample.NegativePairs < MinDifferingPairs);

    private static Differences[] DistinctHypotheses(IEnumerable<IReadOnlyList<Differences>> differences) =>
        [.. differences.SelectMany(sets => sets).Where(IsTested).DistinctBy(differences => differences.Fingerprint)];
}

/// <summary>How a parameter set compares with another if every censored value is replaced by its worst case.</summary>
/// <param name="Sign">1 if the whole confidence interval favours the set beyond the margin, -1 if it favours the other
/// set, otherwise 0.</param>
/// <param name="IsSignificant">Whether the sequential test confirms that, at the pair's share of the error rate.
/// Like every test of a window metric, it needs five pairs of runs that differ.</param>
internal readonly record struct WorstCaseLead(int Sign, bool IsSignificant);
