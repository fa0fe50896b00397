using System.Threading;
using FlowSim.Scenarios.Planning;
using FlowSim.Scenarios.Records;
using FlowSim.Scenarios.Running;
using FlowSim.Scenarios.Workers;

namespace FlowSim.Scenarios.Tuning;

/// <summary>Supplies the runs of a search, from the results folder or from memory.</summary>
/// <param name="file">The file that plans the runs.</param>
/// <param name="runs">The runs to simulate, unless they are cached.</param>
/// <returns>Looks up the record of one of these runs; null if the protocol broke in it.</returns>
internal delegate Func<PlannedRun, RunRecord?> RunSource(ScenarioFile file, IReadOnlyList<PlannedRun> runs);

/// <summary>Runs that are cached in the results folder, so that an interrupted search resumes.</summary>
internal static class CachedRuns
{
    /// <param name="options">Where runs are cached, and how many are simulated at a time.</param>
    /// <param name="progress">Counts the runs; null for no progress.</param>
    /// <param name="cancel">Stops soon; finished runs stay.</param>
    public static RunSource In(RunOptions options, Progress? progress, CancellationToken cancel)
    {
        RecordStore store = RecordStore.In(options.Out, _ => { });
        return (file, runs) =>
        {
            Failure? failure = null;
            new Execution(store, file, options.Workers, options.IsFresh, options.IsWatched).Run(runs, done =>
            {
                if (done.Failure is { IsResult: false } failed) failure ??= failed;
                progress?.Finished(done);
            }, share => progress?.Within(share), cancel);
            return failure is null ? store.Find : throw new WorkFailedException(failure);
        };
    }
}
