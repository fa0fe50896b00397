using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Result;
using static FlowSim.Analysis.Report.RichText;

namespace FlowSim.Analysis.Report;

/// <summary>Detects that a user's own controller or timeout rule returned times outside the set's limits. Those were
/// clamped, so the limits decided them, and not the rule.</summary>
internal static class RuleFindings
{
    public static IEnumerable<Occurrence> Clamped(ScenarioResult result) =>
    [
        .. Detect(result, "controller", "view duration", clamps => clamps.Controller),
        .. Detect(result, "timeout", "timeout", clamps => clamps.Timeouts),
    ];

    private static IEnumerable<Occurrence> Detect(
        ScenarioResult result, string rule, string limit, Func<RuleClamps, ClampCount> selector)
    {
        foreach (ScopedRuns sample in result.Samples)
        {
            ClampCount[] runs = [.. sample.Runs.Select(run => run.Clamps).OfType<RuleClamps>().Select(selector)];
            int affected = runs.Count(run => run.Raised + run.Lowered > 0);
            if (affected == 0) continue;
            double calls = runs.Sum(run => run.Calls);
            (string End, double Share)[] ends =
                [("minimum", runs.Sum(run => run.Raised) / calls), ("maximum", runs.Sum(run => run.Lowered) / calls)];
            yield return new Occurrence(sample.Scope,
                new FindingEvidence(affected, sample.Runs.Count) { Cause = rule, Value = ends.Sum(end => end.Share) })
            {
                Affected = [.. sample.Runs
                    .Where(run => run.Clamps is { } clamps && selector(clamps).Raised + selector(clamps).Lowered > 0)
                    .Select(run => run.Key)],
                Detail = $"The {rule} rule of {sample.Scope.Set} was clamped " + RichText.Join(" and ",
                    ends.Where(end => end.Share > 0).Select(entry =>
                        Say($"to the {entry.End} {limit} in {Notation.Rate.Text(entry.Share)}")))
                    + $" of its calls{Places.Under(result, sample.Scope)}.",
            };
        }
    }

    public static RichText WasClamped(Occurrence[] occurrences) =>
        $"your {ProblemLabels.Causes(occurrences, occurrence => occurrence.Evidence.Cause!)} "
        + RichText.Say($"rule was clamped in {ProblemLabels.LargestShare(occurrences)} of its calls");
}
