namespace FlowSim.Analysis.Measures;

/// <summary>The stages whose backlog can grow, in the pipeline's order, and the gossip that they all use. Records
/// and result.json have the names.</summary>
internal enum LoadedStage : byte { Collection, Inclusion, Execution, Receipts, Verification, Gossip }

/// <summary>What the rates of an overload count. Records and result.json have the names.</summary>
internal enum WorkUnit : byte { Transactions, Collections, Blocks, Receipts, Chunks, Megabits }

/// <summary>A period in which a stage worked at its limit, and its backlog still grew.</summary>
/// <param name="Cause">What the backlog waited for.</param>
/// <param name="During">When the excess work arrived. It has no end if the backlog grew until the run ended.</param>
/// <param name="Offered">The work that arrived per second.</param>
/// <param name="Capacity">The work per second that the stage can sustain.</param>
internal sealed record Overload(
    LoadedStage Stage, StallCause Cause, Outage During, double Offered, double Capacity, WorkUnit Unit)
{
    /// <summary>The seconds that the stage needs for its largest backlog.</summary>
    public double BacklogSeconds { get; init; }

    /// <summary>How long a chunk held a verifier's worker on average; zero for other stages.</summary>
    public WorkerTime PerChunk { get; init; }

    /// <summary>The offered load as a multiple of the capacity.</summary>
    public double LoadFactor => Offered / Capacity;

    /// <summary>The cause in the form that stalls use, without a block or nodes.</summary>
    public Blocker Obstacle => new(Cause, Height: 0, Nodes: []);
}

/// <summary>The seconds that a verifier's worker spends on a chunk: waiting for the timer tick that sends its request,
/// waiting for the chunk's data, and verifying.</summary>
internal readonly record struct WorkerTime(double TickWait, double DataWait, double Work)
{
    public double Total => TickWait + DataWait + Work;

    /// <summary>The largest part, as the cause of an overload.</summary>
    public StallCause Cause
    {
        get
        {
            if (Work >= Math.Max(TickWait, DataWait)) return StallCause.SlowVerification;
            return TickWait >= DataWait ? StallCause.ChunkRequestTick : StallCause.SlowChunkData;
        }
    }

    public WorkerTime Plus(WorkerTime other) =>
        new(TickWait + other.TickWait, DataWait + other.DataWait, Work + other.Work);

    public WorkerTime DividedBy(int count) => count == 0 ? this : new(TickWait / count, DataWait / count, Work / count);
}

/// <summary>The load and the sealing lag of a run with load steps.</summary>
/// <param name="PeakRate">The highest rate that the run reached, in requests per second.</param>
/// <param name="Transactions">How many transactions clients submitted.</param>
/// <param name="SealingLags">The largest sealing lag in each interval of <paramref name="IntervalSeconds"/>.</param>
/// <param name="Steps">The periods of the load steps.</param>
internal sealed record LoadTimeline(
    double PeakRate, long Transactions, int IntervalSeconds, IReadOnlyList<int> SealingLags,
    IReadOnlyList<Outage> Steps)
{
    /// <summary>The longest time at the peak rate.</summary>
    public double PeakSeconds { get; init; }
}
