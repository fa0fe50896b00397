using System.Text;
using System.Threading;
using FlowSim.Scenarios.Planning;
using FlowSim.Scenarios.Records;
using FlowSim.Scenarios.Workers;

namespace FlowSim.Scenarios.Running;

/// <summary>A completed run, successful or failed.</summary>
/// <param name="Deliveries">Messages simulated for it.</param>
/// <param name="Failure">Why the run has no result; null on success.</param>
/// <param name="IsReused">Whether the result came from the cache.</param>
internal sealed record FinishedRun(PlannedRun Run, long Deliveries, Failure? Failure, bool IsReused)
{
    /// <summary>A run whose violation an earlier command stored.</summary>
    internal static FinishedRun Of(PlannedRun run, Violation stored) => new(run, 0,
        new Failure(stored.Line, stored.Digest, Details: "", IsResult: !stored.IsInternalError), IsReused: true);

    /// <summary>A failed run for each of the given runs that has a stored violation instead of a record.</summary>
    internal static IEnumerable<FinishedRun> FromStoredViolations(IEnumerable<PlannedRun> runs, RecordStore store) =>
        from run in runs
        let stored = store.FindViolation(run)
        where stored is not null
        select Of(run, stored);
}

/// <summary>Executes planned runs in parallel worker processes and caches each result.</summary>
/// <remarks>Only this process reads and writes records; the other workers only simulate.</remarks>
/// <param name="store">The run cache.</param>
/// <param name="workers">Number of concurrent runs; the first worker is this process.</param>
/// <param name="isFresh">Whether to simulate cached runs again.</param>
/// <param name="checksInvariants">Whether the invariant oracles are enabled.</param>
/// <param name="engine">
/// The event queue implementation on which each run is repeated as a cross-check. The default, the timing wheel, means
/// no repetition.
/// </param>
internal sealed class ParallelRunner(RecordStore store, ScenarioFile file, int workers, bool isFresh,
    bool checksInvariants, QueueKind engine = QueueKind.Wheel)
{
    /// <summary>
    /// CPU seconds per worker above which the JIT's profile-guided optimization pays off. This is the estimated CPU
    /// time of the shortest study that it measurably sped up, so it must follow a new fit of the estimate.
    /// </summary>
    private const double ProfilingPaysOffSeconds = 56;

    /// <summary>Collects the ids of the runs that the current <c>tune</c> search uses; null outside a search. None is
    /// missed, as all its stages use this class.</summary>
    public static AsyncLocal<HashSet<string>?> UsedRunIds { get; } = new();

    private readonly bool isCrossChecked = engine != QueueKind.Wheel;

    /// <summary>The CPU time that the worker processes spent on runs.</summary>
    public TimeSpan WorkerCpu { get; private set; }

    /// <summary>Called on a worker's thread after each run. The other workers keep simulating meanwhile.</summary>
    internal Action? AfterEachRun { get; init; }

    /// <summary>Simulates each uncached run once, even if it is listed several times. A cancelled run stores nothing.
    /// </summary>
    /// <param name="runs">The runs, in order.</param>
    /// <param name="onFinished">Called for every run, serially, in order of completion.</param>
    /// <param name="onProgress">Receives the completed fraction of this process's current run.</param>
    /// <param name="cancel">Cancels the simulation; finished runs stay cached.</param>
    /// <exception cref="OperationCanceledException">Cancelled before the last run was done.</exception>
    /// <exception cref="System.IO.IOException">A record could not be written.</exception>
    public void Run(IReadOnlyList<PlannedRun> runs, Action<FinishedRun> onFinished, Action<double> onProgress,
        CancellationToken cancel)
    {
        UsedRunIds.Value?.UnionWith(runs.Select(run => run.Id));
        IGrouping<string, PlannedRun>[] runsById = [.. runs.GroupBy(run => run.Id)];
        PlannedRun[] toSimulate =
            [.. runsById.Where(run => isFresh || isCrossChecked || !store.Has(run.Key)).Select(run => run.First())];
        object gate = new();
        WorkOrder order = RunWork.CreateOrder(file, checksInvariants) with { IsLong = IsLong(toSimulate, workers) };
        RunWork localWork = new(runs, checksInvariants, onProgress);
        using WorkerPool pool = new(order, localWork, Math.Clamp(toSimulate.Length, 1, workers));
        PendingRuns pending = new(runs);
        pool.Distribute(runsById.Length, (slot, i, stop) =>
        {
            FinishedRun done = LoadOrSimulate(runsById[i].First(), pending, slot, stop);
            pending.MarkFinished(done.Run);
            lock (gate)
            {
                onFinished(done);
                foreach (PlannedRun duplicate in runsById[i].Skip(1))
                    onFinished(done with { Run = duplicate, Deliveries = 0, IsReused = true });
            }

            AfterEachRun?.Invoke();
            // A lost worker's slot takes no more runs.
            return done.Failure is not { IsLost: true };
        }, cancel);
        WorkerCpu = pool.WorkerCpu;
    }

    /// <summary>Whether each worker will simulate long enough to repay the warm-up of profile-guided optimization.
    /// </summary>
    internal static bool IsLong(IEnumerable<PlannedRun> runs, int workers) =>
        LikelyTime.Seconds(runs) > ProfilingPaysOffSeconds * workers;

    private FinishedRun LoadOrSimulate(PlannedRun run, PendingRuns pending, WorkSlot slot, CancellationToken cancel)
    {
        // The evaluation parses the records, so here it is enough to know that one is intact.
        if (!isFresh && !isCrossChecked && store.HasIntact(run.Id))
            return new FinishedRun(run, Deliveries: 0, Failure: null, IsReused: true);
        RunRecord? cached = isFresh ? null : store.Find(run);
        (long? end, byte[]? ofItsRun, Failure? runFailed) = pending.Await(run, store.Find, cancel);
        if (ofItsRun is not null || runFailed is not null)
            return new FinishedRun(run, Deliveries: 0, runFailed ?? Publish(run, ofItsRun!, cancel), IsReused: true);
        (byte[]? wheelRecord, Failure? failure) = cached is null ? Simulate(run, QueueKind.Wheel, end, slot, cancel)
            : (null, null);
        if (wheelRecord is not null) failure = Publish(run, wheelRecord, cancel);
        byte[]? repeated = null;
        if (isCrossChecked && failure is null)
        {
            (repeated, failure) = Simulate(run, engine, end, slot, cancel);
            if (repeated is not null)
            {
                RunRecord[] both =
                    [cached ?? RecordText.Read(wheelRecord!, run.Key), RecordText.Read(repeated, run.Key)];
                failure = QueueDifference.Between(run, both[0], both[1]);
                if (failure is not null) UnrepeatableRules.ThrowIfCause(run, both, cancel);
            }
        }

        return new FinishedRun(run, DeliveriesIn(wheelRecord) + DeliveriesIn(repeated), failure,
            IsReused: cached is not null && !isCrossChecked);
    }

    /// <summary>Returns the serialized record, or the failure.</summary>
    private static (byte[]? Record, Failure? Failure) Simulate(
        PlannedRun run, QueueKind queue, long? end, WorkSlot slot, CancellationToken cancel)
    {
        Reply reply = slot.Do(RunWork.EncodeTask(run, queue, end), run.Name, cancel);
        // A failure in a user's rule is an input error, which ends the command.
        reply.Failure?.ThrowIfUserRuleFailed(run.Name);
        return (reply.Result is { } text ? Encoding.ASCII.GetBytes(text + "\n") : null, reply.Failure);
    }

    private Failure? Publish(PlannedRun run, byte[] record, CancellationToken cancel)
    {
        try
        {
            store.Publish(run.Id, record);
            return null;
        }
        catch (InvariantViolation conflict)
        {
            UnrepeatableRules.ThrowIfCause(run, [store.Find(run), RecordText.Read(record, run.Key)], cancel);
            return Failure.Of(conflict);
        }
    }

    private static long DeliveriesIn(byte[]? record) => record is null ? 0 : RecordText.DeliveriesIn(record);
}

