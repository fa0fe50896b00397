using FlowSim.Tests.ProtocolState;
using FlowSim.Tests.Scenarios;

namespace FlowSim.Tests.Epochs;

/// <summary>Which execution nodes get a query of the system contracts, and when.</summary>
public sealed class ContractQueryTests
{
    private const int Executors = 6;

    [TestCase(new[] { 1, 4 }, new[] { 1, 4 })]
    [TestCase(new[] { 4 }, new[] { 0, 1, 2, 3, 4, 5 })]
    public void Nodes_with_a_receipt_are_preferred_if_there_are_two(int[] signers, int[] candidates) =>
        Assert.That(HeadWith(signers).Executors().Select(node => node.Index), Is.EqualTo(candidates));

    [Test]
    public void Three_silent_nodes_are_tried_for_three_seconds_each_before_the_backoff([Range(1, 5)] int seed)
    {
        List<(double At, int To)> sent = Queries(HeadWith(0, 1, 2, 4, 5), seed, refuses: false);
        Assert.That(sent.Select(entry => entry.At), Is.EqualTo(new[] { 0, 3, 6, 10, 13, 16 }));
        Assert.That(sent.Take(3).Select(entry => entry.To), Is.Unique);
        Assert.That(sent.Select(entry => entry.To), Has.None.EqualTo(3));
    }

    [Test]
    public void A_node_that_has_not_executed_the_block_is_passed_over_at_once() => Assert.That(
        Queries(HeadWith(1, 4), 1, refuses: true), Is.EquivalentTo(new[] { (0d, 1), (0d, 4), (1d, 1), (1d, 4) }));

    [TestCase("[execution-004]", "5s..")]
    [TestCase("[execution-001, execution-003]", "150s..")]
    [Long]
    public void Offline_execution_nodes_cost_no_beacon_key(string nodes, string during)
    {
        IReadOnlyList<PlannedRun> runs = Plan.Of(Written.Load($$"""
            format: 2
            scenarios:
              - name: dkg
                question: Does an offline execution node cost consensus nodes their random beacon key?
                profile: mainnet-2026
                nodes: { consensus: 16, collection: 1, execution: 4, verification: 3, access: 1 }
                seeds: 1..4
                warmup-views: 0
                epoch: { views: 420, target-view-time: 800ms }
                duration: { views: 400 }
                pipeline: { clusters: 1, workload: { rate: 0.1 } }
                protocol: { staking-views: 15, dkg-phase-views: 100, safety-threshold: 20, extension-views: 100 }
                faults: [ { crash: { nodes: {{nodes}} }, during: {{during}} } ]
            """));
        foreach (PlannedRun run in runs)
        {
            RunObserver metrics = new(run.Key, run.Spec, 0);
            Assert.That(metrics.Measure(Simulation.Run(run.Spec, [metrics]))["dkg-shares"], Is.EqualTo(1), run.Name);
        }
    }

    /// <summary>The queries of two attempts, which get no answer or an empty one.</summary>
    private static List<(double At, int To)> Queries(Head head, int seed, bool refuses)
    {
        ContractQuestion question = new(new Backoff { Retries = 1, JitterPercent = 0 }, SimDuration.FromSeconds(5),
            new KeyedRandom((ulong)seed).For("queries"));
        List<(double, int)> sent = [];
        question.Begin(SimTime.Zero, head.LastSealed);
        while (question.IsOpen)
        {
            (SimTime now, Effects effects) = (question.Deadline, new Effects());
            question.Advance(now, head, effects);
            if (effects.Count == 0) continue;
            sent.Add((Math.Round(now.TotalSeconds, 1), effects[0].To.Index));
            var query = (Message.Pipeline.ContractQuery)effects[0].Payload!;
            if (refuses) question.OnAnswer(now, new Message.Pipeline.ContractAnswer(query.BlockId, null, query.Nonce));
        }

        return sent;
    }

    /// <summary>A chain whose sealed result some nodes have signed. Node 3 has signed another result.</summary>
    private static Head HeadWith(params int[] signers)
    {
        ServiceEvent.EpochSetup setup = SomeEpochs.Setup(1, 100,
            [.. Enumerable.Range(0, Executors).Select(node => new Participant(new NodeId(node), Role.Execution, 1))]);
        KeyValueSnapshot state = SomeEpochs.In(EpochPhase.Staking) with
        {
            Epochs = new EpochState(null, EpochEntry.Of(setup), null, false),
        };
        Block tip = Block.Root(new View(100), state, SomeContracts.Empty);
        Ledger chain = new(new Archive(tip, 1));
        Seal first = Seal.OfRoot(tip);
        Grow([], first);
        (ExecutionResult result, ExecutionResult other) =
            (ExecutionResult.Of(tip, first.Result.Id, first.Result.Chunks), ExecutionResult.OfRoot(tip));
        Grow([new(new NodeId(3), other), new(new NodeId(signers[0]), result)], first);
        Grow([.. signers.Skip(1).Select(node => new ExecutionReceipt(new NodeId(node), result))], first);
        Grow([], new Seal(result.BlockId, result.Height, result));
        return Head.Of(tip, chain);

        void Grow(ExecutionReceipt[] receipts, Seal last)
        {
            tip = Block.ChildOf(tip.View.Next, tip, QuorumCertificate.Trusted(tip.View, tip.Id), new NodeId(0), 0,
                new Payload.Main([], receipts, [], last, state));
            chain.Append(new Message.Proposal(tip, null));
        }
    }
}
