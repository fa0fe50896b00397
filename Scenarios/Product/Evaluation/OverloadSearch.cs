using FlowSim.Analysis.Comparison;
using FlowSim.Analysis.Metrics;
using FlowSim.Analysis.Result;
using FlowSim.Analysis.Statistics;

namespace FlowSim.Scenarios.Evaluation;

/// <summary>
/// Finds overloaded pipelines where no comparison of parameter sets would report them. Overloads do not affect the exit
/// code.
/// </summary>
internal static class OverloadSearch
{
    /// <summary>
    /// Reports sets whose sealing lag still grows after a rollout. In maps, grids and upgrade studies, also reports
    /// other sets with an overloaded pipeline stage.
    /// </summary>
    public static IEnumerable<ResultProblem> FindAll(ScenarioRuns runs, IReadOnlyList<DivergenceArm> arms)
    {
        ResultProblem[] growingLags =
        [
            .. from arm in arms
               where arm.Impact?.LagTrend > 0
               select new ResultProblem(ProblemKind.Overload, arm.Impact!.GrowingRuns,
                   arm.Impact.Find(RolloutImpact.SealingLag)!.After.N)
               {
                   Set = arm.Set,
                   Example = arm.Impact.SteepestRun,
                   Detail = FormattableString.Invariant(
                       $"sealing does not keep up: its lag still grows by {arm.Impact.LagTrend:0} blocks a minute"),
                   // The divergence report shows this problem too, except in a 'rare-cause' study, where it omits the
                   // rollout's impact.
                   IsInDivergence = runs.Scenario.Study?.Strata is null,
               },
        ];
        bool isPlainComparison = runs.Scenario is { Map: null, Grid: null, Arms.Count: 0 };
        if (isPlainComparison) return growingLags;
        return growingLags
            .Concat(FindOverloadedStages(runs).Where(stage => !growingLags.Any(lag => lag.Set == stage.Set)));
    }

    /// <summary>The pipeline stages whose median load in a set exceeds 1, their capacity. Forked runs do not
    /// count.</summary>
    private static IEnumerable<ResultProblem> FindOverloadedStages(ScenarioRuns runs) =>
        from cell in runs.Measured.Where(run => run.ForkedSince is null)
            .GroupBy(run => run.Key.Set)
        from stage in StageLoads.All
        let loads = cell.Select(run => run[stage.Name]).OfType<double>().ToArray()
        let median = Median.Compute(loads, stage.Unit)?.Value
        where median > 1
        select new ResultProblem(ProblemKind.Overload, loads.Count(load => load > 1), loads.Length)
        {
            Set = cell.Key,
            Metric = stage.Name,
            Value = median,
        };
}
