using FlowSim.Analysis.Statistics;

namespace FlowSim.Analysis.Result;

/// <summary>Unbeaten sets that differ from the first by too little to decide between them. This describes the
/// estimates. Unlike equivalence, it is no verdict, and it changes no rank.</summary>
/// <param name="Gaps">The first set against each of the others, in every primary metric and condition.</param>
internal sealed record CloseLeaders(string First, IReadOnlyList<string> Others, IReadOnlyList<Contrast> Gaps)
{
    /// <summary>A difference is small up to this share of what both sets gain over the baseline.</summary>
    public const double ShareOfGain = 0.2;

    /// <summary>The confidence interval may reach this many times as far as a small difference.</summary>
    private const double Reach = 2;

    public string[] Sets => [First, .. Others];

    public bool AreWithinMargins => Gaps.All(gap => gap.IsEqual || Largest(gap) <= gap.Margin);

    /// <summary>The leading sets; null if none is close to the first.</summary>
    public static CloseLeaders? Of(ScenarioResult result)
    {
        if (result.Decision is not { Unmeasured: [], Ranking: [{ Set: var first, Place: <= SetPlace.Unbeaten }, ..] }
            decision || !result.MayBeBest(first)) return null;
        ILookup<string, Contrast> gaps = result.Verdicts.Where(one => one.Set == first).ToLookup(one => one.Reference);
        string[] others = [.. decision.Best.Concat(decision.NotRuledOut).Where(gaps.Contains).Where(result.MayBeBest)
            .Where(set => gaps[set].All(gap => IsSmall(result, gap)))];
        return others is [] ? null : new CloseLeaders(first, others, [.. others.SelectMany(set => gaps[set])]);
    }

    /// <summary>Whether every set that is not yet ruled out is close to the first.</summary>
    public static bool LeaveNoRival(ScenarioResult result) =>
        Of(result) is { } close && result.Decision!.NotRuledOut.All(close.Others.Contains);

    private static bool IsSmall(ScenarioResult result, Contrast gap)
    {
        if (gap.IsEqual) return true;
        if (gap.IsSignificant || gap.IsOpenAndCensored) return false;
        if (gap.Difference is not { Censoring: Bound.None, Low: { } low, High: { } high }) return false;
        double small = Math.Max(gap.Margin ?? 0, ShareOfGain * Math.Min(Gain(gap.Set), Gain(gap.Reference)));
        return Largest(gap) <= small && Math.Max(-low, high) <= Reach * small;

        double Gain(string set) =>
            result.Find(gap.Metric, set, gap.Condition)?.VersusBaseline is { Verdict: Claim.Better } gain
                ? gain.MedianGain
                : 0;
    }

    /// <summary>The mean counts too, as the median hides rare harm.</summary>
    private static double Largest(Contrast gap) =>
        Math.Max(Math.Abs(gap.Difference?.Value ?? 0), Math.Abs(gap.MeanDifference ?? 0));
}
