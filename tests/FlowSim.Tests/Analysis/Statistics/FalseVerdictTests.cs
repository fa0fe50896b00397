namespace FlowSim.Tests.Analysis;

/// <summary>Verdicts on differences of which the law is known, looked at after every seed.</summary>
public sealed class FalseVerdictTests
{
    private const double Gain = -0.2;

    /// <summary>Differences of a metric of which lower is better, with the margin that counts as equal.</summary>
    /// <param name="Name">The world.</param>
    /// <param name="Margin">The margin.</param>
    /// <param name="Draw">A difference from two numbers: one is between 0 and 1, the other one normal.</param>
    /// <param name="Mean">The true mean.</param>
    /// <param name="Lower">The true share of runs with a lower figure.</param>
    public sealed record World(
        string Name, double Margin, Func<double, double, CensoredValue> Draw, double Mean, double Lower)
    {
        public override string ToString() => Name;

        public bool IsFalse(VerdictKind claim, int seeds) => claim switch
        {
            VerdictKind.Better => EquivalenceTest.HoldsForMostRuns(claim, seeds, false)
                ? Lower <= 0.5 : Mean >= -Margin,
            VerdictKind.Worse => EquivalenceTest.HoldsForMostRuns(claim, seeds, false) ? Lower >= 0.5 : Mean <= Margin,
            VerdictKind.Equivalent => Math.Abs(Mean) >= Margin,
            _ => false,
        };
    }

    private static readonly World[] Worlds =
    [
        new("calm, equal", 0, (_, noise) => noise, 0, 0.5),
        new("a view is lost in 16 % of the runs", 0, (chance, noise) =>
            0.01 * noise + (chance < 0.08 ? 15 : chance < 0.16 ? -15 : 0), 0, 0.5),
        new("a run stands still in 10 % of the runs", 0.02, (chance, noise) => chance < 0.05
            ? new CensoredValue(40, CensoringKind.AtLeast)
            : 0.01 * noise + (chance < 0.1 ? -40 : 0), double.PositiveInfinity, 0.5),
        new("rare harm", 0.1, (chance, noise) => Gain + 0.05 * noise + (chance < 0.08 ? 6.75 : 0), 0.34, 0.92),
        new("rare help", 0.1, (chance, noise) => -Gain + 0.05 * noise - (chance < 0.08 ? 6.75 : 0), -0.34, 0.08),
        new("rare harm among equals", 0.1, (chance, noise) => 0.05 * noise + (chance < 0.08 ? 5 : 0), 0.4, 0.46),
        new("harm in a fifth", 0.1, (chance, noise) => Gain + 0.05 * noise + (chance < 0.2 ? 1 : 0), 0, 0.8),
        new("lower in 45 %, else the same", 0.1, (chance, _) => chance < 0.45 ? -1 : 0, -0.45, 0.45),
    ];

    [TestCaseSource(nameof(Worlds))]
    [Long]
    public void At_most_5_percent_are_false_however_often_one_looks(World world) =>
        AssertRarelyFalse(world, studies: Sizes.Of(300, full: 1_000), mostSeeds: 60);

    [TestCaseSource(nameof(Worlds))]
    [Long]
    public void The_rate_holds_up_to_200_seeds(World world) =>
        AssertRarelyFalse(world, studies: Sizes.Of(50, full: 400), mostSeeds: 200);

    /// <summary>Ten seeds tell what most runs do, and never that a set is better.</summary>
    [Test]
    public void Ten_seeds_tell_of_most_runs()
    {
        World harm = Worlds.Single(world => world.Name is "rare harm");
        int[] said = [.. Enumerable.Range(0, 200).Select(study =>
            Claims(harm, (ulong)study, 10).Last() is VerdictKind.Better ? 1 : 0)];
        Assert.That(said.Average(), Is.InRange(0.35, 0.6), "where no harm came up: 0.92 to the tenth");
        Assert.That(EquivalenceTest.HoldsForMostRuns(VerdictKind.Better, 10, false), Is.True);
        Assert.That(EquivalenceTest.HoldsForMostRuns(VerdictKind.Better, SequentialTest.MinPairsForMean, false),
            Is.False);
    }

    /// <summary>Nodes go down in some runs of both sets, and one set is better nevertheless.</summary>
    [Test]
    public void Some_forty_seeds_show_what_is_better_in_the_mean()
    {
        World better = new("", 0.1, (chance, noise) => Gain + 0.05 * noise + (chance < 0.08 ? 0.3 : 0), -0.176, 0.92);
        Assert.That(Enumerable.Range(0, 200).Count(study =>
            Claims(better, (ulong)study, 45).Last() is VerdictKind.Better), Is.GreaterThan(160));
    }

    /// <summary>Allows 5 % and two standard errors.</summary>
    private static void AssertRarelyFalse(World world, int studies, int mostSeeds) =>
        Assert.That(ShareFalse(world, studies, mostSeeds), Is.LessThan(0.05 + 2 * Math.Sqrt(0.05 * 0.95 / studies)));

    private static double ShareFalse(World world, int studies, int mostSeeds) => Enumerable.Range(0, studies)
        .AsParallel().Count(study => Claims(world, (ulong)study, mostSeeds)
            .Select((claim, i) => world.IsFalse(claim, i + 2)).Any(isFalse => isFalse)) / (double)studies;

    /// <summary>What a study says after its second seed, its third, and so on.</summary>
    private static IEnumerable<VerdictKind> Claims(World world, ulong study, int mostSeeds)
    {
        List<CensoredValue> differences = [];
        KeyedRandom.Purpose draws = new KeyedRandom(study).For(world.Name);
        for (ulong seed = 0; seed < (ulong)mostSeeds; seed++)
        {
            differences.Add(world.Draw(
                Unit(draws.Draw(seed, 0)), DeterministicMath.NormalQuantile(Unit(draws.Draw(seed, 1)))));
            if (seed == 0) continue;
            PairedSample sample = PairedSample.Of(differences)!;
            yield return EquivalenceTest.Judge(sample, Median.Compute(differences, "")!.Value,
                SequentialTest.PValue(sample, world.Margin), world.Margin, isHigherGood: false);
        }
    }

    private static double Unit(ulong bits) => ((bits >> 11) + 0.5) / (1UL << 53);
}
