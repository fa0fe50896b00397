namespace FlowSim.Network;

/// <summary>The distributions of processing times, in nanoseconds; zero makes an operation instantaneous.</summary>
internal sealed record ProcessingSpec
{
    /// <summary>Time for the leader to build a payload and sign the proposal.</summary>
    public required Quantiles BuildProposal { get; init; }

    /// <summary>Time to validate a proposal and extend the node's state; one proposal at a time, as in
    /// flow-go.</summary>
    public required Quantiles ValidateProposal { get; init; }

    /// <summary>CPU cores per node, which limit concurrent vote checks and, separately, timeout object
    /// checks.</summary>
    /// <remarks>flow-go has eight workers for votes and four for timeout objects on any machine.</remarks>
    public int Cores { get; init; } = 8;

    /// <summary>Time to check one signature; <see cref="Message.Signatures"/> says how many a message has.</summary>
    public Quantiles CheckSignature { get; init; } = Quantiles.Constant(0);

    /// <summary>Time for the next leader to check a vote (voteaggregator/vote_aggregator.go).</summary>
    public required Quantiles VerifyVote { get; init; }

    /// <summary>Time to check a timeout object (timeoutaggregator/timeout_aggregator.go).</summary>
    public required Quantiles VerifyTimeout { get; init; }

    /// <summary>Time for one disk write: of the safety data before a vote, proposal or timeout object is sent, or of
    /// the liveness data at a view change.</summary>
    public required Quantiles Persist { get; init; }

    /// <summary>Time for a cluster's leader to build a collection and sign the proposal.</summary>
    public Quantiles BuildCollection { get; init; } = Quantiles.Constant(0);

    /// <summary>Time to validate a cluster's proposal; a member validates one at a time.</summary>
    public Quantiles ValidateCollection { get; init; } = Quantiles.Constant(0);

    /// <summary>Time for each transaction that a cluster's leader or member hashes to find duplicates; null for
    /// none.</summary>
    public Quantiles? DeduplicateTransaction { get; init; }

    /// <summary>Time to execute a block apart from its transactions: the system chunk, and writing the
    /// result.</summary>
    public Quantiles ExecuteBlock { get; init; } = Quantiles.Constant(0);

    /// <summary>Time to execute one transaction.</summary>
    public Quantiles ExecuteTransaction { get; init; } = Quantiles.Constant(0);

    /// <summary>Time for an execution node to load its in-process state after a restart.</summary>
    /// <remarks>About 10 minutes on mainnet (flow-go issue 8308, January 2026).</remarks>
    public Quantiles LoadState { get; init; } = Quantiles.Constant(600 * SimDuration.NanosecondsPerSecond);

    /// <summary>Time for an execution node to reconnect to its separate ledger process after a restart.</summary>
    /// <remarks>On mainnet, each upgrade since February 2026 paused execution for about 8 seconds (Flow's list of
    /// height-coordinated upgrades).</remarks>
    public Quantiles ReachLedger { get; init; } = Quantiles.Constant(8 * SimDuration.NanosecondsPerSecond);

    /// <summary>Time for a verification node to re-execute a chunk.</summary>
    public Quantiles VerifyChunk { get; init; } = Quantiles.Constant(0);

    /// <summary>Time for an access node to decode, validate and forward a call.</summary>
    public Quantiles ServeCall { get; init; } = Quantiles.Constant(0);

    /// <summary>Whether validating a proposal can take any time: the largest value of either of its parts is
    /// positive.</summary>
    internal bool ValidationTakesTime => ValidateProposal.Tail[^1] > 0 || CheckSignature.Tail[^1] > 0;
}
