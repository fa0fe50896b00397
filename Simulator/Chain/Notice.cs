namespace FlowSim.Chain;

/// <summary>A trace event that a node reports. Notices feed metrics and checks, not the protocol.</summary>
/// <remarks>This file has the notices of consensus, processes and the network. The files Notice.*.cs have those of the
/// pipeline, epochs, upgrades and operators.</remarks>
public abstract partial record Notice
{
    private Notice()
    {
    }

    /// <summary>Adds the notice to the trace digest: an arbitrary tag of its type, then three values.</summary>
    public abstract void Into(TraceDigest digest);

    /// <summary>The node advanced to a higher view (flow-go consensus_hotstuff_cur_view).</summary>
    /// <param name="View">The view entered.</param>
    /// <param name="From">The view left.</param>
    /// <param name="ByTc">Whether a TC, not a QC, caused it.</param>
    /// <param name="Timeout">The view's local timeout.</param>
    public sealed record EnteredView(View View, View From, bool ByTc, SimDuration Timeout) : Notice
    {
        /// <summary>Negative if a user's rule asked for less than the minimum timeout, positive if for more than the
        /// maximum, and otherwise 0. Null without such a rule.</summary>
        internal int? RuleClamp { get; init; }

        public override void Into(TraceDigest digest) => digest.Add(1, View.Value, From.Value,
            unchecked((ulong)Timeout.Nanoseconds << 1) | (ByTc ? 1UL : 0UL));
    }

    /// <summary>The leader has built its proposal and scheduled its publication.</summary>
    /// <param name="Target">The controller's target publication time; may be in the past.</param>
    public sealed record Built(Block Block, SimTime Target) : Notice
    {
        /// <summary>How long the leader chose to wait before building; zero in flow-go.</summary>
        internal SimDuration Wait { get; init; }

        public override void Into(TraceDigest digest) =>
            digest.Add(2, Block.View.Value, Block.Id.Value, unchecked((ulong)Target.Nanoseconds));
    }

    /// <summary>The leader has sent its proposal.</summary>
    /// <param name="Proposal">The block, with the previous view's TC if required.</param>
    /// <param name="Ready">When it could have been sent at the earliest: built, signed and persisted.</param>
    public sealed record Published(Message.Proposal Proposal, SimTime Ready) : Notice
    {
        public Block Block => Proposal.Block;

        /// <summary>How long the leader chose to wait before building; zero in flow-go.</summary>
        internal SimDuration Wait { get; init; }

        /// <summary>The publication delay: the leader's idle time before and after building.</summary>
        internal SimDuration DelayUntil(SimTime published) => published - Ready + Wait;

        public override void Into(TraceDigest digest) =>
            digest.Add(3, Block.View.Value, Proposal.Key, unchecked((ulong)Ready.Nanoseconds));
    }

    /// <summary>A block was added to the node's block tree.</summary>
    public sealed record Incorporated(Block Block) : Notice
    {
        public override void Into(TraceDigest digest) => digest.Add(4, Block.View.Value, Block.Id.Value, 0);
    }

    /// <summary>The node finalized a block; ancestors are reported first.</summary>
    public sealed record Finalized(Block Block) : Notice
    {
        public override void Into(TraceDigest digest) => digest.Add(5, Block.View.Value, Block.Id.Value, 0);
    }

    /// <summary>Two blocks of one view: evidence against its leader.</summary>
    public sealed record DoubleProposal(Block Block, Block Earlier) : Notice
    {
        public override void Into(TraceDigest digest) =>
            digest.Add(6, Block.View.Value, Block.Id.Value, Earlier.Id.Value);
    }

    /// <summary>The node voted.</summary>
    public sealed record Voted(Message.Vote Vote) : Notice
    {
        public override void Into(TraceDigest digest) => digest.Add(7, Vote.View.Value, Vote.BlockId.Value, 0);
    }

    /// <summary>The node timed out in its view, or rebroadcast its timeout object.</summary>
    public sealed record TimedOut(Message.Timeout Timeout) : Notice
    {
        public override void Into(TraceDigest digest) =>
            digest.Add(8, Timeout.View.Value, Timeout.NewestQc.View.Value, Timeout.Tick);
    }

    /// <summary>The node assembled a QC from votes.</summary>
    public sealed record QcAssembled(QuorumCertificate Qc) : Notice
    {
        public override void Into(TraceDigest digest) => digest.Add(9, Qc.View.Value, Qc.BlockId.Value, Qc.Key);
    }

    /// <summary>
    /// The node could vote, but the next leader is unknown: the next view is in an uncommitted epoch.
    /// </summary>
    /// <param name="View">The view without a leader.</param>
    public sealed record NoLeaderKnown(View View) : Notice
    {
        public override void Into(TraceDigest digest) => digest.Add(46, View.Value, 0, 0);
    }

    /// <summary>The node has timeout objects from more than a third of the weight, so it times out too.</summary>
    /// <param name="NewestQc">The newest QC in those timeout objects.</param>
    public sealed record PartialTcAssembled(View View, QuorumCertificate NewestQc) : Notice
    {
        public override void Into(TraceDigest digest) => digest.Add(20, View.Value, NewestQc.View.Value, NewestQc.Key);
    }

