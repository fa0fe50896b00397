using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Result;
using static System.FormattableString;

namespace FlowSim.Analysis.Report;

/// <summary>The sentences of an estimate from the schedule.</summary>
public static class EstimateText
{
    /// <summary>The estimate of an arm with its causes.</summary>
    /// <param name="estimate">The estimate.</param>
    /// <param name="arm">What the arm is called.</param>
    public static string Line(ScheduleEstimate estimate, string arm) =>
        $"Estimate for {arm}, from the schedule and without halts: {Percent(estimate.Share)} of execution nodes diverge"
        + estimate.Causes switch
        {
            [] => ".",
            [var only] => $", all after {Events(only.Cause)}.",
            var all => $" ({string.Join(", ", all.Select(one => $"{Events(one.Cause)} {Percent(one.Share)}"))}).",
        };

    /// <summary>At most two digits. The fewest schedules that are drawn resolve no share below 0.01%.</summary>
    internal static string Percent(double share) => (100 * share) switch
    {
        < 0.01 => "below 0.01%",
        < 0.095 and var percent => Invariant($"{percent:F2}%"),
        < 9.95 and var percent => Invariant($"{percent:F1}%"),
        var percent => Invariant($"{percent:F0}%"),
    };

    private static string Events(CaseKind cause) => $"{Ordering.NameOf(cause)}s";
}
