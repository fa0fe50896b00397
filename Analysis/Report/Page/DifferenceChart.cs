using FlowSim.Analysis.Result;
using static System.FormattableString;

namespace FlowSim.Analysis.Report.Page;

/// <summary>The chart of paired differences from the baseline, with a facet for each metric and condition.</summary>
internal static class DifferenceChart
{
    /// <summary>Null unless sets are paired.</summary>
    /// <param name="name">The tab label.</param>
    public static Intervals? Build(ScenarioResult result, string name, IEnumerable<string> metrics)
    {
        if (result.Sets.Count < 2 || result.Committees is not null || result.Curve is not null) return null;
        Facet[] facets = [.. metrics.SelectMany(metric => FacetsOf(result, metric))];
        Series[] series = [.. result.Sets.Select(set => Series.OfSet(result, set, Series.LabelOf(result, set)))];
        string title = $"{(series is [_, var only] ? only.Name : "Each set")} minus {series[0].Name}, paired by seed";
        return facets is [] ? null : new Intervals(name, title, series, facets);
    }

    private static IEnumerable<Facet> FacetsOf(ScenarioResult result, string metric)
    {
        Contrast[] all = [.. result.Estimates.Where(one => one.Metric == metric)
            .Select(one => one.VersusBaseline).OfType<Contrast>()
            .Select(one => ExposureValues.ForDisplay(result, one))];
        if (all.Select(one => one.Difference).MaxBy(one => one?.Level ?? (one is null ? -1 : 0)) is not { } sample)
            yield break;
        MetricFormatter names = new(result.Labelled(all[0].Metric), []);
        MetricMarks values = new(result, null, metric);
        string axis = names.DifferenceAxis + PeriodText.Over(result, metric)
            + (sample.Statistic is Statistic.Median ? ": median" : ": mean")
            + (sample.Level is { } level ? Invariant($", {100 * level:0}% CI") : "");
        foreach (string condition in values.Conditions)
        {
            var there = all.Where(one => one.Condition == condition).ToLookup(one => one.Set);
            double? margin = there.SelectMany(set => set).Min(one => one.Margin) * names.Scale;
            yield return new Facet(values.FacetOf(condition, []).Title, axis, [.. result.Sets.SelectMany(RowsOf)])
            {
                IsDifference = true,
                Band = margin is > 0 ? new Zone("equivalence margin", -margin, margin) : null,
            };

            // The baseline has a row only if its own runs need a remark.
            ChartRow[] RowsOf(string set, int series)
            {
                ChartRow own = values.RowOf(series, set, condition);
                if (series == 0)
                    return own is { Badge: "", Problems: "" } ? [] : [own with { Text = "baseline", Marks = [] }];
                bool isPaired = own.Marks is not [] && !result.IsCancelled(result.Sets[0], condition);
                if (isPaired && there[set].FirstOrDefault() is { Difference: not null } change)
                    return [RowOf(result, own, change, names)];
                return [own.Marks is [] ? own : own with { Text = "not compared", Marks = [] }];
            }
        }
    }

    /// <param name="own">The row of the set's own value.</param>
    private static ChartRow RowOf(ScenarioResult result, ChartRow own, Contrast change, MetricFormatter names)
    {
        FormattedValue figure =
            names.IsWindowMetric ? ArmTable.FigureOf(change) : new MetricFormatter(change).Format(change.Difference!, true);
        string verdict = ContrastText.Verdict(change);
        string story =
            $"{own.Label} minus {Series.LabelOf(result, change.Reference)}{MetricFormatter.Under(change, result)}, "
            + $"{names.Label}: {figure.Wide.Text}; {verdict}.";
        Mark mark = Mark.Of(own.Marks[0].Series, change.Difference!, names.Scale, story) with
        {
            Set = change.Set,
            Scenario = own.Marks[0].Scenario,
        };
        Tone tone = ContrastText.ToneOf(change);
        bool isFlawed = !result.MayBeBest(change.Set) || own.Problems is not "";
        return new ChartRow(own.Label, figure.Cell.Text, figure.IsUnknown ? [] : [mark])
        {
            Badge = verdict,
            Tone = tone is Tone.Good && isFlawed ? Tone.Plain : tone,
        }.With(own.Problems);
    }
}
