using FlowSim.Analysis.Comparison;
using FlowSim.Analysis.Result;
using static System.FormattableString;
using static FlowSim.Analysis.Text.RichText;
using static FlowSim.Analysis.Text.Strings;

namespace FlowSim.Analysis.Text;

/// <summary>The sentences of a robustness study. A case is one combination of a condition and a model
/// variant.</summary>
internal static class RobustnessText
{
    /// <summary>
    /// Says in how many combinations of condition and model variant a set loses, and explains its first loss. The set
    /// must have one.
    /// </summary>
    public static string Losses(RobustnessResult result, string set) => DescribeLosses(result, set).Text;

    internal static RobustnessResult ResultOf(RobustnessStudy study) =>
        RobustnessResult.Of(study.Variants, DecisionOf(study));

    private static Decision? DecisionOf(RobustnessStudy study) =>
        study.Sets.Count < 2 ? null
            : Decision.Of([.. study.Variants.Where(variant => variant.ModelVariant.Length == 0)]);

    /// <summary>Describes a set's losses: <c>loses in 2 of 4 cases: it breaks a limit under offline</c>.</summary>
    internal static RichText DescribeLosses(RobustnessResult robustness, string set, bool showsValues = true)
    {
        (RobustnessCase Case, SetLoss Loss)[] all = [.. robustness.LossesOf(set)];
        (RobustnessCase firstCase, SetLoss firstLoss) = all[0];
        RichText values = showsValues && firstLoss.BeatenBy is { } gain
            ? Say($" ({ContrastText.LabelOf(gain)} {ContrastText.Values(gain.Reversed)})")
            : "";
        return Invariant(
            $"loses in {robustness.CountCasesLostBy(set)} of {Count(robustness.DistinctCases, "case")}: it ")
            + $"{DescribeLoss(firstLoss)} {NameCase(firstCase)}" + values;
    }

    internal static string DescribeLoss(SetLoss loss) => loss switch
    {
        { BeatenBy: { } gain } => $"is beaten by {gain.Set}",
        { Place: SetPlace.Halts } => "halts",
        { Place: SetPlace.SealsIncorrectly } => "seals more incorrect results",
        _ => "breaks a limit",
    };

    internal static string NameCase(RobustnessCase entry) => entry switch
    {
        { Condition: not VariantComparison.BaseCase } => $"under {entry.Name}",
        { Variant: null } => "in the base case",
        _ => $"with {entry.Variant}",
    };
}
