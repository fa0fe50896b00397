namespace FlowSim.Verification;

/// <summary>A chunk that a verification node must verify, and the state of its request for the chunk's data.</summary>
/// <param name="chunk">The chunk index.</param>
internal sealed class ChunkJob(ExecutionResult result, int chunk)
{
    public ExecutionResult Result { get; } = result;

    public int Chunk { get; } = chunk;

    /// <summary>Whether the chunk data pack has arrived.</summary>
    public bool HasData { get; set; }

    /// <summary>Whether the chunk was verified or given up.</summary>
    public bool IsDone { get; set; }

    public ulong Attempts { get; set; }

    /// <summary>When the next request may be sent.</summary>
    public SimTime RetryAt { get; set; }

    /// <summary>The backoff after the last request.</summary>
    public SimDuration Backoff { get; set; }
}

/// <summary>A FIFO queue of a node's assigned chunks, with a fixed number of workers.</summary>
/// <remarks>flow-go engine/verification/assigner, fetcher/chunkconsumer. The queue is on disk.</remarks>
/// <param name="workers">Chunks processed concurrently.</param>
internal sealed class ChunkQueue(int workers)
{
    private readonly Queue<ChunkJob> waiting = new();
    private readonly List<ChunkJob> active = [];

    /// <summary>The result ID of each active job, for a vectorized search: after a halt there can be thousands.
    /// </summary>
    private readonly List<ulong> resultIds = [];

    /// <summary>The chunks from the oldest in progress on. flow-go stores only the index of that one, and so repeats
    /// the later ones after a restart (module/jobqueue/consumer.go).</summary>
    private readonly Queue<ChunkJob> startedSinceOldestActive = new();

    /// <summary>The number of active jobs whose data has not arrived.</summary>
    private int fetchingCount;

    /// <summary>The chunks in progress, oldest first.</summary>
    public ReadOnlySpan<ChunkJob> Active => active.Items();

    public bool IsEmpty => active.Count == 0 && waiting.Count == 0;

    /// <summary>How many chunks wait for a worker.</summary>
    public int WaitingCount => waiting.Count;

    public bool IsFetching => fetchingCount > 0;

    public void Add(ExecutionResult result, int chunk) => waiting.Enqueue(new ChunkJob(result, chunk));

    /// <summary>Starts the next chunk; null if there is none, or no free worker.</summary>
    public ChunkJob? StartNext()
    {
        if (active.Count >= workers || !waiting.TryDequeue(out ChunkJob? next)) return null;
        active.Add(next);
        startedSinceOldestActive.Enqueue(next);
        resultIds.Add(next.Result.Id.Value);
        fetchingCount++;
        return next;
    }

    /// <summary>A chunk's job; null unless it is in progress.</summary>
    public ChunkJob? Find(ResultId result, int chunk)
    {
        for (int index = resultIds.IndexOf(result.Value);
            index >= 0;
            index = resultIds.IndexOf(result.Value, index + 1))
        {
            if (active[index].Chunk == chunk) return active[index];
        }

        return null;
    }

    public bool IsWaiting(ResultId result, int chunk) =>
        waiting.Any(job => job.Result.Id == result && job.Chunk == chunk);

    public void MarkFetched(ChunkJob job)
    {
        job.HasData = true;
        fetchingCount--;
    }

    /// <summary>Frees the worker of a chunk that was verified or given up.</summary>
    public void Remove(ChunkJob job)
    {
        int index = active.IndexOf(job, resultIds.IndexOf(job.Result.Id.Value));
        active.RemoveAt(index);
        resultIds.RemoveAt(index);
        if (!job.HasData) fetchingCount--;
        job.IsDone = true;
        while (startedSinceOldestActive.TryPeek(out ChunkJob? oldest) && oldest.IsDone)
            startedSinceOldestActive.Dequeue();
    }

    /// <summary>The chunks that the next process must verify after a restart.</summary>
    public List<(ExecutionResult Result, int Chunk)> ChunksToResume(Height lastSealed)
    {
        var chunks = new List<(ExecutionResult, int)>();
        foreach (ChunkJob job in startedSinceOldestActive)
        {
            // A chunk that was given up, or whose block is sealed by now, would only be dropped again.
            bool isRepeated = job.HasData && job.Result.Height > lastSealed;
            if (!job.IsDone || isRepeated) chunks.Add((job.Result, job.Chunk));
        }

        foreach (ChunkJob job in waiting) chunks.Add((job.Result, job.Chunk));
        return chunks;
    }
}
