using FlowSim.Analysis.Result;

namespace FlowSim.Scenarios.Planning;

/// <summary>Names the runs whose symptoms are judged together. The strata of a rare cause are never pooled.</summary>
internal sealed record SampleKey(string Scenario, string Set, Stratum? Stratum, NodeRange? LostNodes)
{
    public static SampleKey Of(PlannedRun run) => new(run.Key.Scenario, run.Key.Set,
        run.Scenario.Strata?.Find(run.Key.Seed), run.Scenario.Strata?.LostNodes.GetValueOrDefault(run.Key.Seed));
}
