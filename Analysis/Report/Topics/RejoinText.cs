using FlowSim.Analysis.Comparison;
using FlowSim.Analysis.Metrics;
using FlowSim.Analysis.Result;
using static FlowSim.Analysis.Report.Prose;
using static FlowSim.Analysis.Report.Strings;

namespace FlowSim.Analysis.Report;

/// <summary>Explains why a rolling upgrade is not ranked by its rate per rejoin under <c>every: upgrade</c>.</summary>
internal static class RejoinText
{
    /// <summary>Whether a metric does not rank a set under any condition.</summary>
    public static bool IsUnranked(ScenarioResult result, string set, string metric) => TimedRejoins.CountIn(metric)
        && result.Conditions.All(one => PrintedRates.ArmOf(result, set, one)?.Returns is { IsMistimed: true });

    /// <summary>Whether that leaves fewer than two of some sets to be compared in the primary metrics.</summary>
    public static bool LeavesNoPair(ScenarioResult result, IEnumerable<string> sets) =>
        sets.Count(set => !result.PrimaryMetrics.All(metric => IsUnranked(result, set, metric))) < 2;

    /// <summary>The rates of such sets, with the old blocks that the nodes missed; null without such sets.</summary>
    public static Prose? Of(DivergenceResult result)
    {
        DivergenceArm[] timed = [.. result.Arms.Where(arm => arm.Returns is not null)];
        DivergenceArm[] mistimed = [.. timed.Where(arm => arm.Returns!.IsMistimed)];
        if (mistimed is []) return null;
        Prose reason = "A rolling upgrade is not ranked by its rate per rejoin, as it has no planned activation.";
        Prose[] rates = [.. mistimed.Select(Rate).OfType<Prose>()];
        if (rates is []) return reason;
        long[] others = [.. timed.Where(arm => !arm.Returns!.IsMistimed).Select(arm => arm.Returns!.OldBlocks)
            .OfType<long>().Distinct().Order()];
        Prose text = Say($"{reason} That rate is {Joined(rates, "and")}.");
        if (others is []) return text;
        string least = others.Length > 1 ? FormattableString.Invariant($"{others[0]} to ") : "";
        return Say($"{text} With a planned activation, a node returned {least}{Blocks(others[^1])} behind.");
    }

    private static Prose? Rate(DivergenceArm arm)
    {
        if (arm.Of(RateMetrics.Rejoin) is not { } rate || Figure.Of(rate) is not { } figure) return null;
        string missed = arm.Returns!.OldBlocks is { } blocks ? $" (a median of {Blocks(blocks)} behind)" : "";
        return Say($"{figure.WithInterval(false).Words} with {arm.Name}{missed}");
    }

    private static string Blocks(long count) => Count((int)count, "old block");
}
