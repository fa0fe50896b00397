using FlowSim.Analysis.Result;
using static FlowSim.Analysis.Report.DivergenceText;

namespace FlowSim.Analysis.Report;

/// <summary>Summarizes <c>flowsim sensitivity</c> for an upgrade study's inputs.</summary>
internal static class InputStatement
{
    private const string OneAtATime = "Estimates vary one input at a time, and ignore halts.";

    /// <summary>
    /// Summarizes the divergence estimated from operator schedules. The conclusion is empty if no estimate applies.
    /// </summary>
    public static Statement Of(ScenarioResult result, VariedInputs inputs)
    {
        ScheduleEstimate[] ranked = [.. result.ScheduleEstimates?.Where(one => one.Inputs.Count > 0) ?? []];
        string[] deciding = [.. ranked.Select(one => EstimateText.Deciding(one)
            ?? $"No input moves the estimated divergence of {one.Set}, {EstimateText.Percent(one.Share)}.")];
        string[] reversals = [.. inputs.Reversals.GroupBy(one => one.Set, StringComparer.Ordinal).Select(Reversal)];
        string[] lines = inputs.Estimated.Count > 0 && result.Sets.Count > 1 && reversals.Length == 0
            ? [.. deciding, "No estimated variant reverses a verdict on divergence."]
            : [.. deciding, .. reversals];
        return new Statement(lines.FirstOrDefault(""))
        {
            Size = $"{Count(result.Nodes, "node")}, estimates without runs",
            Details = [.. lines.Skip(1)],
            Tables = [.. ranked.Select(EstimateText.Table)],
            Caveats = [.. ranked.Length > 0 ? [OneAtATime] : (string[])[], .. Skipped(inputs)],
            Notes = [.. Notes(inputs, ranked.Length > 0)],
        };
    }

    /// <summary>Merges the summary of simulated variants with that of estimated inputs.</summary>
    /// <param name="isUrgent">Whether the simulated variants' conclusion reports a halt or a reversed verdict, and so
    /// stays first.</param>
    public static Statement Added(Statement simulated, ScenarioResult result, VariedInputs inputs, bool isUrgent)
    {
        Statement estimated = Of(result, inputs);
        // Lead with the estimates, since the simulated variants do not cover the estimated inputs.
        return isUrgent || inputs.Estimated.Count == 0 || estimated.Answer.Length == 0 ? simulated.Then(estimated)
            : (estimated with { Size = simulated.Size })
                .Then(simulated with { Answer = $"Among the simulated variants: {simulated.Answer}" });
    }

    private static string Reversal(IGrouping<string, EstimatedReversal> set) =>
        $"By the estimates, {set.Key} is {SensitivityStatement.Relation(set.First().Assumed)} {set.First().Reference} "
        + "in divergence as assumed, but " + string.Join("; ", set.GroupBy(one => one.Verdict).Select(same =>
            $"{Ordering.NameOf(same.Key)} with {Joined(same.Select(one => one.Variant), "or")}")) + ".";

    private static IEnumerable<string> Skipped(VariedInputs inputs) =>
        inputs.Skipped.Select(one => $"Skipped {one.Variant}: {one.Reason}.");

    private static IEnumerable<string> Notes(VariedInputs inputs, bool hasEstimates)
    {
        if (hasEstimates) yield return OneAtATime;
        if (inputs.Estimated.Count > 0)
        {
            yield return $"{Count(inputs.Estimated.Count, "variant")} of the study's inputs "
                + $"need{(inputs.Estimated.Count == 1 ? "s" : "")} no runs. To simulate them, write 'decides: "
                + "[diverged-execution-share, halted]'.";
        }

        if (inputs.Simulated.Count > 0 && hasEstimates)
            yield return $"The verdicts under {Count(inputs.Simulated.Count, "variant")} of the inputs need runs.";
        foreach (string line in Skipped(inputs)) yield return line;
        yield return "The study's own inputs affect the exit code only if 'assumed' lists them.";
    }
}
