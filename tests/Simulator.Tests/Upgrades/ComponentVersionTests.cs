namespace FlowSim.Tests.Upgrades;

/// <summary>Upgrades by a version of execution alone.</summary>
public sealed class ComponentVersionTests
{
    private const ulong Activation = 60;

    /// <summary>As for consensus it is the old image; it executes by version 1 too.</summary>
    private static readonly Image Both = StrategyWorld.Old with
    {
        Name = "both",
        Version = SemanticVersion.Parse("0.42.0"),
        Execution = new VersionSupport(0, 1, 1),
        Behaviours = [new ImageBehaviour(null, new Behaviour(5, 1_000_000_000)) { ExecutionVersion = 1 }],
    };

    /// <summary>Consensus, collection and access nodes keep an image that knows nothing of the new version.</summary>
    [Test]
    public void Only_who_executes_or_verifies_needs_another_image()
    {
        List<TraceEvent> run = Run([.. Enumerable.Range(8, 10)]);
        Assert.Multiple(() =>
        {
            Assert.That(run.Who<Notice.Ending>(), Is.Empty);
            Assert.That(run.Forked(), Is.Empty);
            Assert.That(run.Who<Notice.ChunkFault>(), Is.Empty);
            Assert.That(((KeyValueSnapshot)run.At<Notice.Finalized>(0)[^1].Block.State!).Execution.Version,
                Is.EqualTo(1));
            Assert.That(run.Reached().Sealed, Is.GreaterThan(120));
        });
    }

    [Test]
    public void Executors_and_verifiers_that_are_late_stop_and_consensus_goes_on()
    {
        List<TraceEvent> run = Run([8, 12, 13]);
        Assert.Multiple(() =>
        {
            Assert.That(run.Who<Notice.UnsupportedVersion>(), Is.EqualTo(new[] { 9, 10, 11, 14, 15, 16, 17 }));
            Assert.That(run.Forked(), Is.Empty);
            Assert.That(run.Reached().Sealed, Is.LessThan(Activation + 5), "a seal takes two execution nodes");
            Assert.That(run.Reached().Final, Is.GreaterThan(130));
        });
    }

    private static List<TraceEvent> Run(int[] changed) => StrategyWorld.Run(StrategyWorld.Spec(
        new ComponentVersionUpgrade(),
        new ContractCall.Emit(new ServiceEvent.ExecutionVersionUpgrade(1, new View(Activation))),
        StrategyWorld.Upgrade with
        {
            Images = [StrategyWorld.Old, Both],
            Initial = StrategyWorld.Initial(0, 1, changed),
            Releases = [],
        }));
}
