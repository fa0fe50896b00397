using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Result;
using static FlowSim.Analysis.Text.Strings;
using static System.FormattableString;

namespace FlowSim.Analysis.Text;

/// <summary>Says how rare a cause of divergence is, and how seeds were screened for it. Screening sorts seeds into
/// strata, such as those with and without a restore, which are then sampled separately.</summary>
internal static class RareCauseText
{
    /// <summary>
    /// Says how often the cause occurs: <c>an execution node is restored during 1 in 6,700 upgrades</c>.
    /// </summary>
    public static string Occurrence(CaseKind kind, Role role, double probability) =>
        $"{DescribeEvent(kind, role)} during {Chance(probability)}{(probability >= 0.01 ? " of" : "")} upgrades";

    /// <summary>A probability with two digits: <c>35%</c>, or <c>1 in 6,700</c> below 1%.</summary>
    public static string Chance(double probability) => Likelihood(probability).Text;

    internal static RichText Likelihood(double probability) => probability switch
    {
        > 0.995 => "nearly 100%",
        >= 0.01 => Notation.RareRisk.Text(probability),
        _ => Notation.OneIn.Text(probability),
    };

    /// <summary>
    /// Describes how operator schedules were stratified, and which strategies gain no precision from that.
    /// </summary>
    public static IEnumerable<string> Sentences(OrderingScreening screening)
    {
        if (screening.Strategy is { } strategy)
        {
            yield return Invariant($"{screening.Schedules:N0} operator schedules were screened for the execution ")
                + $"nodes that they lose under {strategy}: those whose ordering diverges or gets stuck. Strata: "
                + string.Join(", ", screening.Strata.Select(stratum =>
                    $"{stratum.LostNodes} ({Notation.Weight.Text(stratum.Weight)})")) + ".";
        }

        foreach (string sentence in ExplainNoGain(screening)) yield return sentence;
    }

    internal static string NameStratum(RareCauseResult result, Stratum? stratum) => stratum switch
    {
        null => "not screened",
        Stratum.WithCause => $"with the {Strings.NameOf(result.Event)}",
        _ => $"without the {Strings.NameOf(result.Event)}",
    };

    internal static string DescribeEvent(CaseKind kind, Role role) =>
        $"{(role is Role.Execution or Role.Access ? "an" : "a")} {Strings.NameOf(role)} node "
        + (kind == CaseKind.Restore ? "is restored" : "restarts");

    internal static IEnumerable<string> ExplainNoGain(OrderingScreening screening) =>
        from same in screening.WithoutGain.GroupBy(gain => gain.Reason, gain => gain.Strategy)
        select $"Screening gains nothing under {Joined(same, "and")}: " + same.Key switch
        {
            NoGain.NoActivation => "without an activation, the affected chunks decide the outcome, not the orderings.",
            NoGain.Bug => "the release's bug strikes in any ordering.",
            NoGain.NoUnsafeOrdering => "the schedules have no unsafe or stuck ordering, or too few for a stratum.",
            NoGain.SameLoss => "nearly all schedules lose the same number of nodes.",
            _ => throw new InvalidOperationException($"{same.Key} has no text"),
        };
}
