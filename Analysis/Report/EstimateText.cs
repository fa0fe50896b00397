using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Result;
using static System.FormattableString;

namespace FlowSim.Analysis.Report;

/// <summary>Sentences for divergence estimates computed from the schedule.</summary>
public static class EstimateText
{
    /// <summary>The estimate of an arm with its causes.</summary>
    /// <param name="arm">The arm's display name.</param>
    public static string Line(ScheduleEstimate estimate, string arm) =>
        $"Estimate for {arm}, from the schedule and without halts: {Percent(estimate.Share)} of execution nodes diverge"
        + estimate.Causes switch
        {
            [] => ".",
            [var only] => $", all after {Events(only.Cause)}.",
            var all => $" ({string.Join(", ", all.Select(one => $"{Events(one.Cause)} {Percent(one.Share)}"))}).",
        };

    /// <summary>Names the most influential input, for the answer; empty without an estimate.</summary>
    internal static IEnumerable<string> Deciding(ScenarioResult result) =>
        InAnswer(result).Select(Deciding).OfType<string>();

    /// <summary>Notes that state the estimates behind the answer.</summary>
    internal static IEnumerable<string> Notes(ScenarioResult result) =>
        InAnswer(result).Select(one => $"{Line(one, one.Set)} 'flowsim sensitivity --estimate' ranks its inputs.");

    /// <summary>The input with the widest range; null if none moves the estimate by more than its sampling error.
    /// </summary>
    internal static string? Deciding(ScheduleEstimate estimate)
    {
        if (estimate.Inputs is not [var input, ..] || input.Span(estimate.Share) <= 3 * estimate.StandardError)
            return null;
        (InputLevel low, InputLevel high) = input.Ends(estimate.Share);
        return $"The estimated divergence of {estimate.Set}, {Percent(estimate.Share)}, is mostly set by "
            + $"{input.Called}: {Text(low)}, {Text(high)}.";
    }

    /// <summary>A row for each input, the widest range first.</summary>
    internal static SummaryTable Table(ScheduleEstimate estimate) => new(
        $"Diverged execution nodes under {estimate.Set}: estimates from the schedule "
            + $"({Percent(estimate.Share)} as written)",
        ["", "lowest", "highest"],
        [
            .. from input in estimate.Inputs
               let ends = input.Ends(estimate.Share)
               select Percent(ends.Low.Share).Equals(Percent(ends.High.Share), StringComparison.Ordinal)
                   ? (string[])[input.Name, "no effect", ""]
                   : [input.Name, Text(ends.Low), Text(ends.High)],
        ], []);

    /// <summary>At most two digits. The fewest schedules that are drawn resolve no share below 0.01%.</summary>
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
