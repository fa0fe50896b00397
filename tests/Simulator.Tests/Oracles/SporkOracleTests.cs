using FlowSim.Tests.Clusters;
using FlowSim.Tests.Upgrades;

namespace FlowSim.Tests.Oracles;

/// <summary>A spork restarts everybody, and oracles see afterwards what they saw before.</summary>
public sealed class SporkOracleTests
{
    /// <summary>A view that is entered some time after the spork, whose root has one of about 40.</summary>
    private const ulong Later = 60;

    /// <summary>A spork after thirty seconds, from which one consensus node never comes back.</summary>
    internal static readonly RunSpec World = StrategyWorld.Spec(
        new SporkUpgrade(new SporkPlan(1, SimTime.FromSeconds(30), SimDuration.Zero)),
        new ContractCall.SetFreezePeriod(10), StrategyWorld.Upgrade with { Releases = [] }) with
    {
        Parameters = AbsenceTests.Brisk,
        Sync = AbsenceTests.BriskSync,
        NodeFaults =
        [
            new NodeFault.Crash(new Window(SimTime.FromSeconds(31), SimTime.Never), StrategyWorld.Only(3)),
        ],
        Stop = new StopCondition(new View(390), SimTime.FromSeconds(300)),
    };

    [Test]
    public void All_are_silent() => Assert.That(() => Watched.Silently(World), Throws.Nothing);

    [Test]
    public void ViewsAdvance_holds_those_who_have_begun_anew() => Assert.That(Watched.Break<ViewsAdvance>(
        World, TestHooks.Default with
        {
            MakeCore = start => start.Disk.Finalized.Height.Value == 0
                ? new Replica(start)
                : new Planted(new Replica(start), (_, effect, into) => into.Add(effect),
                    input => input.Kind != InputKind.TimerFired),
        }), Does.Contain("a quorum has been healthy"));

    [Test]
    public void Agreement_is_broken_by_another_chain_above_the_root() => Assert.That(Watched.Break<Agreement>(World,
        Plant.Saying(notice => notice is Notice.Finalized { Block: { View.Value: > Later } block }
            ? [new Notice.Finalized(block.ConflictingVersion(1))] : [notice])), Does.Contain("another node finalized"));

    [Test]
    public void FallbackEndsByRecovery_is_broken_by_fallback_above_the_root() => Assert.That(
        Watched.Break<FallbackEndsByRecovery>(
        World,
        Plant.Saying(notice => notice is Notice.Finalized { Block: { View.Value: > Later } block }
            ? [new Notice.Finalized(InFallback(block))] : [notice])), Does.Contain("EFM starts"));

    [Test]
    public void NoConflictingSeals_is_broken_by_another_seal_than_before_the_root()
    {
        var oracle = new NoConflictingSeals(new CheckedNodes(World));
        Block parent = Block.Root(new View(1));
        Payload.Main payload = Sealing(parent, 1);
        Block last = Block.ChildOf(new View(2), parent, QuorumCertificate.Trusted(parent.View, parent.Id),
            new NodeId(0), 0,
            payload);
        Block root = Block.RootOn(last, new View(5), new Payload.Main([], [], [], payload.LastSeal));
        oracle.On(new TraceEvent(SimTime.Zero, new NodeId(0), new Notice.Finalized(last)));
        Block next = Block.ChildOf(new View(6), root, QuorumCertificate.Trusted(root.View, root.Id), new NodeId(0), 0,
            Sealing(parent, 2));
        oracle.On(new TraceEvent(SimTime.Zero, new NodeId(0), new Notice.Bootstrapped(root)));
        Assert.That(() => oracle.On(new TraceEvent(SimTime.Zero, new NodeId(0), new Notice.Finalized(next))),
            Throws.TypeOf<InvariantViolation>().With.Message.Contains("a different result for the same"));
    }

    /// <summary>The root is an epoch's first block: its clusters begin with it.</summary>
    [Test]
    public void ClusterChains_hears_that_an_epoch_begins_with_the_root()
    {
        RunSpec spec = ShortEpochs.World;
        int cluster = spec.Pipeline!.Clusters.Count;
        Assert.That(ClusterWorld.Plan(spec).EpochOf(new ClusterId(cluster)), Is.EqualTo(1));
        Block root = Block.RootOn(Block.Root(default), spec.Epochs[1].FirstView, Sealing(Block.Root(default), 1));
        var works = new Notice.OfCluster(new ClusterId(cluster),
            new Notice.Built(Block.RootOf(new ClusterId(cluster)), SimTime.Zero));
        var oracle = new ClusterChains(new CheckedNodes(spec));
        Assert.That(() => oracle.On(At(works)), Throws.TypeOf<InvariantViolation>());
        oracle.On(At(new Notice.Bootstrapped(root)));
        Assert.That(oracle.ObservedNotices, Does.Contain(typeof(Notice.Bootstrapped)));
        Assert.That(() => oracle.On(At(works)), Throws.Nothing);
    }

    private static TraceEvent At(Notice notice) => new(SimTime.Zero, new NodeId(0), notice);

    private static Payload.Main Sealing(Block block, ulong previous)
    {
        var seal = new Seal(block.Id, block.Height,
            ExecutionResult.Of(block, new ResultId(previous), [new Chunk(0, 0, default, default)]));
        return new Payload.Main([], [], [seal], seal);
    }

    private static Block InFallback(Block block)
    {
        var payload = (Payload.Main)block.Payload!;
        var state = (KeyValueSnapshot)payload.State!;
        return block with
        {
            Payload = payload with { State = state with { Epochs = state.Epochs with { IsFallback = true } } },
        };
    }
}
