using FlowSim.Tests.Pipeline;

namespace FlowSim.Tests.Upgrades;

/// <summary>Random restores in whole networks, with all oracles on. Nodes 8 to 19 can be restored.</summary>
public sealed class RandomRestoreTests
{
    private static readonly NodeSet Restorable = StrategyWorld.Only([.. Enumerable.Range(8, 12)]);

    /// <summary>4 nodes for 100,000 s, one restore in 1,000 s each: 400 ± 80.</summary>
    [Test]
    public void Restores_are_a_Poisson_process_and_a_period_only_leaves_some_out()
    {
        RestoreRate rate = Rate(1_000, 60, 360) with { Nodes = SomeUpgrade.Only(8, 9, 10, 11) };
        var period = new Window(SimTime.FromSeconds(20_000), SimTime.FromSeconds(50_000));
        var all = Stops(rate);
        Assert.That(all, Has.Count.EqualTo(400).Within(80));
        Assert.That(Stops(rate with { During = period }), Is.EqualTo(all.Where(stop => period.Contains(stop.At))));

        static List<(SimTime At, int Node, StopCause Cause)> Stops(RestoreRate rate) =>
            new Operated(SomeUpgrade.Spec with { Operators = SomeUpgrade.Spec.Operators with { Restores = rate } },
                SomeChain.Nodes, chain: new Ledger(new Archive(SomeChain.Root, 1)))
                .Until(SimTime.FromSeconds(100_000)).Stops;
    }

    [Test]
    public void Each_restore_gets_its_own_backup_also_one_from_before_an_earlier_restore()
    {
        List<TraceEvent> run = StrategyWorld.Run(Spec(new RollingUpgrade(), Rate(25, 5, 50)));
        Dictionary<(int, int), (SimTime At, Height Head)> backups = [];
        var heads = new Height[SomeChain.Nodes.Length];
        List<double> ages = [];
        int forward = 0;
        foreach ((SimTime at, NodeId node, Notice notice) in run)
        {
            if (notice is Notice.Finalized finalized) heads[node.Index] = finalized.Block.Height;
            if (notice is Notice.BackedUp taken) backups.Add((node.Index, taken.Backup), (at, heads[node.Index]));
            if (notice is not Notice.Restored restored) continue;
            (SimTime takenAt, Height head) = backups[(node.Index, restored.Backup!.Value)];
            Assert.That(restored.Head, Is.EqualTo(head));
            heads[node.Index] = head;
            forward += restored.Head > restored.Lost ? 1 : 0;
            if (takenAt > SimTime.Zero) ages.Add((at - takenAt).TotalSeconds);
            else Assert.That(at.TotalSeconds, Is.LessThanOrEqualTo(50));
        }

        Assert.That(ages, Has.Count.GreaterThan(20).And.All.InRange(5, 50));
        Assert.That(ages.Max() - ages.Min(), Is.GreaterThan(30));
        Assert.That(forward, Is.Positive);
        Assert.That(run.Forked(), Is.Empty);
    }

    [Test]
    public void A_longer_run_has_the_same_trace_until_the_shorter_one_ends()
    {
        RunSpec spec = Spec(new RollingUpgrade(), Rate(30, 5, 50));
        SimTime half = SimTime.FromSeconds(30);
        List<TraceEvent> shorter = StrategyWorld.Run(spec with { Stop = spec.Stop with { Time = half } });
        List<TraceEvent> longer = StrategyWorld.Run(spec with
        {
            Stop = spec.Stop with { Time = SimTime.FromSeconds(60) },
        });
        Assert.That(shorter.Who<Notice.Restored>(), Is.Not.Empty);
        Assert.That(longer.Where(e => e.At < half).Select(Key),
            Is.EqualTo(shorter.Where(e => e.At < half).Select(Key)));

        static (SimTime, NodeId, Type) Key(TraceEvent e) => (e.At, e.Node, e.Notice.GetType());
    }

