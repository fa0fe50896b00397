using FlowSim.Analysis.Comparison;

namespace FlowSim.Scenarios.Regression;

/// <summary>Formats the line by which a baseline records that a model variant reverses a verdict.</summary>
/// <remarks>Baselines of earlier releases contain these lines, which are compared as text, so the format is fixed.
/// Users see a sentence instead.</remarks>
internal static class ReversalKey
{
    private const int MaxNamed = 3;

    /// <summary>The stored line for a verdict that a model variant reverses or may reverse.</summary>
    public static string Format(string scenario, VariedAnswer answer)
    {
        List<string> turns = [];
        if (answer.Reversing.Count > 0)
            turns.Add($"turns to {Named(answer.Reversing, variant => $"{variant.VerdictName} with {variant.Name}")}");
        if (answer.MayReverse.Count > 0)
            turns.Add($"may turn with {Named(answer.MayReverse, other => $"{other.Name} ({SoFar(answer, other)})")}");
        return $"{scenario}: {answer.Question.Text}: {answer.Assumed.VerdictName} {string.Join("; it ", turns)}";
    }

    /// <summary>A variant's result while it has no verdict: the typical difference, and the mean if that has the
    /// opposite sign.</summary>
    private static string SoFar(VariedAnswer answer, VariantAnswer variant)
    {
        if (variant is not { Figure: { } figure, Mean: { } mean }) return variant.VerdictName;
        string unit = answer.Question.Metric.Unit;
        bool haveOppositeSigns = figure.Value * mean.Value < 0;
        return haveOppositeSigns
            ? $"typically {answer.Format(figure)} {unit} so far, in the mean "
                + $"{answer.Format(figure with { Value = mean.Value })} {unit}"
            : $"{answer.Format(figure)} {unit} so far";
    }

    private static string Named(IReadOnlyList<VariantAnswer> variants, Func<VariantAnswer, string> name) =>
        string.Join(", ", variants.Take(MaxNamed).Select(name))
        + (variants.Count > MaxNamed ? FormattableString.Invariant($" and {variants.Count - MaxNamed} more") : "");
}
