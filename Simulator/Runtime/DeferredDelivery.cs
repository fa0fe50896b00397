using System.Diagnostics;
using System.Runtime.CompilerServices;
using FlowSim.HotStuff;
using FlowSim.Network;
using FlowSim.Specs;

namespace FlowSim;

/// <summary>Delivers receipts and guarantees in batches, just before their receiver's next event.</summary>
/// <remarks>
/// Most of these messages change only their receiver's memory, which nothing reads before that event. The receiver gets
/// them in order and with their arrival times, so the run is the same as with an event for each. A batch avoids event
/// queue operations, and finds the node's state in the CPU cache.
/// </remarks>
/// <param name="deliveries">The run's counts by kind of message.</param>
internal sealed class DeferredDelivery(Mailboxes mailboxes, RedundantReceipts? redundant, ProcessTable processTable,
    Audiences audiences, Clocks clocks, bool checksSenders, long[] deliveries)
{
    private const int LongestBacklog = 1 << 10;

    private readonly Effects effects = new();

    /// <summary>The highest sort key (time, then order) of any event so far. The current event's key may be lower, as
    /// an event can schedule a higher-priority one for the same instant.</summary>
    private (SimTime At, ulong Order) highestKey;

    /// <summary>When the message that is being delivered arrived.</summary>
    private SimTime currentArrival;
    private int currentReceiver;

    /// <summary>The number of arrivals handled without a queue event.</summary>
    public long Events { get; private set; }

    /// <summary>Whether a run can defer delivery. Incompatible message formats prevent it, as readability then depends
    /// on the sender's image at arrival.</summary>
    public static bool IsPossible(RunSpec spec) =>
        spec.Pipeline is not null
        && (spec.Upgrade is not { } upgrade
            || (upgrade.AllImagesRead(MessageKind.Receipt) && upgrade.AllImagesRead(MessageKind.Pledge)));

    /// <summary>Passes the steps that deferred messages cause to the observers, with their arrival times.</summary>
    public void ReportTo(IEnumerable<IProbe> probes) =>
        effects.Stages = StageNotices.For(probes, () => currentArrival, () => currentReceiver);

    /// <summary>Before an event, delivers the deferred messages that reach its node earlier.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public void DeliverBefore(in Event due)
    {
        if (due.At > highestKey.At || due.Order > highestKey.Order) highestKey = (due.At, due.Order);
        if (mailboxes.EarliestOf(due.Node) <= due.At) Deliver(due.Node);
    }

    /// <summary>Delivers long backlogs, which build up at nodes that have no events, such as those that are
    /// down.</summary>
    public void DeliverLongBacklogs()
    {
        foreach (int node in audiences.Everyone)
            if (mailboxes.CountOf(node) > LongestBacklog) Deliver(node);
    }

    /// <summary>Delivers the deferred messages that arrive before the run ends.</summary>
    /// <param name="end">The first event beyond the run's end.</param>
    public void Conclude(in Event end)
    {
        DeliverBefore(end);
        foreach (int node in audiences.Everyone) Deliver(node);
        long skipped = redundant?.CountBefore(HighestKeyAsEvent(end.Node)) ?? 0;
        Events += skipped;
        deliveries[(int)MessageKind.Receipt] += skipped;
    }

    /// <summary>Notes that a node's process may have started, stopped or paused in the current event.</summary>
    public void ProcessChanged(int node) =>
        redundant?.Reset(HighestKeyAsEvent(node), processTable.CoreOf(node).ReceiptUse, processTable.PausedUntil(node));

    /// <summary>After a node's event, decides which of its messages may be deferred until its next event.</summary>
    /// <remarks>Nothing is deferred for a paused node: it gets its messages when it resumes, which takes queue
    /// events.</remarks>
    public void UpdateLimit(int node, SimTime now)
    {
        Height limit = default;
        if (processTable.PausedUntil(node) <= now)
            limit = processTable.IsUp(node) ? processTable.CoreOf(node).DeferrableBelow : new Height(ulong.MaxValue);
        mailboxes.SetLimit(node, limit);
    }

    private Event HighestKeyAsEvent(int node) => new(highestKey.At, highestKey.Order, node, from: 0, payload: null);

    /// <summary>Delivers the deferred messages that have reached a node.</summary>
    public void Deliver(int node)
    {
        currentReceiver = node;
        Event until = HighestKeyAsEvent(node);
        ref readonly RunningCore core = ref processTable.CoreOf(node);
        while (mailboxes.TakeBatch(node, until) is var count and > 0)
        {
            Events += count;
            if (!processTable.IsUp(node)) continue;
            for (int i = 0; i < count; i++)
            {
                ref readonly QueuedCopy copy = ref mailboxes.BatchItem(i);
                deliveries[(int)copy.Message.CachedKind]++;
                currentArrival = copy.At;
                NodeId from = audiences.IdentityOf(copy.From);
                if (core.WouldRead(from, copy.Message, checksSenders))
                    core.Receive(copy.At + clocks.OffsetOf(node, copy.At), from, copy.Message, effects);
            }
        }

        if (effects.Count > 0) throw new UnreachableException("a deferred message had effects");
    }
}
