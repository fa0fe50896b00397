using FlowSim.Tests.Scenarios;

namespace FlowSim.Tests.Pipeline;

/// <summary>A heavy block, transaction, chunk or collection is heavy on every node.</summary>
public sealed class ContentWorkTests
{
    private const long Millisecond = 1_000_000;

    private static readonly Quantiles Varied = Quantiles.Exponential(100 * Millisecond);

    private static readonly Block[] Line = SomeChain.Line(SomeChain.Root, 50);

    [TestCase("execute-block")]
    [TestCase("execute-transaction")]
    [TestCase("verify-chunk")]
    [TestCase("validate-collection")]
    public void Nodes_take_the_same_time_for_the_same_content(string key)
    {
        Processing processing = ProcessingOf(ProcessingFormat.Costs
            .Single(cost => cost.Field.Key == key).With(Some.FreeProcessing, Varied));
        long[] Times(int node) => [.. Line.Select(block => (key switch
        {
            "verify-chunk" => processing.Done(default, node, new Job.Verify(ResultOf(block, 0), 0)),
            "validate-collection" => processing.CheckEnd(default, node, node + 1,
                new Message.OfCluster(new ClusterId(0), new Message.Proposal(block, null))),
            _ => processing.Done(default, node, Executing(block, block.Height.Value)),
        }).Nanoseconds)];

        Assert.That(Times(0), Is.Unique.And.EqualTo(Times(1)).And.EqualTo(Times(2)));
    }

    [Test]
    public void A_transaction_weighs_the_same_in_every_block_and_the_weights_add_up()
    {
        Processing processing = ProcessingOf(Some.FreeProcessing with { ExecuteTransaction = Varied });
        long Time(int parent, params ulong[] ids) =>
            processing.Done(default, 0, Executing(Line[parent], ids)).Nanoseconds;

        Assert.That(Time(0, 1), Is.EqualTo(Time(7, 1)).And.Not.EqualTo(Time(0, 2)));
        Assert.That(Time(3, 2, 1, 3), Is.EqualTo(Time(0, 1) + Time(1, 2) + Time(2, 3)));
    }

    [Test]
    public void Competing_results_have_the_same_chunks()
    {
        Processing processing = ProcessingOf(Some.FreeProcessing with { VerifyChunk = Varied });
        SimTime Time(ulong previous, int chunk) =>
            processing.Done(default, 0, new Job.Verify(ResultOf(Line[0], previous), chunk));

        Assert.That(Time(1, 0), Is.EqualTo(Time(2, 0)).And.Not.EqualTo(Time(1, 1)));
    }

    [Test]
    public void A_slow_node_takes_a_multiple_of_the_same_work()
    {
        NodeFault slow = new NodeFault.Slow(
            new Window(SimTime.Zero, SimTime.Never), new NodeSet(SomeChain.Nodes.Length, [1]), 3_000_000);
        Processing processing = ProcessingOf(Some.FreeProcessing with { ExecuteBlock = Varied }, slow);
        Job job = Executing(Line[0]);

        Assert.That(processing.Done(default, 1, job).Nanoseconds,
            Is.EqualTo(3 * processing.Done(default, 0, job).Nanoseconds));
    }

    /// <summary>One chunk in 100 takes over 1 s. With a draw per node, the fastest verifier would hide that.</summary>
    [Test, Long]
    public void Heavy_chunks_delay_seals()
    {
        static double SealP99(string verify) => Plan.Of(Written.Load($$"""
            format: 2
            scenarios:
              - name: chunks
                question: How long does sealing take if some chunks are heavy?
                profile: testnet-2026
                {{Sizes.Of("nodes: { consensus: 4, collection: 1, execution: 2, verification: 3, access: 1 }", "")}}
                {{Sizes.Of("pipeline: { clusters: 1 }", "")}}
                network: { broadcast: gossip }
                processing: { verify-chunk: {{verify}} }
                epoch: { views: 4000, target-view-time: 500ms }
                seeds: 1..3
                duration: { views: 1000 }
                warmup-views: 50
            """)).Average(run => Measured(run)["tx-seal-p99"]!.Value);

        Assert.That(SealP99("{ lognormal: { median: 100ms, sigma: 1.03 } }") - SealP99("100ms"), Is.GreaterThan(0.5));
    }

    internal static Measurement Measured(PlannedRun run)
    {
        RunObserver observer = new(run.Key, run.Spec, run.Scenario.WarmupViews);
        return observer.Measure(Simulation.Run(run.Spec, [observer]));
    }

    private static Processing ProcessingOf(ProcessingSpec spec, params NodeFault[] faults) =>
        new([spec], faults, SomeChain.Nodes, NodeSpec.Keys(SomeChain.Nodes), new KeyedRandom(1));

    private static ExecutionResult ResultOf(Block block, ulong previous) => ExecutionResult.Of(
        block, new ResultId(previous), [new Chunk(0, 1, default, default), new Chunk(1, 2, default, default)]);

    /// <summary>The job for a block that has one collection of these transactions.</summary>
    private static Job.Execute Executing(Block parent, params ulong[] ids)
    {
        var collection = Collection.Of(
            [.. ids.Select(id => new Transaction(new TransactionId(id), parent.Id, parent.Height, 1, 1))],
            parent.Id, parent.Height);
        return new Job.Execute(SomeChain.On(parent,
            SomeChain.Payload(parent, [new Guarantee(collection, new ClusterId(0), default, [])])), ids.Length);
    }
}
