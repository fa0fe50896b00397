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
        IEnumerable<(string, string)> listed)
    {
        this.conditions = conditions;
        Listed = [.. listed.SelectMany(Everywhere).OfType<Contrast>()];

        IEnumerable<Contrast?> Everywhere((string Set, string Reference) pair) =>
            conditions.Select(condition => Between(pair.Set, pair.Reference, condition.Variant.Name));
    }

    /// <summary>Each set against the baseline, and the last level of each swept series against its first.</summary>
    public IReadOnlyList<Contrast> Listed { get; private init; }

    private Func<string, string> SetOf { get; init; } = label => label;

    /// <summary>The same verdicts, with the sets named by their labels in the report.</summary>
    /// <param name="label">Puts the labels into a contrast.</param>
    /// <param name="setOf">Gives the set that a label stands for.</param>
    public DivergedRuns Labelled(Func<Contrast, Contrast> label, Func<string, string> setOf) =>
        new(conditions, []) { Listed = [.. Listed.Select(label)], SetOf = name => SetOf(setOf(name)) };

    public static DivergedRuns Of(ScenarioResult result, StudyComparison comparison)
    {
        if (result is not { Divergence: { } rates, Sets.Count: > 1 }) return None;
        var counts = rates.Arms.SelectMany(arm => arm.Counted).DistinctBy(run => run.Key)
            .ToDictionary(run => run.Key, run => run.Divergence);
        var strategies = result.Arms.ToLookup(arm => arm.Set, arm => arm.Strategy);
        IEnumerable<(string, string)> ends = StudyArm.Lines(result.Arms.Where(arm => comparison.IndexOf(arm.Set) >= 0))
            .Select(line => (line[^1].Set, line[0].Set));
        string baseline = result.Sets[0];
        return new DivergedRuns([.. comparison.Variants.Select(variant => (variant, ShareIn(variant.Judged)))],
            listed: result.Sets.Select(set => (set, baseline)).Union(ends));

        ComparedMetric ShareIn(StudyComparison study) =>
            study.DivergedRuns(counts, [.. study.Study.Sets.Select(set => strategies[set].FirstOrDefault(""))]);
    }

    /// <summary>Compares any two sets; null if their runs cannot be paired.</summary>
    /// <param name="condition">Null for the base case.</param>
    public Contrast? Between(string set, string reference, string? condition = null)
    {
        int at = Array.FindIndex(conditions, entry => condition is null || condition == entry.Variant.Name);
        if (at < 0) return null;
        (VariantComparison variant, ComparedMetric share) = conditions[at];
        var contrast = Contrast.Of(variant, share, variant.Judged.IndexOf(SetOf(set)),
            variant.Judged.IndexOf(SetOf(reference)));
        if (contrast is null or { Verdict: VerdictKind.NotMeasured }) return null;
        return contrast with { Set = set, Reference = reference };
    }
}
