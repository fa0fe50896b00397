using System.Threading;
using FlowSim.Scenarios.Planning;
using FlowSim.Scenarios.Records;

namespace FlowSim.Scenarios.Running;

/// <summary>Simulates in worker processes, and caches the runs in the results folder.</summary>
internal sealed class CachedRuns(RecordStore store, RunOptions options, Progress? progress = null) : IRunSource
{
    /// <summary>CPU time of the worker processes.</summary>
    public TimeSpan WorkerCpu { get; private set; }

    /// <summary>Called on a worker's thread after each run, while the other workers keep simulating.</summary>
    public Action? AfterEachRun { get; init; }

    public RunRecord? Find(PlannedRun run) => store.Find(run);

    public void Simulate(
        ScenarioFile file, IReadOnlyList<PlannedRun> runs, Action<FinishedRun> onFinished, CancellationToken cancel)
    {
        ParallelRunner runner = new(store, file, options.Workers, options.IsFresh,
            options.ChecksInvariants, options.Engine)
        {
            AfterEachRun = AfterEachRun,
        };
        runner.Run(runs, result =>
        {
            onFinished(result);
            progress?.CountFinished(result);
        }, fractionOfRun => progress?.SetRunFraction(fractionOfRun), cancel);
        WorkerCpu += runner.WorkerCpu;
    }
}
