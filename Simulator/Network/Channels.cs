namespace FlowSim.Network;

/// <summary>The pubsub channels of flow-go (network/channels/channels.go). Each is a GossipSub topic.</summary>
internal enum Channel
{
    ConsensusCommittee,
    SyncCommittee,
    PushBlocks,
    PushTransactions,
    PushGuarantees,
    PushReceipts,
    PushApprovals,
    RequestApprovals,
    RequestChunks,

    /// <summary>A cluster's consensus channel; one per cluster.</summary>
    ClusterConsensus,

    /// <summary>A cluster's block synchronization channel; one per cluster.</summary>
    ClusterSync,
}

/// <summary>Which messages flow-go publishes on which channel, and which roles subscribe.</summary>
/// <remarks>flow-go's multicast is pubsub too: the whole topic relays, and only the named targets read. Votes,
/// responses, requests for collections and receipts, and private DKG messages are unicast.</remarks>
internal static class Channels
{
    /// <summary>The channel of a message to a role; null for unicast and gRPC.</summary>
    public static Channel? Find(Message message, Role receiver) => message.Kind switch
    {
        MessageKind.Proposal or MessageKind.Certificate =>
            receiver == Role.Consensus ? Channel.ConsensusCommittee : Channel.PushBlocks,
        MessageKind.Timeout => Channel.ConsensusCommittee,
        MessageKind.SyncRequest or MessageKind.RangeRequest or MessageKind.BatchRequest => Channel.SyncCommittee,
        MessageKind.ClusterProposal or MessageKind.ClusterTimeout => Channel.ClusterConsensus,
        MessageKind.ClusterSync when Find(((Message.OfCluster)message).Inner, receiver) is not null =>
            Channel.ClusterSync,
        MessageKind.Offer => Channel.PushTransactions,
        MessageKind.Pledge => Channel.PushGuarantees,
        MessageKind.Receipt => Channel.PushReceipts,

        // An approval with a nonce answers a request, and so is unicast.
        MessageKind.Approval when message is Message.Pipeline.Approval { Nonce: 0 } => Channel.PushApprovals,
        MessageKind.ApprovalRequest => Channel.RequestApprovals,
        MessageKind.ChunkDataRequest => Channel.RequestChunks,
        _ => null,
    };

    /// <summary>flow-go's name for a channel, without the ID that it appends to cluster channels.</summary>
    public static string NameOf(Channel channel) => channel switch
    {
        Channel.ConsensusCommittee => "consensus-committee",
        Channel.SyncCommittee => "sync-committee",
        Channel.PushBlocks => "push-blocks",
        Channel.PushTransactions => "push-transactions",
        Channel.PushGuarantees => "push-guarantees",
        Channel.PushReceipts => "push-receipts",
        Channel.PushApprovals => "push-approvals",
        Channel.RequestApprovals => "request-approvals-by-chunk",
        Channel.RequestChunks => "request-chunks",
        Channel.ClusterConsensus => "consensus-cluster",
        Channel.ClusterSync => "sync-cluster",
        _ => throw new ArgumentOutOfRangeException(nameof(channel)),
    };

    /// <summary>Whether a role subscribes to a channel that is not a cluster's.</summary>
    public static bool Includes(Channel channel, Role role) => channel switch
    {
        Channel.ConsensusCommittee => role is Role.Consensus,
        Channel.PushTransactions => role is Role.Collection,
        Channel.PushGuarantees => role is Role.Collection or Role.Consensus,
        Channel.PushReceipts => role is not Role.Collection,
        Channel.PushApprovals or Channel.RequestApprovals => role is Role.Consensus or Role.Verification,
        Channel.RequestChunks => role is Role.Execution or Role.Verification,
        _ => true,
    };
}
