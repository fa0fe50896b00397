using FlowSim.Analysis.Comparison;
using FlowSim.Analysis.Result;
using static FlowSim.Analysis.Report.ContrastText;

namespace FlowSim.Analysis.Report.Html;

/// <summary>The headline and drawbacks beside the cards of a set that the reader chose, such as the one that is edited
/// in <c>watch</c>. They come from the comparisons on those cards, so both say the same.</summary>
internal sealed record SubjectText(string Headline, IReadOnlyList<string> Drawbacks)
{
    /// <summary>Writes the sentences; null if the report's conclusion is already about the set on the cards, as it
    /// always is with two sets.</summary>
    /// <param name="leader">The set that the conclusion favours; null for none.</param>
    public static SubjectText? Of(ScenarioResult result, StudyComparison comparison, Overview overview, string? leader)
    {
        Contrast[] cardContrasts = [.. overview.Numbers.Select(number => number.Contrast).OfType<Contrast>()
            .OrderByDescending(contrast => result.RankingMetrics.Contains(contrast.Metric))];
        if (result.Sets.Count <= 2 || cardContrasts is not [var first, ..] || first.Set == leader) return null;
        ArmLabels labels = new(result);
        ScenarioResult labelled = labels.Labelled();
        Contrast[] contrasts = [.. cardContrasts
            .Where(contrast => (contrast.Set, contrast.Reference) == (first.Set, first.Reference))
            .Select(labels.Relabel)];
        string name = ArmLabels.WithFlowGoMark(result, first.Set, label: contrasts[0].Set)
            + (SetBadge.Of(result, first.Set) is { Problems: not "" } badge ? $" ({badge.Text})" : "");
        Drawback[] drawbacks = [.. Drawback.FindAll(comparison.Variants, first.Set, first.Reference)
            .Where(drawback => DrawbackText.IsReported(drawback)
                && drawback.Kind is DrawbackKind.Worse or DrawbackKind.RareHarm or DrawbackKind.MoreBlocks)
            .Select(drawback => drawback with { Contrast = labels.Relabel(drawback.Contrast) })];
        RichText? drawbackText = new DrawbackSummary(labelled).ListBySet(drawbacks);
        return new SubjectText(HeadlineOf(labelled, name, contrasts),
            drawbackText is null ? [] : AnswerLines.Split(drawbackText.Text));
    }

    /// <summary>The first gain and the first loss, or else the verdict on the first metric.</summary>
    private static string HeadlineOf(ScenarioResult result, string name, Contrast[] cardContrasts)
    {
        Contrast[] changes =
            [.. cardContrasts.Where(contrast => contrast.IsGain || contrast.IsCost)
                .DistinctBy(contrast => contrast.IsGain)];
        if (changes.Length > 0)
        {
            string typicallyWord = Array.Exists(changes, contrast => contrast.IsOfMostRuns) ? " typically" : "";
            return $"Vs {changes[0].Reference}, {name}{typicallyWord} "
                + string.Join(", but ",
                    changes.Select(contrast => Effect(contrast).Text + MetricFormatter.Under(contrast, result)))
                + ".";
        }

        Contrast first = cardContrasts[0];
        string metric = result.LabelledMetric(first.Metric).DisplayName + MetricFormatter.Under(first, result);
        return first.IsEqual
            ? $"{name} is {Word(first)} to {first.Reference} in {metric}."
            : $"{name} vs {first.Reference} in {metric}: {Word(first)}.";
    }
}
