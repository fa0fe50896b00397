using FlowSim.Analysis.Comparison;
using static FlowSim.Analysis.Text.Strings;

namespace FlowSim.Analysis.Report;

/// <summary>Explains why a rolling upgrade is not ranked by its rate per rejoin under <c>every: upgrade</c>. That key
/// times the outages by the planned activation. A rolling upgrade has none, so its rejoins are mistimed.</summary>
internal static class RejoinText
{
    /// <summary>The reason, with the old blocks that the nodes missed; null without such sets.</summary>
    public static RichText? Describe(DivergenceResult result)
    {
        ILookup<bool, TimedRejoins> rejoinsByIsMistimed =
            result.Arms.Select(arm => arm.TimedReturns).OfType<TimedRejoins>().ToLookup(rejoins => rejoins.IsMistimed);
        if (!rejoinsByIsMistimed[true].Any()) return null;
        const string Reason =
            "A rolling upgrade is not ranked by its rate per rejoin, as it has no planned activation.";
        if (DescribeMissedBlocks(rejoinsByIsMistimed[true]) is not { } mistimedBlocks) return Reason;
        string others = DescribeMissedBlocks(rejoinsByIsMistimed[false]) is { } otherBlocks
            ? $", vs {otherBlocks} in the other sets" : "";
        return $"{Reason} Its nodes missed a median of {mistimedBlocks}{others}.";
    }

    private static string? DescribeMissedBlocks(IEnumerable<TimedRejoins> returns)
    {
        long[] medians = [.. returns.Select(rejoins => rejoins.OldBlocks).OfType<long>().Distinct().Order()];
        if (medians is []) return null;
        string least = medians.Length > 1 ? FormattableString.Invariant($"{medians[0]} to ") : "";
        return least + Count((int)medians[^1], "old block");
    }
}
