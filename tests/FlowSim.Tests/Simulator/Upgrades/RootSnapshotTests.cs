namespace FlowSim.Tests.Upgrades;

/// <summary>What a node that starts from a root snapshot has of the past, after a spork or as a joiner.</summary>
public sealed class RootSnapshotTests
{
    private const string Operators = "operators: { downtime: 5s, swap-delay: 5s }";

    /// <summary>An outage that only a spork ends.</summary>
    private const string LostKeys =
        "faults: [ { crash: { role: consensus, count: 3 }, during: 30s..35s, loses: keys } ]";

    [TestCase("[3, 3]", 3UL)]
    [TestCase("[0, 3]", 3UL)]
    [TestCase("[0, 1]", 1UL)]
    public void A_spork_has_a_new_store_of_its_images_version(string supported, ulong version)
    {
        List<TraceEvent> run = StrategyWorld.Run(RunbookWorld.Script("duration: 50s",
            "protocol: { extension-views: 100000, governance: [ { at: 0s, extension-views: 5000 } ] }",
            $"upgrade: {{ strategy: {{ name: spork, image: new, at: 20s }}, {Operators}, images: [ "
                + "{ name: old, version: 0.41.0 }, "
                + $"{{ name: new, version: 0.42.0, protocol-versions: {supported} }} ] }}").Spec);
        (KeyValueSnapshot before, KeyValueSnapshot root) = StoresAtSpork(run);

        Assert.That((before.Version, before.EpochExtensionViewCount), Is.EqualTo((2, 5_000)));
        Assert.That((root.Version, root.EpochExtensionViewCount), Is.EqualTo((version, 100_000)));
        Assert.That(run.Who<Notice.UnsupportedVersion>(), Is.Empty);
        Assert.That(run.Reached().Sealed, Is.GreaterThan(TheSpork(run).Root.Height.Value));
    }

    [Test, Long]
    public void A_repairs_spork_drops_a_pending_version_until_governance_sets_it_again()
    {
        List<TraceEvent> run = Repaired("protocol-version", "protocol-version: { version: 3, view: 200 }");
        (KeyValueSnapshot before, KeyValueSnapshot root) = StoresAtSpork(run);

        Assert.That(before.Upgrade, Is.EqualTo(new VersionUpgrade(3, new View(200))));
        Assert.That((root.Version, root.Upgrade), Is.EqualTo((2, (VersionUpgrade?)null)));
        Assert.That(((KeyValueSnapshot)run.At<Notice.Finalized>(0)[^1].Block.State!).Version, Is.EqualTo(3));
    }

    [Test, Long]
    public void After_a_repairs_spork_governance_sets_the_boundary_again()
    {
        List<TraceEvent> run = Repaired("hcu", "version-boundary: { height: 200, version: 0.42.0 }");
        Height root = TheSpork(run).Root.Height;

        Assert.That(run.Select(entry => entry.Notice).OfType<Notice.ServiceEventEmitted>()
            .Where(emitted => emitted.Event is ServiceEvent.VersionBeacon && emitted.Block.Height > root)
            .Min(emitted => emitted.Block.Height.Value), Is.LessThan(200));
        Assert.That(run.Select(entry => entry.Notice).OfType<Notice.StoppedAtBoundary>()
            .Select(stop => stop.Boundary.Value).Distinct(), Is.EqualTo([200]));
    }

    /// <summary>The boundary is frozen by the time of the spork, so only its own block emits the next beacon.</summary>
    [Test, Long]
    public void A_spork_has_no_beacon_so_old_nodes_execute_beyond_a_boundary()
    {
        List<TraceEvent> run = Repaired("hcu", "version-boundary: { height: 200, version: 0.42.0 }", freeze: 180);

        Assert.That(run.FindIndex(entry => entry.Notice is Notice.Executed { Result.Height.Value: 200 }),
            Is.Positive.And.LessThan(run.FindIndex(entry => entry.Notice is Notice.StoppedAtBoundary)));
    }

    /// <summary>A snapshot reaches back 600 blocks from its sealed one, and the boundary is at height 60.</summary>
    [TestCase(150, false), TestCase(600, true), Long]
    public void An_outdated_joiner_exits_if_the_boundary_is_below_its_snapshot(int joinsAt, bool exits)
    {
        RunSpec spec = StrategyWorld.Spec(new HeightCoordinatedUpgrade(), StrategyWorld.TheBoundary,
            StrategyWorld.Upgrade with { Images = [StrategyWorld.Old, StrategyWorld.New with { Behaviours = [] }] })
            .WithJoiner();
        List<TraceEvent> run = StrategyWorld.Run(spec with
        {
            Epochs = Some.World(4, views: 2_000).Epochs,
            Protocol = spec.Protocol! with { StakingViews = 1_500 },
            Stop = new StopCondition(new View(1_000), SimTime.FromSeconds(joinsAt + 40)),
            NodeFaults =
            [
                new NodeFault.Crash(
                    new Window(SimTime.Zero, SimTime.FromSeconds(joinsAt)), StrategyWorld.Only(StrategyWorld.Joiner)),
            ],
        });

        Assert.That(run.At<Notice.Bootstrapped>(StrategyWorld.Joiner).Single().Head.Height.Value,
            exits ? Is.GreaterThan(700) : Is.InRange(100, 600));
        Assert.That(run.At<Notice.Ending>(StrategyWorld.Joiner).Select(ending => ending.Cause),
            Is.EqualTo(exits ? [StopCause.Outdated] : Array.Empty<StopCause>()));
        Assert.That(run.Executed(StrategyWorld.Joiner).Any(), Is.EqualTo(exits), "only an exit gets it the release");
    }

    private static List<TraceEvent> Repaired(string strategy, string announcement, int freeze = 10) =>
        StrategyWorld.Run(RunbookWorld.Script(LostKeys,
            "protocol: { staking-views: 720000, safety-threshold: 20, governance: [ "
                + FormattableString.Invariant($"{{ at: 0s, freeze-period: {freeze} }}, ")
                + $"{{ at: 3s, {announcement} }} ] }}",
            $"upgrade: {{ strategy: {{ name: {strategy} }}, releases: [ {{ at: 5s, image: new }} ], {Operators}, "
                + "images: [ { name: old, version: 0.41.0 }, { name: new, version: 0.42.0, protocol-versions: [0, 3] } "
                + $"], {RunbookWorld.Quick} }}").Spec);

    private static Notice.Sporked TheSpork(List<TraceEvent> run) =>
        run.Select(entry => entry.Notice).OfType<Notice.Sporked>().Single();

    private static (KeyValueSnapshot Before, KeyValueSnapshot Root) StoresAtSpork(List<TraceEvent> run)
    {
        Block root = TheSpork(run).Root;
        Block parent = run.Select(entry => entry.Notice).OfType<Notice.Finalized>()
            .First(final => final.Block.Id == root.ParentId).Block;
        return ((KeyValueSnapshot)parent.State!, (KeyValueSnapshot)root.State!);
    }
}
