using FlowSim.Analysis.Result;
using FlowSim.Analysis.Statistics;
using static FlowSim.Analysis.Text.Strings;

namespace FlowSim.Analysis.Report;

/// <summary>Detects and words the finding on inputs without effect: keys that take effect in no run, and sets or
/// conditions whose runs are identical to their baseline's.</summary>
internal static class NoEffectFindings
{
    /// <summary>One occurrence per cause. Its <c>cause</c> lists the keys' paths.</summary>
    public static IEnumerable<Occurrence> DetectIneffectiveKeys(ScenarioResult result) =>
        from alike in IneffectiveKeyText.GroupByCause(result.IneffectiveKeys)
        let paths = string.Join(", ", alike.Select(key => key.Path).Distinct())
        select new Occurrence(new FindingScope(), new FindingEvidence { Cause = paths })
        {
            Detail = IneffectiveKeyText.Sentence(alike),
        };

    public static IEnumerable<Occurrence> DetectUnchangedRuns(ScenarioResult result) =>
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
            Cause = input.CanNeverDiffer ? "cannot-apply" : "did-not-arise",
            Value = input.CanNeverDiffer ? null : ZeroEventBound.UpperBound(input.Seeds),
        })
        { UnchangedInput = input };

    /// <summary>The sentences on keys without effect, and then those on unchanged runs.</summary>
    public static RichText Say(FindingText text)
    {
        ILookup<bool, Occurrence> byIsKey = text.Occurrences.ToLookup(occurrence => occurrence.UnchangedInput is null);
        IReadOnlyList<IneffectiveKey> reportedKeys = byIsKey[true].Any() ? text.Result.IneffectiveKeys : [];
        IEnumerable<RichText> runSentences =
            from input in byIsKey[false].Select(found => found.UnchangedInput!)
            where !IsExplained(input, reportedKeys)
            group input by (IsVariant(input), input.CanNeverDiffer, Reason: WhyUnchanged(input, text.Result)) into alike
            select alike.Key.Reason is { } reason ? $"No run changed with {NameInputs([.. alike])}, as {reason}."
                : DescribeUnchanged([.. alike]);
        return RichText.Join(" ", byIsKey[true].Select(occurrence => occurrence.Detail!).Concat(runSentences));
    }

    /// <summary>Why an input that applies changed no run; null if that is not known.</summary>
    public static string? WhyUnchanged(UnchangedInput input, ScenarioResult result)
    {
        if (DidFaultNeverBegin(input, result)) return "the runs ended before the fault";
        if (input is not { Kind: VariedKind.Set, Reference: { } reference }) return null;
        var differing = result.LevelsOf(input.Name).Zip(result.LevelsOf(reference))
            .Where(pair => pair.First.Text != pair.Second.Text).ToArray();
        if (differing is not [var (level, referenceLevel)] || level.ForDisplay.Nodes is not { } nodes) return null;
        return nodes == referenceLevel.ForDisplay.Nodes ? $"the shares round down to the same {nodes.Text()}" : null;
    }

    /// <summary>Whether the sentences on idle keys already say why something changed no run.</summary>
    private static bool IsExplained(UnchangedInput input,
        IReadOnlyList<IneffectiveKey> reportedKeys) => input.CanNeverDiffer
        && (IsVariant(input) ? reportedKeys.Any(key => key.Variants.Contains(input.Name))
            : input.Keys.Count > 0 && input.Keys.All(path => reportedKeys.Any(key => key.Covers(path))));

    /// <summary>Whether a condition's fault began in no run. A longer run helps then, and more seeds do not.</summary>
    private static bool DidFaultNeverBegin(UnchangedInput input, ScenarioResult result) => IsVariant(input)
        && result.Problems.Any(problem => problem.Kind is ProblemKind.FaultNotReached && problem.Runs == problem.OfRuns
            && input.Name == problem.Condition);

    private static bool IsVariant(UnchangedInput input) =>
        input.Kind is VariedKind.Variant or VariedKind.BuiltInVariant;

    /// <summary>Whether an unchanged input is reported. A built-in variant, which the user cannot fix, is reported only
    /// if no variant changed a run.</summary>
    public static bool IsFinding(ScenarioResult result, UnchangedInput input) =>
        input.Kind is not VariedKind.BuiltInVariant || result.Unchanged.NoVariantDiffers;

    private static RichText DescribeUnchanged(UnchangedInput[] alike)
    {
        bool isOne = alike.Length == 1;
        string[] keys = [.. alike.SelectMany(input => input.Keys).Distinct()];
        string? keyNames = keys is [] ? null : OverrideText.JoinAtMostFour(keys.Select(key => $"'{key}'"));
        string opening = $"No run changed with {NameInputs(alike)}";
        if (alike[0].CanNeverDiffer)
        {
            return keyNames is not null ? $"{opening}, as {keyNames} cannot apply here."
                : $"{opening}, as nothing that {(isOne ? "it varies" : "they vary")} applies here.";
        }

        int seeds = alike.Min(input => input.Seeds);
        bool isPlural = keyNames is null ? !isOne : keys.Length > 1;
        return RichText.Say($"{opening}: in {Count(seeds, "seed")}, no situation arose in which "
            + $"{keyNames ?? (isOne ? "it" : "they")} "
            + $"{(isPlural ? "matter" : "matters")}. One may in up to "
            + $"{MetricFormatter.Percent(ZeroEventBound.UpperBound(seeds))} of runs; ")
            + "add seeds, or provoke it.";
    }

    private static string NameInputs(UnchangedInput[] alike)
    {
        if (IsVariant(alike[0])) return OverrideText.JoinAtMostFour(alike.Select(input => $"'{input.Name}'"));
        return alike.DistinctBy(input => input.Reference).Count() == 1
            ? OverrideText.JoinAtMostFour(alike.Select(input => input.Name)) + Versus(alike[0])
            : OverrideText.JoinAtMostFour(alike.Select(input => input.Name + Versus(input)));

        static string Versus(UnchangedInput input) => input.Reference is null ? "" : $" vs {input.Reference}";
    }
}
