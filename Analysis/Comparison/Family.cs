using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Statistics;

namespace FlowSim.Analysis.Comparison;

/// <summary>All differences that a comparison tests, which share its chance of a false claim.</summary>
/// <remarks>
/// It covers every metric in every set, shown or not: what a reader chooses to look at changes no verdict. What tells
/// the same counts once. Metrics that decide take four fifths of the chance, and pass it on when they are decided.
/// </remarks>
public sealed class Family
{
    private const double ShareOfDecisive = 0.8;

    private readonly Dictionary<string, (double Weight, double AdjustedP)> claims = new(StringComparer.Ordinal);

    /// <param name="differences">By metric, those that decide first, then by set.</param>
    /// <param name="decisive">How many metrics decide.</param>
    public Family(IReadOnlyList<IReadOnlyList<Differences>> differences, int decisive)
    {
        Differences[] first = Distinct(differences.Take(decisive));
        Differences[] rest = [.. Distinct(differences.Skip(decisive))
            .Where(one => !first.Any(other => string.Equals(other.Course, one.Course, StringComparison.Ordinal)))];
        double share = first.Length == 0 ? 0 : rest.Length == 0 ? 1 : ShareOfDecisive;
        int parts = rest.Sum(Parts);
        (Differences Of, double Weight)[] weighted =
        [
            .. first.Select(one => (one, share / first.Length)),
            .. rest.Select(one => (one, (1 - share) * Parts(one) / parts)),
        ];
        double[] adjusted = Holm.Adjusted([.. weighted.Select(one => (one.Of.P, one.Weight))]);
        for (int i = 0; i < weighted.Length; i++)
            claims.Add(weighted[i].Of.Course, (weighted[i].Weight, adjusted[i]));
    }

    /// <summary>How many claims there are.</summary>
    public int Claims => claims.Count;

    /// <summary>Evidence that the claim with the largest share needs.</summary>
    public double LeastEvidence => EvidenceFor(claims.Count == 0 ? 1 : claims.Values.Max(claim => claim.Weight));

    /// <summary>The p-value after Holm's adjustment; not a number if there is nothing to test.</summary>
    public double AdjustedP(Differences differences) =>
        IsTested(differences) ? claims[differences.Course].AdjustedP : double.NaN;

    /// <summary>Evidence that a difference needs while no other is shown.</summary>
    public double EvidenceFor(Differences differences) =>
        IsTested(differences) ? EvidenceFor(claims[differences.Course].Weight) : double.PositiveInfinity;

    /// <summary>The claim about measured pairs, and if it is undecided, the seeds that would likely decide.</summary>
    public (Claim Claim, int? SeedsNeeded) Verdict(Differences pairs, Criterion criterion)
    {
        (double p, double evidence, double? margin) = (AdjustedP(pairs), EvidenceFor(pairs), pairs.Margin);
        Claim claim = pairs.IsOfWindow ? Judgement.OfMean(pairs.Tested!, pairs.Typical!, p, margin ?? 0)
            : Judgement.Of(pairs.Sample!, pairs.Typical!.Value, p, margin, criterion.IsHigherGood);
        if (claim is not Claim.Undecided) return (claim, null);
        if (pairs.IsCensoredForGood) return (Claim.Incomplete, null);
        return (claim, !pairs.IsOfWindow ? SeedsNeeded.Of(pairs.Sample!, margin, evidence)
            : pairs.Typical!.Span is ( <= 0, >= 0) ? null
            : BoundedMean.SeedsFor(pairs.Tested!, pairs.Typical, margin ?? 0, FiniteEvidenceFor(pairs)));
    }

    /// <summary>Which set is ahead if the values that halts cut short are at their worst in both.</summary>
    internal WorstCaseLead LeadAtWorst(Differences pairs) => pairs.AtWorst is { IsBeyondMargin: true } worst
        ? new WorstCaseLead(-Math.Sign(worst.Typical!.Value), worst.P * FiniteEvidenceFor(pairs) <= 1)
        : default;

    private double FiniteEvidenceFor(Differences pairs) => IsTested(pairs) ? EvidenceFor(pairs) : LeastEvidence;

    /// <summary>The few window metrics are the price of an upgrade, so they outweigh the many metrics of its runs.
    /// </summary>
    private static int Parts(Differences differences) => differences.IsOfWindow ? 100 : 1;

    private static double EvidenceFor(double weight) => 1 / (weight * Judgement.Alpha);

    /// <remarks>A window metric in which fewer than five pairs differ is not tested, and takes no share of the error
    /// rate, as in Tarone's method (1990).</remarks>
    private static bool IsTested(Differences differences) => differences.Tested is { HasError: true } sample
        && !(differences.IsOfWindow && sample.Above + sample.Below < 5);

    private static Differences[] Distinct(IEnumerable<IReadOnlyList<Differences>> differences) =>
        [.. differences.SelectMany(sets => sets).Where(IsTested).DistinctBy(one => one.Course, StringComparer.Ordinal)];
}

/// <summary>How a set compares with another in a window metric, with all censored values at their worst.</summary>
/// <param name="Sign">1 if the whole confidence interval favours it beyond the margin, -1 if it favours the other set,
/// and otherwise 0.</param>
/// <param name="IsSignificant">Whether the sequential test confirms that, at the pair's share of the error rate.
/// </param>
internal readonly record struct WorstCaseLead(int Sign, bool IsSignificant);
