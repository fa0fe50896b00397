using CsCheck;

namespace FlowSim.Tests.Networks;

/// <summary>Nodes count most timeout objects late: nobody can tell.</summary>
public sealed class TimeoutInboxTests
{
    private static readonly Gen<RunSpec> AnyWorld =
        from members in Gen.Int[4, 13]
        from seed in Gen.ULong[1, 1_000]
        from oneWay in Gen.Long[1, 150]
        from jitter in Gen.OneOf(Gen.Const(0L), Gen.Const(100_000L), Gen.Const(1_000_000L))
        from cores in Gen.Int[1, 8]
        from check in Gen.OneOf(Gen.Const(Quantiles.Constant(1_000_000)), Gen.Const(Quantiles.Constant(40_000_000)),
            Gen.Const(Quantiles.Uniform(100_000, 30_000_000)))
        from weights in Gen.OneOf(Gen.Const(0UL), Gen.Const(100UL), Gen.Const(900UL))
        from off in Gen.Int[0, (members - 1) / 3]
        from troubles in Gen.Int[0, 6].Array[0, 3]
        from persistsAtOnce in Gen.Bool
        let world = World(members, seed, oneWay, jitter, cores, check, weights, off, troubles)
        select persistsAtOnce ? AtOnce(world) : world;

    [Test, Long]
    public void Objects_that_are_counted_late_change_nothing_that_is_seen_of_a_run()
    {
        PCG chance = PCG.Parse("0N0XIzNsQ0O2");
        int spared = 0;
        for (int i = 0; i < TriedWorlds.Or(20, full: 60); i++)
            spared += Compare(AnyWorld.Generate(chance, null, out _), i);
        Assert.That(spared, Is.GreaterThan(TriedWorlds.Or(20, full: 60) / 2), "objects must have been counted late");
    }

    [Test]
    public void Late_counting_changes_nothing_with_gossip()
    {
        PCG chance = PCG.Parse("0N0XIzNsQ0O2");
        int spared = 0;
        for (int i = 0; i < TriedWorlds.Or(15, full: 40); i++)
            spared += Compare(AnyWorld.Generate(chance, null, out _).WithGossip(), i);
        Assert.That(spared, Is.GreaterThan(TriedWorlds.Or(15, full: 40) / 2), "objects must have been counted late");
    }

    /// <summary>An object of a later view that waits for a worker may make the node act as soon as it is there.
    /// </summary>
    [Test]
    public void A_busy_node_that_is_told_of_later_views_counts_nothing_late() =>
        Assert.That(Compare(World(13, 175, 145, 0, 1, Quantiles.Constant(40_000_000), 0, 4, [4]), 0), Is.EqualTo(1));

    [Test]
    public void A_node_counts_its_own_object_before_one_that_it_has_checked_by_then() =>
        Assert.That(Compare(World(4, 393, 112, 0, 5, Quantiles.Constant(40_000_000), 900, 0, []), 0), Is.EqualTo(1));

    [Test]
    public void An_object_of_its_own_that_makes_a_node_act_at_once_has_its_turn() =>
        Assert.That(Compare(AtOnce(World(4, 1, 80, 0, 4, Quantiles.Constant(1_000_000), 0, 1, [1])), 0), Is.EqualTo(1));

    /// <summary>A slow node gets the same objects again and again until its queue is full.</summary>
    [Test, Long]
    public void Full_queues_drop_the_same_objects()
    {
        RunSpec world = World(13, 3, 20, 100_000, 1, Quantiles.Constant(40_000_000), 0, 4, []);
        int dropped = 0;
        Simulation.Run(Hasty(world), [new Listener(entry => dropped += entry.Notice is Notice.Dropped ? 1 : 0)]);
        Assert.That(dropped, Is.Positive);
        Assert.That(Compare(Hasty(world), 0), Is.EqualTo(1));

        static RunSpec Hasty(RunSpec world) => world with
        {
            Parameters = world.Parameters with
            {
                Pacemaker = world.Parameters.Pacemaker with
                {
                    MaxRebroadcastInterval = SimDuration.FromMilliseconds(3),
                },
            },
            NodeFaults =
            [
                .. world.NodeFaults,
                new NodeFault.Slow(new Window(SimTime.Zero, SimTime.Never), new NodeSet(13, [5, 6]), 40_000_000),
            ],
        };
    }

    /// <summary>Nodes need no time to write what they have signed.</summary>
    private static RunSpec AtOnce(RunSpec world) =>
        world with { Processing = world.Processing with { Persist = Quantiles.Constant(0) } };