    /// <summary>The node assembled a TC from timeout objects.</summary>
    public sealed record TcAssembled(TimeoutCertificate Tc) : Notice
    {
        public override void Into(TraceDigest digest) => digest.Add(10, Tc.View.Value, Tc.NewestQc.View.Value, Tc.Key);
    }

    /// <summary>
    /// The block-time controller observed a block and updated its output (flow-go consensus_cruisectl_*).
    /// </summary>
    /// <param name="Observation">The block observed and the controller's terms.</param>
    public sealed record ControllerUpdated(ControllerObservation Observation) : Notice
    {
        public override void Into(TraceDigest digest)
        {
            digest.Add(11, Observation.View.Value, Bits(Observation.ErrorSeconds), Bits(Observation.OutputSeconds));
            digest.Add(12, Bits(Observation.ProportionalSeconds), Bits(Observation.IntegralSeconds),
                unchecked((ulong)Observation.Target.Nanoseconds));
        }

        private static ulong Bits(double value) => unchecked((ulong)System.BitConverter.DoubleToInt64Bits(value));
    }

    /// <summary>The process started, or restarted from its disk. Reported by the event loop.</summary>
    /// <param name="IsRestart">Whether it had run before.</param>
    public sealed record Started(bool IsRestart) : Notice
    {
        /// <summary>Why an execution node must load its state even from a running ledger service, if it must.</summary>
        internal StateReload Reload { get; init; }

        public override void Into(TraceDigest digest) => digest.Add(14, IsRestart ? 1UL : 0UL, 0, 0);
    }

    /// <summary>The process stopped. Reported by the event loop.</summary>
    public sealed record Stopped : Notice
    {
        public override void Into(TraceDigest digest) => digest.Add(15, 0, 0, 0);
    }

    /// <summary>
    /// An inbound or outbound message was dropped because the queue for its kind was full. Reported by the event loop.
    /// </summary>
    public sealed record Dropped(Message Message) : Notice
    {
        public override void Into(TraceDigest digest) => digest.Add(16, Message.Key, 0, 0);
    }

    /// <summary>The network refused a message of the node, as it exceeds the limit of gossip or unicast.</summary>
    public sealed record Oversized(MessageKind Kind, long Bytes) : Notice
    {
        public override void Into(TraceDigest digest) => digest.Add(171, (ulong)Kind, (ulong)Bytes, 0);
    }

    /// <summary>
    /// The node publishes on a gossip topic whose mesh is split, although its members could reach each other. No
    /// GossipSub heartbeat will repair the split. The event loop reports this once per topic.
    /// </summary>
    /// <param name="Topic">flow-go's name of the channel.</param>
    public sealed record MeshSplit(string Topic) : Notice
    {
        public override void Into(TraceDigest digest) => digest.Add(172, Mix64.OfText(Topic), 0, 0);
    }

    /// <summary>The node ignored a peer's message that failed a check.</summary>
    /// <param name="View">The view concerned.</param>
    /// <param name="Reason">The failed check.</param>
    public sealed record Rejected(NodeId From, View View, RejectReason Reason) : Notice
    {
        public override void Into(TraceDigest digest) =>
            digest.Add(13, View.Value, unchecked((ulong)From.Index), (ulong)Reason);
    }
}

/// <summary>Why a peer's message was ignored.</summary>
public enum RejectReason : byte
{
    WrongLeader = 1,
    InvalidQc,
    InvalidTc,
    MissingTc,
    SuperfluousTc,
    NotAMember,
    DoubleVote,
    DoubleTimeout,
    VoteForEquivocatedView,
    InvalidPayload,

    /// <summary>The view's epoch is not yet committed at this node, or is long past.</summary>
    UnknownEpoch,
}

/// <summary>One update of the block-time controller (flow-go cruisectl, ControllerState).</summary>
/// <param name="View">The view of the observed block.</param>
/// <param name="At">When it was observed.</param>
/// <param name="ErrorSeconds">The instantaneous schedule error e: positive when behind schedule.</param>
/// <param name="ProportionalSeconds">Exponentially weighted average of e.</param>
/// <param name="IntegralSeconds">Leaky integral of e.</param>
/// <param name="DerivativeSeconds">Change of the average since the last observation.</param>
/// <param name="OutputSeconds">Controller output u.</param>
/// <param name="Unconstrained">The target view duration: the epoch's planned view time minus u.</param>
/// <param name="Target">The target duration, clamped to the configured limits.</param>
public readonly record struct ControllerObservation(
    View View, SimTime At, double ErrorSeconds, double ProportionalSeconds, double IntegralSeconds,
    double DerivativeSeconds, double OutputSeconds, SimDuration Unconstrained, SimDuration Target);

/// <summary>A notice with its time and node.</summary>
public readonly record struct TraceEvent(SimTime At, NodeId Node, Notice Notice);
