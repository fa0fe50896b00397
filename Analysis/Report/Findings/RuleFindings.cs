using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Result;
using static FlowSim.Analysis.Report.RichText;

namespace FlowSim.Analysis.Report;

/// <summary>Detects that a user's own controller or timeout rule returned times outside the set's limits. Those were
/// clamped, so the limits decided them, and not the rule.</summary>
internal static class RuleFindings
{
    public static IEnumerable<Occurrence> DetectClamping(ScenarioResult result) =>
    [
        .. Detect(result, "controller", "view duration", clamps => clamps.Controller),
        .. Detect(result, "timeout", "timeout", clamps => clamps.Timeouts),
    ];

    private static IEnumerable<Occurrence> Detect(
        ScenarioResult result, string ruleName, string limitName, Func<RuleClamps, ClampCount> countOf)
    {
        foreach (ScopedRuns sample in result.Samples)
        {
            ClampCount[] runs = [.. sample.Runs.Select(run => run.Clamps).OfType<RuleClamps>().Select(countOf)];
            int affected = runs.Count(run => run.Raised + run.Lowered > 0);
            if (affected == 0) continue;
            double calls = runs.Sum(run => run.Calls);
            (string End, double Share)[] sharesByLimit =
                [("minimum", runs.Sum(run => run.Raised) / calls), ("maximum", runs.Sum(run => run.Lowered) / calls)];
            yield return new Occurrence(sample.Scope,
                new FindingEvidence(affected, sample.Runs.Count)
                {
                    Cause = ruleName,
                    Value = sharesByLimit.Sum(end => end.Share)
                })
            {
                AffectedKeys = [.. sample.Runs
                    .Where(run => run.Clamps is { } clamps && countOf(clamps).Raised + countOf(clamps).Lowered > 0)
                    .Select(run => run.Key)],
                Detail = $"The {ruleName} rule of {sample.Scope.Set} was clamped " + RichText.Join(" and ",
                    sharesByLimit.Where(end => end.Share > 0).Select(entry =>
                        Say($"to the {entry.End} {limitName} in {Notation.Rate.Text(entry.Share)}")))
                    + $" of its calls{Places.NameCondition(result, sample.Scope)}.",
            };
        }
    }

    public static RichText Clause(Occurrence[] occurrences) =>
        $"your {ProblemLabels.JoinCauses(occurrences, occurrence => occurrence.Evidence.Cause!)} "
        + RichText.Say($"rule was clamped in {ProblemLabels.LargestShare(occurrences)} of its calls");
}
