using FlowSim.Analysis.Statistics;
using static System.FormattableString;

namespace FlowSim.Analysis.Result;

/// <summary>Between so many nodes of a role, both ends included.</summary>
/// <param name="Min">The lower end.</param>
/// <param name="Max">The upper end.</param>
/// <param name="Of">All nodes of the role.</param>
public sealed record NodeRange(int Min, int Max, int Of)
{
    /// <summary>For instance <c>5 or 6 of 6</c>.</summary>
    public override string ToString() => Min == Max ? Invariant($"{Min} of {Of}")
        : Invariant($"{Min} {(Max == Min + 1 ? "or" : "to")} {Max} of {Of}");
}

/// <summary>Why a strategy's orderings do not predict its outcomes.</summary>
public enum NoGain
{
    /// <summary>It has no activation, so the chunks that nodes meet decide.</summary>
    NoActivation,

    /// <summary>The release has a bug, which strikes in any ordering.</summary>
    Bug,

    /// <summary>Its schedules have no unsafe or stuck ordering, or too few for a stratum.</summary>
    NoUnsafeOrdering,

    /// <summary>Nearly all its schedules lose the same number of nodes.</summary>
    SameLoss,
}

/// <summary>A strategy whose estimates are valid, but no more precise than those of plain seeds.</summary>
/// <param name="Strategy">What reports call it.</param>
/// <param name="Reason">Why.</param>
public sealed record StrategyWithoutGain(string Strategy, NoGain Reason);

/// <summary>The schedules that are predicted to lose so many execution nodes.</summary>
/// <param name="LostNodes">The nodes whose ordering diverges or gets stuck.</param>
/// <param name="Schedules">How many of the screened schedules are in it.</param>
/// <param name="Weight">Their share.</param>
/// <param name="Low">The lower end of its 95% confidence interval.</param>
/// <param name="High">The upper end.</param>
public sealed record ScreenedStratum(NodeRange LostNodes, int Schedules, double Weight, double Low, double High)
{
    internal StratumCount With(StratumRisk? risk) =>
        new(Schedules, risk?.Events ?? 0, risk?.Runs ?? 0) { Unknown = risk?.ForkedRuns ?? 0 };
}

/// <summary>Operator schedules, stratified by the number of execution nodes that they are predicted to lose.</summary>
/// <param name="Strategy">The strategy under which the prediction is made; null if it helps none.</param>
/// <param name="Schedules">How many were screened for the weights.</param>
/// <param name="Strata">The one that loses most nodes first.</param>
/// <param name="WithoutGain">The strategies for which screening gains nothing.</param>
public sealed record OrderingScreening(string? Strategy, int Schedules, IReadOnlyList<ScreenedStratum> Strata,
    IReadOnlyList<StrategyWithoutGain> WithoutGain)
{
    /// <summary>Every stratum costs as many runs as a plain study.</summary>
    private const int MostStrata = 4;

    /// <summary>From this many schedules, a weight is known to within about 20%.</summary>
    private const int LeastSchedules = 100;

    /// <summary>Merges numbers of lost nodes into strata, from the highest down; the last stratum takes the rest.
    /// </summary>
    /// <param name="schedules">For each number from 0 to all nodes, how many schedules lose that many.</param>
    public static IReadOnlyList<ScreenedStratum> Merged(IReadOnlyList<int> schedules)
    {
        (int nodes, int all) = (schedules.Count - 1, schedules.Sum());
        List<ScreenedStratum> strata = [];
        (int max, int count, int left) = (nodes, 0, all);
        for (int min = nodes; min >= 0; min--)
        {
            (count, left) = (count + schedules[min], left - schedules[min]);
            if (min > 0 && (count < LeastSchedules || left < LeastSchedules || strata.Count == MostStrata - 1))
                continue;
            Estimate weight = Proportion.Exact(count, all);
            strata.Add(new ScreenedStratum(
                new NodeRange(min, max, nodes), count, weight.Value, count == all ? 1 : weight.Low, weight.High));
            (max, count) = (min - 1, 0);
        }

        return strata;
    }

    internal ScreenedStratum Of(NodeRange lost) => Strata.First(stratum => stratum.LostNodes == lost);
}
