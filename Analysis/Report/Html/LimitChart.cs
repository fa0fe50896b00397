using FlowSim.Analysis.Comparison;
using FlowSim.Analysis.Result;

namespace FlowSim.Analysis.Report.Html;

/// <summary>
/// Charts the values that a scenario's limits test: absolute values for a <c>within</c> limit, differences between sets
/// for a <c>than</c> limit. A set can break such a limit although its plain median lies within it.
/// </summary>
internal static class LimitChart
{
    private const int MaxLimits = 2;

    /// <summary>Charts the limits that rule out a set, or else the first limits; null without limits.</summary>
    public static Intervals? Build(ScenarioResult result, StudyComparison? comparison, IReadOnlyList<string> sets)
    {
        if (comparison?.Shortlist is not { Limits.Count: > 0 } shortlist) return null;
        SetLimit[] brokenLimits =
            [.. shortlist.Sets.SelectMany(set => set.Breaches).Select(breach => breach.Limit).Distinct()];
        return new Intervals("Limits", $"Limits: median{SetOverview.ConfidenceSuffixOf(result)}",
            [.. comparison.Variants.Select(condition => Series.OfCondition(result, condition.Name))],
            [.. (brokenLimits.Length > 0 ? brokenLimits : shortlist.Limits).Take(MaxLimits).Select(FacetOf)]);

        Facet FacetOf(SetLimit limit)
        {
            (string Set, LimitedValue[] Values)[] rows =
                [.. sets.Select(set => (set, ValuesOf(result, comparison, limit, set)))];
            MetricFormatter format = new(limit.Quantity,
                rows.SelectMany(row => row.Values).Select(value => (double?)value.Estimate.Value));
            return new Facet("", QuantityName(limit, format.Axis),
            [
                .. from row in rows
                   let badge = SetBadge.Of(result, row.Set)
                   select new ChartRow(row.Set, row.Values is [var only] ? format.Cell(only.Estimate).Text : "",
                       [.. row.Values.Select(value => MarkOf(row.Set, value))])
                   { Badge = badge.Rank, Tone = badge.Tone }.WithProblems(badge.ProblemList),
            ])
            {
                Band =
                    new Zone("within the limit", (limit.Limit.IsOnAbsoluteValue ? 0 : limit.Limit.Min) * format.Scale,
                    limit.Limit.Max * format.Scale),
            };

            Mark MarkOf(string set, LimitedValue value) => Mark.Of(value.ConditionIndex, value.Estimate, format.Scale,
                $"{set}{MetricFormatter.Under(value.Condition, result)}, {QuantityName(limit, format.Label)}: "
                + $"{SetOverview.WithInterval(format, value.Estimate, isSigned: false)}.") with
            {
                Set = set,
                Scenario = value.ConditionIndex == 0 ? null : $"{result.Scenario}@{value.Condition}",
            };
        }
    }

    /// <summary>The card of a set's worst value of a metric across conditions; null if the metric has no
    /// limit.</summary>
    public static KeyNumber? BuildKeyNumber(ScenarioResult result, StudyComparison? comparison, string metric,
        string set)
    {
        if (comparison?.Shortlist?.Limits.FirstOrDefault(setLimit => setLimit.AppliesTo(set)
            && setLimit.Limit.Metric.Name == metric) is not { } limit) return null;
        IEnumerable<SetStanding> standings = comparison.Shortlist.Sets.Where(standing => standing.Set == set);
        Breach? breach = standings.SelectMany(standing => standing.Breaches)
            .Where(candidate => candidate.Limit == limit).MaxBy(candidate => candidate.IsSignificant);

        // The value of the breach's condition, or else the one that is closest to the limit or furthest beyond it.
        LimitedValue? worst = ValuesOf(result, comparison, limit, set)
            .MaxBy(value => (value.Condition == breach?.Condition, limit.Limit.Excess(value.Estimate.Value)));
        if (worst is null) return null;
        RareBreach? rare =
            standings.SelectMany(standing => standing.RareBreaches)
                .FirstOrDefault(rareBreach => rareBreach.Limit == limit);
        (string verdict, Tone tone) = (breach, rare) switch
        {
            ({ IsSignificant: true }, _) => ("breaks limit", Tone.Bad),
            (not null, _) => ("may break limit", Tone.Plain),
            (null, not null) => (FormattableString.Invariant($"{rare.Runs}/{rare.Total} past limit"), Tone.Plain),
            _ => ("within limit", Tone.Good),
        };
        MetricFormatter format = new(limit.Quantity, [worst.Estimate.Value]);
        string note = $"limit {(limit with { Conditions = [], Set = null }).Text}"
            + (result.Conditions.Count > 1 ? $"; worst: {MetricFormatter.Heading(worst.Condition)}" : "");
        return new KeyNumber(
            QuantityName(limit, format.Label), result.Sets.Count > 1 ? set
                : null, format.Cell(worst.Estimate).Text, note)
        { Change = verdict, Tone = tone };
    }

    /// <summary>A set's value that a limit tests, under each condition in which the limit applies.</summary>
    private static LimitedValue[] ValuesOf(ScenarioResult result, StudyComparison comparison,
        SetLimit limit, string set) =>
    [
        .. from condition in comparison.Variants.Index()
           where !result.OverridesCondition(set, condition.Item.Condition)
           where limit.AppliesUnder(condition.Item.Condition) && limit.AppliesTo(set)
           let estimate = IntervalEstimate.OfLimitCheck(
               limit.EstimateOf(set, new VariantRuns(condition.Item.Condition, condition.Item.Judged.Runs)),
                   limit.Limit.Metric)
           where estimate is not null
           select new LimitedValue(condition.Index, condition.Item.Condition, estimate),
    ];

    private static string QuantityName(SetLimit limit,
        string metric) => (limit.Limit.IsOnAbsoluteValue ? "absolute " : "")
        + (limit.Than is null ? metric : $"difference from {limit.Than} in {metric}");

    private sealed record LimitedValue(int ConditionIndex, string Condition, IntervalEstimate Estimate);
}
