using FlowSim.Scenarios.Format;
using FlowSim.Scenarios.Reading;

namespace FlowSim.Scenarios.Evaluation;

/// <summary>Finds the sets and variants whose runs have a mechanism that flow-go lacks.</summary>
internal static class GapSearch
{
    public static string[] FindSets(ScenarioRuns runs) => [.. GapsOf(runs).Select(used => used.Set).Distinct()];

    /// <summary>The conditions and challenges that add a mechanism to some set.</summary>
    public static string[] FindVariants(ScenarioRuns runs) =>
    [
        .. from variant in runs.SelectVariants([.. runs.Scenario.Conditions, .. runs.Scenario.Challenge])
           where GapsOf(variant).Except(GapsOf(runs)).Any()
           select variant.Scenario.Variant!,
    ];

    private static IEnumerable<(string Set, FlowGoGap Gap)> GapsOf(ScenarioRuns runs) =>
        from run in runs.Completed.Select(completed => completed.Run).DistinctBy(run => run.Set.Name)
        from gap in FlowGoGaps.UsedBy(run.EffectiveScenario, run.Spec)
        select (run.Set.Name, gap);
}