    /// <summary>Runs a world on a queue that needs no turn for each object, and on one that does.</summary>
    /// <returns>1 if that made a difference to the queue.</returns>
    private static int Compare(RunSpec spec, int number)
    {
        (string late, long few) = Seen(spec, sortsInsertions: true);
        (string inTurn, long many) = Seen(spec, sortsInsertions: false);
        Assert.That(late, Is.EqualTo(inTurn), $"world {number}");
        return few < many ? 1 : 0;
    }

    private static (string Seen, long Pushed) Seen(RunSpec spec, bool sortsInsertions)
    {
        var notices = new TraceDigest();
        var queue = new Counted(sortsInsertions);
        RunResult result = Simulation.Run(spec, [new Listener(entry =>
        {
            notices.Add(0, (ulong)entry.At.Nanoseconds, (ulong)entry.Node.Index, 0);
            entry.Notice.Into(notices);
        })], TestHooks.Default with { Queue = () => queue });
        return ($"{result.Digest} {notices.Text} {result.EndedAt} {string.Join(' ', result.ByKind)}",
            queue.Pushed);
    }

    private static RunSpec World(int members, ulong seed, long oneWay, long jitter, int cores, Quantiles check,
        ulong weights, int off, int[] troubles)
    {
        RunSpec plain = Some.Mainnet(seed, views: 60);
        NodeSpec[] nodes =
        [
            .. plain.Nodes.Take(members).Select((node, i) => node with { Weight = 100 + weights * (ulong)i / 10 }),
        ];
        NodeSet Of(params int[] some) => new(members, some);
        NodeSet all = Of([.. Enumerable.Range(0, members)]);
        var during = new Window(SimTime.FromSeconds(8), SimTime.FromSeconds(25));
        RunSpec spec = plain with
        {
            Nodes = nodes,
            Network = Some.Network(SimDuration.FromMilliseconds(oneWay)) with
            {
                Regions = plain.Network.Regions,
                OneWay = [.. plain.Network.OneWay.Select((row, a) => row.Select((_, b) =>
                    oneWay * (1 + a + b) * 1_000_000).ToArray())],
                JitterPerMillion = jitter == 0 ? Quantiles.Constant(0) : Quantiles.Exponential(jitter),
            },
            Processing = plain.Processing with { VerifyTimeout = check, Cores = cores },
            Outages = new Outages(all, SimDuration.FromSeconds(60), SimDuration.FromSeconds(3)),
            NodeFaults =
            [
                new NodeFault.Crash(new Window(SimTime.Zero, SimTime.Never), Of([.. Enumerable.Range(0, off)])),
            ],
            Stop = new StopCondition(new View(60), SimTime.FromSeconds(120)),
        };
        int last = members - 1;
        foreach (int trouble in troubles.Distinct())
        {
            spec = trouble switch
            {
                0 => spec with { NodeFaults = [.. spec.NodeFaults, new NodeFault.Crash(during, Of(last))] },
                1 => spec with { NodeFaults = [.. spec.NodeFaults, new NodeFault.Pause(during, Of(last - 1, last))] },
                2 => spec with { NodeFaults = [.. spec.NodeFaults, new NodeFault.Slow(during, all, 5_000_000)] },
                3 => spec with
                {
                    NodeFaults = [.. spec.NodeFaults, new NodeFault.Skew(during, all, SimDuration.FromSeconds(2))],
                },
                4 => spec with { LinkFaults = [.. spec.LinkFaults, new LinkFault.Loss(during, all, all, 200_000)] },
                5 => spec with
                {
                    LinkFaults =
                    [
                        .. spec.LinkFaults,
                        new LinkFault.Duplicate(during, all, all, 300_000, SimDuration.FromMilliseconds(70)),
                    ],
                },
                _ => spec with
                {
                    LinkFaults = [.. spec.LinkFaults, new LinkFault.Cut(during, Of(last - 1, last), all)],
                },
            };
        }

        return spec;
    }

    private sealed class Counted(bool sortsInsertions) : IEventQueue
    {
        private readonly TimingWheel wheel = new();

        public long Pushed { get; private set; }

        public bool SortsInsertions => sortsInsertions;

        public void Push(in Event entry)
        {
            Pushed++;
            wheel.Push(entry);
        }

        public bool TryPop(SimTime until, out Event entry) => wheel.TryPop(until, out entry);
    }
}
