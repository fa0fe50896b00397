namespace FlowSim.Chain;

/// <summary>One unit of a block's execution: a collection, or the system transactions at the end.</summary>
/// <remarks>In this file, the literal that begins a hash is an arbitrary tag, which keeps kinds of content
/// apart.</remarks>
/// <param name="Index">Position in the block.</param>
/// <param name="Content">
/// A hash of what is executed, equal at all nodes. It determines which execution rules give a different outcome.
/// </param>
/// <param name="Start">State before.</param>
/// <param name="End">State after.</param>
public readonly record struct Chunk(int Index, ulong Content, Commitment Start, Commitment End)
{
    /// <summary>A hash of the chunk's events; see <see cref="ChunkOutcome.Events"/>.</summary>
    public ulong Events { get; init; }

    /// <summary>A hash of the registers in the chunk data pack; see <see cref="ChunkOutcome.Registers"/>.</summary>
    internal ulong Registers { get; init; }

    /// <summary>The outcome that the execution node claims for this chunk.</summary>
    public ChunkOutcome Outcome => new(End, Events, Registers);

    /// <summary>The content ID of a block's chunk.</summary>
    /// <param name="collection">The collection; none for the system chunk.</param>
    internal static ulong ContentOf(BlockId block, int index, CollectionId collection) =>
        Mix64.Then(Mix64.Then(Mix64.Then(31, block.Value), (ulong)index), collection.Value);

    /// <summary>A chunk's content ID that depends only on block height and chunk index, not on the block ID.</summary>
    internal static ulong ContentAt(Height height, int index) => Mix64.Then(Mix64.Then(31, height.Value), (ulong)index);
}

/// <summary>The result of executing a block: one chunk per collection, and the system chunk.</summary>
/// <param name="Id">A hash of the content.</param>
/// <param name="BlockId">The executed block.</param>
/// <param name="Height">Its height.</param>
/// <param name="PreviousId">The result of the parent block that this one builds on.</param>
/// <param name="Chunks">In order; the end of one is the start of the next.</param>
/// <param name="ServiceEvents">What the system contracts emitted, in order.</param>
/// <param name="Contracts">The system contracts' state after the block; null in runs without contracts.</param>
/// <param name="State">The protocol state that the executed block commits to; null in runs without one.</param>
public sealed record ExecutionResult(
    ResultId Id, BlockId BlockId, Height Height, ResultId PreviousId, IReadOnlyList<Chunk> Chunks,
    IReadOnlyList<ServiceEvent> ServiceEvents, ContractState? Contracts, CommittedState? State)
{
    /// <summary>The executed block's <see cref="Block.Timestamp"/>.</summary>
    public SimTime Timestamp { get; init; }

    public Commitment Start => Chunks.Items()[0].Start;

    public Commitment End => Chunks.Items()[^1].End;

    /// <summary>Creates a result, whose ID is a hash of its content.</summary>
    internal static ExecutionResult Of(Block block, ResultId previous, IReadOnlyList<Chunk> chunks,
        IReadOnlyList<ServiceEvent>? events = null, ContractState? contracts = null)
    {
        ulong key = Mix64.Then(Mix64.Then(32, block.Id.Value), previous.Value);
        foreach (Chunk chunk in chunks.Items())
        {
            key = Mix64.Then(key, chunk.End.Value);
            if (chunk.Events != 0) key = Mix64.Then(key, chunk.Events);
        }

        foreach (ServiceEvent emitted in events.Items()) key = Mix64.Then(key, emitted.Key);
        return new ExecutionResult(new ResultId(key), block.Id, block.Height, previous, chunks, events ?? [],
            contracts, (block.Payload as Payload.Main)?.State)
        { Timestamp = block.Timestamp };
    }

    /// <summary>The root block's result, which all nodes trust.</summary>
    /// <param name="root">The first block.</param>
    /// <param name="contracts">The system contracts that the chain starts with.</param>
    internal static ExecutionResult OfRoot(Block root, ContractState? contracts = null)
    {
        var state = new Commitment(Mix64.Then(33, root.Id.Value));
        var systemChunk = new Chunk(Index: 0, Chunk.ContentOf(root.Id, 0, collection: default), state, state);
        return Of(root, previous: default, [systemChunk], events: null, contracts);
    }

    internal bool IsSystemChunk(int index) => index == Chunks.Count - 1;
}

/// <summary>An execution result signed by an execution node.</summary>
public sealed record ExecutionReceipt(NodeId Executor, ExecutionResult Result)
{
    /// <summary>The content hash, for digests and sets.</summary>
    public ulong Key { get; } = Mix64.Then(Mix64.Then(34, Result.Id.Value), (ulong)Executor.Index);
}

/// <summary>A verification node's signed approval of one chunk of a result.</summary>
/// <param name="BlockId">The executed block.</param>
/// <param name="ResultId">The result.</param>
/// <param name="Chunk">The chunk index.</param>
/// <param name="Approver">The verification node.</param>
public sealed record ResultApproval(BlockId BlockId, ResultId ResultId, int Chunk, NodeId Approver)
{
    /// <summary>The content hash, for digests and sets.</summary>
    public ulong Key { get; } =
        Mix64.Then(Mix64.Then(Mix64.Then(35, ResultId.Value), (ulong)Chunk), (ulong)Approver.Index);
}

/// <summary>A block seal: the chain's commitment to a block's execution result.</summary>
/// <param name="BlockId">The sealed block.</param>
/// <param name="Height">Its height.</param>
/// <param name="Result">The result that the chain commits to.</param>
/// <param name="IsEmergency">Whether it is an emergency seal, made without the required approvals.</param>
public sealed record Seal(BlockId BlockId, Height Height, ExecutionResult Result, bool IsEmergency = false)
{
    /// <summary>Whether the seal's builder requires no approvals. The seal then carries no approvals, even if some had
    /// arrived (engine/consensus/approvals/approval_collector.go).</summary>
    internal bool NeedsNoApprovals { get; init; }

    /// <summary>The root's seal, trusted from the start.</summary>
    internal static Seal OfRoot(Block root) => root.Payload is Payload.Main main
        ? main.LastSeal
        : new Seal(root.Id, root.Height, ExecutionResult.OfRoot(root));

    /// <summary>The newest seal as of a block of the main chain; the root's when nothing was sealed yet.</summary>
    internal static Seal LastAsOf(Block block, Seal rootSeal) =>
        block.Payload is Payload.Main main ? main.LastSeal : rootSeal;
}
