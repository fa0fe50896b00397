using FlowSim.Analysis.Result;
using static System.FormattableString;

namespace FlowSim.Analysis.Report.Html;

/// <summary>The chart of paired differences from the baseline, with a facet for each metric and condition.</summary>
internal static class DifferenceChart
{
    /// <summary>Builds the chart; null unless all sets can be paired with one baseline.</summary>
    /// <param name="name">The tab label.</param>
    public static Intervals? Build(ScenarioResult result, string name, IEnumerable<string> metrics)
    {
        if (result.Sets.Count < 2 || result.VariesNodeCounts || result.Curve is not null) return null;
        Facet[] facets = [.. metrics.SelectMany(metric => FacetsOf(result, metric))];
        Series[] series = [.. result.Sets.Select(set => Series.OfSet(result, set, Series.LabelOf(result, set)))];
        string title = $"{(series is [_, var only] ? only.Name : "Each set")} minus {series[0].Name}, paired by seed";
        return facets is [] ? null : new Intervals(name, title, series, facets);
    }

    private static IEnumerable<Facet> FacetsOf(ScenarioResult result, string metric)
    {
        Contrast[] contrasts = [.. result.Estimates.Where(estimate => estimate.Metric == metric)
            .Select(estimate => estimate.VersusBaseline).OfType<Contrast>()
            .Select(contrast => ExposureValues.ForDisplay(result, contrast))];

        // The axis names the statistic and confidence level of a difference, preferably of one with an interval.
        IEnumerable<IntervalEstimate> differences =
            contrasts.Select(contrast => contrast.Difference).OfType<IntervalEstimate>();
        if (differences.MaxBy(estimate => estimate.Level ?? 0) is not { } representative) yield break;
        MetricFormatter formatter = new(result.LabelledMetric(contrasts[0].Metric), []);
        MetricMarks marks = new(result, comparison: null, metric);
        string axis = formatter.DifferenceAxis + PeriodText.Over(result, metric)
            + (representative.Statistic is Statistic.Median ? ": median" : ": mean")
            + (representative.Level is { } level ? Invariant($", {100 * level:0}% CI") : "");
        foreach (string condition in marks.Conditions)
        {
            var bySet = contrasts.Where(contrast => contrast.Condition == condition).ToLookup(contrast => contrast.Set);
            double? margin = bySet.SelectMany(set => set).Min(contrast => contrast.Margin) * formatter.Scale;
            yield return new Facet(marks.FacetOf(condition, []).Title, axis, [.. result.Sets.SelectMany(RowsOf)])
            {
                IsDifference = true,
                Band = margin is > 0 ? new Zone("equivalence margin", -margin, margin) : null,
            };

            // The baseline has a row only if its own runs need a remark.
            ChartRow[] RowsOf(string set, int series)
            {
                ChartRow row = marks.RowOf(series, set, condition);
                bool isBaseline = series == 0;
                if (isBaseline)
                    return row is { Badge: "", Problems: "" } ? [] : [row with { Text = "baseline", Marks = [] }];
                bool isPaired = row.Marks is not [] && !result.OverridesCondition(result.Sets[0], condition);
                if (isPaired && bySet[set].FirstOrDefault() is { Difference: not null } change)
                    return [RowOf(result, row, change, formatter)];
                return [row.Marks is [] ? row : row with { Text = "not compared", Marks = [] }];
            }
        }
    }

    /// <summary>Turns the row of a set's own value into that of its difference from the baseline.</summary>
    private static ChartRow RowOf(ScenarioResult result, ChartRow row, Contrast change, MetricFormatter formatter)
    {
        FormattedValue value = formatter.IsWindowMetric
            ? ArmTable.DifferenceOf(change)
            : new MetricFormatter(change).Format(change.Difference!, isSigned: true);
        string verdict = ContrastText.Verdict(change);
        string story =
            $"{row.Label} minus {Series.LabelOf(result, change.Reference)}{MetricFormatter.Under(change, result)}, "
            + $"{formatter.Label}: {value.Wide.Text}; {verdict}.";
        Mark mark = Mark.Of(row.Marks[0].Series, change.Difference!, formatter.Scale, story) with
        {
            Set = change.Set,
            Scenario = row.Marks[0].Scenario,
        };
        Tone tone = ContrastText.ToneOf(change);
        bool isFlawed = !result.MayBeBest(change.Set) || row.Problems is not "";
        return new ChartRow(row.Label, value.Cell.Text, value.IsUnknown ? [] : [mark])
        {
            Badge = verdict,
            Tone = tone is Tone.Good && isFlawed ? Tone.Plain : tone,
        }.WithProblems(row.ProblemList);
    }
}
