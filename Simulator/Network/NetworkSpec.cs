namespace FlowSim.Network;

/// <summary>Network parameters: latencies between regions, bandwidth and message sizes.</summary>
public sealed record NetworkSpec
{
    public required IReadOnlyList<string> Regions { get; init; }

    /// <summary>One-way base latency, nanoseconds, row = sender's region, column = receiver's: half the RTT.</summary>
    public required IReadOnlyList<IReadOnlyList<long>> OneWay { get; init; }

    /// <summary>Extra delay relative to the base, in millionths of it.</summary>
    public required Quantiles JitterPerMillion { get; init; }

    /// <summary>Probability of a latency spike, per million messages.</summary>
    public required long SpikeChancePerMillion { get; init; }

    /// <summary>What a spike adds, in millionths of the base latency; 1,000,000 doubles it.</summary>
    public required long SpikeExtraPerMillion { get; init; }

    /// <summary>A node's uplink, bits per second; copies leave one after the other. 0 = unlimited.</summary>
    public required long UplinkBitsPerSecond { get; init; }

    public required MessageSizes Sizes { get; init; }

    /// <summary>How published messages are relayed; null if the sender sends each copy itself.</summary>
    public GossipSpec? Gossip { get; init; }
}

/// <summary>Bytes on the wire per kind of message.</summary>
/// <param name="Proposal">Header, certificates and payload of a proposal.</param>
/// <param name="Vote">A vote.</param>
/// <param name="Timeout">A timeout object with its certificates.</param>
public sealed record MessageSizes(long Proposal, long Vote, long Timeout)
{
    /// <summary>The size of a sync request, or of a response without blocks.</summary>
    public long Request { get; init; } = 200;

    /// <summary>The size of a block ID in a batch request (model/flow/identifier.go).</summary>
    public const long BlockId = 32;
}

/// <summary>The distributions of processing times, in nanoseconds; zero makes an operation instantaneous.</summary>
public sealed record ProcessingSpec
{
    /// <summary>The leader builds a payload and signs the proposal.</summary>
    public required Quantiles BuildProposal { get; init; }

    /// <summary>A receiver validates a proposal and extends its state; one at a time, as in flow-go.</summary>
    public required Quantiles ValidateProposal { get; init; }

    /// <summary>CPU cores per node, which limit concurrent vote checks and, separately, timeout object
    /// checks.</summary>
    /// <remarks>flow-go has eight workers for votes and four for timeout objects on any machine.</remarks>
    public int Cores { get; init; } = 8;

    /// <summary>Checking one signature; <see cref="Message.Signatures"/> says how many a message has.</summary>
    public Quantiles CheckSignature { get; init; } = Quantiles.Constant(0);

    /// <summary>The next leader checks a vote (voteaggregator/vote_aggregator.go).</summary>
    public required Quantiles VerifyVote { get; init; }

    /// <summary>A node checks a timeout object (timeoutaggregator/timeout_aggregator.go).</summary>
    public required Quantiles VerifyTimeout { get; init; }

    /// <summary>One disk write: of the safety data before a vote, proposal or timeout object is sent, or of the
    /// liveness data at a view change.</summary>
    public required Quantiles Persist { get; init; }

    /// <summary>A cluster's leader builds a collection and signs the proposal.</summary>
    public Quantiles BuildCollection { get; init; } = Quantiles.Constant(0);

    /// <summary>A cluster member checks a proposal of its cluster, one at a time.</summary>
    public Quantiles ValidateCollection { get; init; } = Quantiles.Constant(0);

    /// <summary>Executing a block apart from its transactions: the system chunk, and writing the result.</summary>
    public Quantiles ExecuteBlock { get; init; } = Quantiles.Constant(0);

    /// <summary>Executing one transaction.</summary>
    public Quantiles ExecuteTransaction { get; init; } = Quantiles.Constant(0);

    /// <summary>An execution node loads its in-process state after a restart.</summary>
    /// <remarks>About 10 minutes on mainnet (flow-go issue 8308, January 2026).</remarks>
    public Quantiles LoadState { get; init; } = Quantiles.Constant(600 * SimDuration.NanosecondsPerSecond);

    /// <summary>An execution node reconnects to its separate ledger process after a restart.</summary>
    /// <remarks>On mainnet, each upgrade since February 2026 paused execution for about 8 seconds (Flow's list of
    /// height-coordinated upgrades).</remarks>
    public Quantiles ReachLedger { get; init; } = Quantiles.Constant(8 * SimDuration.NanosecondsPerSecond);

    /// <summary>A verification node re-executes a chunk.</summary>
    public Quantiles VerifyChunk { get; init; } = Quantiles.Constant(0);

    /// <summary>An access node decodes, validates and forwards a call.</summary>
    public Quantiles ServeCall { get; init; } = Quantiles.Constant(0);

    internal bool ValidationTakesTime => ValidateProposal.Tail[^1] > 0 || CheckSignature.Tail[^1] > 0;
}
