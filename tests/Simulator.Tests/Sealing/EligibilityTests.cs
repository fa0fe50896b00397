using FlowSim.Tests.Pipeline;

namespace FlowSim.Tests.Sealing;

/// <summary>With a protocol state only its members act: executors and verifiers as of the executed block, whom to ask
/// as of the newest final one. Executors are nodes 2-4, verifiers 5-11.</summary>
[FixtureLifeCycle(LifeCycle.InstancePerTestCase)]
public sealed class EligibilityTests
{
    /// <summary>Executor 0 of the bench is node 2, and no member.</summary>
    private static readonly Membership Without =
        new(0, (Role.Execution, [3, 4]), (Role.Verification, [5, 7, 8, 10]));

    private readonly Bench bench = new();

    [Test]
    public void A_block_with_a_receipt_of_no_executor_is_refused()
    {
        Block a = bench.Join(Bench.On(Bench.Root, state: Without));
        ExecutionResult ofA = Bench.Execute(a, Bench.RootResult);
        Assert.That(bench.Engine.IsValid(Bench.On(a, receipts: [bench.Receipt(1, ofA)])), Is.True);
        Assert.That(bench.Engine.IsValid(Bench.On(a, receipts: [bench.Receipt(0, ofA)])), Is.False);
    }

    [Test]
    public void A_leader_leaves_out_receipts_of_no_executor()
    {
        Block a = bench.Join(Bench.On(Bench.Root, state: Without));
        ExecutionResult ofA = Bench.Execute(a, Bench.RootResult);
        for (int executor = 0; executor < 3; executor++) bench.Tell(executor, ofA);
        Assert.That(bench.Build(a)!.Receipts.Select(r => r.Executor.Index), Is.EqualTo(new[] { 3, 4 }));
    }

    [Test]
    public void Chunks_are_assigned_to_members_as_of_the_executed_block()
    {
        Block a = Bench.On(Bench.Root, [.. Enumerable.Range(0, 8).Select(i => Bench.Guarantee((ulong)i, Bench.Root))],
            state: Without);
        ExecutionResult ofA = Bench.Execute(a, Bench.RootResult);
        Block b = Bench.On(a, receipts: [bench.Receipt(1, ofA)]);
        Assert.That(Enumerable.Range(0, 9).SelectMany(chunk => bench.Assigned(b, ofA, chunk)).Distinct()
            .Select(node => node.Index).Order(), Is.EqualTo(new[] { 5, 7, 8, 10 }));
    }

    [Test]
    public void Receipts_are_asked_of_executors_that_are_active_join_or_leave([Values] bool isLeaving)
    {
        CommittedState state = Membership.OfExecutors([9], isLeaving ? [11] : null, isLeaving ? null : [11]);
        var asked = new HashSet<int>();
        for (int hour = 0; hour < 40; hour++)
        {
            SimTime now = SimTime.Zero + SimDuration.FromSeconds(3_600 * hour);
            var requests = new ReceiptRequests(SomeChain.Start(0), SealingSpec.FlowGo, now);
            requests.Want(now, SomeChain.Root);
            var into = new Effects();
            requests.OnTimer(now, Bench.On(Bench.Root, state: state), into);
            asked.Add(into[0].To.Index);
        }

        Assert.That(asked, Is.EquivalentTo(new[] { 9, 11 }));
    }

    [Test]
    public void Chunk_data_is_asked_of_executors_as_of_the_executed_block()
    {
        ExecutionResult result =
            Bench.Execute(Bench.On(Bench.Root, state: Membership.OfExecutors([10])), Bench.RootResult);
        var requester = new ChunkRequester(SomeChain.Start(12), VerificationSpec.FlowGo);
        var files = new VerifierResults([], SomeChain.RootSeal);
        files.AddFinalized(ReceiptGroup.Split([new ExecutionReceipt(new NodeId(9), result)])[0], SomeChain.Root.Id);
        var into = new Effects();
        requester.RequestIfDue(SimTime.Zero, new ChunkJob(result, 0), files, into);
        Assert.That(Enumerable.Range(0, into.Count).Select(i => into[i].To.Index), Is.EqualTo(new[] { 10 }));
    }
}
