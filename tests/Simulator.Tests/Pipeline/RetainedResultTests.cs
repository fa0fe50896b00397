namespace FlowSim.Tests.Pipeline;

/// <summary>What a long run retains of its execution results.</summary>
public sealed class RetainedResultTests
{
    private static readonly Block First = SomeResults.With(SomeChain.Root, 2);

    [Test]
    public void Nodes_share_a_result_only_if_they_computed_the_same()
    {
        SharedResults shared = new();
        ExecutionResult Execute(Behaviour behaviour) => BlockExecution.Execute(
            new PlannedBlock(First, 0), SomeChain.RootSeal.Result, [], SomeResults.Machine(behaviour), shared)!;

        ExecutionResult right = Execute(default);
        Assert.That(Execute(default), Is.SameAs(right));
        Assert.That(Execute(SomeResults.Wrong).Id,
            Is.EqualTo(SomeResults.Executed([First], SomeResults.Wrong)[0].Id).And.Not.EqualTo(right.Id));
        Assert.That(Execute(default).Id, Is.EqualTo(right.Id));
    }

    [Test]
    public void A_pruned_result_does_not_retain_the_later_ones()
    {
        ExecutionResult[] results = SomeResults.Executed([First, SomeResults.With(First, 1)]);
        ResultTree tree = new(SomeChain.RootSeal, executors: 1);
        (KnownResult old, KnownResult later) = (tree.Add(results[0]), tree.Add(results[1]));
        Assert.That(old.Children.ToArray(), Is.EqualTo((KnownResult[])[later]));
        tree.Prune(results[1].Height);
        Assert.That(old.Children.ToArray(), Is.Empty);
    }
}
