using FlowSim.Tests.Pipeline;

namespace FlowSim.Tests.Oracles;

/// <summary>A run ends with each way of executing what must not be executed yet.</summary>
public sealed class ExecutionOracleTests
{
    [Test]
    public void ExecutionFollowsTheChain_is_broken_by_a_node_that_skips_a_block() =>
        Assert.That(Broken(result => result.Height.Value == 5 ? null : result),
            Does.Contain("it has not executed the parent"));

    [Test]
    public void ExecutionFollowsTheChain_is_broken_by_a_node_that_executes_what_it_does_not_have() =>
        Assert.That(Broken(result => result with { BlockId = new BlockId(1) }),
            Does.Contain("it never incorporated that block"));

    [Test]
    public void ExecutionFollowsTheChain_is_broken_by_a_result_on_somebody_elses_state() =>
        Assert.That(Broken(result => result.Height.Value == 5 ? result with { PreviousId = new ResultId(1) } : result),
            Does.Contain("not from its own parent result"));

    [Test]
    public void ExecutionFollowsTheChain_is_broken_by_a_node_that_executes_a_proposal()
    {
        // It says of every block at once that it has taken in and executed it.
        string broken = Watched.Break<ExecutionFollowsTheChain>(
            ExecutionWorld.Spec, ExecutionWorld.Seams(honest => new PlantedEngine(
            honest, (effect, into) =>
            {
                if (effect is { Kind: EffectKind.Begin, Payload: Job.Execute { Block: var block } })
                {
                    Block child = SomeChain.On(block);
                    into.Report(new Notice.Incorporated(child));
                    into.Report(new Notice.Executed(ExecutionResult.Of(child, default, [default])));
                }

                into.Add(effect);
            })));
        Assert.That(broken, Does.Contain("no node has a QC for it"));
    }

    /// <summary>Only the first block after that may build on a sealed result of others. Here the second does too.
    /// </summary>
    [Test]
    public void ExecutionFollowsTheChain_lets_a_node_that_is_rolled_back_begin_on_a_sealed_result()
    {
        ExecutionResult Other(ExecutionResult result) =>
            result.Height.Value is 5 or 6 ? result with { PreviousId = new ResultId(1) } : result;
        string usual = Broken(Other), mended = Broken(Other, mendedAt: 5);
        Assert.That(mended, Does.Contain("not from its own parent result").And.Not.EqualTo(usual));
    }

    /// <summary>A node with an old backup takes in more blocks than the check remembers before it executes them.
    /// </summary>
    [Test]
    public void ExecutionFollowsTheChain_lets_a_node_catch_up_from_far_behind_and_then_checks_it_again()
    {
        var cast = new CheckedNodes(ExecutionWorld.Spec);
        var oracle = new ExecutionFollowsTheChain(cast);
        var node =
            new NodeId(Enumerable.Range(0, cast.NodeCount).First(i => cast.Spec.Nodes[i].Role == Role.Execution));
        void Tell(Notice notice) => oracle.On(new TraceEvent(SimTime.Zero, node, notice));

        List<Block> chain = [cast.Root];
        while (chain.Count < 140_000) chain.Add(Sealing.Bench.On(chain[^1]));
        foreach (Block block in chain.Skip(1)) Tell(new Notice.Incorporated(block));
        ExecutionResult result = ExecutionResult.OfRoot(cast.Root);
        foreach (Block block in chain[1..^3]) Tell(new Notice.Executed(result = Sealing.Bench.Execute(block, result)));
        Assert.That(() => Tell(new Notice.Executed(Sealing.Bench.Execute(chain[^2], result))),
            Throws.TypeOf<InvariantViolation>().With.Message.Contain("it has not executed the parent"));
    }

    private static string Broken(Func<ExecutionResult, ExecutionResult?> said, ulong mendedAt = 0) =>
        Watched.Break<ExecutionFollowsTheChain>(
            ExecutionWorld.Spec, ExecutionWorld.Seams(honest => new PlantedEngine(honest,
            (effect, into) =>
            {
                if (effect is not { Kind: EffectKind.Report, Payload: Notice.Executed { Result: var result } })
                    into.Add(effect);
                else if (said(result) is { } told)
                {
                    if (told.Height.Value == mendedAt) into.Report(new Notice.Mended(Remedy.RollBack));
                    into.Report(new Notice.Executed(told));
                }
            })));
}
