using FlowSim.Analysis.Comparison;
using FlowSim.Analysis.Metrics;
using FlowSim.Analysis.Result;
using FlowSim.Analysis.Statistics;
using static System.FormattableString;
using static FlowSim.Analysis.Text.RichText;

namespace FlowSim.Analysis.Text;

/// <summary>The sentences of a sensitivity analysis.</summary>
internal static class SensitivityText
{
    private const int MaxNamed = 3;

    /// <summary>A line for every verdict that a model variant reverses or may reverse.</summary>
    public static IEnumerable<string> ListReversals(string scenario, IEnumerable<VariedAnswer> answers) =>
        answers.Where(answer => answer.IsReversed)
            .Select(answer => DescribeChange(scenario, SensitivityAnswer.Of(answer)).Text);

    /// <summary>Says how a model variant changes a verdict. If none reverses it, the change may only be due to a set
    /// that overrides the variant.</summary>
    internal static RichText DescribeChange(string scenario, SensitivityAnswer answer) => $"{scenario}: "
        + (Reversal(answer)
            ?? $"for {answer.Set}, it changes under a challenge, perhaps only because a set overrides it.");

    /// <summary>Names the variants that reverse, or may reverse, a verdict; null for none.</summary>
    internal static RichText? Reversal(SensitivityAnswer answer)
    {
        VariantEffect[] reversed = [.. answer.Variants.Where(effect => effect.Reverses)];
        VariantEffect[] possible = [.. answer.Variants.Where(effect => effect.MayReverse)];
        if (reversed.Length + possible.Length == 0) return null;
        RichText text =
            $"{answer.Set} is {Relation(answer.Assumed)} {answer.Reference} in {LabelOf(answer)} as assumed";
        if (reversed.Length > 0) text += Say($", but {JoinFirstFew(reversed, NameReversal)}");
        if (possible.Length > 0) text += Say($"; that may reverse with {JoinFirstFew(possible, NamePossibleReversal)}");
        return text;

        static RichText NameReversal(VariantEffect effect) => $"{Verdict(effect)} with {effect.Name}";

        RichText NamePossibleReversal(VariantEffect effect) => $"{effect.Name} ({ObservedChange(answer, effect)})";
    }

    internal static string LabelOf(SensitivityAnswer answer) => MetricCatalogue.Named(answer.Metric).DisplayName;

    internal static MetricFormatter FormatterOf(SensitivityAnswer answer) => new(answer.Metric,
        answer.Variants.Append(answer.Assumed).Select(effect => effect.Estimate?.Value), answer.Margin);

    private static RichText ObservedChange(SensitivityAnswer answer, VariantEffect variant)
    {
        if (variant is not { Estimate: { } median, MeanDifference: { } mean }) return Verdict(variant);
        MetricFormatter format = FormatterOf(answer);
        bool differInSign = median.Value * mean < 0;
        return differInSign
            ? Say($"median {format.Cell(median, isSigned: true)} but mean {format.Number(mean, isSigned: true)}")
            : Say($"{format.Cell(median, isSigned: true)}, not significant");
    }

    /// <summary>A verdict with its preposition, such as <c>better than</c> or <c>equivalent to</c>.</summary>
    internal static string Relation(VerdictKind verdict) => Ordering.NameOf(verdict) + Preposition(verdict);

    internal static string Relation(VariantEffect variant) => Verdict(variant) + Preposition(variant.Verdict);

    private static string Preposition(VerdictKind? verdict) =>
        verdict is VerdictKind.Equivalent or VerdictKind.Identical ? " to" : " than";

    internal static string Verdict(VariantEffect variant) => variant.Verdict switch
    {
        _ when variant.IsUntested => ContrastText.NotTested,
        VerdictKind.Differs => variant.Estimate?.Value > 0 ? "higher" : "lower",
        VerdictKind.Undecided => "inconclusive",
        VerdictKind.Incomplete => "censored",
        var plain => EquivalenceTest.NameOf(plain ?? VerdictKind.NotMeasured),
    };

    internal static RichText JoinFirstFew<T>(T[] all, Func<T, RichText> name) =>
        RichText.Join(", ", all.Take(MaxNamed).Select(name))
            + (all.Length > MaxNamed ? Invariant($" and {all.Length - MaxNamed} more") : "");
}
