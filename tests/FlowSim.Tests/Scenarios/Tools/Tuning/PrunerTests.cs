namespace FlowSim.Tests.Tuning;

/// <summary>Which changes of a candidate are kept, and which candidates are merged.</summary>
public sealed class PrunerTests
{
    private static readonly Point Home = new([0, 0, 0]);
    private static readonly Point All = new([1, 1, 1]);

    [TestCase(5, 0, 0.9, "1,0,0")]
    [TestCase(5, 1.2, -3, "1,1,0")]
    [TestCase(0.6, 0.6, 5, "0,1,1", Description = "two small losses add up to more than the margin")]
    [TestCase(0.3, 0.3, 0.3, "0,0,0")]
    public void A_change_is_kept_only_if_it_gains_more_than_the_margin(double a, double b, double c, string kept)
    {
        Pruner pruner = Of((set, _) => new Trial(false, [-a * set[0] - b * set[1] - c * set[2]]));
        Assert.That(pruner.Prune(All, () => true).ToString(), Is.EqualTo(kept));
    }

    [Test]
    public void A_gain_under_one_condition_is_not_averaged_away()
    {
        Pruner pruner = Of((set, _) => new Trial(false, [0]) { ByCondition = [-5 * set[0], 0, -1.5 * set[2]] });
        Assert.That(pruner.Prune(All, () => true).ToString(), Is.EqualTo("1,0,1"));
    }

    [Test]
    public void Noise_keeps_no_change_but_rare_harm_and_limits_do()
    {
        Pruner pruner = Of((set, seed) => new Trial(set[0] == 0,
            [-set[1] * (seed % 2 == 0 ? 7 : -4) + (set[2] == 0 && seed == 3 ? 80 : 0)]));
        Assert.That(pruner.Prune(All, () => true).ToString(), Is.EqualTo("1,0,1"));
    }

    [Test]
    public void A_noisy_change_that_gives_the_whole_gain_is_kept()
    {
        Pruner pruner = Of((set, seed) => new Trial(false, [-set[0] * (seed % 2 == 0 ? 8 : -3)]));
        Assert.That(pruner.Prune(All, () => true).ToString(), Is.EqualTo("1,0,0"));
    }

    [Test]
    public void Equivalent_candidates_are_merged_and_a_trade_off_is_not()
    {
        Pruner pruner = Of((set, _) => new Trial(false, [-5 * set[0] - 0.5 * set[1] + 2 * set[2], -3 * set[2]]));
        Assert.That(pruner.DropEquivalent([Home, new([1, 0, 0]), new([1, 1, 0]), All]).Select(set => set.ToString()),
            Is.EqualTo(new[] { "1,0,0", "1,1,1" }));
    }

    private static Pruner Of(Func<IReadOnlyList<int>, int, Trial> trial) => new(Home, [0, 1, 2], _ => true,
        asked => [.. asked.Select(entry => trial(entry.Set.Levels, entry.Seed))],
        [.. Enumerable.Range(0, 10).Select(seed => (seed, 0.1))]);
}
