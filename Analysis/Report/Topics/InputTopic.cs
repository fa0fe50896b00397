using FlowSim.Analysis.Result;
using static FlowSim.Analysis.Text.RichText;
using static FlowSim.Analysis.Text.Strings;

namespace FlowSim.Analysis.Report;

/// <summary>Summarizes <c>flowsim sensitivity</c> for an upgrade study's inputs.</summary>
/// <remarks>A variant changes one input. Its divergence is either estimated from operator schedules, without runs, or
/// simulated. This topic describes the estimates.</remarks>
internal static class InputTopic
{
    private const string OneAtATimeNote = "Estimates vary one input at a time, and ignore halts.";

    /// <summary>The divergence that is estimated from operator schedules; null if no inputs were varied.</summary>
    public static AnswerContent? Describe(ScenarioResult result)
    {
        if (result.Sensitivity?.Inputs is not { } inputs) return null;
        ScheduleEstimate[] ranked = [.. result.ScheduleEstimates?.Where(estimate => estimate.Inputs.Count > 0) ?? []];
        RichText[] influences = [.. ranked.Select(estimate => EstimateTopic.DescribeMainInput(estimate)
            ?? Say($"No input moves the estimated divergence of {estimate.Set}, "
                + $"{EstimateText.Percent(estimate.Share)}."))];
        string[] reversals = [.. inputs.Reversals.GroupBy(reversal => reversal.Set).Select(DescribeReversals)];
        RichText[] comparisons = inputs.Estimated.Count > 0 && result.Sets.Count > 1 && reversals.Length == 0
            ? ["No estimated variant reverses a verdict on divergence."]
            : [.. reversals];
        bool isVerdict = result.Runs == 0 || EstimatesGiveVerdict(result);
        return new AnswerContent
        {
            Verdict = isVerdict ? influences.Concat(comparisons) : [],
            Size = result.Runs == 0 ? $"{Count(result.Nodes, "node")}, estimates without runs" : null,
            // If the simulated variants give the verdict, the estimates only support it.
            Details = isVerdict ? [] : influences,
            Reasons = isVerdict ? [] : comparisons,
            Tables = [.. ranked.Select(EstimateTopic.Table)],
            Notes = [ranked.Length > 0 ? OneAtATimeNote : null,
                .. inputs.Skipped.Select(variant => $"Skipped {variant.Variant}: {variant.Reason}."),
                .. Notes(inputs, ranked.Length > 0)],
        };
    }

    /// <summary>Whether the estimates give the answer's verdict. They do if some variants were estimated, and there are
    /// sets to compare, reversals or ranked inputs. A halt, or a verdict that a simulated variant reverses, comes
    /// first.</summary>
    public static bool EstimatesGiveVerdict(ScenarioResult result) =>
        result.Sensitivity is { Inputs: { Estimated.Count: > 0 } inputs } sensitivity
        && (result.Sets.Count > 1 || inputs.Reversals.Count > 0
            || result.ScheduleEstimates?.Any(estimate => estimate.Inputs.Count > 0) is true)
        && !result.Problems.Any(problem => problem.IsHalt)
        && sensitivity.Answers.All(answer => SensitivityText.Reversal(answer) is null);

    private static string DescribeReversals(IGrouping<string, EstimatedReversal> set)
    {
        IEnumerable<string> verdicts = set.GroupBy(reversal => reversal.Verdict, reversal => reversal.Variant)
            .Select(variants => $"{Ordering.NameOf(variants.Key)} with {Joined(variants, "or")}");
        return $"By the estimates, {set.Key} is {SensitivityText.Relation(set.First().Assumed)} "
            + $"{set.First().Reference} in divergence as assumed, but {string.Join("; ", verdicts)}.";
    }

    private static IEnumerable<string> Notes(VariedInputs inputs, bool hasEstimates)
    {
        if (inputs.Estimated.Count > 0)
        {
            yield return $"{Count(inputs.Estimated.Count, "variant")} of the study's inputs "
                + $"need{(inputs.Estimated.Count == 1 ? "s" : "")} no runs. To simulate them, write 'decides: "
                + "[diverged-execution-share, halted]'.";
        }

        if (inputs.Simulated.Count > 0 && hasEstimates)
            yield return $"The verdicts under {Count(inputs.Simulated.Count, "variant")} of the inputs need runs.";
        yield return "The study's own inputs affect the exit code only if 'assumed' lists them.";
    }
}
