using System.Threading;
using CsCheck;

namespace FlowSim.Tests.Networks;

/// <summary>Laws of all worlds whose epochs come out of the chain, whatever goes wrong.</summary>
[Long]
public sealed class EpochStormTests
{
    private static readonly int Worlds = TriedWorlds.Or(2, full: 8);

    [Test]
    public void Oracles_are_silent_and_equal_specs_are_equal_runs()
    {
        (int tried, int switchovers, int extended, int recovered, int joined) = (0, 0, 0, 0, 0);
        int begun = 0;
        StormyEpochs.Any.Sample(world =>
        {
            RunSpec spec = world.Spec();
            var seen = new Seen();
            RunResult once = Simulation.Run(spec, [seen, .. OracleCatalogue.All(spec)]);
            bool isRepeated = Interlocked.Increment(ref begun) == 1 || world.Seed % 8 == 0;
            if (isRepeated && !Simulation.Run(world.Spec(), []).Digest.Equals(once.Digest, StringComparison.Ordinal))
                throw new InvalidOperationException("equal specs gave different runs");
            Interlocked.Increment(ref tried);
            Interlocked.Add(ref switchovers, seen.Switchovers);
            Interlocked.Add(ref extended, seen.Extensions);
            Interlocked.Add(ref recovered, seen.Recoveries);
            Interlocked.Add(ref joined, seen.Joined);
        }, iter: Worlds);
        TestContext.Out.WriteLine(FormattableString.Invariant(
            $"{tried} worlds: {switchovers} switchovers, {extended} extensions, ")
            + FormattableString.Invariant($"{recovered} recoveries, {joined} joined"));
        TriedWorlds.Require(switchovers, Worlds, 4, "switchovers");
    }

    /// <summary>A leader stands still with a block in hand, which seals what all others have sealed on another fork by
    /// the time it goes on.</summary>
    [Test]
    public void A_late_block_of_a_fork_that_was_given_up_is_not_judged()
    {
        RunSpec spec = new StormyEpochs(4157072, [7, 4, 3, 7, 3], [0, 1, 1, 0, 1], [0, 0, 0, 0, 0],
            [248, 28, 43, 26, 73], 94, 9, [[3, 2, 158, 3], [3, 9, 22, 19], [2, 23, 35, 28], [4, 7, 79, 3]], [], 8,
            JoinPhase.Setup, true).Spec();
        Assert.That(() => Simulation.Run(spec, OracleCatalogue.All(spec)), Throws.Nothing);
    }

    /// <summary>What became of the epochs, as the node that finalizes first tells.</summary>
    private sealed class Seen : IProbe
    {
        private View newest;

        public int Switchovers { get; private set; }

        public int Extensions { get; private set; }

        public int Recoveries { get; private set; }

        public int Joined { get; private set; }

        public void On(in TraceEvent entry)
        {
            if (entry.Notice is Notice.Bootstrapped) Joined++;
            if (entry.Notice is not Notice.StateChanged { Block.View: var view } changed || view <= newest) return;
            newest = view;
            EpochState before = ((KeyValueSnapshot)changed.Before).Epochs;
            EpochState after = ((KeyValueSnapshot)changed.After).Epochs;
            foreach (EpochChange change in EpochChanges.Between(before, after))
            {
                Switchovers += change == EpochChange.Transition ? 1 : 0;
                Extensions += change == EpochChange.Extended ? 1 : 0;
                Recoveries += change == EpochChange.FallbackExited ? 1 : 0;
            }
        }
    }
}
