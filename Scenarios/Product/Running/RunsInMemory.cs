using System.Text;
using System.Threading;
using FlowSim.Scenarios.Format;
using FlowSim.Scenarios.Planning;
using FlowSim.Scenarios.Records;
using FlowSim.Scenarios.Workers;

namespace FlowSim.Scenarios.Running;

/// <summary>Simulates runs in this process and keeps their records in memory.</summary>
internal static class RunsInMemory
{
    /// <summary>All runs of a scenario, in the base case and in its variants.</summary>
    /// <exception cref="OperationCanceledException">It was cancelled.</exception>
    public static OnRecord Of(Scenario scenario, IReadOnlyList<PlannedRun> plan, CancellationToken cancel)
    {
        PlannedRun[] own = [.. plan.Where(run => run.Scenario == scenario)];
        IReadOnlyList<PlannedRun> elsewhere = OtherWorlds.Of(own, plan);
        (Func<PlannedRun, RunRecord?> find, IReadOnlyList<FinishedRun> finished) = Make([.. own, .. elsewhere], cancel);
        return OnRecord.Of(scenario, elsewhere.Select(run => run.Scenario).Distinct(), plan, find, finished,
            asked: null);
    }

    /// <summary>Simulates some runs; a failed one has no record.</summary>
    /// <exception cref="OperationCanceledException">It was cancelled.</exception>
    public static (Func<PlannedRun, RunRecord?> Find, IReadOnlyList<FinishedRun> Finished) Make(
        IReadOnlyList<PlannedRun> runs, CancellationToken cancel)
    {
        RunWork work = new(runs, isWatched: true);
        var replies = runs.DistinctBy(run => run.Id, StringComparer.Ordinal)
            .ToDictionary(run => run.Id, run => Reply.Of(work, RunWork.Piece(run), cancel), StringComparer.Ordinal);
        return (
            run => replies[run.Id].Result is { } text ? RecordText.Read(Encoding.ASCII.GetBytes(text + "\n"), run.Key)
                : null,
            [.. runs.Select(run => new FinishedRun(run, 0, replies[run.Id].Failure, IsReused: false, TimeSpan.Zero))]);
    }
}
