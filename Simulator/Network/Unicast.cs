namespace FlowSim.Network;

/// <summary>flow-go's size limits for messages that go to one node instead of a gossip topic.</summary>
internal static class Unicast
{
    /// <summary>flow-go refuses to send a larger message: 10 MiB (network/underlay/network.go).</summary>
    public const long MaxMessageBytes = 10 << 20;

    /// <summary>Whether the limit covers a kind of message. Chunk data packs may have 1 GiB, and calls by gRPC do not
    /// pass flow-go's network layer.</summary>
    /// <remarks>The requests of <see cref="MessageKind.ClusterSync"/> are published, but reach neither limit.</remarks>
    public static bool IsLimited(MessageKind kind) => kind is MessageKind.Vote or MessageKind.ClusterVote
        or MessageKind.SyncResponse or MessageKind.BlockResponse or MessageKind.ClusterSync
        or MessageKind.CollectionRequest or MessageKind.CollectionResponse or MessageKind.ReceiptRequest
        or MessageKind.ReceiptResponse or MessageKind.DkgShare;

    /// <summary>Whether the response to a range request is too large, so that the requester never catches up.</summary>
    public static bool RefusesRange(int blocks, long proposalBytes) => blocks * proposalBytes > MaxMessageBytes;
}
