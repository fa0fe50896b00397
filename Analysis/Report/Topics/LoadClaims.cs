using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Result;
using static FlowSim.Analysis.Report.Prose;

namespace FlowSim.Analysis.Report;

/// <summary>What an answer says of load.</summary>
internal static class LoadClaims
{
    public static Claims? Of(ScenarioResult result)
    {
        if (!result.Samples.SelectMany(one => one.Runs).Any(DependsOnCapacity)) return null;
        Prose? conclusion = LoadText.Conclusion(result);
        return new Claims(Topic.Load)
        {
            Conclusion = LoadText.Leads(result) ? conclusion : null,
            Details = conclusion is null || LoadText.Leads(result) ? [] : ByCondition(result, conclusion),
            Caveats =
                [("capacity", "Capacities follow from assumed processing times; put measured ones under "
                    + "'processing'.")],
        };
    }

    private static bool DependsOnCapacity(Measurement run) => run.Health is { } health && (health.Load is not null
        || health.Drops is not null
        || health.Overloads.Any(one => one.Cause is StallCause.SlowExecution or StallCause.SlowVerification));

    /// <summary>The base case's conclusion, and then how the only set fares under each condition.</summary>
    private static IEnumerable<Prose?> ByCondition(ScenarioResult result, Prose conclusion)
    {
        yield return Say($"Base case: {conclusion}");
        foreach (ScopedRuns there in result.Samples.Where(one => result.Sets is [_] && one.Scope.Condition is not null))
        {
            if (LoadText.Outcome(metric => LoadText.Typical(result, there, metric)) is { } outcome)
                yield return Say($"Condition '{there.Scope.Condition}': {outcome}");
        }
    }
}
