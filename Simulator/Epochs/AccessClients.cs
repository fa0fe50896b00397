using FlowSim.Pipeline;

namespace FlowSim.Epochs;

/// <summary>The access nodes through which a node calls the system contracts, and the one that it uses now.</summary>
/// <remarks>
/// flow-go has one such list per DKG (module/dkg/broker.go) and one for root block votes (module/epochs/qc_voter.go).
/// Operators configure it with --access-node-ids. Here it holds all access nodes in order, from a random one on.
/// </remarks>
/// <param name="self">The calling node.</param>
/// <param name="endpoints">Null if every access node always serves.</param>
/// <param name="spec">When and how a call changes its access node.</param>
internal sealed class AccessClients(NodeId self, IEndpoints? endpoints, SubmissionSpec spec)
{
    /// <summary>How often a blocked call checks whether its access node has resumed.</summary>
    public static readonly SimDuration RecheckInterval = SimDuration.FromSeconds(1);

    /// <summary>How long gRPC waits for a handshake. Later calls fail at once, until a handshake succeeds.</summary>
    private static readonly SimDuration ConnectTimeout = SimDuration.FromSeconds(20);

    private readonly HashSet<NodeId> connected = [];
    private readonly Dictionary<NodeId, SimTime> connectingSince = [];
    private NodeId? current;
    private bool hasAnyCallFailed;

    /// <summary>The access node with which a call begins; null if the epoch has no access node.</summary>
    /// <param name="draw">Picks the node for the first call.</param>
    public NodeId? Current(Head head, ulong draw)
    {
        if (current is not { } node || !head.State.Active(Role.Access).Contains(node)) current = Draw(head, draw);
        return current;
    }

    /// <summary>The access node with which a transaction begins. Until a call fails, all serving nodes are equivalent,
    /// so each transaction draws its own.</summary>
    public NodeId? ForTransaction(Head head, ulong draw)
    {
        (NodeId? inUse, NodeId? drawn) = (Current(head, draw), Draw(head, draw));
        if (!hasAnyCallFailed && Serves(inUse) && Serves(drawn)) current = drawn;
        return current;
    }

    /// <summary>Starts or continues a call.</summary>
    /// <returns>Whether the call is served, fails, or is blocked because the node is silent.</returns>
    public EndpointState Call(SimTime now, NodeId? accessNode)
    {
        if (accessNode is not { } node) return EndpointState.Unreachable;
        EndpointState state = StateOf(node);
        hasAnyCallFailed |= state != EndpointState.Serving;
        if (state == EndpointState.Silent) return HasTimedOut(now, node) ? EndpointState.Unreachable : state;
        connectingSince.Remove(node);
        if (state == EndpointState.Serving) connected.Add(node);
        else connected.Remove(node);
        return state;
    }

    /// <summary>Makes later calls begin with the node that served this one.</summary>
    public void Succeeded(NodeId? accessNode)
    {
        if (Serves(accessNode)) current = accessNode;
    }

    /// <summary>Records that an attempt to submit a transaction failed.</summary>
    public void TransactionFailed() => hasAnyCallFailed = true;

    /// <summary>The access node for a call's next attempt (retrymiddleware, AfterConsecutiveFailures).</summary>
    /// <param name="failures">The call's failures so far.</param>
    /// <param name="accessNode">The node of the attempt that failed last.</param>
    public NodeId? NodeForRetry(int failures, NodeId? accessNode, Head head)
    {
        if (failures % spec.FailuresPerAccessNode != 0 || accessNode is not { } failed) return accessNode;
        if (current != failed) return current;

        // Take the next node in cyclic order. flow-go does not remember it, and so alternates between two nodes.
        IReadOnlyList<NodeId> nodes = head.State.Active(Role.Access);
        NodeId next = nodes.Where(node => node.Index > failed.Index).Concat(nodes).FirstOrDefault(failed);
        if (!spec.Alternates) current = next;
        return next;
    }

    /// <summary>Closes the connections, as gRPC does in the idle days between two epoch setup phases.</summary>
    public void Disconnect()
    {
        connected.Clear();
        connectingSince.Clear();
    }

    private static NodeId? Draw(Head head, ulong draw) =>
        head.State.Active(Role.Access) is { Count: > 0 } nodes
            ? nodes[(int)KeyedRandom.Below(draw, nodes.Count)] : null;

    private bool Serves(NodeId? node) => node is { } knownNode && StateOf(knownNode) == EndpointState.Serving;

    private EndpointState StateOf(NodeId node) => endpoints?.StateOf(node, self) ?? EndpointState.Serving;

    /// <summary>Whether connecting to a silent node has failed. An open connection never does, as flow-go's clients
    /// send no keepalives.</summary>
    private bool HasTimedOut(SimTime now, NodeId node)
    {
        if (connected.Contains(node)) return false;
        connectingSince.TryAdd(node, now);
        return now >= connectingSince[node] + ConnectTimeout;
    }
}
