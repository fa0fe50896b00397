using FlowSim.Analysis.Result;
using static FlowSim.Analysis.Text.Strings;

namespace FlowSim.Analysis.Report;

/// <summary>Sentences on the sets, conditions and model variants that changed no run.</summary>
internal static class UnchangedText
{
    /// <summary>The conclusion if no set differed, and the inputs without effect that no finding reports.</summary>
    public static AnswerContent Describe(ScenarioResult result)
    {
        string[] unreportedInputs =
            [.. result.Unchanged.Inputs.Where(input => !NoEffectFindings.IsFinding(result, input))
                .Select(input => input.Name)];
        return new AnswerContent
        {
            Verdict = [Answer(result)],
            Details = unreportedInputs is [] ? []
                : [$"Not tested, as no run changed: {Joined(unreportedInputs, "and")}."],
        };
    }

    /// <summary>The conclusion of a test of the assumptions in which no variant changed a run; otherwise null.
    /// </summary>
    public static string? SayNothingTested(ScenarioResult result) => result.Unchanged.NoVariantDiffers
        ? "Nothing was tested: no condition or model variant changed a run."
        : null;

    /// <summary>The model variants under <c>challenge</c> that changed a run; none if no set differs, as there is then
    /// no verdict to test.</summary>
    public static string[] ListTestedVariants(ScenarioResult result) => result.Unchanged.NoSetDiffers ? []
        : [.. result.Challenges.Except(result.Unchanged.IdleVariants)];

    private static string? Answer(ScenarioResult result)
    {
        if (!result.Unchanged.NoSetDiffers) return null;
        string sets = result switch
        {
            { IsMapOrGrid: true } => "cells",
            { IsSearch: true } => "sets that the search tried",
            _ => "sets",
        };
        string?[] reasons = [.. result.Unchanged.Inputs.Select(input => NoEffectFindings.WhyUnchanged(input, result))];
        if (reasons.Distinct().ToArray() is [{ } reason]) return $"Nothing was compared, as {reason}.";
        return result.Unchanged.NoSetCanDiffer
            ? $"Nothing was compared: all {sets} have the same runs, as their differences cannot apply here."
            : $"All {sets} have the same runs in {Count(result.Seeds, "seed")}: no situation arose in which their "
                + "differences matter.";
    }
}
