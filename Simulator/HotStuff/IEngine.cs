namespace FlowSim.HotStuff;

/// <summary>Notified of changes to its node's block tree, within the step that causes them.</summary>
internal interface IChainListener
{
    /// <summary>A block joined the tree: when validated at a replica, when certified at a follower.</summary>
    void Incorporated(SimTime now, Block block, Effects into);

    /// <summary>A block became final; ancestors come first.</summary>
    void Finalized(SimTime now, Block block, Effects into);
}

/// <summary>Builds the payloads of a leader's blocks and validates those of others.</summary>
internal interface IPayloads
{
    /// <summary>Builds a block's payload.</summary>
    /// <param name="view">The block's view.</param>
    /// <param name="parent">The block it extends; it is in the tree.</param>
    /// <param name="into">Collects the effects of building.</param>
    /// <returns>Null if the process exits while building; nothing is proposed then.</returns>
    Payload? Build(View view, Block parent, Effects into);

    /// <summary>Whether a block's payload is valid on its fork. Its parent is in the tree.</summary>
    bool IsValid(Block block);

    /// <summary>Whether a block may join the tree; also emits the effects of validation.</summary>
    bool IsAccepted(Block block, Effects into) => IsValid(block);
}

/// <summary>The ejection status of nodes, as of a block.</summary>
internal interface IEjectionStatus
{
    /// <summary>Whether a node is ejected as of a block, which is in the tree.</summary>
    bool IsEjected(NodeId node, Block asOf);
}

/// <summary>A node's own random-beacon keys.</summary>
internal interface IBeaconKeys
{
    /// <summary>Whether the node holds a random-beacon key share for the epoch of a view.</summary>
    bool Holds(View view);
}

/// <summary>A state machine for a role's work beyond main-chain consensus or following.</summary>
internal interface IEngine : IChainListener
{
    /// <summary>Called at process start, after the main chain's replica or follower has started.</summary>
    void Start(SimTime now, Effects into);

    /// <summary>Handles a pipeline or cluster message.</summary>
    void Receive(SimTime now, NodeId from, Message message, Effects into);

    void OnTimer(SimTime now, TimerKind timer, Effects into);

    /// <summary>Handles the completion of a job that the engine began.</summary>
    void Done(SimTime now, Job job, Effects into);

    /// <summary>Handles a client request; access nodes only.</summary>
    void OnCall(SimTime now, ClientCall call, Effects into);

    /// <summary>Whether the node accepts a sender's messages; only the protocol state can eject a sender.</summary>
    bool Admits(NodeId sender, Message message) => true;

    /// <summary>Classifies a pipeline or cluster message before validation.</summary>
    FilterResult Filter(Message message);

    /// <summary>The persisted state that would survive a crash now; null if none.</summary>
    object? Saved { get; }
}
