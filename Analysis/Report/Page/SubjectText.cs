using FlowSim.Analysis.Comparison;
using FlowSim.Analysis.Result;
using static FlowSim.Analysis.Report.ContrastText;

namespace FlowSim.Analysis.Report.Page;

/// <summary>The sentences around the key numbers of a set that the reader chose, such as the candidate of
/// <c>watch</c>. They come from the comparisons on its cards, so both say the same.</summary>
internal sealed record SubjectText(string Headline, IReadOnlyList<string> Drawbacks)
{
    /// <summary>The sentences; null if the report's conclusion is already about the set on the cards.</summary>
    /// <param name="leader">The set that the conclusion speaks well of; null for none.</param>
    public static SubjectText? Of(ScenarioResult result, StudyComparison judged, Overview overview, string? leader)
    {
        Contrast[] shown = [.. overview.Numbers.Select(one => one.Contrast).OfType<Contrast>()
            .OrderByDescending(one => result.RankingMetrics.Contains(one.Metric))];
        if (result.Sets.Count <= 2 || shown is not [var first, ..]
            || first.Set == leader) return null;
        ArmLabels labels = new(result);
        ScenarioResult labelled = labels.Labelled();
        Contrast[] own = [.. shown.Where(one => (one.Set, one.Reference) == (first.Set, first.Reference))
            .Select(labels.Relabel)];
        string name = own[0].Set + (result.IsInFlowGo(first.Set) ? "" : ArmLabels.NotInFlowGo)
            + (SetBadge.Of(result, first.Set) is { Problems: not "" } badge ? $" ({badge.Text})" : "");
        Drawback[] drawbacks = [.. Drawback.FindAll(judged.Variants, first.Set, first.Reference)
            .Where(one => DrawbackText.IsReported(one)
                && one.Kind is DrawbackKind.Worse or DrawbackKind.RareHarm or DrawbackKind.MoreBlocks)
            .Select(one => one with { Contrast = labels.Relabel(one.Contrast) })];
        RichText? against = new DrawbackSummary(labelled).Lists(drawbacks);
        return new SubjectText(HeadlineOf(labelled, name, own), against is null ? [] : AnswerLines.Split(against.Text));
    }

    /// <summary>The first gain and the first loss, or else the verdict on the first metric.</summary>
    private static string HeadlineOf(ScenarioResult result, string name, Contrast[] shown)
    {
        Contrast[] changes = [.. shown.Where(one => one.IsGain || one.IsCost).DistinctBy(one => one.IsGain)];
        if (changes.Length > 0)
        {
            string typically = Array.Exists(changes, one => one.IsOfMostRuns) ? " typically" : "";
            return $"Vs {changes[0].Reference}, {name}{typically} "
                + string.Join(", but ", changes.Select(one => Effect(one).Text + MetricFormatter.Under(one, result)))
                + ".";
        }

        Contrast first = shown[0];
        string metric = result.Labelled(first.Metric).DisplayName + MetricFormatter.Under(first, result);
        return first switch
        {
            { IsEqual: true } => $"{name} is {Word(first)} to {first.Reference} in {metric}.",
            _ => $"{name} vs {first.Reference} in {metric}: {Word(first)}.",
        };
    }
}
