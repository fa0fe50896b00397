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
    private Head known;
    private NodeId? through;
    private ulong questions;
    private ulong nonce;
    private int failures;
    private int tried;
    private bool isRequested;

    public bool IsOpen { get; private set; }

    /// <summary>When the next query or backoff is due.</summary>
    public SimTime Deadline { get; private set; } = SimTime.Never;

    /// <summary>The contract state that the last query returned; null while it is open, or if no node
    /// answered.</summary>
    public ContractState? Contracts { get; private set; }

    public void Begin(SimTime now, BlockId about)
    {
        (block, through) = (about, null);
        (failures, tried, isRequested) = (0, 0, false);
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
        known = head;
        if (tried == 0)
        {
            if (!IsServed(now, head)) return;
            untried.Clear();
            untried.AddRange(head.Executors());
        }

        if (CanFailOver) Ask(now, into);
        else BackOff(now);
    }

    /// <summary>Handles an execution node's answer. If it lacks the contract state, this attempt's next query, if any,
    /// is due at once.</summary>
    public void Take(SimTime now, Message.Pipeline.ContractAnswer answer)
    {
        if (!IsOpen || !isRequested || answer.Nonce != nonce || answer.BlockId != block) return;
        (Contracts, isRequested) = (answer.Contracts, false);
        if (Contracts is not null)
        {
            access?.Succeeded(through);
            Close();
        }
        else if (CanFailOver) Deadline = now;
        else BackOff(now);
    }

    private bool CanFailOver => tried < NodesPerAttempt && untried.Count > 0;

    /// <summary>Calls the access node. The attempt fails if it is unreachable, and waits if it is silent.</summary>
    private bool IsServed(SimTime now, Head head)
    {
        if (access is null) return true;
        through ??= access.Current(head, chance.Draw(0));
        EndpointState state = access.Call(now, through);
        if (state == EndpointState.Unreachable) BackOff(now);
        else if (state == EndpointState.Silent) Deadline = now + AccessClients.Recheck;
        return state == EndpointState.Serving;
    }

    private void Ask(SimTime now, Effects into)
    {
        nonce = chance.Draw(block.Value, ++questions);
        int pick = (int)KeyedRandom.Below(chance.Draw(nonce, 1), untried.Count);
        into.Send(untried[pick], new Message.Pipeline.ContractQuery(block, nonce));
        untried.RemoveAt(pick);
        tried++;
        isRequested = true;
        Deadline = now + SimDuration.Min(timeout, RequestTimeout);
    }

    private void BackOff(SimTime now)
    {
        (tried, isRequested) = (0, false);
        failures++;
        through = access?.After(failures, through, known);
        if (!backoff.Allows(failures)) Close();
        else Deadline = now + backoff.WaitAfter(failures, chance.Draw(block.Value, questions, (ulong)failures));
    }
}
