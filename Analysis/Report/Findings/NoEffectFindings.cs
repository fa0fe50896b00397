using FlowSim.Analysis.Result;
using FlowSim.Analysis.Statistics;
using static FlowSim.Analysis.Report.Strings;

namespace FlowSim.Analysis.Report;

/// <summary>Detects and words the finding on inputs without effect: keys that take effect in no run, and sets or
/// conditions whose runs are identical to their baseline's.</summary>
internal static class NoEffectFindings
{
    /// <summary>One occurrence per cause. Its <c>cause</c> lists the keys' paths.</summary>
    public static IEnumerable<Occurrence> OfKeys(ScenarioResult result) =>
        from same in IneffectiveKeyText.ByCause(result.IdleKeys)
        let paths = string.Join(", ", same.Select(key => key.Path).Distinct())
        select new Occurrence(new FindingScope(), new FindingEvidence { Cause = paths })
        {
            Detail = IneffectiveKeyText.Sentence(same),
        };

    public static IEnumerable<Occurrence> OfRuns(ScenarioResult result) =>
        from input in result.Unchanged.Inputs
        where IsFinding(result, input)
        let scope = input.Kind switch
        {
            VariedKind.Set => new FindingScope(input.Name),
            VariedKind.Variant or VariedKind.BuiltInVariant => new FindingScope(Condition: input.Name),
            _ => new FindingScope(),
        }
        select new Occurrence(scope, new FindingEvidence
        {
            Cause = input.CannotApply ? "cannot-apply" : "did-not-arise",
            Value = input.CannotApply ? null : ZeroEventBound.Share(input.Seeds),
        })
        { Unchanged = input };

    /// <summary>The sentences on keys without effect, and then those on unchanged runs.</summary>
    public static RichText Say(FindingText text)
    {
        ILookup<bool, Occurrence> byIsKey = text.All.ToLookup(occurrence => occurrence.Unchanged is null);
        IReadOnlyList<IneffectiveKey> reported = byIsKey[true].Any() ? text.Result.IdleKeys : [];
        IEnumerable<RichText> runs =
            from input in byIsKey[false].Select(found => found.Unchanged!)
            where !IsExplained(input, reported)
            group input by (IsVariant(input), input.CannotApply, Reason: Reason(input, text.Result)) into same
            select same.Key.Reason is { } reason ? $"No run changed with {Names([.. same])}, as {reason}."
                : Sentence([.. same]);
        return RichText.Join(" ", byIsKey[true].Select(occurrence => occurrence.Detail!).Concat(runs));
    }

    /// <summary>Why an input that applies changed no run; null if that is not known.</summary>
    public static string? Reason(UnchangedInput input, ScenarioResult result)
    {
        if (IsTooLate(input, result)) return "the runs ended before the fault";
        if (input is not { Kind: VariedKind.Set, Reference: { } reference }) return null;
        var differing = result.LevelsOf(input.Name).Zip(result.LevelsOf(reference))
            .Where(pair => pair.First.Text != pair.Second.Text).ToArray();
        if (differing is not [var (level, referenceLevel)] || level.ForDisplay.Nodes is not { } nodes) return null;
        return nodes == referenceLevel.ForDisplay.Nodes ? $"the shares round down to the same {nodes.Text()}" : null;
    }

    /// <summary>Whether the sentences on idle keys already say why something changed no run.</summary>
    private static bool IsExplained(UnchangedInput input, IReadOnlyList<IneffectiveKey> reported) => input.CannotApply
        && (IsVariant(input) ? reported.Any(key => key.Variants.Contains(input.Name))
            : input.Keys.Count > 0 && input.Keys.All(path => reported.Any(key => key.Covers(path))));

    /// <summary>Whether a condition's fault began in no run. A longer run helps then, and more seeds do not.</summary>
    private static bool IsTooLate(UnchangedInput input, ScenarioResult result) => IsVariant(input)
        && result.Problems.Any(problem => problem.Kind is ProblemKind.FaultNotReached && problem.Runs == problem.OfRuns
            && input.Name == problem.Condition);

    private static bool IsVariant(UnchangedInput input) =>
        input.Kind is VariedKind.Variant or VariedKind.BuiltInVariant;

    /// <summary>Whether an unchanged input is reported. A built-in variant, which the user cannot fix, is reported only
    /// if no variant changed a run.</summary>
    public static bool IsFinding(ScenarioResult result, UnchangedInput input) =>
        input.Kind is not VariedKind.BuiltInVariant || result.Unchanged.NoVariantDiffers;

    private static RichText Sentence(UnchangedInput[] same)
    {
        bool isOne = same.Length == 1;
        string[] keys = [.. same.SelectMany(input => input.Keys).Distinct()];
        string? named = keys is [] ? null : OverrideText.Named(keys.Select(key => $"'{key}'"));
        string start = $"No run changed with {Names(same)}";
        if (same[0].CannotApply)
        {
            return named is not null ? $"{start}, as {named} cannot apply here."
                : $"{start}, as nothing that {(isOne ? "it varies" : "they vary")} applies here.";
        }

        int seeds = same.Min(input => input.Seeds);
        bool isPlural = named is null ? !isOne : keys.Length > 1;
        return RichText.Say($"{start}: in {Count(seeds, "seed")}, no situation arose in which "
            + $"{named ?? (isOne ? "it" : "they")} "
            + $"{(isPlural ? "matter" : "matters")}. One may in up to "
            + $"{MetricFormatter.Percent(ZeroEventBound.Share(seeds))} of runs; ")
            + "add seeds, or provoke it.";
    }

    private static string Names(UnchangedInput[] same)
    {
        if (IsVariant(same[0])) return OverrideText.Named(same.Select(input => $"'{input.Name}'"));
        return same.DistinctBy(input => input.Reference).Count() == 1
            ? OverrideText.Named(same.Select(input => input.Name)) + Versus(same[0])
            : OverrideText.Named(same.Select(input => input.Name + Versus(input)));

        static string Versus(UnchangedInput input) => input.Reference is null ? "" : $" vs {input.Reference}";
    }
}
