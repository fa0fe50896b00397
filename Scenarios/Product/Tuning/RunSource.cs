using System.Threading;
using FlowSim.Scenarios.Planning;
using FlowSim.Scenarios.Records;
using FlowSim.Scenarios.Running;
using FlowSim.Scenarios.Workers;

namespace FlowSim.Scenarios.Tuning;

/// <summary>Supplies the runs of a search.</summary>
/// <param name="file">The file that plans the runs.</param>
/// <param name="runs">The runs to simulate, unless they are cached.</param>
/// <param name="broken">Those in which more nodes were faulty than the protocol tolerates.</param>
/// <returns>Looks up the record of one of these runs; null for a broken one.</returns>
/// <exception cref="WorkFailedException">FlowSim made a mistake, or lost a worker.</exception>
internal delegate Func<PlannedRun, RunRecord?> RunSource(
    ScenarioFile file, IReadOnlyList<PlannedRun> runs, out IReadOnlyList<FinishedRun> broken);

/// <summary>Where the runs of a search come from.</summary>
internal static class RunSources
{
    /// <summary>Caches runs in the results folder, so that an interrupted search resumes.</summary>
    /// <param name="options">Where runs are cached, and how many are simulated at a time.</param>
    /// <param name="progress">Counts the runs; null for no progress.</param>
    /// <param name="cancel">Stops soon; finished runs stay.</param>
    public static RunSource Cached(RunOptions options, Progress? progress, CancellationToken cancel)
    {
        RecordStore store = RecordStore.In(options.Out, _ => { });
        return (ScenarioFile file, IReadOnlyList<PlannedRun> runs, out IReadOnlyList<FinishedRun> broken) =>
        {
            List<FinishedRun> finished = [];
            new Execution(store, file, options.Workers, options.IsFresh, options.IsWatched).Run(runs, done =>
            {
                finished.Add(done);
                progress?.Finished(done);
            }, share => progress?.Within(share), cancel);
            broken = Broken(finished);
            return store.Find;
        };
    }

    /// <summary>Simulates on the calling thread and keeps nothing.</summary>
    public static RunSource InMemory(CancellationToken cancel) =>
        (ScenarioFile file, IReadOnlyList<PlannedRun> runs, out IReadOnlyList<FinishedRun> broken) =>
        {
            (Func<PlannedRun, RunRecord?> find, IReadOnlyList<FinishedRun> finished) = RunsInMemory.Make(runs, cancel);
            broken = Broken(finished);
            return find;
        };

    private static FinishedRun[] Broken(IReadOnlyList<FinishedRun> finished) =>
        finished.FirstOrDefault(done => done.Failure is { IsResult: false }) is { } failed
            ? throw new WorkFailedException(failed.Failure!)
            : [.. finished.Where(done => done.Failure is not null)];
}
