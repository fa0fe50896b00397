using FlowSim.Analysis.Comparison;
using FlowSim.Analysis.Metrics;
using FlowSim.Analysis.Result;

namespace FlowSim.Analysis.Report.Html;

/// <summary>Compares a set that was edited in <c>watch</c> with the same set unedited. The table compares it with the
/// baseline, which may be another set. In an upgrade study, each arm is compared with the arm of the same strategy and
/// levels.</summary>
internal sealed class EditComparison(ScenarioResult result, StudyComparison comparison, string edited, string unedited)
{
    /// <summary>The most sets that get a sentence.</summary>
    private const int MaxSets = 3;

    /// <summary>The comparisons in the primary metrics under each condition. Losses come first, then gains, and among
    /// those of one metric the largest.</summary>
    public IReadOnlyList<Contrast> Contrasts => field ??=
    [
        .. from pair in ListPairs()
           from variant in StudyOf(pair.Edited).Variants
           where variant.Judged.IndexOf(pair.Edited) >= 0 && variant.Judged.IndexOf(pair.Unedited) >= 0
           from metric in result.RankingMetricsAsWritten.Index()
           let contrast = Compare(variant, metric.Item, pair.Edited, pair.Unedited)
           where contrast is not null
           orderby contrast.IsCost descending, contrast.IsGain descending, metric.Index,
               Math.Abs(contrast.Difference?.Value ?? 0) descending
           select contrast,
    ];

    /// <summary>A sentence for each edited set; none if the Answer has only this comparison to tell.</summary>
    public IReadOnlyList<string> Describe()
    {
        if (result.Sets.Count <= 2 && Contrasts.All(contrast => contrast.Reference == result.Sets[0])) return [];
        ArmLabels labels = new(result);
        return [.. Contrasts.GroupBy(contrast => contrast.Set).Take(MaxSets).Select(DescribeSet)];

        string DescribeSet(IEnumerable<Contrast> ofSet)
        {
            // A gain must not hide behind the losses, nor the other way round.
            Contrast[] told = [.. ofSet.Where((contrast, i) => i == 0 || contrast.IsGain || contrast.IsCost)
                .DistinctBy(contrast => contrast.IsGain)];
            Contrast named = labels.Relabel(told[0]);
            return $"{named.Set} vs {named.Reference}: {string.Join("; ", told.Select(DescribeContrast))}.";
        }
    }

    private string DescribeContrast(Contrast contrast)
    {
        Contrast shown = ExposureValues.ForDisplay(result, contrast);
        return result.LabelledMetric(shown.Metric).DisplayName + MetricFormatter.Under(shown, result)
            + $" {ContrastText.Values(shown).Text}"
            + (ContrastText.VerdictOf(shown) is { } verdict ? $", {verdict.Word()}" : "");
    }

    private IEnumerable<(string Edited, string Unedited)> ListPairs() => !result.IsArmStudy ? [(edited, unedited)]
        : from arm in ArmsOf(edited)
          from other in ArmsOf(unedited)
          where arm.Strategy == other.Strategy
          where arm.Factors.Select(level => level.Text).SequenceEqual(other.Factors.Select(level => level.Text))
          select (arm.Set, other.Set);

    private IEnumerable<StudyArm> ArmsOf(string set) => result.Sets.Select(name => ArmLabels.ArmOf(result, name))
        .Where(arm => arm.Series == set || arm.Series == $"{set}+{arm.Strategy}");

    /// <summary>The study's own test of a pair, so that its verdict agrees with the Answer.</summary>
    private static Contrast? Compare(VariantComparison variant, string metric, string set, string reference) =>
        variant.Judged.Find(MetricCatalogue.Named(metric)) is { } compared
            ? Contrast.Of(variant, compared, variant.Judged.IndexOf(set), variant.Judged.IndexOf(reference))
            : null;

    /// <summary>The comparison that judges a set. A curve has one for each level.</summary>
    private StudyComparison StudyOf(string set) =>
        result.Curve?.Levels.FirstOrDefault(level => level.Sets.Contains(set))?.Comparison ?? comparison;
}
