namespace FlowSim.Chain;

/// <content>Trace events about protocol state, epochs and joining. Each <c>Into</c> adds an arbitrary tag of its type
/// and three values to the run's digest.</content>
public abstract partial record Notice
{
    /// <summary>The node finalized a block that changed the protocol state.</summary>
    /// <param name="Before">The state of its parent.</param>
    /// <param name="After">The block's state.</param>
    public sealed record StateChanged(Block Block, CommittedState Before, CommittedState After) : Notice
    {
        public override void Into(TraceDigest digest) => digest.Add(32, Block.Id.Value, Before.Id, After.Id);
    }

    /// <summary>
    /// A block commits to a different protocol state than the node computes. A replica then rejects the block, and a
    /// follower exits (state/protocol/badger/mutator.go).
    /// </summary>
    /// <param name="Own">The ID of the state that the node computed.</param>
    public sealed record StateMismatch(Block Block, ulong Own) : Notice
    {
        public override void Into(TraceDigest digest) => digest.Add(33, Block.Id.Value, Own, 0);
    }

    /// <summary>
    /// The protocol state machines accepted or rejected a service event that a finalized block seals.
    /// </summary>
    /// <param name="Verdict">A value of ProtocolState's EventVerdict.</param>
    /// <param name="Fault">A value of ProtocolState's EpochEventFault.</param>
    public sealed record ServiceEventJudged(Block Block, ServiceEvent Event, byte Verdict, byte Fault) : Notice
    {
        public override void Into(TraceDigest digest) =>
            digest.Add(34, Block.Id.Value, Event.Key, (ulong)Verdict << 8 | Fault);
    }

    /// <summary>The system contracts emitted an event while an execution node executed a block.</summary>
    public sealed record ServiceEventEmitted(Block Block, ServiceEvent Event) : Notice
    {
        public override void Into(TraceDigest digest) => digest.Add(35, Block.Id.Value, Event.Key, 0);
    }

    /// <summary>The DKG has ended at a consensus node (engine/consensus/dkg).</summary>
    /// <param name="Epoch">The epoch that the key is for.</param>
    /// <param name="GroupKey">The group public key; 0 if the DKG failed locally.</param>
    /// <param name="HasShare">Whether the node holds a matching private share.</param>
    public sealed record DkgEnded(ulong Epoch, ulong GroupKey, bool HasShare) : Notice
    {
        public override void Into(TraceDigest digest) => digest.Add(36, Epoch, GroupKey, HasShare ? 1UL : 0);
    }

    /// <summary>A node lacks its random beacon key for the current epoch, and exits (flow-go's flag
    /// require-beacon-key).
    /// </summary>
    public sealed record BeaconKeyMissing(ulong Epoch) : Notice
    {
        public override void Into(TraceDigest digest) => digest.Add(45, Epoch, 0, 0);
    }

    /// <summary>A joining node is not in the identity table of its snapshot, and exits (cmd/scaffold.go, initLocal).
    /// </summary>
    /// <param name="Epoch">The snapshot's current epoch.</param>
    public sealed record NotInSnapshot(ulong Epoch) : Notice
    {
        public override void Into(TraceDigest digest) => digest.Add(47, Epoch, 0, 0);
    }

    /// <summary>A joining node has bootstrapped from a snapshot.</summary>
    /// <param name="Head">The snapshot's block.</param>
    public sealed record Bootstrapped(Block Head) : Notice
    {
        public override void Into(TraceDigest digest) => digest.Add(37, Head.Id.Value, Head.Height.Value, 0);
    }

    /// <summary>From its current view on, a replica uses the parameters that the protocol state sets.</summary>
    /// <param name="Number">The parameter set's number in the run.</param>
    public sealed record ParametersAgreed(int Number) : Notice
    {
        public override void Into(TraceDigest digest) => digest.Add(90, (ulong)Number, 0, 0);
    }
}
