using System.Diagnostics;
using System.Runtime.CompilerServices;
using FlowSim.HotStuff;

namespace FlowSim;

/// <content>Executes the effects (sends, timers, jobs, exits) that the nodes' state machines emit. EventLoop.cs has the
/// fields and the loop. A node's clock is ahead of true time by its clock offset.</content>
internal sealed partial class EventLoop
{
    private void CarryOut(in Event due, SimDuration clockOffset)
    {
        StopCause? exit = null;
        for (int i = 0; i < effects.Count; i++)
        {
            ref readonly Effect effect = ref effects[i];
            CarryOut(due.Node, effect, clockOffset);
            if (effect.Kind == EffectKind.Exit) exit ??= (StopCause)effect.Payload!;
        }

        Notice? reason = exit == StopCause.Outdated ? FindOutdatedNotice() : null;
        effects.Clear();
        if (exit is not { } cause) return;
        inboxes?.BeforeExit(due);
        processes.Stop(now, due.Node, cause, reason);
        UpdatePresence(due.Node);
    }

    /// <summary>Tells the network that a node's process may have changed. To take part in gossip, a node needs a
    /// running process and a root snapshot.</summary>
    private void UpdatePresence(int node)
    {
        gossip?.SetOnline(now, node, processTable.IsUp(node) && processTable.ChainOf(node) is not null);
        deferred?.ProcessChanged(node);
    }

    /// <summary>The notice among the current effects that says why a process exits as outdated; null for
    /// none.</summary>
    private Notice? FindOutdatedNotice()
    {
        for (int i = 0; i < effects.Count; i++)
        {
            if (effects[i].Payload is Notice found
                and (Notice.StoppedAtBoundary or Notice.UnsupportedVersion or Notice.OutsideVersionRange)) return found;
        }

        return null;
    }

    /// <summary>Executes one effect of a node's state machine.</summary>
    /// <param name="effect">The effect, in the node's local time.</param>
    private void CarryOut(int node, in Effect effect, SimDuration clockOffset)
    {
        if (effect.Kind == EffectKind.Report)
        {
            Report(node, (Notice)effect.Payload!);
            return;
        }

        observers.DigestListener?.Invoke(new DigestEntry(now, node, From: -1, effect), observers.Digest);
        ulong kindAndNode = ((ulong)effect.Kind << 56) | (uint)node;
        ulong messageKey = effect.Payload is Message message ? message.Key : 0;
        observers.Digest.Add(kindAndNode, (ulong)effect.To.Index, unchecked((ulong)effect.At.Nanoseconds), messageKey);
        switch (effect.Kind)
        {
            case EffectKind.Send or EffectKind.BroadcastToConsensus or EffectKind.BroadcastToAll:
                Send(node, effect);
                break;
            case EffectKind.Publish:
                work.Publish(now, node, (Message.Proposal)effect.Payload!, effect.At - clockOffset);
                break;
            case EffectKind.SetTimer or EffectKind.SetSyncTimer:
                SetTimer(node, effect.Kind == EffectKind.SetTimer ? TimerKind.View : TimerKind.Sync,
                    effect.At - clockOffset);
                break;
            case EffectKind.SetEngineTimer:
                SetTimer(node, (TimerKind)effect.Payload!, effect.At - clockOffset);
                break;
            case EffectKind.Multicast:
                Multicast(node, new Audience(effect.To.Index), (Message)effect.Payload!);
                break;
            case EffectKind.Begin:
                work.BeginJob(now, node, (Job)effect.Payload!, clockOffset);
                break;
            case EffectKind.Exit: // The caller stops the process after all its effects.
                break;
            case EffectKind.Check:
                Check(node, effect.To, (Message)effect.Payload!);
                break;
            case EffectKind.CheckFirst:
                work.CheckFirst(now, node, effect.To.Index, (Message)effect.Payload!);
                break;
            default:
                throw new UnreachableException();
        }
    }

    /// <summary>Reports a notice. A view change also takes a disk write, and a bootstrap completes a node's
    /// start.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private void Report(int node, Notice notice)
    {
        observers.Report(new TraceEvent(now, new NodeId(node), notice));
        Notice unwrapped = (notice as Notice.OfCluster)?.Inner ?? notice;
        if (unwrapped is Notice.EnteredView entered && persistsViews) work.PersistView(now, node, entered.View);
        if (notice is not Notice.Bootstrapped) return;
        processTable.OnBootstrapped(node);
        processes.Bootstrapped(now, node);
        UpdatePresence(node);
    }

    /// <summary>Schedules a proposal's validation. A known proposal, or one whose parent is missing, takes no
    /// time.</summary>
    private void Check(int node, NodeId from, Message proposal)
    {
        FilterResult filterResult = processTable.CoreOf(node).Filter(from, proposal, checksSenders: false);
        if (filterResult is FilterResult.Reading or FilterResult.Caching)
            work.Check(now, node, from.Index, proposal, lacksParent: filterResult == FilterResult.Caching);
    }

    private void Send(int node, in Effect effect)
    {
        var message = (Message)effect.Payload!;
        SimTime at = work.SendableAt(now, node, message);
        bool isSent = effect.Kind == EffectKind.Send
            ? transport.TrySend(at, node, effect.To, message)
            : transport.TryBroadcast(at, node, message, includesFollowers: effect.Kind == EffectKind.BroadcastToAll);
        if (!isSent) observers.Report(new TraceEvent(now, new NodeId(node), new Notice.Dropped(message)));
    }

    private void Multicast(int node, Audience to, Message message) =>
        transport.Multicast(work.SendableAt(now, node, message), node, audiences.Get(to), message);

    private void SetTimer(int node, TimerKind kind, SimTime at) => timers.Set(node, kind, SimTime.Max(at, now));
}
