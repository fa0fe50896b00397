using FlowSim.Analysis.Comparison;
using FlowSim.Analysis.Metrics;
using FlowSim.Analysis.Result;
using FlowSim.Scenarios.Format;
using FlowSim.Scenarios.Planning;
using FlowSim.Scenarios.Reading;

namespace FlowSim.Scenarios.Running;

/// <summary>Adds what a comparison gains from knowing which inputs vary: its curve, lowest cell and causes.</summary>
internal static class SweepEvaluation
{
    public static ScenarioResult AddedTo(ScenarioResult result, Scenario scenario, JudgedStudy judged)
    {
        if (result.Arms.Count > 0) return result;
        if (VariesDelays(scenario))
        {
            MetricEstimate[] causes = [.. new[] { PublicationDelays.P50, FinalityTimes.P50 }
                .SelectMany(metric => SetEvaluation.EstimatesOf(judged.Worlds, metric))];
            result = result with { Causes = [.. causes.Select(one => one with { VersusBaseline = null })] };
        }

        if (SweepCurve.Of(result, judged) is { } curve)
            return SweepRules.IsRanked(scenario) ? result with { Curve = curve } : curve.Unranked(result);
        return result.Committees is not null ? result
            : result with { Lowest = LowestCell.Of(result, judged, scenario.OwnCell) };
    }

    private static bool VariesDelays(Scenario scenario) => scenario.Factors.Any(input => input.IsOfDelay)
        || (scenario.Sets.Count > 1 && scenario.Sets.Any(set => set.Written is { } own && HasDelays(own)));

    private static bool HasDelays(WrittenSet set) => set.Processing is not null
        || set.Surroundings.Entries.Any(entry => InputList.Called(entry.Key.Text)!.IsOfDelay)
        || KeyPath.Values(set.Surroundings, "faults.slow-link").Any();
}
