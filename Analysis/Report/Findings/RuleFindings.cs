using FlowSim.Analysis.Result;
using static FlowSim.Analysis.Text.RichText;

namespace FlowSim.Analysis.Report;

/// <summary>Says that a user's own controller or timeout rule returned times outside the set's limits. Those were
/// clamped, so the limits decided them, and not the rule.</summary>
internal static class RuleFindings
{
    public static Occurrence Describe(Finding found, ScenarioResult result)
    {
        string rule = found.Evidence.Cause!, limit = rule is "controller" ? "view duration" : "timeout";
        (string End, double Share)[] shares =
            [("minimum", found.ClampedShares.Minimum), ("maximum", found.ClampedShares.Maximum)];
        RichText ends = Join(" and ", shares.Where(entry => entry.Share > 0)
            .Select(entry => Say($"to the {entry.End} {limit} in {Notation.Rate.Text(entry.Share)}")));
        return new(found)
        {
            Detail = $"The {rule} rule of {found.Scope.Set} was clamped " + ends
                + $" of its calls{Places.NameCondition(result, found.Scope)}.",
        };
    }

    public static RichText Clause(Occurrence[] occurrences) =>
        $"your {ProblemLabels.JoinCauses(occurrences, occurrence => occurrence.Evidence.Cause!)} "
        + RichText.Say($"rule was clamped in {ProblemLabels.LargestShare(occurrences)} of its calls");
}
