namespace FlowSim.Tests.Analysis;

/// <summary>A few censored pairs cost the verdict on means, but not that on typical runs.</summary>
public sealed class CensoredPairTests
{
    private const string Wait = "wait-to-finality-p99";
    private const double Margin = 0.5;

    private static readonly MetricDefinition Metric = MetricCatalogue.Named(Wait);

    [TestCase(20, 40)]
    [TestCase(100, null)]
    public void One_censored_run_of_the_better_set_leaves_a_verdict_on_typical_runs(int seeds, int? next)
    {
        StudyComparison study = Judge(seeds, seed => seed == 1 ? AtLeast(8) : 8);
        Assert.That(CompareTable.Name(study.Metrics[0].Others[0]), Is.EqualTo("mostly better"));
        Assert.That(study.NextSeeds(200), Is.EqualTo(next));
    }

    [Test]
    public void One_censored_run_of_the_worse_set_leaves_a_verdict_on_means() => Assert.That(
        CompareTable.Name(Judge(40, seed => seed == 1 ? AtLeast(16) : 16).Metrics[0].Others[0]), Is.EqualTo("worse"));

    [TestCase(1, 8, VerdictKind.Undecided, 19)]
    [TestCase(3, 8, VerdictKind.Undecided, 20)]
    [TestCase(5, 8, VerdictKind.Incomplete, null)]
    [TestCase(1, 12.05, VerdictKind.Incomplete, null)]
    public void Seeds_are_added_while_they_can_decide(int censored, double wait, VerdictKind verdict, int? next)
    {
        StudyComparison study = Judge(10, seed => seed <= censored ? AtLeast(wait) : wait);
        Assert.That((study.Metrics[0].Others[0].Verdict, study.NextSeeds(200)), Is.EqualTo((verdict, next)));
    }

    [Test]
    public void Seeds_are_added_to_prove_a_rare_harm() =>
        Assert.That(Judge(20, seed => seed <= 3 ? AtLeast(60) : 12.05).NextSeeds(200), Is.EqualTo(40));

    /// <summary>The first stall nearly cancels the gain of all other runs, and the second outweighs it.</summary>
    [TestCase(300)]
    [TestCase(1000)]
    public void A_long_stall_does_not_hide_in_the_median(double stall) => Assert.That(
        Judge(100, seed => seed == 1 ? AtLeast(stall) : 8).Metrics[0].Others[0].Verdict,
        Is.EqualTo(VerdictKind.Undecided));

    [TestCase("halted", "other", VerdictKind.Incomplete)]
    [TestCase(CensoredValues.HaltedAtEnd, "other", VerdictKind.Incomplete)]
    [TestCase("halted", "base", VerdictKind.Better)]
    public void Typical_runs_do_not_favour_the_set_that_halts(string halted, string set, VerdictKind verdict)
    {
        Measurement[] runs = [.. Judge(40, seed => seed == 1 ? AtLeast(8) : 8).Runs.Select(run =>
            (run.Key.Set, run.Key.Seed) == (set, 1) ? run with { Values = [.. run.Values, new(halted, 1)] } : run)];
        Assert.That(Verdict(Pair(runs)), Is.EqualTo(verdict));
    }

    [Test]
    public void Censored_differences_do_not_borrow_the_p_value_of_exact_ones()
    {
        Differences exact = Pair(Judge(20, _ => 8).Runs), censored = Pair(Judge(20, _ => AtLeast(8)).Runs);
        HypothesisFamily family = new([[exact, censored]], primaryCount: 1);
        Assert.That(family.Verdict(censored, Metric.Criterion).Kind, Is.EqualTo(VerdictKind.Incomplete));
    }

    [Test]
    public void A_bare_majority_of_many_pairs_is_no_evidence() =>
        Assert.That(SequentialTest.SignEvidence(2000, 1001), Is.EqualTo(0.028).Within(0.001));

    /// <summary>The true median gain equals the margin, so every verdict is false. Censored runs look far better than
    /// they are, and informative censoring hits only those that contradict the gain.</summary>
    [Test, Long]
    public void Verdicts_and_intervals_keep_their_error_rates(
        [Values(0.05, 0.3)] double share, [Values] bool isInformative)
    {
        int studies = Sizes.Of(100, full: 2000);
        List<int> falseVerdicts = [], missedMedians = [];
        for (int study = 0; study < studies; study++)
        {
            Random random = new(study);
            Measurement[] runs = [.. Runs("base", 60, _ => 12), .. Runs("other", 60, _ => Observed(random))];
            Differences[] looks = [.. Enumerable.Range(5, 56)
                .Select(seeds => Pair([.. runs.Where(run => (int)run.Key.Seed <= seeds)]))];
            if (looks.Any(look => Verdict(look) is VerdictKind.Better or VerdictKind.Equivalent))
                falseVerdicts.Add(study);
            if (looks[^1].TypicalDifference is { Low: > -Margin } or { High: < -Margin }) missedMedians.Add(study);
        }

        Assert.That(falseVerdicts, Has.Count.AtMost(EquivalenceTest.Alpha * studies), string.Join(' ', falseVerdicts));
        Assert.That(missedMedians, Has.Count.AtMost(0.1 * studies), string.Join(' ', missedMedians));

        CensoredValue Observed(Random random)
        {
            double noise = random.NextDouble() - 0.5;
            double chance = isInformative ? share * (1 + Math.Sign(noise)) : share;
            return random.NextDouble() < chance ? AtLeast(10) : 12 - Margin + noise;
        }
    }

    private static CensoredValue AtLeast(double value) => new(value, CensoringKind.AtLeast);

    private static VerdictKind Verdict(Differences pairs) =>
        new HypothesisFamily([[pairs]], primaryCount: 1).Verdict(pairs, Metric.Criterion).Kind;

    private static Differences Pair(IReadOnlyList<Measurement> runs)
    {
        SetSample[] sets = SetSample.Group(runs);
        return Differences.Of(sets[1], sets[0], sets[0].Runs.Count, Metric, Margin);
    }

    /// <summary>Compares a set with a baseline that waits about 12 s.</summary>
    private static StudyComparison Judge(int seeds, Func<int, CensoredValue> wait) => StudyComparison.Of(
        [.. Runs("base", seeds, seed => 12 + seed % 7 / 50.0), .. Runs("other", seeds, wait)],
        Criteria.Default with { Decides = [Wait] });

    private static IEnumerable<Measurement> Runs(string set, int seeds, Func<int, CensoredValue> wait) =>
        from seed in Enumerable.Range(1, seeds)
        let value = wait(seed)
        select StudyTests.Run(set, (ulong)seed, null) with { Values = [new(Wait, value.Value, value.Censoring)] };
}
