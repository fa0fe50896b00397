using FlowSim.Analysis.Comparison;

namespace FlowSim.Analysis.Result;

/// <summary>The verdicts on a scenario's bounds. Reports read them, and <c>bounds</c>, <c>limits</c> and
/// <c>expectations</c> in result.json are views of them.</summary>
/// <param name="all">The verdicts, also those without runs. Each set's limits are in the order of the
/// conditions.</param>
/// <param name="rankedSets">The sets that the limits admit to a ranking or rule out of it.</param>
internal sealed class JudgedBounds(IReadOnlyList<BoundResult> all, IReadOnlyList<string> rankedSets)
{
    public static readonly JudgedBounds None = new([], []);

    /// <summary>Every bound in each set and condition that has runs, the expectations first.</summary>
    public IReadOnlyList<BoundResult> Listed =>
        field ??= [.. all.Where(bound => bound.IsListed).OrderBy(bound => (bound.Key, bound.Entry))];

    /// <summary>The verdicts on each entry under <c>expect</c>.</summary>
    public IEnumerable<IEnumerable<BoundResult>> Expectations =>
        all.Where(bound => bound.Key is BoundKey.Expect).GroupBy(bound => bound.Entry);

    /// <summary>The limits that a ranked set breaks, may break, or breaks only in some runs, by set and then in that
    /// order. A set without any meets all limits, and one that is met is broken by single runs.</summary>
    public IReadOnlyList<BoundResult> Breaches => field ??= [.. rankedSets.SelectMany(FindBreaches)];

    public IEnumerable<string> RuledOutSets =>
        Breaches.Where(limit => limit.Verdict is BoundVerdict.Missed).Select(limit => limit.Set);

    private ILookup<string, BoundResult> LimitsBySet =>
        field ??= all.Where(bound => bound.Key is BoundKey.Limits).ToLookup(bound => bound.Set);

    /// <summary>The verdicts on a shortlist's limits, for a result that has no scenario file.</summary>
    public static JudgedBounds Of(Shortlist? shortlist, bool areListed) => shortlist is null ? None : new JudgedBounds(
    [
        .. from set in shortlist.Sets
           from check in set.Checks
           let entry = shortlist.Limits.Index().First(limit => ReferenceEquals(limit.Item, check.Bound)).Index
           select new BoundResult(BoundKey.Limits, entry) { Check = check, IsListed = areListed },
    ], []).RankedBy(shortlist);

    public JudgedBounds RankedBy(Shortlist? shortlist) => new(all, [.. shortlist?.Sets.Select(set => set.Set) ?? []]);

    public IEnumerable<BoundResult> BreachesOf(string set) => Breaches.Where(limit => limit.Set == set);

    /// <summary>The same verdicts with other names for their sets.</summary>
    public JudgedBounds WithSetLabels(Func<string, string> label) =>
        new([.. all.Select(bound => bound.WithSetLabels(label))], [.. rankedSets.Select(label)]);

    private IEnumerable<BoundResult> FindBreaches(string set) =>
        from limit in LimitsBySet[set]
        let rareShare = limit.Verdict is BoundVerdict.Met ? limit.RareBreach?.Share : 0
        where rareShare is not null
        orderby limit.Verdict descending, rareShare descending
        select limit;
}
