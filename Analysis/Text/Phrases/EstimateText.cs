using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Result;
using static FlowSim.Analysis.Text.RichText;

namespace FlowSim.Analysis.Text;

/// <summary>Sentences for divergence estimates computed from operator schedules.</summary>
internal static class EstimateText
{
    /// <summary>The sentence with an arm's estimated divergence and its causes.</summary>
    /// <param name="arm">The arm's display name.</param>
    public static string Line(ScheduleEstimate estimate, string arm) => Sentence(estimate, arm).Text;

    internal static RichText Sentence(ScheduleEstimate estimate, string arm)
    {
        RichText opening = $"Estimate for {arm}, from the schedule and without halts: {Percent(estimate.Share)} of "
            + $"execution nodes diverge";
        if (estimate.Causes is []) return opening + ".";
        if (estimate.Causes is [var only]) return opening + $", all after {NameInPlural(only.Cause)}.";
        IEnumerable<RichText> shares =
            estimate.Causes.Select(causeShare => Say($"{NameInPlural(causeShare.Cause)} {Percent(causeShare.Share)}"));
        return opening + Say($" ({RichText.Join(", ", shares)}).");
    }

    internal static RichText Percent(double share) => Notation.Computed.Text(share);

    private static string NameInPlural(CaseKind cause) => $"{Ordering.NameOf(cause)}s";
}
