using FlowSim.Analysis.Comparison;
using FlowSim.Analysis.Result;
using static FlowSim.Analysis.Report.ContrastText;

namespace FlowSim.Analysis.Report.Html;

/// <summary>The headline and drawbacks beside the cards of a set that the reader chose, such as the one that is edited
/// in <c>watch</c>. They come from the comparisons on those cards, so both say the same.</summary>
internal sealed record SubjectText(string Headline, IReadOnlyList<string> Drawbacks)
{
    /// <summary>Whether the headline precedes the Answer, as it does for an edited set.</summary>
    public bool Leads { get; init; }

    /// <summary>Writes the sentences; null if the report's conclusion already makes the comparison on the cards.
    /// </summary>
    /// <param name="leader">The set that the conclusion favours; null for none.</param>
    /// <param name="edit">The comparison on the cards if their set is edited; otherwise null.</param>
    public static SubjectText? Of(ScenarioResult result, StudyComparison comparison, Overview overview, string? leader,
        EditComparison? edit)
    {
        Contrast[] cardContrasts = [.. overview.Numbers.Select(number => number.Contrast).OfType<Contrast>()
            .OrderByDescending(contrast => result.RankingMetrics.Contains(contrast.Metric))];
        if (cardContrasts is not [var first, ..]) return null;
        bool isConclusion = (result.Sets.Count <= 2 || first.Set == leader) && first.Reference == result.Sets[0];
        // A study's conclusion opens with the worst outcome, whichever arm has it.
        if (isConclusion && (edit is null || !result.IsArmStudy)) return null;
        ArmLabels labels = new(result);
        ScenarioResult labelled = labels.Labelled();
        // An edit applies to every strategy of a study, so the headline has each of them.
        IGrouping<(string Set, string Reference), Contrast>[] pairs = [.. cardContrasts
            .GroupBy(contrast => (contrast.Set, contrast.Reference)).Take(edit is null ? 1 : cardContrasts.Length)];
        IEnumerable<Drawback> drawbacks =
            from pair in pairs
            from drawback in edit?.DrawbacksOf(pair.Key.Set, pair.Key.Reference)
                ?? Drawback.FindAll(comparison.Variants, pair.Key.Set, pair.Key.Reference)
            where DrawbackText.IsReported(drawback)
                && drawback.Kind is DrawbackKind.Worse or DrawbackKind.RareHarm or DrawbackKind.MoreBlocks
            select drawback with { Contrast = labels.Relabel(drawback.Contrast) };
        RichText? drawbackText = new DrawbackSummary(labelled).ListBySet([.. drawbacks]);
        string name = NameOf(result, first.Set, labels.Relabel(first).Set);
        string headline = pairs is [var only] ? HeadlineOf(labelled, name, [.. only.Select(labels.Relabel)])
            : HeadlineOfArms(result, [.. pairs.Select(pair => pair.First())]);
        return new SubjectText(headline, drawbackText is null ? [] : AnswerLines.Split(drawbackText.Text))
        { Leads = edit is not null };
    }

    /// <summary>A set's label, with its problems.</summary>
    private static string NameOf(ScenarioResult result, string set, string label) =>
        ArmLabels.WithFlowGoMark(result, set, label)
        + (SetBadge.Of(result, set) is { Problems: not "" } badge ? $" ({badge.Text})" : "");

    /// <summary>The values and the verdict of several edited arms of a study, in their one metric.</summary>
    private static string HeadlineOfArms(ScenarioResult result, Contrast[] contrasts)
    {
        IEnumerable<string> arms =
            from contrast in contrasts
            let arm = ArmLabels.ArmOf(result, contrast.Set)
            let label = string.Join(" at ", arm.Factors.Select(level => level.Text).Prepend(arm.Strategy))
            select $"{NameOf(result, arm.Set, label)} {Values(contrast).Text}, {Word(contrast)}";
        string metric = MetricFormatter.Capitalized(result.LabelledMetric(contrasts[0].Metric).DisplayName);
        return $"{metric}, edited vs unedited: {string.Join("; ", arms)}.";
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
            : $"{name} vs {first.Reference} in {metric}: {Values(first).Text}, {Word(first)}.";
    }
}
