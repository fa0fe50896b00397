using FlowSim.Analysis.Comparison;
using FlowSim.Analysis.Statistics;

namespace FlowSim.Analysis.Result;

/// <summary>Compares sets, paired by seed, in their share of runs in which a node diverged. This is tested whichever
/// metrics are primary.</summary>
internal sealed class DivergedRuns
{
    public static readonly DivergedRuns None = new([], []);

    private readonly (VariantComparison Variant, ComparedMetric Share)[] conditions;

    private DivergedRuns((VariantComparison Variant, ComparedMetric Share)[] conditions,
        IEnumerable<(string, string)> listedPairs)
    {
        this.conditions = conditions;
        Listed = [.. listedPairs.SelectMany(UnderEachCondition).OfType<Contrast>()];

        IEnumerable<Contrast?> UnderEachCondition((string Set, string Reference) pair) =>
            conditions.Select(condition => Between(pair.Set, pair.Reference, condition.Variant.Name));
    }

    /// <summary>Each set against the baseline, and the last level of each swept series against its first.</summary>
    public IReadOnlyList<Contrast> Listed { get; private init; }

    private Func<string, string> SetOfLabel { get; init; } = label => label;

    /// <summary>The same verdicts, with the sets named by their labels in the report.</summary>
    /// <param name="label">Puts the labels into a contrast.</param>
    /// <param name="setOf">Gives the set that a label stands for.</param>
    public DivergedRuns WithSetLabels(Func<Contrast, Contrast> label, Func<string, string> setOf) =>
        new(conditions, []) { Listed = [.. Listed.Select(label)], SetOfLabel = name => SetOfLabel(setOf(name)) };

    public static DivergedRuns Of(ScenarioResult result, StudyComparison comparison)
    {
        if (result is not { Divergence: { } rates, Sets.Count: > 1 }) return None;
        var divergenceByRun = rates.Arms.SelectMany(arm => arm.CountedRuns).DistinctBy(run => run.Key)
            .ToDictionary(run => run.Key, run => run.DivergenceCount);
        var strategies = result.Arms.ToLookup(arm => arm.Set, arm => arm.Strategy);
        IEnumerable<(string, string)> sweepEnds = StudyArm
            .GroupIntoSweepLines(result.Arms.Where(arm => comparison.IndexOf(arm.Set) >= 0))
            .Select(line => (line[^1].Set, line[0].Set));
        string baseline = result.Sets[0];
        return new DivergedRuns([.. comparison.Variants.Select(variant => (variant, ShareIn(variant.Judged)))],
            listedPairs: result.Sets.Select(set => (set, baseline)).Union(sweepEnds));

        ComparedMetric ShareIn(StudyComparison study) =>
            study.CompareDivergedRuns(divergenceByRun,
                [.. study.Study.Sets.Select(set => strategies[set].FirstOrDefault(""))]);
    }

    /// <summary>Compares any two sets; null if their runs cannot be paired.</summary>
    /// <param name="condition">Null for the base case.</param>
    public Contrast? Between(string set, string reference, string? condition = null)
    {
        int index = Array.FindIndex(conditions, entry => condition is null || condition == entry.Variant.Name);
        if (index < 0) return null;
        (VariantComparison variant, ComparedMetric share) = conditions[index];
        var contrast = Contrast.Of(variant, share, variant.Judged.IndexOf(SetOfLabel(set)),
            variant.Judged.IndexOf(SetOfLabel(reference)));
        if (contrast is null or { Verdict: VerdictKind.NotMeasured }) return null;
        return contrast with { Set = set, Reference = reference };
    }
}
