using FlowSim.Analysis.Comparison;

namespace FlowSim.Analysis.Result;

/// <summary>A sweep of one numeric parameter, and the values at which it stops meeting the limits.</summary>
/// <param name="Key">The key under <c>sweep</c>.</param>
/// <param name="Sets">The swept sets, the lowest value first.</param>
internal sealed record ParameterSweep(string Key, IReadOnlyList<string> Sets)
{
    /// <summary>The consecutive sets that meet the limits. They ascend if a higher value breaks a limit, and otherwise
    /// descend.</summary>
    public IReadOnlyList<string> SetsWithinLimits { get; private init; } = [];

    /// <summary>The ends of that range beyond which a value breaks a limit. If no value does, the ends that are not the
    /// baseline.</summary>
    public IReadOnlyList<string> Thresholds { get; private init; } = [];

    /// <summary>The drawbacks of the thresholds, each against the set that <see cref="ReferenceFor"/> gives.</summary>
    public IReadOnlyList<Drawback> Costs { get; private init; } = [];

    /// <summary>Adds the sweep and the costs of its thresholds to a result, if its sets sweep exactly one numeric
    /// parameter.</summary>
    public static ScenarioResult AddTo(ScenarioResult result, StudyComparison comparison)
    {
        FactorLevel[] levels = [.. result.Sets.SelectMany(result.LevelsOf)];
        bool sweepsOneNumber = levels.Length > 1
            && levels.All(level => level is { Kind: FactorKind.Choice, Number: not null })
            && levels.All(level => level.Factor == levels[0].Factor);
        if (!sweepsOneNumber) return result;

        IEnumerable<string> swept = result.Sets.Where(set => result.LevelsOf(set).Any());
        ParameterSweep sweep = new(levels[0].Factor, [.. swept.OrderBy(set => result.LevelsOf(set).First().Number)]);
        if (result.Decision is not { } decision || comparison.Shortlist is not { Limits.Count: > 0 })
            return result with { Sweep = sweep };

        sweep = sweep.WithRange(decision, result.Sets[0]);
        IReadOnlyList<VariantComparison> conditions = comparison.WithDefaultMetric().Variants;
        Drawback[] costs = [.. sweep.Thresholds.SelectMany(set => CostsOf(set, sweep.ReferenceFor(set, result)))];
        result = result with { Sweep = sweep with { Costs = costs } };

        // If a value breaks a limit, the result lists the thresholds' drawbacks besides the leaders' drawbacks.
        return swept.Any(BreaksLimit) ? result with { Drawbacks = [.. result.Drawbacks.Union(costs)] } : result;

        bool BreaksLimit(string set) => decision.PlaceOf(set).IsRuledOut
            && result.JudgedBounds.BreachesOf(set).Any(limit => limit.Verdict is not BoundVerdict.Met);

        IReadOnlyList<Drawback> CostsOf(string set, string? reference)
        {
            if (reference is null) return [];
            if (reference == comparison.Study.Sets[0]) return Drawback.FindAll(conditions, set, reference);
            // Secondary metrics are tested only against the first set, so judge the two again.
            VariantComparison[] pairOnly = [.. conditions.Where(variant => variant.Judged.IndexOf(reference) >= 0)
                .Select(variant => variant with { Judged = variant.Judged.RestrictedTo([reference, set]) })];
            return Drawback.FindAll(pairOnly, set, reference);
        }
    }

    /// <summary>The set against which a threshold's costs are measured: the baseline, or else an end of the range
    /// within the limits. It must be neither ruled out nor the threshold itself; null if no set qualifies.</summary>
    public string? ReferenceFor(string threshold, ScenarioResult result) =>
        new[] { result.Sets[0], SetsWithinLimits[0], SetsWithinLimits[^1] }.FirstOrDefault(set =>
            set != threshold && !result.Decision!.PlaceOf(set).IsRuledOut);

    /// <summary>Finds the range around the baseline or, if that does not meet the limits, around the best value.
    /// </summary>
    private ParameterSweep WithRange(Decision decision, string baseline)
    {
        string[] meetingLimits =
            [.. decision.Ranking.Where(set => set.IsEligible).Select(placedSet => placedSet.Set).Intersect(Sets)];
        if (meetingLimits is []) return this;

        string start = meetingLimits.Contains(baseline) ? baseline : meetingLimits[0];
        string[] below = [.. Sets.TakeWhile(set => set != start).Reverse()];
        string[] above = [.. Sets.SkipWhile(set => set != start).Skip(1)];
        string[] ascendingRange =
            [.. below.TakeWhile(meetingLimits.Contains).Reverse(), start, .. above.TakeWhile(meetingLimits.Contains)];
        bool breaksBelow = below.Any(IsRuledOut), breaksAbove = above.Any(IsRuledOut);
        (string End, bool BreaksBeyond)[] sides = [(ascendingRange[0], breaksBelow), (ascendingRange[^1], breaksAbove)];
        bool breaksNoLimit = !breaksBelow && !breaksAbove;
        return this with
        {
            SetsWithinLimits = breaksAbove ? ascendingRange : [.. Enumerable.Reverse(ascendingRange)],
            Thresholds = [.. sides.Where(side => breaksNoLimit ? side.End != baseline : side.BreaksBeyond)
                .Select(side => side.End).Distinct()],
        };

        bool IsRuledOut(string set) => decision.PlaceOf(set).IsRuledOut;
    }
}