/// <summary>Compares a run with its repetition on another event queue; digests and metrics must match.</summary>
internal static class QueueDifference
{
    /// <summary>Describes the first difference between two records of one run; null if they agree.</summary>
    /// <param name="wheelRecord">The record from the timing wheel.</param>
    /// <param name="repeated">The record from the other queue.</param>
    public static Failure? Between(PlannedRun run, RunRecord wheelRecord, RunRecord repeated)
    {
        if (wheelRecord.Digest == repeated.Digest
            && wheelRecord.Checkpoints.SequenceEqual(repeated.Checkpoints))
        {
            string[] differing = [.. wheelRecord.Measurement.Values.Except(repeated.Measurement.Values)
                .Concat(repeated.Measurement.Values.Except(wheelRecord.Measurement.Values))
                .Select(value => value.Name)];
            return differing.Length == 0 ? null : new Failure(
                $"the engines differ: {run.Name}: {differing[0]} is not the same, although the digests are",
                Digest: null, Details: "");
        }

        int matchingCheckpoints =
            wheelRecord.Checkpoints.Zip(repeated.Checkpoints).TakeWhile(pair => pair.First == pair.Second).Count();
        string where = matchingCheckpoints < wheelRecord.Checkpoints.Count
            ? FormattableString
                .Invariant($"first at the checkpoint of view {wheelRecord.Checkpoints[matchingCheckpoints].View.Value}")
            : "after the last checkpoint";
        return new Failure(
            $"the engines differ: {run.Name}: {where}; the digest is {wheelRecord.Digest} on the wheel and "
            + $"{repeated.Digest} on the other engine", Digest: null, Details: "");
    }
}

/// <summary>Reports progress at every 1 % of a run's planned simulated time.</summary>
/// <param name="report">Receives the completed fraction; the last 1 % may take longer than planned.</param>
internal sealed class RunProgressProbe(PlannedRun run, Action<double> report) : IProbe
{
    private const int Steps = 100;

    private readonly long stepNanoseconds =
        Math.Max(1, (run.End - SimTime.Zero).Nanoseconds / Steps);

    private SimTime nextReportAt;

    public void On(in TraceEvent entry)
    {
        if (entry.At < nextReportAt) return;
        long reached = (entry.At - SimTime.Zero).Nanoseconds / stepNanoseconds;
        nextReportAt = SimTime.Zero + new SimDuration((reached + 1) * stepNanoseconds);
        if (reached is > 0 and < Steps) report((double)reached / Steps);
    }
}
