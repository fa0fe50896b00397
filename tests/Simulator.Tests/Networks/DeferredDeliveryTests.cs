using FlowSim.Tests.Golden;

namespace FlowSim.Tests.Networks;

/// <summary>Receipts and guarantees that are delivered in batches give the same run as with an event each.</summary>
public sealed class DeferredDeliveryTests
{
    private static readonly Window During = new(SimTime.FromSeconds(12), SimTime.FromSeconds(27));

    public enum Fault
    {
        None,
        Crash,
        CrashForGood,
        Pause,
        Skew,
        Loss,
    }

    /// <summary>Without jitter, many copies arrive in the same instant.</summary>
    [Test]
    public void Batches_change_nothing([Values] Fault fault, [Values] bool jitter, [Values] bool gossip)
    {
        RunSpec spec = With(PipelineWorlds.FiveRolesInBursts(), fault);
        if (!jitter) spec = spec with { Network = spec.Network with { JitterPerMillion = Quantiles.Constant(0) } };
        if (gossip) spec = spec.WithGossip();

        (string batched, long few) = Seen(spec, batches: true);
        (string single, long all) = Seen(spec, batches: false);

        Assert.That(batched, Is.EqualTo(single));
        Assert.That(few, fault == Fault.Loss && !gossip ? Is.EqualTo(all) : Is.LessThan(all / 2));
    }

    [Test]
    public void Mail_that_spans_days_is_taken_in_order_of_arrival()
    {
        var mailboxes = new Mailboxes(new EventScheduler(new TimingWheel()), 1);
        mailboxes.SetLimit(0, new Height(1));
        long[] seconds = [900_000, 5, 400_000, 5, 1, 2_000_000];
        for (int from = 0; from < seconds.Length; from++)
            mailboxes.TryAdd(SimTime.FromSeconds(seconds[from]), 0, from, new Message.SyncRequest(default, 0), default);

        List<int> senders = [];
        var until = new Event(SimTime.FromSeconds(1_000_000), EventClass.Timer, 0, 0, 0, null);
        while (mailboxes.TakeBatch(0, until) is var count and > 0)
            senders.AddRange(Enumerable.Range(0, count).Select(number => mailboxes.BatchItem(number).From));

        Assert.That(senders, Is.EqualTo((int[])[4, 1, 3, 2, 0]));
        Assert.That(mailboxes.CountOf(0), Is.EqualTo(1));
    }

    /// <summary>The fault strikes one node of each role that gets receipts.</summary>
    private static RunSpec With(RunSpec spec, Fault fault)
    {
        int[] all = [.. Enumerable.Range(0, spec.Nodes.Count)];
        Role[] roles = [Role.Consensus, Role.Verification, Role.Access];
        var nodes = new NodeSet(all.Length, roles.Select(role => all.First(node => spec.Nodes[node].Role == role)));
        return fault switch
        {
            Fault.Crash => spec with { NodeFaults = [new NodeFault.Crash(During, nodes)] },
            Fault.CrashForGood =>
                spec with { NodeFaults = [new NodeFault.Crash(During with { Until = SimTime.Never }, nodes)] },
            Fault.Pause => spec with { NodeFaults = [new NodeFault.Pause(During, nodes)] },
            Fault.Skew => spec with { NodeFaults = [new NodeFault.Skew(During, nodes, SimDuration.FromSeconds(2))] },
            Fault.Loss =>
                spec with { LinkFaults = [new LinkFault.Loss(During, new NodeSet(all.Length, all), nodes, 300_000)] },
            _ => spec,
        };
    }

    private static (string Seen, long Queued) Seen(RunSpec spec, bool batches)
    {
        var queue = new CountingQueue(batches);
        RunResult result = Simulation.Run(spec, [], TestHooks.Default with { Queue = () => queue });
        return ($"{result.Digest} {result.EndedAt} {string.Join(' ', result.ByKind)}", queue.Queued);
    }

    /// <summary>Counts the receipts and guarantees that get an event. Batches need a queue that sorts.</summary>
    private sealed class CountingQueue(bool sortsInsertions) : IEventQueue
    {
        private readonly TimingWheel wheel = new();

        public long Queued { get; private set; }

        public bool SortsInsertions => sortsInsertions;

        public void Push(in Event entry)
        {
            if (entry.Payload is Message.Pipeline.Receipt or Message.Pipeline.GuaranteeMessage) Queued++;
            wheel.Push(entry);
        }

        public bool TryPop(SimTime until, out Event entry) => wheel.TryPop(until, out entry);
    }
}
