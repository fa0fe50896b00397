using System.Reflection;
using System.Threading;
using CsCheck;

namespace FlowSim.Tests.Networks;

/// <summary>Laws of all worlds in which less than a third lies, whatever else goes wrong.</summary>
[Long]
public sealed class StormTests
{
    /// <summary>After so long a calm some blocks have become final.</summary>
    private static readonly SimDuration Enough = SimDuration.FromSeconds(60);

    private static readonly int Worlds = TriedWorlds.Or(25, full: 100);

    [Test]
    public void Nodes_agree_equal_specs_are_equal_runs_and_calm_brings_finality()
    {
        int ofProgress = 0;
        var judged = new Judged();
        StormyWorld.Any.Sample(world =>
        {
            var late = new FinalSince(world.CalmFrom());
            RunSpec spec = world.Spec();
            var cast = new CheckedNodes(world.Declared());
            var calm = new Stabilization(cast);
            var laggards = new LaggardsCatchUp(cast, calm);
            var owed = new FinalSince(calm.LivenessRequiredFrom);
            RunResult once = Simulation.Run(spec, [new OneChain(), late, owed, new OracleDispatcher(cast, [laggards]),
                .. OracleCatalogue.All(cast.Spec)], world.Seams());
            if (world.Seed % 8 == 0
                && Simulation.Run(world.Spec(), [], world.Seams()).Digest is var again
                && !again.Equals(once.Digest, StringComparison.Ordinal))
                throw new InvalidOperationException("equal specs gave different runs");
            judged.Count(calm, laggards, once.EndedAt);
            if (calm.IsLivenessRequired && once.EndedAt > calm.LivenessRequiredFrom + Enough) EnsureFinal(world, owed);
            int[] sound = world.Sound();
            if (3 * sound.Length <= 2 * world.Members) return;
            Interlocked.Increment(ref ofProgress);
            EnsureFinal(world, late, sound);
        }, iter: Worlds);
        TriedWorlds.Require(ofProgress, Worlds, 10, "worlds in which progress is due");
        TriedWorlds.Require(judged.Views, Worlds, 10, "worlds in which progress was judged");
        TriedWorlds.Require(judged.Back, Worlds, 10, "worlds in which those who were away had to be back");
        TriedWorlds.Require(judged.Views - judged.Back, Worlds, 50, "worlds in which they had not");
        TriedWorlds.Require(judged.Laggards, Worlds, 10, "worlds in which those who were away were judged");
        TestContext.Out.WriteLine($"{Worlds} worlds: progress was due in {ofProgress}, judged in {judged.Views}, "
            + $"only those who had been away were a quorum in {judged.Back}, they were judged in {judged.Laggards}");
    }

    [Test]
    public void A_quorum_of_half_is_found() => Assert.That(
        WorldsUntilFound(StormyWorld.Doubled, start => new Replica(start with
        {
            Epochs = new KnownEpochs(start.Epochs.All.Select(epoch => epoch with
            {
                Committee = WithQuorumOfHalf(epoch.Committee),
            }), isComplete: true),
        })), Is.GreaterThan(0));

    [Test]
    public void Finality_by_an_indirect_child_is_found() => Assert.That(
        WorldsUntilFound(StormyWorld.Delayed, start => new Replica(start with
        {
            Constants = start.Constants with { FinalityNeedsDirectChild = false },
        })), Is.GreaterThan(0));

    [Test]
    public void The_real_rules_withstand_the_same_worlds()
    {
        Assert.That(WorldsUntilFound(StormyWorld.Doubled, start => new Replica(start), 300), Is.Zero);
        Assert.That(WorldsUntilFound(StormyWorld.Delayed, start => new Replica(start), 300), Is.Zero);
    }

    /// <summary>How many worlds it takes until one shows a planted bug; 0 if none does.</summary>
    private static int WorldsUntilFound(
        Gen<StormyWorld> worlds, Func<ReplicaStart, ICore> planted, int most = 3_000)
    {
        PCG chance = PCG.Parse("0N0XIzNsQ0O2");
        for (int i = 1; i <= most; i++)
        {
            StormyWorld world = worlds.Generate(chance, null, out _);
            try
            {
                Simulation.Run(world.Spec(), [new OneChain()], world.Seams(planted));
            }
            catch (Exception found) when (found is InvalidOperationException or InvariantViolation)
            {
                TestContext.Out.WriteLine($"world {i}: {found.Message}; {world}");
                return i;
            }
        }

        return 0;
    }

    private static void EnsureFinal(StormyWorld world, FinalSince since, IEnumerable<int>? among = null)
    {
        int going = (among ?? Enumerable.Range(0, world.Members)).Count(node => since.Of(node) >= 3);
        if (3 * going <= 2 * world.Members)
            throw new InvalidOperationException($"finality reached {going} of {world.Members} nodes in calm");
    }

    /// <summary>In how many worlds the oracles of liveness had something to judge.</summary>
    private sealed class Judged
    {
        private int views;
        private int back;
        private int laggards;

        public int Views => views;

        public int Back => back;

        public int Laggards => laggards;

        public void Count(Stabilization calm, LaggardsCatchUp oracle, SimTime end)
        {
            bool isOwed = calm.IsLivenessRequired && end > calm.LivenessRequiredFrom + calm.LongestView;
            if (isOwed) Interlocked.Increment(ref views);
            if (isOwed && calm.LivenessRequiredFrom > calm.StableFrom) Interlocked.Increment(ref back);
            if (oracle.JudgedAfterAbsence > 0) Interlocked.Increment(ref laggards);
        }
    }

    /// <summary>Counts what becomes final after an instant.</summary>
    private sealed class FinalSince(SimTime since) : IProbe
    {
        private readonly Dictionary<int, int> counts = [];

        public int Of(int node) => counts.GetValueOrDefault(node);

        public void On(in TraceEvent entry)
        {
            if (entry.Notice is Notice.Finalized && entry.At >= since)
                counts[entry.Node.Index] = counts.GetValueOrDefault(entry.Node.Index) + 1;
        }
    }

    /// <summary>A copy, as the run's oracles must keep the correct quorum.</summary>
    private static Committee WithQuorumOfHalf(Committee committee)
    {
        var copy = (Committee)typeof(object)
            .GetMethod(nameof(MemberwiseClone), BindingFlags.Instance | BindingFlags.NonPublic)!
            .Invoke(committee, null)!;
        typeof(Committee).GetProperty(nameof(Committee.WeightToCertify))!.SetValue(copy, committee.TotalWeight / 2 + 1);
        return copy;
    }
}
