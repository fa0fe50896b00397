using FlowSim.Analysis.Result;

namespace FlowSim.Scenarios.Planning;

/// <summary>Identifies a sample: the runs of one scenario and set, whose symptoms are judged together. If seeds were
/// screened for a rare cause, each stratum of seeds is a sample of its own.</summary>
/// <param name="LostNodes">The predicted number of diverged or stuck nodes, if that defines the stratum.</param>
internal sealed record SampleKey(string Scenario, string Set, Stratum? Stratum, NodeRange? LostNodes)
{
    public static SampleKey Of(PlannedRun run) => new(run.Key.Scenario, run.Key.Set,
        run.Scenario.Study?.Strata?.Find(run.Key.Seed),
        run.Scenario.Study?.Strata?.LostNodes.GetValueOrDefault(run.Key.Seed));
}
