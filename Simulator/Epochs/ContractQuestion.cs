using FlowSim.HotStuff;
using FlowSim.Pipeline;

namespace FlowSim.Epochs;

/// <summary>A query of the system contracts as of a block, retried until an execution node answers.</summary>
/// <remarks>
/// In flow-go an access node picks the execution nodes (engine/access/rpc/backend/node_communicator); here the node
/// queries them itself, provided that its access node serves. Each attempt tries up to three random execution nodes
/// without a pause, and backs off only if all fail. A silent access node blocks the query for as long as the connection
/// lasts, as flow-go sets no deadline (module/dkg/client.go, ReadBroadcast).
/// </remarks>
/// <param name="backoff">The retry policy.</param>
/// <param name="timeout">The timeout for one execution node.</param>
/// <param name="chance">Picks the execution nodes.</param>
/// <param name="access">The node's access nodes; null if the caller has already reached one.</param>
internal sealed class ContractQuestion(
    Backoff backoff, SimDuration timeout, KeyedRandom.Purpose chance, AccessClients? access = null)
{
    private const int NodesPerAttempt = 3;

    /// <summary>An access node's timeout for a request to an execution node (rpc/connection/connection.go).</summary>
    private static readonly SimDuration RequestTimeout = SimDuration.FromSeconds(3);

    /// <summary>The execution nodes that this attempt has not queried yet.</summary>
    private readonly List<NodeId> untried = [];

    private BlockId block;
    private Head lastHead;
    private NodeId? accessNode;
    private ulong queriesSent;
    private ulong nonce;
    private int failedAttempts;
    private int nodesTried;
    private bool awaitsAnswer;

    public bool IsOpen { get; private set; }

    /// <summary>When the next query or backoff is due.</summary>
    public SimTime Deadline { get; private set; } = SimTime.Never;

    /// <summary>The contract state that the last query returned; null while it is open, or if no node
    /// answered.</summary>
    public ContractState? Contracts { get; private set; }

    public void Begin(SimTime now, BlockId atBlock)
    {
        (block, accessNode) = (atBlock, null);
        (failedAttempts, nodesTried, awaitsAnswer) = (0, 0, false);
        (IsOpen, Contracts, Deadline) = (true, null, now);
    }

    /// <summary>Abandons the query.</summary>
    public void Close() => (IsOpen, Deadline) = (false, SimTime.Never);

    /// <summary>Sends the next query or backs off, if due.</summary>
    /// <param name="now">The node's clock.</param>
    /// <param name="head">Which execution nodes may be queried.</param>
    /// <param name="into">Receives the query.</param>
    public void Advance(SimTime now, Head head, Effects into)
    {
        if (!IsOpen || now < Deadline) return;
        lastHead = head;
        if (nodesTried == 0)
        {
            if (!TryCallAccessNode(now, head)) return;
            untried.Clear();
            untried.AddRange(head.Executors());
        }

        if (CanFailOver) SendQuery(now, into);
        else BackOff(now);
    }

    /// <summary>Handles an execution node's answer. If it lacks the contract state, this attempt's next query, if any,
    /// is due at once.</summary>
    public void OnAnswer(SimTime now, Message.Pipeline.ContractAnswer answer)
    {
        if (!IsOpen || !awaitsAnswer || answer.Nonce != nonce || answer.BlockId != block) return;
        (Contracts, awaitsAnswer) = (answer.Contracts, false);
        if (Contracts is not null)
        {
            access?.Succeeded(accessNode);
            Close();
        }
        else if (CanFailOver) Deadline = now;
        else BackOff(now);
    }

    private bool CanFailOver => nodesTried < NodesPerAttempt && untried.Count > 0;

    /// <summary>Calls the access node. The attempt fails if it is unreachable, and waits if it is silent.</summary>
    private bool TryCallAccessNode(SimTime now, Head head)
    {
        if (access is null) return true;
        accessNode ??= access.Current(head, chance.Draw(0));
        EndpointState state = access.Call(now, accessNode);
        if (state == EndpointState.Unreachable) BackOff(now);
        else if (state == EndpointState.Silent) Deadline = now + AccessClients.RecheckInterval;
        return state == EndpointState.Serving;
    }

    private void SendQuery(SimTime now, Effects into)
    {
        nonce = chance.Draw(block.Value, ++queriesSent);
        int pick = (int)KeyedRandom.Below(chance.Draw(nonce, 1), untried.Count);
        into.Send(untried[pick], new Message.Pipeline.ContractQuery(block, nonce));
        untried.RemoveAt(pick);
        nodesTried++;
        awaitsAnswer = true;
        Deadline = now + SimDuration.Min(timeout, RequestTimeout);
    }

    private void BackOff(SimTime now)
    {
        (nodesTried, awaitsAnswer) = (0, false);
        failedAttempts++;
        accessNode = access?.NodeForRetry(failedAttempts, accessNode, lastHead);
        if (!backoff.Allows(failedAttempts)) Close();
        else Deadline =
            now + backoff.WaitAfter(failedAttempts, chance.Draw(block.Value, queriesSent, (ulong)failedAttempts));
    }
}
