using CsCheck;
using FlowSim.Tests.Golden;

namespace FlowSim.Tests.Kernel;

/// <summary>Two engines that share no code give the same runs: each is the other's test.</summary>
public sealed class EngineEqualityTests
{
    private static readonly Gen<long> Delay = Gen.OneOf(
        Gen.Const(0L), Gen.Long[0, 3], Gen.Long[0, 5_000_000], Gen.Long[0, 90_000_000_000]);

    private static readonly Gen<(long Delay, int Class, int Pops)[]> Operations =
        Gen.Select(Delay, Gen.Int[0, 4], Gen.Int[0, 2]).Array[0, 300];

    /// <summary>Two shorter golden worlds have the committee of <c>mainnet</c> too.</summary>
    private static IEnumerable<string> Names =>
        GoldenDigestTests.Names.Where(name => Sizes.AreFull || name is not "mainnet");

    [TestCaseSource(nameof(Names))]
    public void Golden_worlds_have_the_same_digests_and_counts(string world) =>
        AssertEqual(GoldenDigestTests.Spec(world));

    /// <summary>What is due at a node that stands still for ever waits until <see cref="SimTime.Never"/>.</summary>
    [Test]
    public void A_world_with_events_that_never_come_is_the_same()
    {
        RunSpec world = Some.World();
        Assert.That(AssertEqual(world with
        {
            NodeFaults =
            [
                new NodeFault.Pause(new Window(SimTime.FromSeconds(5), SimTime.Never), new NodeSet(7, [3])),
            ],
        }).Latest, Is.EqualTo(SimTime.Never));
    }

    /// <summary>SimSharp's own queue would lose the order of equal times at 1,024 pending events.</summary>
    [Test]
    public void A_world_with_thousands_of_pending_events_is_the_same() =>
        Assert.That(AssertEqual(Some.Mainnet(views: 100, followers: 60), sortsInsertions: false).MostPending,
            Is.GreaterThan(1_024));

    [Test]
    public void Times_beyond_the_last_date_of_SimSharp_keep_their_order()
    {
        var both = new Both(new SimSharpQueue());
        long last = DateTime.MaxValue.Ticks;
        foreach (long at in (long[])[long.MaxValue, last + 2, last + 1, last + 2, last, last - 1, long.MaxValue])
        {
            both.Push(at, EventClass.Timer);
            both.Push(at, EventClass.Order);
        }

        both.Drain();
        Assert.That(both.Popped, Is.EqualTo(14));
    }

    private static Watched AssertEqual(RunSpec spec, bool sortsInsertions = true)
    {
        Watched queue = new(sortsInsertions);
        RunResult wheel = Simulation.Run(spec, [], TestHooks.Default with { Queue = () => queue });
        RunResult simSharp = Simulation.Run(spec, [], TestHooks.WithQueue(QueueKind.SimSharp));
        Assert.That(simSharp.Digest, Is.EqualTo(wheel.Digest));
        Assert.That(simSharp.Checkpoints, Is.EqualTo(wheel.Checkpoints));
        Assert.That((simSharp.EndedAt, simSharp.Deliveries), Is.EqualTo((wheel.EndedAt, wheel.Deliveries)));
        Assert.That(simSharp.Events, sortsInsertions ? Is.AtLeast(wheel.Events) : Is.EqualTo(wheel.Events));
        return queue;
    }

    [Test]
    public void Any_mix_of_pushes_and_pops_comes_out_in_one_order() =>
        Operations.Sample(operations =>
        {
            var both = new Both(new SimSharpQueue(1 << 10));
            foreach ((long delay, int kind, int pops) in operations)
            {
                both.Push(delay, (EventClass)kind);
                for (int i = 0; i < pops; i++) both.Pop();
            }

            both.Drain();
        });

    /// <summary>Crowded instants of several classes, far past the 1,024 at which SimSharp's queue grows.</summary>
    [Test]
    public void Five_thousand_pending_events_come_out_in_one_order()
    {
        var both = new Both(new SimSharpQueue());
        for (int i = 0; i < 5_000; i++) both.Push(i * 7919 % 10, (EventClass)(i % 5));
        both.Drain();
    }

    [Test]
    public void One_event_more_than_it_has_room_for_is_refused()
    {
        var engine = new SimSharpQueue(3);
        for (int i = 0; i < 3; i++) engine.Push(new Event(SimTime.Zero, EventClass.Start, i, i, 0, null));
        Assert.That(() => engine.Push(new Event(SimTime.Zero, EventClass.Start, 3, 3, 0, null)),
            Throws.InvalidOperationException);
    }

    /// <summary>The wheel, and how full it was.</summary>
    private sealed class Watched(bool sortsInsertions) : IEventQueue
    {
        private readonly TimingWheel wheel = new();
        private int pending;

        public int MostPending { get; private set; }

        public SimTime Latest { get; private set; }

        public bool SortsInsertions => sortsInsertions;

        public void Push(in Event entry)
        {
            wheel.Push(entry);
            MostPending = Math.Max(MostPending, ++pending);
            Latest = SimTime.Max(Latest, entry.At);
        }

        public bool TryPop(SimTime until, out Event entry)
        {
            bool isDue = wheel.TryPop(until, out entry);
            if (isDue) pending--;
            return isDue;
        }
    }

    /// <summary>Both engines under the same pushes and pops, compared at every pop.</summary>
    private sealed class Both(SimSharpQueue simSharp)
    {
        private readonly TimingWheel wheel = new();
        private SimTime now;
        private int pushed;

        public int Popped { get; private set; }

        public void Push(long delay, EventClass kind)
        {
            var entry = new Event(now + new SimDuration(delay), kind, pushed, pushed++, 0, null);
            wheel.Push(entry);
            simSharp.Push(entry);
        }

        /// <summary>Takes the next event of both, if it is due within a minute.</summary>
        public bool Pop() => Pop(now + SimDuration.FromSeconds(60));

        public void Drain()
        {
            while (Pop(SimTime.Never))
            {
            }
        }

        private bool Pop(SimTime until)
        {
            bool isDue = wheel.TryPop(until, out Event expected);
            if (simSharp.TryPop(until, out Event actual) != isDue || actual.Node != expected.Node)
                throw new InvalidOperationException($"{actual.Node} came instead of {expected.Node}");
            if (!isDue) return false;
            now = expected.At;
            Popped++;
            return true;
        }
    }
}
