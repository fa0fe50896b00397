using FlowSim.Analysis.Statistics;
using static System.FormattableString;

namespace FlowSim.Analysis.Result;

/// <summary>An inclusive range of node counts for one role.</summary>
/// <param name="Of">All nodes of the role.</param>
public sealed record NodeRange(int Min, int Max, int Of)
{
    /// <summary>For instance <c>5 or 6 of 6</c>.</summary>
    public override string ToString()
    {
        if (Min == Max) return Invariant($"{Min} of {Of}");
        return Invariant($"{Min} {(Max == Min + 1 ? "or" : "to")} {Max} of {Of}");
    }
}

/// <summary>Why stratifying operator schedules by event ordering does not improve a strategy's estimates.</summary>
public enum NoGain
{
    /// <summary>
    /// The strategy has no activation point, so the outcome depends on the chunks that nodes process, not on orderings.
    /// </summary>
    NoActivation,

    /// <summary>The release has a bug, which strikes in any order of upgrade events.</summary>
    Bug,

    /// <summary>Too few operator schedules make a node diverge or get stuck to form a stratum.</summary>
    NoUnsafeOrdering,

    /// <summary>Nearly all schedules make the same number of nodes diverge or get stuck.</summary>
    SameLoss,
}

/// <summary>A strategy whose stratified estimates are valid, but no more precise than unstratified ones.</summary>
public sealed record StrategyWithoutGain(string Strategy, NoGain Reason);

/// <summary>A stratum: the operator schedules whose <c>LostNodes</c> count is in one range.</summary>
/// <param name="LostNodes">The number of execution nodes predicted to diverge or get stuck.</param>
/// <param name="Schedules">The screened schedules in this stratum.</param>
/// <param name="Weight">Their share of all screened schedules.</param>
/// <param name="Low">The lower end of the weight's 95% confidence interval.</param>
/// <param name="High">The upper end.</param>
public sealed record ScreenedStratum(NodeRange LostNodes, int Schedules, double Weight, double Low, double High)
{
    internal static ScreenedStratum Of(NodeRange lost, int schedules, int totalSchedules)
    {
        Estimate weight = Proportion.Exact(schedules, totalSchedules);
        return new ScreenedStratum(lost, schedules, weight.Value, schedules == totalSchedules ? 1
            : weight.Low, weight.High);
    }

    internal StratumCount CountsWith(StratumRisk? risk) =>
        new(Schedules, risk?.Events ?? 0, risk?.Runs ?? 0) { Unknown = risk?.ForkedRuns + risk?.UnfinishedRuns ?? 0 };
}

/// <summary>The result of screening: many random operator schedules (when nodes restart, are restored or join) are
/// drawn without simulating them, and stratified by how many execution nodes they are predicted to make diverge or get
/// stuck.</summary>
/// <param name="Strategy">The strategy under which the prediction is made; null if screening helps no strategy.</param>
/// <param name="Schedules">The number of schedules screened to estimate the weights.</param>
/// <param name="Strata">In descending order of lost nodes.</param>
/// <param name="WithoutGain">The strategies for which screening gains nothing.</param>
public sealed record OrderingScreening(string? Strategy, int Schedules, IReadOnlyList<ScreenedStratum> Strata,
    IReadOnlyList<StrategyWithoutGain> WithoutGain)
{
    /// <summary>Caps the strata, since each can cost as many runs as an unstratified study.</summary>
    private const int MaxStrata = 4;

    /// <summary>The fewest schedules per stratum, enough to estimate its weight to about 20%.</summary>
    private const int MinSchedules = 100;

    /// <summary>
    /// Groups schedules into strata by lost nodes, from the highest count down; the last stratum takes the rest.
    /// </summary>
    /// <param name="schedules">For each number from 0 to all nodes, how many schedules lose that many.</param>
    internal static IReadOnlyList<ScreenedStratum> MergeIntoStrata(IReadOnlyList<int> schedules)
    {
        (int nodes, int totalSchedules) = (schedules.Count - 1, schedules.Sum());
        List<ScreenedStratum> strata = [];
        (int maxLost, int inStratum, int remaining) = (nodes, 0, totalSchedules);
        for (int minLost = nodes; minLost >= 0; minLost--)
        {
            (inStratum, remaining) = (inStratum + schedules[minLost], remaining - schedules[minLost]);
            bool isTooSmall = inStratum < MinSchedules || remaining < MinSchedules;
            bool isLastStratum = strata.Count == MaxStrata - 1;
            if (minLost > 0 && (isTooSmall || isLastStratum)) continue;
            strata.Add(ScreenedStratum.Of(new NodeRange(minLost, maxLost, nodes), inStratum, totalSchedules));
            (maxLost, inStratum) = (minLost - 1, 0);
        }

        return strata;
    }

    internal ScreenedStratum Find(NodeRange lost) => Strata.First(stratum => stratum.LostNodes == lost);
}
