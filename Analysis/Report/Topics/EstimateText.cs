using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Result;
using static System.FormattableString;

namespace FlowSim.Analysis.Report;

/// <summary>Sentences for divergence estimates computed from operator schedules.</summary>
public static class EstimateText
{
    /// <summary>The sentence with an arm's estimated divergence and its causes.</summary>
    /// <param name="arm">The arm's display name.</param>
    public static string Line(ScheduleEstimate estimate, string arm) =>
        $"Estimate for {arm}, from the schedule and without halts: {Percent(estimate.Share)} of execution nodes diverge"
        + estimate.Causes switch
        {
            [] => ".",
            [var only] => $", all after {Events(only.Cause)}.",
            var all => $" ({string.Join(", ", all.Select(one => $"{Events(one.Cause)} {Percent(one.Share)}"))}).",
        };

    internal static Claims Of(ScenarioResult result) =>
        new(Topic.Estimates) { Minor = Deciding(result), Notes = Notes(result) };

    /// <summary>Names the study input that most affects the estimated divergence; empty without an estimate.</summary>
    private static IEnumerable<string> Deciding(ScenarioResult result) =>
        InAnswer(result).Select(Deciding).OfType<string>();

    /// <summary>Notes that state the estimates behind the report's conclusion.</summary>
    private static IEnumerable<string> Notes(ScenarioResult result) =>
        from one in InAnswer(result)
        let rate = result.Divergence?.Arms
            .FirstOrDefault(arm => arm.Condition is null && arm.Set.Equals(one.Set, StringComparison.Ordinal))
            ?.Of(Role.Execution)?.Nodes.Rate
        select Line(one, one.Set)
            + (one.Share < rate?.Low || one.Share > rate?.High
                ? " That lies outside the simulated rate's 95% CI, by chance or because the network halted or lagged; "
                    + "quote the simulated rate."
                : "")
            + " 'flowsim sensitivity --estimate' ranks its inputs.";

    /// <summary>
    /// Names the study input that the estimate is most sensitive to, among those that can lower it. Also names the
    /// input with the widest range, if different. Null if no input moves the estimate beyond its sampling error.
    /// </summary>
    internal static string? Deciding(ScheduleEstimate estimate)
    {
        (double written, double noise) = (estimate.Share, 3 * estimate.StandardError);
        if (estimate.Inputs is not [var widest, ..] || widest.Span(written) <= noise) return null;
        string subject = $"The estimated divergence of {estimate.Set}, {Percent(written)},";
        string raised = Text(widest.Ends(written).High);
        if (estimate.Inputs.FirstOrDefault(one => written - one.Ends(written).Low.Share > noise) is not { } input)
            return $"{subject} would rise most with {widest.Called}: {raised}.";
        (InputLevel low, InputLevel high) = input.Ends(written);
        return $"{subject} {(low.Share <= written / 2 ? "is mostly set by" : "is most sensitive to")} {input.Called}: "
            + $"{Text(low)}, {Text(high)}."
            + (ReferenceEquals(input, widest) ? "" : $" It would rise more with {widest.Called}: {raised}.")
            + string.Concat(estimate.Inputs.Where(one => one.IsCapped && !ReferenceEquals(one, input))
                .Select(one => $" The window limits the range of {one.Called}."));
    }

    /// <summary>A table of the estimate's range per study input, the widest first.</summary>
    internal static SummaryTable Table(ScheduleEstimate estimate) => new(
        $"Diverged execution nodes under {estimate.Set}: estimates from the schedule "
            + $"({Percent(estimate.Share)} as written)",
        ["", "lowest", "highest"],
        [
            .. from input in estimate.Inputs
               let ends = input.Ends(estimate.Share)
               select Percent(ends.Low.Share).Equals(Percent(ends.High.Share), StringComparison.Ordinal)
                   ? (string[])[input.Name, "no effect", ""]
                   : [input.Name, Text(ends.Low), Text(ends.High) + (input.IsCapped ? " (the window's limit)" : "")],
        ], []);

    /// <summary>Formats a share with at most two significant digits, down to 0.01%.</summary>
    internal static string Percent(double share) => (100 * share) switch
    {
        < 0.01 => "below 0.01%",
        < 0.095 and var percent => Invariant($"{percent:F2}%"),
        < 9.95 and var percent => Invariant($"{percent:F1}%"),
        var percent => Invariant($"{percent:F0}%"),
    };

    private static IEnumerable<ScheduleEstimate> InAnswer(ScenarioResult result) =>
        result.ScheduleEstimates?.Where(one => result.Kind is StudyKind.Divergence && one.Inputs.Count > 0) ?? [];

    private static string Text(InputLevel level) => $"{Percent(level.Share)} {level.Called}";

    private static string Events(CaseKind cause) => $"{Ordering.NameOf(cause)}s";
}
