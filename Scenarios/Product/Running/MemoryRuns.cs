using System.Collections.Concurrent;
using System.Text;
using System.Threading;
using FlowSim.Scenarios.Planning;
using FlowSim.Scenarios.Records;
using FlowSim.Scenarios.Workers;

namespace FlowSim.Scenarios.Running;

/// <summary>Simulates on threads of this process, and keeps the runs in memory.</summary>
/// <param name="threads">Number of concurrent runs; the first thread is the caller's.</param>
/// <param name="store">Cached runs that need no simulation; null for none.</param>
internal sealed class MemoryRuns(int threads = 1, RecordStore? store = null) : IRunSource
{
    /// <summary>The memory limit for stored runs, which each <c>Simulate</c> call applies first.</summary>
    private const long MaxBytes = 256 * 1024 * 1024;

    /// <summary>The finished runs, by run id.</summary>
    private readonly ConcurrentDictionary<string, Entry> entries = new();

    /// <summary>A logical clock that orders the uses of entries, for eviction.</summary>
    private long useCount;
    private int simulatedCount;

    public RecordStore? Store => store;

    /// <summary>The number of runs simulated so far.</summary>
    public int SimulatedCount => simulatedCount;

    public RunRecord? Find(PlannedRun run)
    {
        if (!entries.TryGetValue(run.Id, out Entry? entry)) return store?.Find(run);
        return MarkUsed(entry).Failure is null ? RecordText.Read(entry.Bytes, run.Key) : null;
    }

    /// <summary>Why a finished run has no record; null if it has one, or has not finished.</summary>
    public Failure? FailureOf(PlannedRun run) => entries.GetValueOrDefault(run.Id)?.Failure;

    /// <summary>Stores a failure from another run source, so that the run is not repeated.</summary>
    public void KeepFailure(PlannedRun run, Failure failure) =>
        entries.TryAdd(run.Id, MarkUsed(new Entry([], failure)));

    /// <summary>Copies a run's record to the store.</summary>
    public void CopyToStore(PlannedRun run)
    {
        if (entries.GetValueOrDefault(run.Id) is { Failure: null } entry) store?.Publish(run.Id, entry.Bytes);
    }

    public void Simulate(
        ScenarioFile file, IReadOnlyList<PlannedRun> runs, Action<FinishedRun> onFinished, CancellationToken cancel)
    {
        Evict();
        // Simulate a run only once if several parameter sets share it.
        IGrouping<string, PlannedRun>[] runsById = [.. runs.GroupBy(run => run.Id)];
        PendingRuns pending = new(runs);
        // Each array element is one thread's slot, which needs no state. A task returns whether its slot stays usable.
        WorkerPool.Distribute(new int[threads], runsById.Length, (_, i, taskCancel) =>
        {
            PlannedRun first = runsById[i].First();
            bool isCached = entries.ContainsKey(first.Id) || store?.Find(first) is not null;
            Failure? failure = isCached ? FailureOf(first) : Simulate(first, pending, taskCancel);
            pending.MarkFinished(first);
            foreach (PlannedRun run in runsById[i]) onFinished(new FinishedRun(run, Deliveries: 0, failure, isCached));
            return true;
        }, cancel);
    }

    /// <summary>Drops the least recently used runs until the rest fit.</summary>
    private void Evict()
    {
        long bytes = 0;
        foreach ((string id, Entry entry) in entries.ToArray().OrderByDescending(pair => pair.Value.LastUse))
        {
            bytes += entry.Bytes.Length;
            if (bytes > MaxBytes) entries.TryRemove(id, out _);
        }
    }

    private Failure? Simulate(PlannedRun run, PendingRuns pending, CancellationToken cancel)
    {
        (long? end, byte[]? ofItsRun, Failure? runFailed) = pending.Await(run, Find, cancel);
        if (ofItsRun is not null) entries[run.Id] = MarkUsed(new Entry(ofItsRun, Failure: null));
        if (ofItsRun is not null || runFailed is not null) return runFailed;
        // Do what a worker process would: the reply has the serialized record or the failure.
        var reply = Reply.Of(new RunWork([run], run.ChecksInvariants), RunWork.EncodeTask(run, end: end), cancel);
        // A failure in a user's rule is an input error, which ends the command.
        reply.Failure?.ThrowIfUserRuleFailed(run.Name);
        Interlocked.Increment(ref simulatedCount);
        // Do not cache a transient failure, such as running out of memory: a retry may succeed.
        if (reply.Failure is not { IsLost: true })
            entries[run.Id] = MarkUsed(new Entry(Encoding.ASCII.GetBytes(reply.Result + "\n"), reply.Failure));
        return reply.Failure;
    }

    private Entry MarkUsed(Entry entry)
    {
        entry.LastUse = Interlocked.Increment(ref useCount);
        return entry;
    }

    /// <summary>A serialized record, or a failure.</summary>
    private sealed record Entry(byte[] Bytes, Failure? Failure)
    {
        public long LastUse { get; set; }
    }
}
