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
    /// <summary>
    /// The memory limit for stored runs. Each <c>Simulate</c> call first evicts the least recently used runs until the
    /// rest fit.
    /// </summary>
    private const long MostBytes = 256 * 1024 * 1024;

    private readonly ConcurrentDictionary<string, Kept> kept = new();
    private long uses;
    private int simulated;

    public RecordStore? Store => store;

    /// <summary>The number of runs simulated so far.</summary>
    public int Simulated => simulated;

    public RunRecord? Find(PlannedRun run) => !kept.TryGetValue(run.Id, out Kept? known) ? store?.Find(run)
        : Use(known).Failure is null ? RecordText.Read(known.Bytes, run.Key) : null;

    /// <summary>Why a finished run has no record; null if it has one, or has not finished.</summary>
    public Failure? FailureOf(PlannedRun run) => kept.GetValueOrDefault(run.Id)?.Failure;

    /// <summary>Stores a failure from another run source, so that the run is not repeated.</summary>
    public void Keep(PlannedRun run, Failure failure) => kept.TryAdd(run.Id, Use(new Kept([], failure)));

    /// <summary>Copies a run's record to the store.</summary>
    public void Cache(PlannedRun run)
    {
        if (kept.GetValueOrDefault(run.Id) is { Failure: null } known) store?.Publish(run.Id, known.Bytes);
    }

    public void Simulate(
        ScenarioFile file, IReadOnlyList<PlannedRun> runs, Action<FinishedRun> finished, CancellationToken cancel)
    {
        long bytes = 0;
        foreach ((string id, Kept known) in kept.ToArray().OrderByDescending(one => one.Value.Used))
        {
            if ((bytes += known.Bytes.Length) > MostBytes) kept.TryRemove(id, out _);
        }

        // Simulate a run only once if several parameter sets share it.
        IGrouping<string, PlannedRun>[] distinct = [.. runs.GroupBy(run => run.Id)];
        WorkerPool.Share(new int[threads], distinct.Length, (_, i, stop) =>
        {
            PlannedRun first = distinct[i].First();
            bool isKnown = kept.ContainsKey(first.Id) || store?.Find(first) is not null;
            Failure? failure = isKnown ? FailureOf(first) : Simulate(first, stop);
            foreach (PlannedRun run in distinct[i]) finished(new FinishedRun(run, 0, failure, isKnown, TimeSpan.Zero));
            return true;
        }, cancel);
    }

    private Failure? Simulate(PlannedRun run, CancellationToken cancel)
    {
        var reply = Reply.Of(new RunWork([run], run.IsWatched), RunWork.Piece(run), cancel);
        reply.Failure?.ThrowIfOfRule(run.Name);
        Interlocked.Increment(ref simulated);
        // Do not cache a transient failure, such as running out of memory: a retry may succeed.
        if (reply.Failure is not { IsLost: true })
            kept[run.Id] = Use(new Kept(Encoding.ASCII.GetBytes(reply.Result + "\n"), reply.Failure));
        return reply.Failure;
    }

    private Kept Use(Kept known)
    {
        known.Used = Interlocked.Increment(ref uses);
        return known;
    }

    private sealed record Kept(byte[] Bytes, Failure? Failure)
    {
        public long Used { get; set; }
    }
}
