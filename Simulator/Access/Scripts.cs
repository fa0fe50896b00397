using FlowSim.Contracts;
using FlowSim.HotStuff;
using FlowSim.ProtocolState;

namespace FlowSim.Access;

/// <summary>Lets execution nodes answer clients' scripts at the latest sealed block.</summary>
/// <remarks>
/// flow-go access/rpc/backend/script_executor: execution nodes whose receipts for the block are on the chain, tried in
/// turn.
/// </remarks>
internal sealed class Scripts(AccessSpec spec, Luck.Purpose chance)
{
    private readonly Dictionary<ulong, Open> open = [];
    private readonly Queue<Open> waiting = new();

    /// <summary>When somebody's time to answer is over.</summary>
    public SimTime Deadline
    {
        get
        {
            while (waiting.TryPeek(out Open? first) && first.IsClosed) waiting.Dequeue();
            return waiting.TryPeek(out Open? next) ? next.Until : SimTime.Never;
        }
    }

    /// <summary>Begins to answer a script.</summary>
    /// <param name="now">The present.</param>
    /// <param name="call">Names the call.</param>
    /// <param name="at">The sealed block.</param>
    /// <param name="executors">Who has executed it, as the chain says.</param>
    /// <param name="into">Collects what should happen.</param>
    public void Ask(SimTime now, ulong call, Seal at, IReadOnlyList<NodeId> executors, Effects into)
    {
        if (executors.Count == 0) Answer(at, null, into);
        else Try(now, new Open(call, at, executors, 0, default), into);
    }

    /// <summary>An execution node has answered.</summary>
    public void Answered(SimTime now, Message.Pipeline.ScriptResponse response, Effects into)
    {
        if (!open.Remove(response.Nonce, out Open? asked)) return;
        asked.IsClosed = true;
        if (response.State is null && asked.Attempt < MostAttempts(asked)) Try(now, asked, into);
        else Answer(asked.At, response.State, into);
    }

    /// <summary>Tries the next execution node for those whose time is over.</summary>
    public void OnTimer(SimTime now, Effects into)
    {
        while (Deadline <= now)
        {
            Open late = waiting.Dequeue();
            open.Remove(late.Nonce);
            if (late.Attempt < MostAttempts(late)) Try(now, late, into);
            else Answer(late.At, null, into);
        }
    }

    private int MostAttempts(Open asked) => int.Min(spec.MostNodes, asked.Executors.Count);

    private void Try(SimTime now, Open last, Effects into)
    {
        Open next = last with { Attempt = last.Attempt + 1, Until = now + spec.ScriptPatience };
        open.Add(next.Nonce, next);
        waiting.Enqueue(next);
        int first = (int)Luck.Below(chance.Draw(next.Call), next.Executors.Count);
        into.Send(next.Executors[(first + last.Attempt) % next.Executors.Count],
            new Message.Pipeline.ScriptRequest(next.At.BlockId, next.Nonce));
    }

    private static void Answer(Seal at, Commitment? state, Effects into) =>
        into.Report(new Notice.ScriptAnswered(at.BlockId, at.Height, state));

    private sealed record Open(ulong Call, Seal At, IReadOnlyList<NodeId> Executors, int Attempt, SimTime Until)
    {
        public ulong Nonce => Mix64.Then(Call, (ulong)Attempt);

        public bool IsClosed { get; set; }
    }
}

/// <summary>Prepares what governance asks for, from the protocol state that a node knows to be final.</summary>
/// <remarks>Stands for flow-go's tool that makes the arguments of the recovery transaction (cmd/util, epochs).
/// </remarks>
internal static class Recoveries
{
    /// <summary>The call with its event, if it is a recovery; any other as it is.</summary>
    /// <param name="call">What a client asks.</param>
    /// <param name="state">The finalized protocol state.</param>
    /// <param name="planner">What epochs are made of; null in worlds without contracts.</param>
    public static ContractCall? Prepare(ContractCall? call, CommittedState? state, EpochPlanner? planner)
    {
        if (call is not ContractCall.Recover asked || planner is null
            || state is not KeyValueSnapshot { Epochs.Current: { Commit: { } keys } current }) return call;
        ulong counter = current.Counter + 1 + asked.CounterAhead;
        var first = new View(current.FinalView.Value + 1 + asked.FirstViewAhead);
        return new ContractCall.RecoverEpoch(planner.Recovery(
            current.Setup, counter, first, keys, current.Timing.TargetEndTimeSeconds, current.Ejected, asked.Shape))
        {
            KeepsSchedule = asked.KeepsSchedule,
        };
    }
}
