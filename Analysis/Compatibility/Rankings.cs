using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Statistics;

namespace FlowSim.Analysis.Comparison;

// Replaced by Decision, which compares every pair of sets.
public sealed partial record JudgedStudy
{
    /// <summary>This study, evaluated with another set as the baseline.</summary>
    public JudgedStudy HeldAgainst(string set)
    {
        bool IsIt(string name) => name == set;
        return IsIt(Study.Sets[0]) ? this : Of([.. Runs.OrderBy(run => IsIt(run.Key.Set) ? 0 : 1)], Criteria);
    }

    /// <summary>
    /// The leading set by the first primary metric. <c>IsShown</c> is true if every other set is significantly worse,
    /// or all contenders are equivalent. Null if the metric has no preferred direction, or fewer than two sets are
    /// comparable.
    /// </summary>
    public (SetFigure Set, bool IsShown)? Ahead
    {
        get
        {
            if (Decisive == 0 || Ranking.Of(this, Metrics[0]) is not { Groups: [var first, ..] groups } ranking
                || groups.Sum(group => group.Sets.Count) < 2) return null;
            return (ranking.Front(Metrics[0].Criterion)[0],
                first.Claims.All(claim => claim is Claim.Equivalent or Claim.Identical));
        }
    }
}

// Replaced by Decision.Leader and Decision.Ranking.
public sealed partial record Shortlist
{
    /// <summary>The sets within the limits, best first; null if there are none, or no preferred direction.</summary>
    public Ranking? Order => Kept is null ? null : Ranking.Of(Kept, Kept.Metrics[0]);

    /// <summary>The best set within the limits, by point estimate; null for none.</summary>
    public SetFigure? Ahead => Order is { Groups.Count: > 0 } order ? order.Front(Metric.Criterion)[0] : null;
}

// Replaced by RobustnessResult.WorstCases.
public sealed partial record RobustnessStudy
{
    /// <summary>
    /// The most by which a set's point estimate trails another set's, over all conditions and model variants.
    /// </summary>
    public double FarthestBehind(SetInWorlds set)
    {
        int sign = Metric.Criterion.IsHigherGood is true ? -1 : 1;
        return Worlds.Max(variant => Sets.Max(other => sign * (ValueOf(set, variant) - ValueOf(other, variant))) ?? 0);

        double? ValueOf(SetInWorlds one, JudgedThere variant) =>
            one.There.FirstOrDefault(there => there.World == variant)?.Figure.Estimate is { } figure
                ? Metric.Criterion.Compared(new Bounded(figure.Value)).Value
                : null;
    }
}

// Replaced by Decision.Ranking.
/// <summary>Sets ranked by their verdicts on one metric, best first.</summary>
/// <remarks>Every set of a group is significantly better than every set of a later group. Within a group, some pair is
/// unordered.</remarks>
/// <param name="LeftOut">
/// Sets left unranked because of a halt or missing runs. A halted chain's metrics mislead, and a missing run may be the
/// worst.
/// </param>
public sealed record Ranking(IReadOnlyList<RankedGroup> Groups, IReadOnlyList<SetFigure> LeftOut)
{
    /// <summary>The first group's sets, best point estimate first.</summary>
    public IReadOnlyList<SetFigure> Front(Criterion criterion)
    {
        int sign = criterion.IsHigherGood is true ? -1 : 1;
        return [.. Groups[0].Sets.OrderBy(set => sign * criterion.Compared(new(set.Estimate!.Value)).Value)];
    }

    /// <summary>The ranking by a primary metric; null if it has no preferred direction.</summary>
    public static Ranking? Of(JudgedStudy judged, JudgedMetric metric)
    {
        if (metric.Criterion.IsHigherGood is null) return null;
        SetFigure[] sets = [metric.Baseline, .. metric.Others.Select(other => other.Figure)];
        int[] ranked = [.. Enumerable.Range(0, sets.Length).Where(set => judged.Broken[set].All == 0
            && sets[set].Runs == judged.Study.Seeds && sets[set].Estimate is not null)];
        // A set of an earlier group beats all later sets, so this order keeps groups contiguous.
        int[] order = [.. ranked.OrderBy(set => ranked.Sum(other => metric.Lead(other, set)))];
        List<RankedGroup> groups = [];
        int from = 0;
        for (int to = 1; to <= order.Length; to++)
        {
            if (!order[..to].All(set => order[to..].All(later => metric.Lead(set, later) > 0))) continue;
            int[] group = order[from..to];
            groups.Add(new RankedGroup([.. group.Select(set => sets[set])],
                [.. from set in @group
                    from other in @group
                    where set < other
                    select metric.ClaimOf(set, other)],
                [.. from set in @group
                    from other in @group
                    where metric.Lead(set, other) > 0
                    select (sets[set].Set, sets[other].Set)]));
            from = to;
        }

        return new Ranking(groups, [.. sets.Where((_, set) => !ranked.Contains(set))]);
    }
}

/// <summary>A tier of sets that the verdicts cannot rank completely.</summary>
/// <param name="Sets">The sets; a single set has its own rank.</param>
/// <param name="Claims">Each pair's verdict.</param>
/// <param name="Shown">Pairs whose first set is significantly better.</param>
public sealed record RankedGroup(
    IReadOnlyList<SetFigure> Sets, IReadOnlyList<Claim> Claims, IReadOnlyList<(string Better, string Worse)> Shown);
