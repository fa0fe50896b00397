namespace FlowSim.Chain;

/// <content>Trace events of the transaction pipeline. Each <c>Into</c> adds an arbitrary tag of its type and three
/// values to the run's digest.</content>
public abstract partial record Notice
{
    /// <summary>A collection node's trace event about its cluster's chain.</summary>
    public sealed record OfCluster(ClusterId Cluster, Notice Inner) : Notice
    {
        public override void Into(TraceDigest digest)
        {
            digest.Add(21, (ulong)Cluster.Index, 0, 0);
            Inner.Into(digest);
        }
    }

    /// <summary>An access node has accepted a client's transaction.</summary>
    public sealed record Submitted(Transaction Transaction) : Notice
    {
        public override void Into(TraceDigest digest) =>
            digest.Add(22, Transaction.Id.Value, Transaction.ReferenceId.Value, 0);
    }

    /// <summary>The transaction status that a client sees has changed.</summary>
    /// <param name="Status">The new status.</param>
    /// <param name="Since">When the node first had the evidence for this status; a receipt may arrive before its block
    /// is finalized.</param>
    public sealed record StatusChanged(TransactionId TransactionId, TransactionStatus Status, SimTime Since) : Notice
    {
        public override void Into(TraceDigest digest) =>
            digest.Add(23, TransactionId.Value, (ulong)Status, unchecked((ulong)Since.Nanoseconds));
    }

    /// <summary>A collection node guarantees a collection to the consensus nodes.</summary>
    public sealed record Pledged(Guarantee Guarantee) : Notice
    {
        public override void Into(TraceDigest digest) =>
            digest.Add(24, Guarantee.CollectionId.Value, (ulong)Guarantee.Cluster.Index, 0);
    }

    /// <summary>An execution node has executed a block.</summary>
    public sealed record Executed(ExecutionResult Result) : Notice
    {
        public override void Into(TraceDigest digest) =>
            digest.Add(25, Result.BlockId.Value, Result.Id.Value, Result.End.Value);
    }

    /// <summary>A bug in the image crashes the process on a chunk that it executes or verifies.</summary>
    public sealed record ChunkCrashed(BlockId BlockId, Height Height) : Notice
    {
        public override void Into(TraceDigest digest) => digest.Add(80, BlockId.Value, Height.Value, 0);
    }

    /// <summary>A process meets an injected bug's conditions on a chunk or script. The notice of its result comes
    /// next.</summary>
    /// <param name="Bug">The bug's index in the image.</param>
    /// <param name="Blocks">If the process is cold (newly started), the block's number since its start; otherwise
    /// 0.</param>
    public sealed record BugTriggered(Height Height, int Bug, ulong Blocks) : Notice
    {
        public override void Into(TraceDigest digest) => digest.Add(191, Height.Value, (ulong)Bug, Blocks);
    }

    /// <summary>An execution node's state differs from the sealed state, so it stops (checker/core.go).</summary>
    /// <param name="Sealed">The seal that it was compared with.</param>
    /// <param name="Own">Its own state at the end of the sealed block.</param>
    public sealed record Diverged(Seal Sealed, Commitment Own) : Notice
    {
        public override void Into(TraceDigest digest) =>
            digest.Add(26, Sealed.BlockId.Value, Sealed.Result.End.Value, Own.Value);
    }

    /// <summary>A verification node approves a chunk.</summary>
    public sealed record Approved(ResultApproval Approval) : Notice
    {
        public override void Into(TraceDigest digest) =>
            digest.Add(27, Approval.BlockId.Value, Approval.ResultId.Value, (ulong)Approval.Chunk);
    }

    /// <summary>A verification node's outcome differs from the one that a chunk claims. It notifies no other node.
    /// </summary>
    /// <param name="BlockId">The executed block.</param>
    /// <param name="Own">The end state that the verifier computed.</param>
    public sealed record ChunkFault(BlockId BlockId, ResultId ResultId, Chunk Chunk, Commitment Own) : Notice
    {
        public override void Into(TraceDigest digest) =>
            digest.Add(28, ResultId.Value, (ulong)Chunk.Index, Own.Value);
    }

    /// <summary>A consensus node is ready to seal a result: a block includes the result, and it has the approvals it
    /// needs.</summary>
    /// <param name="IncorporatedIn">The block that incorporates the result.</param>
    public sealed record SealReady(Seal Seal, BlockId IncorporatedIn) : Notice
    {
        public override void Into(TraceDigest digest) =>
            digest.Add(29, Seal.BlockId.Value, Seal.Result.Id.Value, IncorporatedIn.Value);
    }

    /// <summary>
    /// A consensus node holds two conflicting seals for one block: it exits, and does not seal again while it keeps
    /// that evidence (exec_fork_suppressor.go).
    /// </summary>
    public sealed record ExecutionFork(Seal Seal, Seal Other) : Notice
    {
        public override void Into(TraceDigest digest) =>
            digest.Add(30, Seal.BlockId.Value, Seal.Result.Id.Value, Other.Result.Id.Value);
    }

    /// <summary>A consensus node's pool of candidate seals overflows, and the process exits.</summary>
    /// <param name="Limit">The pool's capacity.</param>
    public sealed record SealPoolOverflow(int Limit) : Notice
    {
        public override void Into(TraceDigest digest) => digest.Add(39, (ulong)Limit, 0, 0);
    }

    /// <summary>An epoch has fewer verification nodes than a chunk is assigned to, and the process exits.</summary>
    internal sealed record TooFewVerifiers : Notice
    {
        public override void Into(TraceDigest digest) => digest.Add(193, 0, 0, 0);
    }

    /// <summary>A client has called an access node that is down or paused.</summary>
    public sealed record Unanswered(ClientCall Call) : Notice
    {
        public override void Into(TraceDigest digest) => digest.Add(38, Call.Id, 0, 0);
    }

    /// <summary>An access node has answered a client's script.</summary>
    /// <param name="BlockId">The script ran on this block's end state.</param>
    /// <param name="Height">That block's height.</param>
    /// <param name="State">The state that the script read; null if no node could answer.</param>
    public sealed record ScriptAnswered(BlockId BlockId, Height Height, Commitment? State) : Notice
    {
        public override void Into(TraceDigest digest) =>
            digest.Add(31, BlockId.Value, Height.Value, State?.Value ?? 0);
    }

    /// <summary>An access node has executed a client's script itself.</summary>
    /// <param name="At">The seal of the block whose end state it read.</param>
    /// <param name="Content">What the script executes.</param>
    /// <param name="Answer">The result; null if the node's image is incompatible with that block.</param>
    public sealed record ScriptExecuted(Seal At, ulong Content, Commitment? Answer) : Notice
    {
        public override void Into(TraceDigest digest) =>
            digest.Add(91, At.BlockId.Value, Content, Answer?.Value ?? 0);
    }
}

/// <summary>A transaction as its client sees it (model/flow/transaction.go, access/rpc/backend).</summary>
public enum TransactionStatus : byte
{
    /// <summary>Accepted by a collection node; the access node knows of no finalized block that includes it.</summary>
    Pending = 1,

    /// <summary>The transaction is in a finalized block, and the access node has its collection.</summary>
    Finalized,

    /// <summary>Finalized and executed by some execution node.</summary>
    Executed,

    /// <summary>The seal of the transaction's block is finalized.</summary>
    Sealed,

    /// <summary>The transaction's reference block is too old for any future block to include it.</summary>
    Expired,

    /// <summary>None of the collection nodes tried has accepted the transaction.</summary>
    Refused,
}
