namespace FlowSim.Chain;

/// <summary>
/// A task that takes simulated time. The node's state machine starts it and is notified on completion.
/// </summary>
internal abstract record Job
{
    private Job()
    {
    }

    /// <summary>Identifies the job in random draws. Each kind of job begins it with its own arbitrary number.</summary>
    public abstract ulong RandomKey { get; }

    /// <summary>An execution node executes a block.</summary>
    /// <param name="Transactions">The number of transactions in the block.</param>
    public sealed record Execute(Block Block, int Transactions) : Job
    {
        public override ulong RandomKey => Mix64.Then(70, Block.Id.Value);
    }

    /// <summary>An execution node loads its state from disk after a restart.</summary>
    public sealed record LoadState : Job
    {
        public override ulong RandomKey => 71;
    }

    /// <summary>An execution node reconnects to its external ledger process after a restart.</summary>
    public sealed record ReachLedger : Job
    {
        public override ulong RandomKey => 74;
    }

    /// <summary>A verification node re-executes a chunk.</summary>
    /// <param name="Chunk">The chunk index.</param>
    public sealed record Verify(ExecutionResult Result, int Chunk) : Job
    {
        public override ulong RandomKey => Mix64.Then(Mix64.Then(72, Result.Id.Value), (ulong)Chunk);
    }

    /// <summary>A cluster's leader builds its proposal and publishes it, no earlier than the target time.</summary>
    /// <param name="Proposal">The proposal, wrapped as a cluster message.</param>
    /// <param name="Target">When to publish at the earliest, by the node's own clock.</param>
    public sealed record PublishInCluster(Message.OfCluster Proposal, SimTime Target) : Job
    {
        public override ulong RandomKey => Proposal.RandomKey;
    }

    /// <summary>An access node handles a client's request.</summary>
    public sealed record Serve(ClientCall Call) : Job
    {
        public override ulong RandomKey => Mix64.Then(73, Call.Id);
    }
}

/// <summary>A client's request to an access node.</summary>
/// <param name="Id">Unique in the run; for a transaction, its ID.</param>
/// <param name="IsScript">Whether it is a script rather than a transaction.</param>
/// <param name="Bytes">Size of the transaction.</param>
/// <param name="Gas">Its computation limit.</param>
/// <param name="Contract">Its system contract call; null for most requests.</param>
public sealed record ClientCall(ulong Id, bool IsScript, long Bytes, long Gas, ContractCall? Contract = null)
{
    /// <summary>How long a client waits for an offline access node: a mainnet transaction's validity period.</summary>
    internal static readonly SimDuration ClientTimeout = SimDuration.FromSeconds(600);

    /// <summary>Whether the client times out before its access node answers. The service account, which makes the
    /// contract calls, never does.</summary>
    internal bool HasTimedOut(SimTime calledAt, SimTime answerAt) =>
        Contract is null && calledAt + ClientTimeout <= answerAt;
}
