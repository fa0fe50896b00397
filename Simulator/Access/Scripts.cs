using FlowSim.Contracts;
using FlowSim.HotStuff;
using FlowSim.ProtocolState;

namespace FlowSim.Access;

/// <summary>Forwards clients' scripts to execution nodes, to run at the latest sealed block.</summary>
/// <remarks>
/// As in flow-go (access/rpc/backend/script_executor), it tries in turn the execution nodes whose receipts for that
/// block are on chain.
/// </remarks>
/// <param name="isUnreachable">Whether a call to a node fails at once, rather than at its timeout.</param>
internal sealed class Scripts(AccessSpec spec, KeyedRandom.Purpose chance, Predicate<NodeId> isUnreachable)
{
    private readonly Dictionary<ulong, Attempt> attemptsByNonce = [];
    private readonly Queue<Attempt> attemptsByTimeout = new();

    /// <summary>The earliest timeout of an open request.</summary>
    public SimTime Deadline
    {
        get
        {
            while (attemptsByTimeout.TryPeek(out Attempt? first) && first.IsClosed) attemptsByTimeout.Dequeue();
            return attemptsByTimeout.TryPeek(out Attempt? next) ? next.TimeoutAt : SimTime.Never;
        }
    }

    /// <summary>Starts forwarding a script.</summary>
    /// <param name="callId">The client request's ID.</param>
    /// <param name="seal">The sealed block.</param>
    /// <param name="executors">The execution nodes with on-chain receipts for it.</param>
    public void Ask(SimTime now, ulong callId, Seal seal, IReadOnlyList<NodeId> executors, Effects into) =>
        AskNext(now, new Attempt(callId, seal, executors, 0, default), into);

    public void OnResponse(SimTime now, Message.Pipeline.ScriptResponse response, Effects into)
    {
        if (!attemptsByNonce.Remove(response.Nonce, out Attempt? attempt)) return;
        attempt.IsClosed = true;

        // A response without a state means that the node could not execute the script.
        if (response.State is null) AskNext(now, attempt, into);
        else ReportAnswer(attempt.Seal, response.State, into);
    }

    /// <summary>Retries timed-out scripts on the next execution node.</summary>
    public void OnTimer(SimTime now, Effects into)
    {
        while (Deadline <= now)
        {
            Attempt timedOut = attemptsByTimeout.Dequeue();
            attemptsByNonce.Remove(timedOut.Nonce);
            AskNext(now, timedOut, into);
        }
    }

    /// <summary>Sends a script to the next execution node that can be reached. Without one, it fails.</summary>
    private void AskNext(SimTime now, Attempt previous, Effects into)
    {
        int count = previous.Executors.Count;
        for (int tried = previous.TriedNodes; tried < int.Min(spec.MaxNodes, count); tried++)
        {
            int firstIndex = (int)KeyedRandom.Below(chance.Draw(previous.CallId), count);
            NodeId executor = previous.Executors[(firstIndex + tried) % count];
            if (isUnreachable(executor)) continue;
            Attempt next = previous with { TriedNodes = tried + 1, TimeoutAt = now + spec.ScriptTimeout };
            attemptsByNonce.Add(next.Nonce, next);
            attemptsByTimeout.Enqueue(next);
            into.Send(executor, new Message.Pipeline.ScriptRequest(next.Seal.BlockId, next.Nonce));
            return;
        }

        ReportAnswer(previous.Seal, state: null, into);
    }

    private static void ReportAnswer(Seal seal, Commitment? state, Effects into) =>
        into.Report(new Notice.ScriptAnswered(seal.BlockId, seal.Height, state));

    /// <summary>A script's request to one execution node. It is closed once answered.</summary>
    private sealed record Attempt(ulong CallId, Seal Seal, IReadOnlyList<NodeId> Executors, int TriedNodes,
        SimTime TimeoutAt)
    {
        public ulong Nonce => Mix64.Then(CallId, (ulong)TriedNodes);

        public bool IsClosed { get; set; }
    }
}

/// <summary>Prepares governance's epoch recovery transaction from a node's finalized protocol state.</summary>
/// <remarks>Models flow-go's tool that generates the arguments of the recovery transaction (cmd/util, epochs).
/// </remarks>
internal static class Recoveries
{
    /// <summary>
    /// Turns a <c>Recover</c> call into a <c>RecoverEpoch</c> call with its event; returns other calls unchanged.
    /// </summary>
    /// <param name="state">The finalized protocol state.</param>
    /// <param name="planner">Builds the epoch service events; null in runs without contracts.</param>
    public static ContractCall? Prepare(ContractCall? call, CommittedState? state, EpochPlanner? planner)
    {
        if (call is not ContractCall.Recover requested || planner is null) return call;
        if (state is not KeyValueSnapshot { Epochs.Current: { Commit: { } commit } current }) return call;
        ulong counter = current.Counter + 1 + requested.CounterAhead;
        var firstView = new View(current.FinalView.Value + 1 + requested.FirstViewAhead);
        return new ContractCall.RecoverEpoch(planner.Recovery(
            current.Setup, counter, firstView, commit, current.Timing.TargetEndTimeSeconds, current.Ejected,
            requested.Shape))
        {
            KeepsSchedule = requested.KeepsSchedule,
        };
    }
}
