using FlowSim.Analysis.Comparison;
using FlowSim.Analysis.Measures;

namespace FlowSim.Analysis.Result;

/// <summary>The commonest cause of a set's divergences, under all conditions.</summary>
/// <param name="Cases">The divergences with that cause, by condition and seed.</param>
/// <param name="Total">All divergences of the same role.</param>
internal sealed record CommonestCause(
    string Set, Role Role, DivergenceReason Cause, IReadOnlyList<WindowedCase> Cases, int Total)
{
    public int Count => Cases.Count;

    public bool FollowsRestores => Cases.All(windowed => windowed.Case.Kind is CaseKind.Restore);

    /// <summary>The commonest cause of each set that has one, in the order of the sets.</summary>
    public static IEnumerable<CommonestCause> FindBySet(DivergenceResult rates) => rates.Arms
        .GroupBy(arm => arm.Set, (set, arms) => Find(set, arms.SelectMany(arm => arm.Cases), rates.MainRole))
        .OfType<CommonestCause>();

    /// <summary>One set's commonest cause; null without a divergence, or if the unexplained divergences could make
    /// another cause the commonest.</summary>
    private static CommonestCause? Find(string set, IEnumerable<WindowedCase> cases, Role mainRole)
    {
        // Prefer the role that the rates count, as its divergences can also make verifiers misjudge chunks. Otherwise
        // take the role with the most.
        WindowedCase[]? diverged = cases.Where(windowed => windowed.DivergedInWindow)
            .GroupBy(windowed => windowed.Case.Role).OrderByDescending(role => role.Key == mainRole)
            .ThenByDescending(role => role.Count()).FirstOrDefault()?.ToArray();
        if (diverged is null) return null;
        WindowedCase[][] byCause = [.. diverged.Where(windowed => windowed.Cause is not null)
            .GroupBy(windowed => windowed.Cause).Select(cause => cause.ToArray())
            .OrderByDescending(cause => cause.Length)];
        if (byCause is not [var commonest, .. var others]) return null;
        int unexplained = diverged.Count(windowed => windowed.Cause is null);
        if (commonest.Length <= unexplained + (others.FirstOrDefault()?.Length ?? 0)) return null;
        return new CommonestCause(set, diverged[0].Case.Role, commonest[0].Cause!.Value, commonest, diverged.Length);
    }
}
