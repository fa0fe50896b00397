namespace FlowSim.Execution;

/// <summary>Where an execution node's state lives.</summary>
internal enum LedgerPlace : byte
{
    /// <summary>The execution state is in the node's process, which reloads it after every restart.</summary>
    InProcess,

    /// <summary>The execution state is in a separate process that survives the node's restart (cmd/ledger, since
    /// February 2026).</summary>
    Service,
}

/// <summary>The settings of execution nodes.</summary>
internal sealed record ExecutionSpec
{
    /// <summary>flow-go's defaults (engine/execution/ingestion).</summary>
    public static readonly ExecutionSpec FlowGo = new();

    /// <summary>Blocks executed concurrently, each after its parent (ingestion/core.go: MaxConcurrentBlockExecutor).
    /// </summary>
    public int ParallelBlocks { get; init; } = 5;

    /// <summary>
    /// A node that starts more than this many blocks behind finalization executes only finalized ones until it has
    /// caught up (ingestion/throttle.go: CatchUpThreshold).
    /// </summary>
    public int CatchUpThreshold { get; init; } = 500;

    /// <summary>The longest delay before retrying a collection that a guarantor lacked; a request for another
    /// collection triggers it earlier (cmd/execution_config.go: request-interval).</summary>
    public SimDuration RequestInterval { get; init; } = SimDuration.FromSeconds(60);

    /// <summary>The base timeout of collection requests. It doubles before each request, including the first
    /// (cmd/execution_builder.go).</summary>
    public SimDuration CollectionRetry { get; init; } = SimDuration.FromSeconds(4);

    /// <summary>The longest timeout of a collection request (cmd/execution_builder.go).</summary>
    public SimDuration LongestCollectionRetry { get; init; } = SimDuration.FromSeconds(10);

    /// <summary>How often a node compares its state with the sealed state (checker/engine.go).</summary>
    public SimDuration CheckInterval { get; init; } = SimDuration.FromSeconds(60);

    public LedgerPlace Ledger { get; init; } = LedgerPlace.InProcess;

    /// <summary>A node serves the results of this many blocks below the sealed height. An assumption.</summary>
    public ulong ServedHeights { get; init; } = 500;

    /// <summary>Scripts, of clients as of nodes, can read the state at up to this many blocks below the sealed height.
    /// The value may exceed <see cref="ServedHeights"/>.</summary>
    /// <remarks>
    /// According to Flow's documentation, an execution node runs scripts on about its last 100 blocks, and an access
    /// node that indexes execution data on any block since the last upgrade. Operators have not published which kind
    /// their consensus nodes query. The model assumes an indexing access node; this limit only bounds memory.
    /// </remarks>
    public ulong ScriptHeights { get; init; } = 10_000;

    /// <summary>Bytes of a chunk data pack apart from its collection: registers, proofs. An assumption.</summary>
    public long ProofBytes { get; init; } = 100_000;
}
