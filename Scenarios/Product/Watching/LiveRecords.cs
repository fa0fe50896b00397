using System.Text;
using System.Threading;
using FlowSim.Scenarios.Planning;
using FlowSim.Scenarios.Records;
using FlowSim.Scenarios.Running;
using FlowSim.Scenarios.Workers;

namespace FlowSim.Scenarios.Watching;

/// <summary>A finished run: its record, or why it has none.</summary>
internal sealed record LiveOutcome(RunRecord? Record, Failure? Failure);

/// <summary>The finished runs of a session. The runs of the user's file are cached in the results folder as usual.
/// Candidates stay in memory, so that moving a slider does not fill the disk.</summary>
/// <param name="store">The records of the results folder.</param>
internal sealed class LiveRecords(RecordStore store)
{
    private const long MostBytes = 256 * 1024 * 1024;

    private readonly Lock gate = new();
    private readonly Dictionary<string, (byte[] Bytes, Failure? Failure, long Used)> kept = new(StringComparer.Ordinal);
    private long bytes;
    private long uses;
    private int simulated;

    public RecordStore Store => store;

    /// <summary>The runs that <see cref="Simulate"/> has finished.</summary>
    public int Simulated => simulated;

    /// <summary>A run that has finished before; null if it has not.</summary>
    public LiveOutcome? Find(PlannedRun run)
    {
        string id = run.Id;
        (byte[] Bytes, Failure? Failure, long Used) known;
        lock (gate)
        {
            if (kept.TryGetValue(id, out known)) kept[id] = known with { Used = ++uses };
        }

        return known.Failure is not null ? new LiveOutcome(null, known.Failure)
            : (known.Bytes is null ? store.Find(run) : RecordText.Read(known.Bytes, run.Key)) is not { } record ? null
            // Tables of maps, grids and conditions need no course of views.
            : new LiveOutcome(run.Scenario is { Map: null, Grid: null } ? record : record.Compact(), null);
    }

    /// <summary>Simulates a run on this thread, and keeps the outcome.</summary>
    /// <exception cref="OperationCanceledException">It was cancelled.</exception>
    public void Simulate(PlannedRun run, bool isOfFile, CancellationToken cancel)
    {
        var reply = Reply.Of(new RunWork([run], run.IsWatched), RunWork.Piece(run), cancel);
        Interlocked.Increment(ref simulated);
        byte[] record = reply.Result is { } text ? Encoding.ASCII.GetBytes(text + "\n") : [];
        if (isOfFile && reply.Failure is null) store.Publish(run.Id, record);
        else Keep(run.Id, record, reply.Failure);
    }

    /// <summary>Keeps an outcome in memory, and drops the least recently used ones beyond the limit.</summary>
    /// <exception cref="WorkFailedException">The run was lost, and may succeed when it is repeated.</exception>
    public void Keep(string id, byte[] record, Failure? failure)
    {
        if (failure is { IsLost: true }) throw new WorkFailedException(failure);
        lock (gate)
        {
            if (kept.TryAdd(id, (record, failure, ++uses))) bytes += record.Length;
            while (bytes > MostBytes && kept.Count > 1)
            {
                kept.Remove(kept.MinBy(one => one.Value.Used).Key, out (byte[] Bytes, Failure?, long) oldest);
                bytes -= oldest.Bytes.Length;
            }
        }
    }
}