    /// <summary>Access nodes, which neither strategy stops, but which a crash makes draw another downtime.</summary>
    [Test]
    public void All_strategies_meet_the_same_restores_and_downtimes()
    {
        RestoreRate rate = Rate(30, 5, 50) with { During = new Window(SimTime.FromSeconds(30), SimTime.Never) };
        RunSpec rolling = Spec(new RollingUpgrade(), rate);
        RunSpec atHeight = Spec(new HeightCoordinatedUpgrade(), rate);
        atHeight = atHeight with
        {
            Upgrade = atHeight.Upgrade! with
            {
                Acts = [new OperatorAct.Crash(StrategyWorld.Only(18, 19), SimTime.FromSeconds(1))],
            },
        };
        Assert.That(Restarts(atHeight), Has.Length.GreaterThan(4).And.EqualTo(Restarts(rolling)));

        static (SimTime, NodeId)[] Restarts(RunSpec spec) => [.. StrategyWorld.Run(spec)
            .Where(e => e is { Node.Index: 18 or 19, At.TotalSeconds: > 30, Notice: Notice.Restored or Notice.Runs })
            .Select(e => (e.At, e.Node))];
    }

    [Test]
    public void A_node_is_restored_only_once_it_has_joined_and_at_most_to_its_snapshot()
    {
        RestoreRate rate = Rate(10, 200, 200) with { Nodes = StrategyWorld.Only(StrategyWorld.Joiner) };
        List<TraceEvent> run = StrategyWorld.Run(Spec(new RollingUpgrade(), rate).WithJoiner());
        Height snapshot = run.At<Notice.Bootstrapped>(StrategyWorld.Joiner).Single().Head.Height;
        Assert.That(run.At<Notice.Restored>(StrategyWorld.Joiner).Select(restored => restored.Head),
            Is.Not.Empty.And.All.EqualTo(snapshot));
        Assert.That(run.First(e => e.Notice is Notice.Restored).At.TotalSeconds, Is.GreaterThan(40));
    }

    /// <summary>Under hcu, nodes that are restored to before the boundary diverge and end in a crash loop.</summary>
    [Test]
    public void Oracles_stay_quiet_and_a_restored_node_runs_the_image_on_its_disk([Range(1, 4)] int seed)
    {
        Strategy strategy = seed % 2 == 0 ? new HeightCoordinatedUpgrade() : Sporked;
        RestoreRate rate = Rate(40, 0, 70) with { Nodes = StrategyWorld.Only([.. Enumerable.Range(8, 13)]) };
        List<TraceEvent> run = StrategyWorld.Run(Spec(strategy, rate).WithJoiner() with { Seed = (ulong)seed });
        int[] onDisk = new int[StrategyWorld.Joiner + 1];
        foreach ((_, NodeId node, Notice notice) in run)
        {
            if (notice is Notice.Installed installed) onDisk[node.Index] = installed.Image;
            if (notice is Notice.Runs runs) Assert.That(runs.Image, Is.EqualTo(onDisk[node.Index]));
        }

        Assert.That(run.Who<Notice.Restored>(), Has.Length.GreaterThan(6));
    }

    private static SporkUpgrade Sporked => new(new SporkPlan(1, SimTime.FromSeconds(50), SimDuration.FromSeconds(5)));

    private static RestoreRate Rate(long every, long youngest, long oldest) => new(Restorable,
        SimDuration.FromSeconds(every), SimDuration.FromSeconds(youngest), SimDuration.FromSeconds(oldest));

    private static RunSpec Spec(Strategy strategy, RestoreRate rate) => StrategyWorld.Spec(strategy,
        StrategyWorld.TheBoundary, StrategyWorld.Upgrade with
        {
            Operators = StrategyWorld.Upgrade.Operators with
            {
                Downtime = Quantiles.Lognormal(2 * SimDuration.NanosecondsPerSecond, 0.5),
                Restores = rate,
            },
        });
}
