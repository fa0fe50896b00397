using FlowSim.Tests.Pipeline;

namespace FlowSim.Tests.Networks;

/// <summary>Which copies of a receipt are skipped, in cases that whole runs rarely reach.</summary>
public sealed class RedundantReceiptsTests
{
    [Test]
    public void A_node_that_uses_all_receipts_gets_each() =>
        Assert.That(new Receiver(ReceiptUse.All).Skips(arrival: 1), Is.False);

    [TestCase(0, false)]
    [TestCase(10, true)]
    [TestCase(11, false)]
    public void Instant_and_very_slow_copies_are_delivered(int arrival, bool isSkipped) =>
        Assert.That(new Receiver(ReceiptUse.None).Skips(arrival), Is.EqualTo(isSkipped));

    [Test]
    public void Only_copies_after_the_earliest_of_a_block_are_skipped()
    {
        Receiver node = new(ReceiptUse.FirstOfBlock);
        Assert.That(node.Skips(arrival: 5), Is.False, "the first that is sent");
        Assert.That(node.Skips(arrival: 5), Is.True, "a tie");
        Assert.That(node.Skips(arrival: 3), Is.False, "it overtakes the first");
        Assert.That(node.Skips(arrival: 4), Is.True);
        Assert.That(node.Skips(arrival: 6, block: 2), Is.False, "a fork at the same height");
    }

    [Test]
    public void A_block_with_the_default_id_is_not_taken_as_known() =>
        Assert.That(new Receiver(ReceiptUse.FirstOfBlock).Skips(arrival: 1, block: 0), Is.False);

    [Test]
    public void A_new_process_gets_a_receipt_that_the_old_one_had()
    {
        Receiver node = new(ReceiptUse.FirstOfBlock);
        node.Skips(arrival: 1);
        node.AdvanceTo(2);
        node.Restart();
        Assert.That(node.Skips(arrival: 3), Is.False);
    }

    /// <remarks>A restart precedes the arrivals of the same instant.</remarks>
    [Test]
    public void Restarts_queue_each_copy_in_flight_once_and_in_order()
    {
        Receiver node = new(ReceiptUse.None);
        node.Skips(arrival: 1);
        node.Skips(arrival: 2);
        node.AdvanceTo(2);
        node.Skips(arrival: 3);
        node.Skips(arrival: 3);
        node.Restart();
        node.Restart();

        List<Event> queued = node.TakeQueued();
        Assert.That(queued.Select(copy => copy.At.TotalSeconds), Is.EqualTo((double[])[2, 3, 3]));
        Assert.That(queued.Select(copy => copy.Sequence), Is.Ordered.And.Unique);
        Assert.That(node.SkippedBefore(4), Is.EqualTo(1));
    }

    [Test]
    public void Copies_in_flight_at_the_end_do_not_count()
    {
        Receiver node = new(ReceiptUse.None);
        node.Skips(arrival: 1);
        node.Skips(arrival: 3);
        Assert.That(node.SkippedBefore(2), Is.EqualTo(1));
    }

    /// <summary>The only node of an audience. Times are in seconds.</summary>
    private sealed class Receiver
    {
        private readonly EventScheduler scheduler = new(new TimingWheel());
        private readonly RedundantReceipts receipts;
        private readonly ReceiptUse use;

        public Receiver(ReceiptUse use)
        {
            this.use = use;
            receipts = new RedundantReceipts(scheduler, nodes: 1);
            Restart();
        }

        public void Restart() => receipts.Reset(OrderAt(scheduler.Now), use, resumes: SimTime.Zero);

        public bool Skips(int arrival, ulong block = 1)
        {
            ExecutionResult result = SomeChain.RootSeal.Result with { BlockId = new(block), Height = new(1) };
            Message.Pipeline.Receipt receipt = new(new ExecutionReceipt(new NodeId(1), result));
            return receipts.TrySkip(receipts.Begin(receipt, from: 1, audienceSize: 1), 0, SimTime.FromSeconds(arrival));
        }

        public void AdvanceTo(int time)
        {
            scheduler.Push(SimTime.FromSeconds(time), EventClass.Order, 0, 0, null);
            scheduler.TryPop(SimTime.FromSeconds(time), out _);
        }

        public long SkippedBefore(int time) => receipts.CountBefore(OrderAt(SimTime.FromSeconds(time)));

        public List<Event> TakeQueued()
        {
            List<Event> queued = [];
            while (scheduler.TryPop(SimTime.Never, out Event due)) queued.Add(due);
            return queued;
        }

        private static Event OrderAt(SimTime time) => new(time, EventClass.Order, 0, 0, 0, null);
    }
}
