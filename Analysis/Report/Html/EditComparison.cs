using FlowSim.Analysis.Comparison;
using FlowSim.Analysis.Metrics;
using FlowSim.Analysis.Result;

namespace FlowSim.Analysis.Report.Html;

/// <summary>Compares a set that was edited in <c>watch</c> with the same set unedited, which need not be the baseline.
/// In an upgrade study, each arm is compared with the arm of the same strategy and levels.</summary>
/// <remarks>The study tests all pairs of sets only in the primary metrics. Those verdicts are kept, so that they agree
/// with the Answer. The other metrics are tested in a comparison of the two sets alone.</remarks>
internal sealed class EditComparison
{
    private readonly ScenarioResult result;
    private readonly StudyComparison comparison;
    private readonly Dictionary<string, string> uneditedBySet;
    private readonly Dictionary<string, VariantComparison[]> pairsBySet = [];

    public EditComparison(ScenarioResult result, StudyComparison comparison, string edited, string unedited)
    {
        (this.result, this.comparison) = (result, comparison);
        IEnumerable<(string Set, string Unedited)> pairs = !result.IsArmStudy ? [(edited, unedited)]
            : from arm in ArmOverview.ArmsOf(result, edited)
              from other in ArmOverview.ArmsOf(result, unedited)
              where arm.Strategy == other.Strategy
              where arm.Factors.Select(TextOf).SequenceEqual(other.Factors.Select(TextOf))
              select (arm.Set, other.Set);
        uneditedBySet = pairs.Where(pair => comparison.IndexOf(pair.Set) >= 0 && comparison.IndexOf(pair.Unedited) >= 0)
            .ToDictionary();

        static string TextOf(FactorLevel level) => level.Text;
    }

    /// <summary>The result, with the edited sets' changes taken from the unedited sets instead of the baseline.
    /// </summary>
    public ScenarioResult Result => field ??= result with
    {
        Estimates = [.. result.Estimates.Select(estimate => estimate with { VersusBaseline = ChangeOf(estimate) })],
    };

    /// <summary>The drawbacks of an edited set against the unedited one.</summary>
    public IEnumerable<Drawback> DrawbacksOf(string set, string reference)
    {
        IReadOnlyList<VariantComparison> tested = StudyOf(set).Variants;
        if (!uneditedBySet.ContainsKey(set) || tested[0].Judged.IndexOf(reference) == 0)
            return Drawback.FindAll(tested, set, reference);
        return Drawback.FindAll(tested, set, reference).Concat(Drawback.FindAll(PairOf(set), set, reference)
            .Where(drawback => !result.RankingMetrics.Contains(drawback.Contrast.Metric)));
    }

    private Contrast? ChangeOf(MetricEstimate estimate)
    {
        if (!uneditedBySet.TryGetValue(estimate.Set, out string? unedited)
            || estimate.VersusBaseline?.Reference == unedited) return estimate.VersusBaseline;
        return ChangeIn(StudyOf(estimate.Set).Variants) ?? ChangeIn(PairOf(estimate.Set));

        Contrast? ChangeIn(IEnumerable<VariantComparison> variants) =>
            variants.FirstOrDefault(variant => variant.Name == estimate.Condition) is { } condition
            && condition.Judged.Find(MetricCatalogue.Named(estimate.Metric)) is { } metric
                ? Contrast.Of(condition, metric, condition.Judged.IndexOf(estimate.Set),
                    condition.Judged.IndexOf(unedited))
                : null;
    }

    /// <summary>The comparison that judges a set. A curve has one for each level.</summary>
    private StudyComparison StudyOf(string set) =>
        result.Curve?.Levels.FirstOrDefault(level => level.Sets.Contains(set))?.Comparison ?? comparison;

    /// <summary>An edited set and the unedited one alone, under each condition that both ran in.</summary>
    private VariantComparison[] PairOf(string set)
    {
        if (pairsBySet.TryGetValue(set, out VariantComparison[]? known)) return known;
        string[] pair = [uneditedBySet[set], set];
        return pairsBySet[set] =
        [
            .. from variant in comparison.Variants
               where pair.All(name => variant.Judged.IndexOf(name) >= 0)
               select variant with { Judged = variant.Judged.RestrictedTo(pair) },
        ];
    }
}
