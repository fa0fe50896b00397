using System.Collections.Concurrent;
using System.Threading;
using FlowSim.Scenarios.Planning;
using FlowSim.Scenarios.Records;

namespace FlowSim.Scenarios.Running;

/// <summary>Supplies the runs of a scenario file.</summary>
internal interface IRunSource
{
    /// <summary>Simulates the missing runs and reports every run as it finishes.</summary>
    /// <exception cref="OperationCanceledException">Cancelled; finished runs are kept.</exception>
    void Simulate(
        ScenarioFile file, IReadOnlyList<PlannedRun> runs, Action<FinishedRun> finished, CancellationToken cancel);

    /// <summary>A run's record; null if it failed or was not simulated.</summary>
    RunRecord? Find(PlannedRun run);

    /// <summary>Simulates some runs, and returns how each ended.</summary>
    IReadOnlyList<FinishedRun> Simulate(ScenarioFile file, IReadOnlyList<PlannedRun> runs, CancellationToken cancel)
    {
        ConcurrentQueue<FinishedRun> finished = [];
        Simulate(file, runs, finished.Enqueue, cancel);
        return [.. finished];
    }
}
