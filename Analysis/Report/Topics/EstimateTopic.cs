using FlowSim.Analysis.Result;
using static FlowSim.Analysis.Text.RichText;

namespace FlowSim.Analysis.Report;

/// <summary>Words the share of diverged execution nodes that is estimated from operator schedules, without simulation,
/// and how far each of the study's inputs moves it.</summary>
internal static class EstimateTopic
{
    public static AnswerContent Describe(ScenarioResult result) =>
        new() { Details = DescribeMainInput(result), Notes = Notes(result) };

    /// <summary>Names the study input that most affects the estimated divergence; empty without an estimate.</summary>
    public static IEnumerable<RichText> DescribeMainInput(ScenarioResult result) =>
        SelectReported(result).Select(DescribeMainInput).OfType<RichText>();

    /// <summary>Notes that state the estimates behind the report's conclusion.</summary>
    private static IEnumerable<RichText> Notes(ScenarioResult result) =>
        from estimate in SelectReported(result)
        let rate = result.Divergence?.Arms
            .FirstOrDefault(arm => arm.Condition is null && arm.Set == estimate.Set)
            ?.Find(Role.Execution)?.Nodes.Rate
        select EstimateText.Sentence(estimate, estimate.Set)
            + (estimate.Share < rate?.Low || estimate.Share > rate?.High
                ? " That lies outside the simulated rate's 95% CI, by chance or because the network halted or lagged; "
                    + "quote the simulated rate."
                : "")
            + " 'flowsim sensitivity --estimate' ranks its inputs.";

    /// <summary>
    /// Names the study input that the estimate is most sensitive to, among those that can lower it. Also names the
    /// input with the widest range, if different. Null if no input moves the estimate beyond its sampling error.
    /// </summary>
    public static RichText? DescribeMainInput(ScheduleEstimate estimate)
    {
        (double shareAsWritten, double noise) = (estimate.Share, 3 * estimate.StandardError);
        if (estimate.Inputs is not [var widest, ..] || widest.ShareRange(shareAsWritten) <= noise) return null;
        RichText subject = $"The estimated divergence of {estimate.Set}, {EstimateText.Percent(shareAsWritten)},";
        RichText highestText = DescribeLevel(widest.LowestAndHighest(shareAsWritten).High);
        if (estimate.Inputs.FirstOrDefault(effect =>
            shareAsWritten - effect.LowestAndHighest(shareAsWritten).Low.Share > noise) is not { } input)
            return $"{subject} would rise most with {widest.Called}: {highestText}.";
        (InputLevel low, InputLevel high) = input.LowestAndHighest(shareAsWritten);
        string relation = low.Share <= shareAsWritten / 2 ? "is mostly set by" : "is most sensitive to";
        RichText text = $"{subject} {relation} {input.Called}: {DescribeLevel(low)}, {DescribeLevel(high)}.";
        if (!ReferenceEquals(input, widest)) text += Say($" It would rise more with {widest.Called}: {highestText}.");
        return text + string.Concat(estimate.Inputs.Where(effect => effect.IsCapped && !ReferenceEquals(effect, input))
            .Select(effect => $" The window limits the range of {effect.Called}."));
    }

    /// <summary>A table of the estimate's range per study input, the widest first.</summary>
    public static SummaryTable Table(ScheduleEstimate estimate) => new(
        $"Diverged execution nodes under {estimate.Set}: estimates from the schedule "
            + $"({EstimateText.Percent(estimate.Share)} as written)",
        ["", "lowest", "highest"],
        [
            .. from input in estimate.Inputs
               let ends = input.LowestAndHighest(estimate.Share)
               let hasEffect = !EstimateText.Percent(ends.Low.Share).Equals(EstimateText.Percent(ends.High.Share))
               let capNote = input.IsCapped ? " (the window's limit)" : ""
               select hasEffect
                   ? (RichText[])[input.Name, DescribeLevel(ends.Low), DescribeLevel(ends.High) + capNote]
                   : [input.Name, "no effect", ""],
        ], []);

    private static IEnumerable<ScheduleEstimate> SelectReported(ScenarioResult result) =>
        result.ScheduleEstimates?.Where(estimate => result.HasOnlyOwnSets && estimate.Inputs.Count > 0) ?? [];

    private static RichText DescribeLevel(InputLevel level) => $"{EstimateText.Percent(level.Share)} {level.Called}";
}
