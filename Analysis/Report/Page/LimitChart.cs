using FlowSim.Analysis.Comparison;
using FlowSim.Analysis.Result;

namespace FlowSim.Analysis.Report.Page;

/// <summary>
/// Charts the values that a scenario's limits test: absolute values for a <c>within</c> limit, differences between sets
/// for a <c>than</c> limit. A set can break such a limit although its plain median lies within it.
/// </summary>
internal static class LimitChart
{
    private const int MaxLimits = 2;

    /// <summary>Charts the limits that rule out a set, or else the first limits; null without limits.</summary>
    public static Intervals? Build(ScenarioResult result, StudyComparison? judged, IReadOnlyList<string> sets)
    {
        if (judged?.Shortlist is not { Limits.Count: > 0 } shortlist) return null;
        SetLimit[] broken =
            [.. shortlist.Sets.SelectMany(set => set.Breaches).Select(breach => breach.Limit).Distinct()];
        return new Intervals("Limits", $"Limits: median{SetOverview.LevelOf(result)}",
            [.. judged.Variants.Select(condition => Series.OfCondition(result, condition.Name))],
            [.. (broken.Length > 0 ? broken : shortlist.Limits).Take(MaxLimits).Select(FacetOf)]);

        Facet FacetOf(SetLimit limit)
        {
            (string Set, LimitedValue[] Values)[] rows =
                [.. sets.Select(set => (set, ValuesOf(result, judged, limit, set)))];
            MetricFormatter format = new(limit.Quantity,
                rows.SelectMany(row => row.Values).Select(one => (double?)one.Estimate.Value));
            return new Facet("", Named(limit, format.Axis),
            [
                .. from row in rows
                   let badge = SetBadge.Of(result, row.Set)
                   select new ChartRow(row.Set, row.Values is [var only] ? format.Cell(only.Estimate).Text : "",
                       [.. row.Values.Select(one => MarkOf(row.Set, one))])
                   { Badge = badge.Rank, Tone = badge.Tone, Problems = badge.Problems },
            ])
            {
                Band = new Zone("within the limit", (limit.Limit.IsDistance ? 0 : limit.Limit.Min) * format.Scale,
                    limit.Limit.Max * format.Scale),
            };

            Mark MarkOf(string set, LimitedValue one) => Mark.Of(one.Variant, one.Estimate, format.Scale,
                $"{set}{MetricFormatter.Under(one.Condition, result)}, {Named(limit, format.Label)}: "
                + $"{SetOverview.WithInterval(format, one.Estimate, isSigned: false)}.") with
            {
                Set = set,
                Scenario = one.Variant == 0 ? null : $"{result.Scenario}@{one.Condition}",
            };
        }
    }

    /// <summary>A set's worst value of a metric across conditions; null if the metric has no limit.</summary>
    public static KeyNumber? Number(ScenarioResult result, StudyComparison? judged, string metric, string set)
    {
        if (judged?.Shortlist?.Limits.FirstOrDefault(one => one.AppliesTo(set)
            && one.Limit.Metric.Name == metric) is not { } limit) return null;
        Breach? breach = judged.Shortlist.Sets.Where(one => one.Set == set)
            .SelectMany(one => one.Breaches).Where(one => one.Limit == limit).MaxBy(one => one.IsSignificant);
        LimitedValue? worst = ValuesOf(result, judged, limit, set).MaxBy(one => (
            one.Condition == breach?.Condition,
            limit.Limit.Excess(one.Estimate.Value)));
        if (worst is null) return null;
        RareBreach? rare = judged.Shortlist.Sets.Where(one => one.Set == set)
            .SelectMany(one => one.Rare).FirstOrDefault(one => one.Limit == limit);
        MetricFormatter format = new(limit.Quantity, [worst.Estimate.Value]);
        return new KeyNumber(
            Named(limit, format.Label), result.Sets.Count > 1 ? set : null,
            format.Cell(worst.Estimate).Text, $"limit {(limit with { In = [], Set = null }).Text}"
                + (result.Conditions.Count > 1 ? $"; worst: {MetricFormatter.Heading(worst.Condition)}" : ""))
        {
            Change = breach is not null ? breach.IsSignificant ? "breaks limit" : "may break limit"
                : rare is null ? "within limit"
                : FormattableString.Invariant($"{rare.Runs}/{rare.Total} past limit"),
            Tone = (breach, rare) is (null, null) ? Tone.Good : breach is { IsSignificant: true } ? Tone.Bad : Tone.Plain,
        };
    }

    private static LimitedValue[] ValuesOf(ScenarioResult result, StudyComparison judged, SetLimit limit, string set) =>
    [
        .. from condition in judged.Variants.Index()
           where !result.IsCancelled(set, condition.Item.Condition)
           where limit.HoldsIn(condition.Item.Condition) && limit.AppliesTo(set)
           let estimate = IntervalEstimate.OfLimited(
               limit.EstimateOf(set, new VariantRuns(condition.Item.Condition, condition.Item.Judged.Runs)),
                   limit.Limit.Metric)
           where estimate is not null
           select new LimitedValue(condition.Index, condition.Item.Condition, estimate),
    ];

    private static string Named(SetLimit limit, string metric) => (limit.Limit.IsDistance ? "absolute " : "")
        + (limit.Than is null ? metric : $"difference from {limit.Than} in {metric}");

    private sealed record LimitedValue(int Variant, string Condition, IntervalEstimate Estimate);
}
