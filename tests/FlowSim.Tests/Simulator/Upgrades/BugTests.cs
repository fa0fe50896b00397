namespace FlowSim.Tests.Upgrades;

/// <summary>Images that fail to follow their own rules, in whole networks. Execution nodes are 8 to 11, verification
/// nodes 12 to 17.</summary>
public sealed class BugTests
{
    private const long OneIn20 = 50_000_000;

    [Test]
    public void One_wrong_state_for_everybody_is_sealed_and_counts_as_wrong()
    {
        Seen slip = Run(Everybody(new Bug.WrongResult(9, OneIn20)));
        Assert.That(slip.Count(ConsistentButWrong.Kind), Is.GreaterThan(3));
        Assert.That(slip.Run.Who<Notice.ChunkFault>(), Is.Empty, "nobody differs from anybody");
        Assert.That(slip.Run.Reached().Sealed, Is.GreaterThan(90));
        Assert.That(slip.Upgrade.Starts.Count(start => start.IsExposed), Is.Zero,
            "nobody executes by other rules than the specified ones");
        Assert.That(slip.Upgrade.Starts.Where(start => start.Role == Role.Execution).All(start => start.HasDiverged));
    }

    [Test]
    public void A_bug_with_chance_0_is_none()
    {
        string none = Digest(Everybody());
        foreach (Bug bug in (Bug[])[new Bug.WrongResult(9, 0), new Bug.RandomResult(9, 0), new Bug.Crash(9, 0)])
        {
            Assert.That(Digest(Everybody(bug)), Is.EqualTo(none));
            Assert.That(Digest(Everybody(bug with { ChancePerBillion = OneIn20 })), Is.Not.EqualTo(none));
        }
    }

    /// <summary>Node 8 alone runs an image that slips on one chunk in twenty.</summary>
    [TestCase(0UL, 1_000UL, true)]
    [TestCase(0UL, 1UL, false)]
    [TestCase(500UL, 1_000UL, false)]
    public void A_slip_is_there_between_its_heights_only(ulong from, ulong below, bool isThere)
    {
        Bug slip = new Bug.WrongResult(9, OneIn20) { From = new Height(from), Below = new Height(below) };
        Assert.That(Run(At(slip, 8)).Run.Who<Notice.Diverged>(), Is.EqualTo(isThere ? new[] { 8 } : []));
    }

    /// <summary>The image has both behaviours, and a slip in the old one: blocks of version 2 are those below view 60.
    /// </summary>
    [Test]
    public void A_slip_on_old_blocks_is_over_with_their_version()
    {
        Image dual = StrategyWorld.Dual with
        {
            Bugs = [new Bug.WrongResult(9, 4 * OneIn20) { ProtocolVersion = 2 }],
        };
        List<TraceEvent> run = StrategyWorld.Run(StrategyWorld.Spec(new ProtocolVersionUpgrade(),
            StrategyWorld.Version3From(60), StrategyWorld.Upgrade with
            {
                Images = [StrategyWorld.Dual, dual],
                Releases = [],
                Initial = StrategyWorld.Initial(0, 1, 12),
            }));
        ulong[] heights = [.. run.At<Notice.ChunkFault>(12).Select(fault => run.Select(e => e.Notice)
            .OfType<Notice.Executed>().First(n => n.Result.Id == fault.ResultId).Result.Height.Value)];
        Assert.That(heights, Is.Not.Empty.And.All.LessThan(60));
        Assert.That(run.Reached().Sealed, Is.GreaterThan(120));
    }

    [Test]
    public void Another_state_at_every_node_ends_sealing_and_forks_nobody()
    {
        Seen random = Run(Everybody(new Bug.RandomResult(9, OneIn20)));
        ulong first = random.Run.Forked()[0];
        ResultId[] results = [.. random.Run.Select(e => e.Notice).OfType<Notice.Executed>()
            .Where(n => n.Result.Height.Value == first).Select(n => n.Result.Id)];
        Assert.That(results, Has.Length.EqualTo(4).And.Unique, "four execution nodes, four states");
        Assert.That(random.Run.Reached().Sealed, Is.EqualTo(first - 1));
        Assert.That(random.Run.Reached().Final, Is.GreaterThan(90));
        Assert.That(random.Run.Who<Notice.ExecutionFork>(), Is.Empty, "no two agree, so there is nothing to seal");
    }

    [Test]
    public void A_crash_on_a_chunk_comes_back_with_the_image()
    {
        Seen everybody = Run(Everybody(new Bug.Crash(9, OneIn20)));
        Assert.That(everybody.Run.Who<Notice.ChunkCrashed>(), Is.EqualTo(new[] { 8, 9, 10, 11 }));
        Assert.That(everybody.Count(ChunkCrash.Kind), Is.GreaterThan(8), "ten seconds after each crash");
        ulong height = everybody.Run.At<Notice.ChunkCrashed>(8)[0].Height.Value;
        Assert.That(everybody.Run.Select(e => e.Notice).OfType<Notice.ChunkCrashed>().Select(n => n.Height.Value),
            Is.All.EqualTo(height));
        Assert.That(everybody.Run.Executed(8).Max(), Is.EqualTo(height - 1));
        Assert.That(everybody.Run.Reached().Final, Is.GreaterThan(90));

        Seen verifier = Run(At(new Bug.Crash(9, 4 * OneIn20), 12));
        Assert.That(verifier.Run.Who<Notice.ChunkCrashed>(), Is.EqualTo(new[] { 12 }));
        Assert.That(verifier.Run.Reached().Sealed, Is.GreaterThan(90), "the others of each chunk approve it");
    }

    /// <summary>All nodes run one image with a bug, or none.</summary>
    private static RunSpec Everybody(params Bug[] bugs) => UpgradeWorldTests.Spec(SomeUpgrade.Spec with
    {
        Images = [SomeUpgrade.Spec.Images[0] with { Bugs = bugs }],
    });

    /// <summary>One node runs the image with a bug, which else equals that of the others.</summary>
    private static RunSpec At(Bug bug, int node) => UpgradeWorldTests.Spec(SomeUpgrade.Spec with
    {
        Images = [SomeUpgrade.Spec.Images[0], SomeUpgrade.Spec.Images[0] with { Name = "slipping", Bugs = [bug] }],
        Initial = StrategyWorld.Initial(0, 1, node),
        Operators = SomeUpgrade.Spec.Operators with { RestartsAfterFailure = bug is Bug.Crash },
    });

    private static string Digest(RunSpec spec) => Simulation.Run(spec, []).Digest;

    private static Seen Run(RunSpec spec)
    {
        var observer = new DivergenceObserver(spec);
        List<TraceEvent> run = StrategyWorld.Run(spec, new Listener(entry => observer.On(in entry)));
        observer.End(run[^1].At);
        return new Seen(run, observer);
    }

    private sealed record Seen(List<TraceEvent> Run, DivergenceObserver Upgrade)
    {
        public long Count(OutcomeKind kind) => Upgrade.CountOf(kind);
    }
}
