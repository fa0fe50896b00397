using FlowSim.Tests.Pipeline;

namespace FlowSim.Tests.Upgrades;

/// <summary>Images that need a newer layout of the database: image 2 of <see cref="SomeUpgrade"/> does.</summary>
public sealed class MigrationTests
{
    private const int Executor = 8;
    private const int Second = 1_000_000_000;

    /// <summary>Execution nodes take twenty seconds, others no time.</summary>
    private static readonly UpgradeSpec Slow = SomeUpgrade.Spec with
    {
        Operators = SomeUpgrade.Spec.Operators with
        {
            Migrations = [new RoleDowntime(Role.Execution, Quantiles.Constant(20L * Second))],
        },
    };

    [Test]
    public void A_node_is_away_for_its_migration_as_well()
    {
        List<TraceEvent> run = Run(Swap(10, 2, Executor, 0));
        Assert.That(StartsOf(run, Executor), Is.EqualTo(new[] { (0.0, 0), (40, 2) }), "10 s down, then 20 s");
        Assert.That(StartsOf(run, 0), Is.EqualTo(new[] { (0.0, 0), (20, 2) }), "its role is not named");
        Assert.That(run.Where(e => e.Notice is Notice.Migrates).Select(e => (e.At.TotalSeconds, e.Node.Index)),
            Is.EqualTo(new[] { (20.0, Executor) }));
    }

    [Test]
    public void A_database_is_migrated_once()
    {
        List<TraceEvent> run = Run(Swap(10, 2, Executor), new OperatorAct.Crash(SomeUpgrade.Only(Executor), At(50)));
        Assert.That(StartsOf(run, Executor), Is.EqualTo(new[] { (0.0, 0), (40, 2), (60, 2) }));
    }

    [TestCase(50, TestName = "There_is_no_way_back_after_a_migration")]
    [TestCase(25, TestName = "There_is_no_way_back_from_the_middle_of_a_migration")]
    public void There_is_no_way_back(int seconds)
    {
        List<TraceEvent> run = Run(Swap(10, 2, Executor), Swap(seconds, 0, Executor));
        Assert.That(run.Count(e => e.Notice is Notice.RefusedToStart { Image: 0 }), Is.GreaterThan(0));
        Assert.That(StartsOf(run, Executor).Where(start => start.At > 0 && start.Image == 0), Is.Empty);
    }

    [Test]
    public void A_backup_of_before_the_migration_is_a_way_back()
    {
        List<TraceEvent> run = Run(Swap(10, 2, Executor),
            new OperatorAct.Restore(SomeUpgrade.Only(Executor), At(50), At(5), 0));
        Assert.That(StartsOf(run, Executor), Is.EqualTo(new[] { (0.0, 0), (40, 2), (60, 0) }));
    }

    /// <summary>Image 1 stands for image 2 on an old database once they have one version.</summary>
    [TestCase("0.43.0", 1, 20)]
    [TestCase("0.42.0", 2, 40)]
    public void Who_forgets_a_migration_runs_another_image_of_that_version(string version, int runs, double from)
    {
        UpgradeSpec upgrade = Slow with
        {
            Images = [.. Slow.Images.Select((image, i) => i == 1
                ? image with { Version = SemanticVersion.Parse(version) } : image)],
        };
        List<TraceEvent> run = Run(upgrade, Swap(10, 2, Executor),
            new OperatorAct.ForgetMigration(SomeUpgrade.Only(Executor), At(2), 1));
        Assert.That(StartsOf(run, Executor), Is.EqualTo(new[] { (0.0, 0), (from, runs) }));
    }

    [Test]
    public void A_limit_on_who_is_down_waits_for_migrations()
    {
        NodeSpec[] nodes = SomeChain.Nodes;
        var rollout = new Rollout(2, new NodeSet(nodes.Length, [8, 9, 10, 11]), At(10))
        {
            MaxOfflinePerMillion = 250_000,
        };
        Assert.That(
            new RolloutPlan(rollout, Slow, nodes, new KeyedRandom(1)).StepsOf(0)
                .Select(step => step.After.TotalSeconds),
            Is.EqualTo(new[] { 0.0, 30, 60, 90 }));
    }

    private static OperatorAct.Swap Swap(int seconds, int image, params int[] nodes) =>
        new(SomeUpgrade.Only(nodes), At(seconds), image);

    private static SimTime At(int seconds) => SimTime.FromSeconds(seconds);

    private static (double At, int Image)[] StartsOf(List<TraceEvent> run, int node) =>
    [
        .. run.Where(e => e.Node.Index == node && e.Notice is Notice.Runs)
            .Select(e => (e.At.TotalSeconds, ((Notice.Runs)e.Notice).Image)),
    ];

    private static List<TraceEvent> Run(params OperatorAct[] acts) => Run(Slow, acts);

    private static List<TraceEvent> Run(UpgradeSpec upgrade, params OperatorAct[] acts) =>
        StrategyWorld.Run(UpgradeWorldTests.Spec(upgrade with { Acts = acts }));
}
