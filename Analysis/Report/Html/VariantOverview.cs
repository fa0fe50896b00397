using FlowSim.Analysis.Result;
using FlowSim.Analysis.Statistics;

namespace FlowSim.Analysis.Report.Html;

/// <summary>The charts of <c>sensitivity</c> and <c>robustness</c>.</summary>
internal static class VariantOverview
{
    /// <summary>The positions of the two series in the sensitivity chart.</summary>
    private const int AssumedSeries = 0, VariantSeries = 1;

    /// <summary>Charts the leading estimate under each model variant, those that reverse the verdict first.</summary>
    public static Overview Build(ScenarioResult result, SensitivityResult sensitivity)
    {
        if (SensitivityTopic.InOrder(sensitivity.WithoutUnchanged(result.Unchanged)) is not [var answer, ..])
            return new Overview([], []);
        MetricFormatter format = SensitivityText.FormatterOf(answer);
        bool isDifference = answer.Reference is not null;
        string subject = isDifference ? $"{answer.Set} minus {answer.Reference}" : answer.Set;
        VariantEffect[] variants =
            [.. answer.Variants.OrderByDescending(effect => (effect.Reverses, effect.MayReverse))];
        string title = $"{subject} under each model variant: {format.Summary}";
        Series[] series = [Series.OfBaseCase("assumed model"), Series.OfOther(result, "model variant", 0)];
        ChartRow[] rows =
        [
            Row(answer.Assumed, AssumedSeries) with { Label = "assumed model" },
            .. variants.Select(effect => Row(effect, VariantSeries)),
        ];
        double margin = answer.Margin * format.Scale;
        Facet facet = new("", (isDifference ? "difference in " : "") + format.Axis, rows)
        {
            IsDifference = isDifference,
            Band = isDifference ? new Zone("equivalence margin", -margin, margin) : null,
        };
        return Overview.From(new Intervals("Variants", title, series, [facet]));

        ChartRow Row(VariantEffect effect, int seriesIndex) =>
            new(effect.Name, format.Cell(effect.Estimate, isDifference).Text, MarksOf(effect, seriesIndex))
            { Badge = BadgeOf(effect), Tone = effect.Reverses ? Tone.Bad : Tone.Plain };

        Mark[] MarksOf(VariantEffect effect, int seriesIndex)
        {
            // After a halt, a difference may be anything.
            if (effect.Estimate is not { } estimate || (isDifference && estimate.Censoring is CensoringKind.InPart))
                return [];
            string text = $"{subject}, {effect.Name}: {SetOverview.WithInterval(format, estimate, isDifference)}.";
            return [Mark.Of(seriesIndex, estimate, format.Scale, text)];
        }

        string BadgeOf(VariantEffect effect)
        {
            if (effect.Reverses) return "reverses the verdict";
            if (effect.MayReverse) return "may reverse it";
            return isDifference ? SensitivityText.Verdict(effect) : "";
        }
    }

    /// <summary>Charts every set under each condition and model variant, first those in which a tested set
    /// loses.</summary>
    public static Overview Build(ScenarioResult result, RobustnessResult robustness)
    {
        if (robustness.WorstCases is not [var firstWorstCase, ..]) return new Overview([], []);
        MetricFormatter format =
            new(firstWorstCase.Metric,
                robustness.Cases.SelectMany(EstimatesIn).Select(metricEstimate => metricEstimate.Estimate?.Value));
        ChartRow[] rows =
            [.. robustness.InformativeCases.OrderByDescending(variant => Losers(variant).Any()).Select(Row)];
        return Overview.From(new Intervals("Cases",
            $"Each condition and model variant: {format.Summary} (lost cases first)",
            [.. result.Sets.Select(set => Series.OfSet(result, set, set))],
            [new Facet("", format.Axis, rows)]));

        IEnumerable<MetricEstimate> EstimatesIn(RobustnessCase variant) =>
            variant.Estimates.Where(estimate => estimate.Metric == firstWorstCase.Metric);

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
        { Badge = DescribeStanding(variant).Text, Tone = DescribeStanding(variant).Tone };

        (string Text, Tone Tone) DescribeStanding(RobustnessCase variant)
        {
            string winners = string.Join(", ", variant.Winners);
            string symptoms = SymptomLabel.Format(variant.Winners.SelectMany(set => result.AvoidableSymptomsOf(set)));
            if (Losers(variant).Any()) return ($"lost by {string.Join(", ", Losers(variant))}", Tone.Plain);
            if (variant.Winners.Count == 0) return (result.Sets.Count > 1 ? "no winner" : "", Tone.Plain);
            return symptoms.Length > 0 ? ($"led by {winners}; {symptoms}", Tone.Plain) : ($"★ {winners}", Tone.Good);
        }
    }
}
