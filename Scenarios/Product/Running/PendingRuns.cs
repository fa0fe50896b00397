using System.Threading;
using System.Threading.Tasks;
using FlowSim.Scenarios.Planning;
using FlowSim.Scenarios.Records;
using FlowSim.Scenarios.Workers;

namespace FlowSim.Scenarios.Running;

/// <summary>Lets a control wait for its run, which another worker may still be simulating. Thread-safe.</summary>
/// <param name="runs">In the order in which workers take them. A run precedes its control, so every wait ends.</param>
internal sealed class PendingRuns(IEnumerable<PlannedRun> runs)
{
    /// <summary>Why a control was not simulated, if its run has no record.</summary>
    private static readonly Failure RunFailed = new("its run failed", Digest: null, Details: "");

    private readonly Dictionary<string, TaskCompletionSource> byId =
        runs.DistinctBy(run => run.Id).ToDictionary(run => run.Id, _ => new TaskCompletionSource());

    /// <summary>Whether a control failed, and not just its run.</summary>
    public static bool HasFailedItself(FinishedRun control) => control.Failure is { } failure && failure != RunFailed;

    public void MarkFinished(PlannedRun run) => byId[run.Id].SetResult();

    /// <summary>Waits for the run on whose end a control depends. For any other run, returns nothing at once.</summary>
    public ControlInput Await(PlannedRun control, Func<PlannedRun, RunRecord?> find, CancellationToken cancel)
    {
        if (control.EndsWith is not { } run) return default;
        byId.GetValueOrDefault(run.Id)?.Task.Wait(cancel);
        if (find(run) is not { } record) return new ControlInput { Failure = RunFailed };
        return Controls.MayHaveMishap(run, new SimTime(record.EndedAtNanoseconds))
            ? new ControlInput { End = record.EndedAtNanoseconds }
            : new ControlInput { Record = RecordText.Write(record with { Id = control.Id }) };
    }
}

/// <summary>What a control takes from its run. At most one member is set.</summary>
/// <param name="End">When to end its simulation, in nanoseconds.</param>
/// <param name="Record">Its serialized record, if none of the run's mishaps happened.</param>
internal readonly record struct ControlInput(long? End, byte[]? Record, Failure? Failure);
