using FlowSim.Analysis.Comparison;

namespace FlowSim.Scenarios.Regression;

/// <summary>Formats the line by which a baseline records that a model variant reverses a verdict.</summary>
/// <remarks>Baselines of earlier releases contain these lines, which are compared as text, so the format is fixed.
/// Users see a sentence instead.</remarks>
internal static class ReversalKey
{
    private const int MaxNamedVariants = 3;

    /// <summary>The stored line for a verdict that a model variant reverses or may reverse.</summary>
    public static string Format(string scenario, VariedAnswer answer)
    {
        List<string> clauses = [];
        if (answer.Reversing.Count > 0)
            clauses.Add(
                $"turns to {ListVariants(answer.Reversing, variant => $"{variant.VerdictName} with {variant.Name}")}");
        if (answer.MayReverse.Count > 0)
            clauses.Add("may turn with " + ListVariants(answer.MayReverse,
                variant => $"{variant.Name} ({DescribePreliminary(answer, variant)})"));
        return $"{scenario}: {answer.Question.Text}: {answer.Assumed.VerdictName} {string.Join("; it ", clauses)}";
    }

    /// <summary>A variant's result while it has no verdict: the typical difference, and the mean if that has the
    /// opposite sign.</summary>
    private static string DescribePreliminary(VariedAnswer answer, VariantAnswer variant)
    {
        if (variant is not { Figure: { } typical, Mean: { } mean }) return variant.VerdictName;
        string unit = answer.Question.Metric.Unit;
        bool haveOppositeSigns = typical.Value * mean.Value < 0;
        return haveOppositeSigns
            ? $"typically {answer.Format(typical)} {unit} so far, in the mean "
                + $"{answer.Format(typical with { Value = mean.Value })} {unit}"
            : $"{answer.Format(typical)} {unit} so far";
    }

    private static string ListVariants(IReadOnlyList<VariantAnswer> variants, Func<VariantAnswer, string> name) =>
        string.Join(", ", variants.Take(MaxNamedVariants).Select(name))
        + (variants.Count > MaxNamedVariants
            ? FormattableString.Invariant($" and {variants.Count - MaxNamedVariants} more") : "");
}
