namespace FlowSim.Tests.Upgrades;

/// <summary>Images that change the format of a message, beside older ones. Consensus nodes are 0 to 3, verification
/// nodes 12 to 17.</summary>
public sealed class MessageFormatTests
{
    /// <summary>Half of the nodes have the new image, and a block needs the votes of three of four.</summary>
    [TestCase(1, 1, 2, 90, 110, Description = "reads the new one, sends the old one")]
    [TestCase(2, 1, 2, 5, 70, Description = "sends what the others cannot read: half of the leaders are in vain")]
    [TestCase(2, 2, 2, 0, 0, Description = "and no longer reads theirs")]
    public void Proposals_that_are_not_understood_cost_finality(int sends, int oldest, int newest, int least, int most)
    {
        List<TraceEvent> run = Run(new MessageFormat(MessageKind.Proposal, sends, oldest, newest), 0, 1);
        ulong final = run.At<Notice.Finalized>(0).Select(n => n.Block.Height.Value).LastOrDefault();
        Assert.That(final, Is.InRange(least, most));
        int[] deaf = [.. run.Who<Notice.Unreadable>().Where(node => node < 4)];
        Assert.That(deaf, Is.EqualTo(sends == 1 ? [] : oldest == 2 ? new[] { 0, 1, 2, 3 } : [2, 3]));
    }

    [Test]
    public void Approvals_that_are_not_understood_end_sealing_only()
    {
        List<TraceEvent> run = Run(new MessageFormat(MessageKind.Approval, 2, 1, 2), 12, 13, 14, 15, 16, 17);
        Assert.That((run.Reached().Sealed, run.Reached().Final > 90), Is.EqualTo((0UL, true)));
        Assert.That(run.Who<Notice.Unreadable>(), Is.EqualTo(new[] { 0, 1, 2, 3 }));
    }

    private static List<TraceEvent> Run(MessageFormat format, params int[] nodes) =>
        StrategyWorld.Run(UpgradeWorldTests.Spec(SomeUpgrade.Spec with
        {
            Images = [SomeUpgrade.Spec.Images[0], SomeUpgrade.Spec.Images[0] with { Messages = [format] }],
            Initial = StrategyWorld.Initial(0, 1, nodes),
        }));
}
