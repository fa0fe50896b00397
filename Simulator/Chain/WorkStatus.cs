namespace FlowSim.Chain;

/// <summary>What an observer may ask about any node. Asking changes nothing.</summary>
internal interface INodeStatus
{
    /// <summary>Whether a node can do its role's work now: it has the network's finalized blocks, and has executed
    /// them, can vote in its clusters, or has worked off its queue of chunks.</summary>
    bool HasCaughtUp(int node);
}

/// <summary>What an observer may ask of a running execution node. Asking changes nothing.</summary>
internal interface IExecutorStatus
{
    /// <summary>Whether it still loads its state, and so executes and serves nothing.</summary>
    bool IsLoading { get; }

    /// <summary>The lowest finalized block that it has yet to execute; null for none.</summary>
    Block? NextBlock { get; }

    bool HasCollection(CollectionId collection);

    /// <summary>The result in its database; null for none.</summary>
    ExecutionResult? ResultOf(BlockId block);
}

/// <summary>What an observer may ask of a running verification node. Asking changes nothing.</summary>
internal interface IVerifierStatus
{
    ChunkStatus StatusOf(ResultId result, int chunk);
}

/// <summary>Where a chunk is at a verification node.</summary>
internal enum ChunkStatus : byte
{
    /// <summary>The node has no job and no approval for it.</summary>
    None,
    AwaitsWorker,
    AwaitsData,
    Verifying,

    /// <summary>The chunk is correct, but its approval waits until the node trusts the previous result.</summary>
    Withheld,
    Approved,
}
