using FlowSim.Analysis.Result;
using FlowSim.Analysis.Statistics;

namespace FlowSim.Analysis.Report.Html;

/// <summary>The charts of <c>sensitivity</c> and <c>robustness</c>.</summary>
internal static class VariantOverview
{
    public static Overview Build(ScenarioResult result, SensitivityResult sensitivity)
    {
        if (SensitivityTopic.InOrder(sensitivity.Without(result.Unchanged)) is not [var answer, ..])
            return new Overview([], []);
        MetricFormatter format = SensitivityText.AmountsOf(answer);
        bool isDifference = answer.Reference is not null;
        string what = isDifference ? $"{answer.Set} minus {answer.Reference}" : answer.Set;
        VariantEffect[] variants =
            [.. answer.Variants.OrderByDescending(effect => (effect.Reverses, effect.MayReverse))];
        return Overview.From(new Intervals("Variants",
            $"{what} under each model variant: {format.Summary}",
            [Series.OfBaseCase("assumed model"), Series.OfOther(result, "model variant", 0)],
            [
                new Facet("", (isDifference ? "difference in " : "") + format.Axis,
                    [Row(answer.Assumed, 0) with { Label = "assumed model" },
                        .. variants.Select(effect => Row(effect, 1))])
                {
                    IsDifference = isDifference,
                    Band = !isDifference ? null
                        : new Zone("equivalence margin", -answer.Margin * format.Scale, answer.Margin * format.Scale),
                },
            ]));

        ChartRow Row(VariantEffect effect, int series) => new(effect.Name,
            format.Cell(effect.Estimate, isDifference).Text,
            effect.Estimate is not { } estimate || (isDifference && estimate.Censoring is CensoringKind.InPart) ? [] :
            [
                Mark.Of(series, estimate, format.Scale,
                    $"{what}, {effect.Name}: {SetOverview.WithInterval(format, estimate, isDifference)}."),
            ])
        {
            Badge = effect.Reverses ? "reverses the verdict" : effect.MayReverse ? "may reverse it"
                : isDifference ? SensitivityText.Verdict(effect) : "",
            Tone = effect.Reverses ? Tone.Bad : Tone.Plain,
        };
    }

    public static Overview Build(ScenarioResult result, RobustnessResult robustness)
    {
        if (robustness.WorstCases is not [var first, ..]) return new Overview([], []);
        MetricFormatter format =
            new(first.Metric,
                robustness.Cases.SelectMany(EstimatesIn).Select(metricEstimate => metricEstimate.Estimate?.Value));
        ChartRow[] rows = [.. robustness.Counted.OrderByDescending(variant => Losers(variant).Any()).Select(Row)];
        return Overview.From(new Intervals("Cases",
            $"Each condition and model variant: {format.Summary} (lost cases first)",
            [.. result.Sets.Select(set => Series.OfSet(result, set, set))],
            [new Facet("", format.Axis, rows)]));

        IEnumerable<MetricEstimate> EstimatesIn(RobustnessCase variant) =>
            variant.Estimates.Where(estimate => estimate.Metric == first.Metric);

        IEnumerable<string> Losers(RobustnessCase variant) =>
            variant.Losses.Select(loss => loss.Set).Intersect(robustness.Tested);

        ChartRow Row(RobustnessCase variant) => new(MetricFormatter.Heading(variant.Name), "",
        [
            .. from estimate in EstimatesIn(variant)
               where estimate.Estimate is not null
               select Mark.Of(SetOverview.IndexIn(result.Sets, estimate.Set), estimate.Estimate!, format.Scale,
                   $"{estimate.Set}, {MetricFormatter.Heading(variant.Name)}: "
                   + $"{SetOverview.WithInterval(format, estimate.Estimate!, isSigned: false)}."),
        ])
        { Badge = Standing(variant).Text, Tone = Standing(variant).Tone };

        (string Text, Tone Tone) Standing(RobustnessCase variant)
        {
            string winners = string.Join(", ", variant.Winners);
            string symptoms = SymptomLabel.Format(variant.Winners.SelectMany(set => result.AvoidableSymptomsOf(set)));
            if (Losers(variant).Any()) return ($"lost by {string.Join(", ", Losers(variant))}", Tone.Plain);
            if (variant.Winners.Count == 0) return (result.Sets.Count > 1 ? "no winner" : "", Tone.Plain);
            return symptoms.Length > 0 ? ($"led by {winners}; {symptoms}", Tone.Plain) : ($"★ {winners}", Tone.Good);
        }
    }
}
