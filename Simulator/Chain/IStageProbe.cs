namespace FlowSim.Chain;

/// <summary>An observer of the steps inside the pipeline's nodes. Times are the run's, not a node's own.</summary>
internal interface IStageProbe
{
    /// <summary>The run is about to begin. The probe may read the nodes' live status until it has ended.</summary>
    void Began(INodeStatus nodes)
    {
    }

    /// <summary>A collection node has accepted a transaction from an access node.</summary>
    void Ingested(SimTime at, ClusterId cluster, TransactionId transaction)
    {
    }

    /// <summary>An access node has failed to submit a transaction again, and does not tell its client.</summary>
    void Abandoned(SimTime at, TransactionId transaction)
    {
    }

    /// <summary>A collection node's pool has taken a transaction, and evicted another if it was full.</summary>
    void Pooled(SimTime at, NodeId node, Transaction added, Transaction? evicted)
    {
    }

    /// <summary>A consensus node's pool has taken a guarantee, and evicted another if it was full.</summary>
    /// <remarks>Guarantees are delivered in batches, so the steps of different nodes may be out of order.</remarks>
    void Pooled(SimTime at, NodeId node, Guarantee added, Guarantee? evicted)
    {
    }

    /// <summary>A cluster's leader has chosen the transactions of its block.</summary>
    void Collected(SimTime at, ClusterId cluster, Block clusterBlock)
    {
    }

    /// <summary>An execution node's process starts. The probe may read its live status until it stops.</summary>
    void Started(NodeId executor, IExecutorStatus status)
    {
    }

    /// <summary>A verification node's process starts. The probe may read its live status until it stops.</summary>
    void Started(NodeId verifier, IVerifierStatus status)
    {
    }

    /// <summary>A block reaches a step of its execution at a node.</summary>
    void BlockReached(SimTime at, NodeId executor, Block block, BlockStep step)
    {
    }

    /// <summary>A verification node finds that the block <paramref name="within"/> assigns it a chunk.</summary>
    void ChunkAssigned(SimTime at, NodeId verifier, ExecutionResult result, int chunk, BlockId within)
    {
    }

    /// <summary>A chunk reaches a step of its verification at a node.</summary>
    void ChunkReached(SimTime at, NodeId verifier, ExecutionResult result, int chunk, ChunkStep step)
    {
    }
}
