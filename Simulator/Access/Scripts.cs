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
    private readonly Dictionary<ulong, Open> open = [];
    private readonly Queue<Open> waiting = new();

    /// <summary>The earliest timeout of an open request.</summary>
    public SimTime Deadline
    {
        get
        {
            while (waiting.TryPeek(out Open? first) && first.IsClosed) waiting.Dequeue();
            return waiting.TryPeek(out Open? next) ? next.Until : SimTime.Never;
        }
    }

    /// <summary>Starts forwarding a script.</summary>
    /// <param name="call">The client request's ID.</param>
    /// <param name="at">The sealed block.</param>
    /// <param name="executors">The execution nodes with on-chain receipts for it.</param>
    public void Ask(SimTime now, ulong call, Seal at, IReadOnlyList<NodeId> executors, Effects into) =>
        AskNext(now, new Open(call, at, executors, 0, default), into);

    public void Answered(SimTime now, Message.Pipeline.ScriptResponse response, Effects into)
    {
        if (!open.Remove(response.Nonce, out Open? requested)) return;
        requested.IsClosed = true;

        // A response without a state means that the node could not execute the script.
        if (response.State is null) AskNext(now, requested, into);
        else Answer(requested.At, response.State, into);
    }

    /// <summary>Retries timed-out scripts on the next execution node.</summary>
    public void OnTimer(SimTime now, Effects into)
    {
        while (Deadline <= now)
        {
            Open late = waiting.Dequeue();
            open.Remove(late.Nonce);
            AskNext(now, late, into);
        }
    }

    /// <summary>Sends a script to the next execution node that can be reached. Without one, it fails.</summary>
    private void AskNext(SimTime now, Open last, Effects into)
    {
        int count = last.Executors.Count;
        for (int tried = last.Attempt; tried < int.Min(spec.MaxNodes, count); tried++)
        {
            int first = (int)KeyedRandom.Below(chance.Draw(last.Call), count);
            NodeId executor = last.Executors[(first + tried) % count];
            if (isUnreachable(executor)) continue;
            Open next = last with { Attempt = tried + 1, Until = now + spec.ScriptTimeout };
            open.Add(next.Nonce, next);
            waiting.Enqueue(next);
            into.Send(executor, new Message.Pipeline.ScriptRequest(next.At.BlockId, next.Nonce));
            return;
        }

        Answer(last.At, state: null, into);
    }

    private static void Answer(Seal at, Commitment? state, Effects into) =>
        into.Report(new Notice.ScriptAnswered(at.BlockId, at.Height, state));

    /// <summary>A script's request to one execution node. It is closed once answered.</summary>
    private sealed record Open(ulong Call, Seal At, IReadOnlyList<NodeId> Executors, int Attempt, SimTime Until)
    {
        public ulong Nonce => Mix64.Then(Call, (ulong)Attempt);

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
        if (state is not KeyValueSnapshot { Epochs.Current: { Commit: { } keys } current }) return call;
        ulong counter = current.Counter + 1 + requested.CounterAhead;
        var first = new View(current.FinalView.Value + 1 + requested.FirstViewAhead);
        return new ContractCall.RecoverEpoch(planner.Recovery(
            current.Setup, counter, first, keys, current.Timing.TargetEndTimeSeconds, current.Ejected, requested.Shape))
        {
            KeepsSchedule = requested.KeepsSchedule,
        };
    }
}
