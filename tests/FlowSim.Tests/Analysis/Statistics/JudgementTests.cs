namespace FlowSim.Tests.Analysis;

public sealed class JudgementTests
{
    /// <summary>Newcombe 1998, table I, Wilson's method; at the ends 1 − 0.025^(1/n), which is exact.</summary>
    [TestCase(81, 263, 0.2553, 0.3662)]
    [TestCase(15, 148, 0.0624, 0.1605)]
    [TestCase(1, 29, 0.0061, 0.1718)]
    [TestCase(0, 20, 0.0, 0.1684)]
    [TestCase(20, 20, 0.8316, 1.0)]
    [TestCase(0, 1000, 0.0, 0.0037)]
    public void TheIntervalOfAShareAgreesWithPublishedTables(int k, int n, double low, double high)
    {
        Estimate share = Proportion.Compute(k, n);
        Assert.That(share.Low, Is.EqualTo(low).Within(5.1e-5));
        Assert.That(share.High, Is.EqualTo(high).Within(5.1e-5));
    }

    /// <summary>The same table, Clopper and Pearson's method.</summary>
    [TestCase(81, 263, 0.2527, 0.3676)]
    [TestCase(15, 148, 0.0578, 0.1617)]
    [TestCase(1, 29, 0.0009, 0.1776)]
    [TestCase(0, 20, 0.0, 0.1684)]
    public void TheExactIntervalAgreesWithPublishedTables(int k, int n, double low, double high)
    {
        Estimate share = Proportion.Exact(k, n);
        Assert.That(share.Low, Is.EqualTo(low).Within(5.1e-5));
        Assert.That(share.High, Is.EqualTo(high).Within(5.1e-5));
    }

    /// <summary>Ranks of the sign test's 90 % interval, as printed in tables of the binomial (n, ½).</summary>
    [TestCase(4, 0)]
    [TestCase(5, 1)]
    [TestCase(8, 2)]
    [TestCase(10, 2)]
    [TestCase(20, 6)]
    [TestCase(30, 11)]
    public void TheIntervalOfAMedianIsBetweenOrderStatistics(int n, int rank)
    {
        double[] runs = new double[n];
        for (int i = 0; i < n; i++) runs[i] = n - i;
        Estimate median = Median.Compute(runs, "s")!;
        Assert.That(median.Value, Is.EqualTo((n + 1) / 2.0));
        Assert.That(median.Low, Is.EqualTo(rank == 0 ? double.NaN : rank));
        Assert.That(median.High, Is.EqualTo(rank == 0 ? double.NaN : n + 1 - rank));
    }

    /// <summary>Of five outages one was not over: the median is known, its upper end is not.</summary>
    [Test]
    public void AMedianIsKnownAlthoughSomeRunsEndedFirst()
    {
        Estimate median = Median.Compute([1, 2, 3, 4, new CensoredValue(5, CensoringKind.AtLeast)], "s")!;
        Assert.That(median.ToText(0), Is.EqualTo("3 [1 or more] (n=5)"));
        Estimate late = Median.Compute(
            [1, 2, new CensoredValue(3, CensoringKind.AtLeast), new CensoredValue(4, CensoringKind.AtLeast),
            new CensoredValue(5, CensoringKind.AtLeast)], "s")!;
        Assert.That(late.ToText(0), Is.EqualTo("≥ 3 [1 or more] (n=5), censored in 3"));
    }

    /// <summary>Holm's own step-down by hand: 4 × 0.005, 3 × 0.01, 2 × 0.03, and 0.04 raised to that.</summary>
    [Test]
    public void HolmStepsDownAndNeverFalls() =>
        Assert.That(Holm.Adjust([(0.01, 1), (0.04, 1), (0.03, 1), (0.005, 1)]),
            Is.EqualTo(new[] { 0.03, 0.06, 0.06, 0.02 }).Within(1e-12));

    /// <summary>0.04 at four fifths of the weight is 0.05; then the other has all of it.</summary>
    [Test]
    public void WhatMattersMostIsTestedAtTheLargerShare() =>
        Assert.That(Holm.Adjust([(0.05, 0.2), (0.04, 0.8)]), Is.EqualTo(new[] { 0.05, 0.05 }).Within(1e-12));

    [TestCase(0.5, 0.1, 1.0, true, VerdictKind.Equivalent)]
    [TestCase(0.5, 0.1, 0.4, true, VerdictKind.Better)]
    [TestCase(0.5, 0.1, 0.4, false, VerdictKind.Worse)]
    [TestCase(-0.5, 0.1, 0.4, false, VerdictKind.Better)]
    [TestCase(0.5, 0.1, 0.4, null, VerdictKind.Differs)]
    [TestCase(0.5, 0.1, null, null, VerdictKind.Differs)]
    [TestCase(0.5, 0.1, 0.51, true, VerdictKind.Undecided)]
    [TestCase(0.5, 0.1, 0.49, true, VerdictKind.Undecided)]
    [TestCase(0.001, 0.1, null, true, VerdictKind.Undecided)]
    [TestCase(0.001, 0.1, 0.02, true, VerdictKind.Undecided)]
    [TestCase(0.0, 0.0, null, true, VerdictKind.Identical)]
    [TestCase(0.1, 0.0, 0.2, true, VerdictKind.Equivalent)]
    [TestCase(0.3, 0.0, 0.2, true, VerdictKind.Better)]
    public void TheClaimFollowsEvidenceMarginAndDirection(
        double mean, double deviation, double? margin, bool? isHigherGood, VerdictKind claim)
    {
        var sample = new PairedSample(SequentialTest.MinPairsForMean, mean, deviation);
        Assert.That(EquivalenceTest.Judge(sample, mean, SequentialTest.PValue(sample, margin ?? 0), margin,
            isHigherGood), Is.EqualTo(claim));
    }

    /// <summary>A set that is mostly a little better and at times much worse is neither.</summary>
    [Test]
    public void RarePairsThatOutweighTheOthersMakeADifferenceWithoutADirection()
    {
        PairedSample sample = new(SequentialTest.MinPairsForMean, 0.5, 0.1);
        double p = SequentialTest.PValue(sample, 0.01);
        Assert.That(EquivalenceTest.Judge(sample, -0.01, p, 0.01, false), Is.EqualTo(VerdictKind.Differs));
        Assert.That(EquivalenceTest.Judge(sample, 0, p, 0.01, false), Is.EqualTo(VerdictKind.Worse));
    }

    /// <summary>Pairs that all differ by one: 2ⁿ/(n + 1) reaches 20 with eight, and 1,000 with fourteen.</summary>
    [TestCase(2, 1, VerdictKind.Undecided)]
    [TestCase(7, 1, VerdictKind.Undecided)]
    [TestCase(8, 1, VerdictKind.Better)]
    [TestCase(13, 50, VerdictKind.Undecided)]
    [TestCase(14, 50, VerdictKind.Better)]
    public void AFewPairsThatDifferByTheSameShowNothing(int pairs, int claims, VerdictKind claim)
    {
        double[] differences = new double[pairs];
        Array.Fill(differences, -1);
        PairedSample sample = PairedSample.Of(differences)!;
        Assert.That(EquivalenceTest.Judge(sample, -1, claims * SequentialTest.PValue(sample, 0.5), 0.5, false),
            Is.EqualTo(claim));
        Assert.That(SeedsNeeded.Estimate(sample, 0.5, claims / EquivalenceTest.Alpha),
            Is.EqualTo(claims == 1 ? 8 : 14));
    }

    /// <summary>1.1 − 1 and 0.7 − 0.6 differ in the last bits only.</summary>
    [Test]
    public void RoundingIsNoSpread()
    {
        PairedSample sample = PairedSample.Of([1.1 - 1, 0.7 - 0.6])!;
        Assert.That(sample.Deviation, Is.GreaterThan(0));
        Assert.That(sample.HasSpread, Is.False);
    }

    [Test]
    public void ADifferenceThatTheAdjustmentTakesAwayIsUndecided()
    {
        var sample = new PairedSample(SequentialTest.MinPairsForMean, 0.5, 0.7);
        double p = SequentialTest.PValue(sample, 0.1);
        Assert.That(p, Is.LessThan(0.05));
        Assert.That(EquivalenceTest.Judge(sample, 0.5, p, 0.1, true), Is.EqualTo(VerdictKind.Better));
        Assert.That(EquivalenceTest.Judge(sample, 0.5, 100 * p, 0.1, true), Is.EqualTo(VerdictKind.Undecided));
    }

    /// <summary>Of simulated studies with as many seeds as were named, about four fifths decide.</summary>
    [TestCase(0.5, null)]
    [TestCase(1.0, null)]
    [TestCase(0.0, 0.8)]
    public void TheSeedsNamedDecideInFourOfFiveStudies(double effect, double? margin)
    {
        int seeds = SeedsNeeded.Estimate(new PairedSample(5, effect, 1) { PositivePairs = 4 },
            margin, 1 / EquivalenceTest.Alpha)!.Value;
        int decided = 0;
        for (ulong study = 0; study < 500; study++)
        {
            PairedSample sample = PairedSample.Of([.. Enumerable.Range(0, seeds)
                .Select(i => effect + Normal("power", study, (ulong)i))])!;
            double p = SequentialTest.PValue(sample, margin ?? 0);
            decided += EquivalenceTest.Judge(sample, effect, p, margin, true) is VerdictKind.Undecided ? 0 : 1;
        }

        Assert.That(decided / 500.0, Is.InRange(0.72, 0.97));
    }

    /// <summary>Runs that took the same course say nothing about the others.</summary>
    [Test]
    public void EquivalenceTakesPairsInWhichTheSetsActedDifferently()
    {
        PairedSample sample = new(60, 0.001, 0.01) { IdenticalPairs = 30 };
        Assert.That(SequentialTest.IsEquivalent(sample, 0.1), Is.False);
        Assert.That(SequentialTest.IsEquivalent(sample with { IdenticalPairs = 20 }, 0.1), Is.True);
        Assert.That(SeedsNeeded.Estimate(sample, 0.1, 20), Is.EqualTo(80));
    }

    /// <summary>Fifty metrics without a difference, looked at after every seed: any of them is called better or worse
    /// in at most 5 % of the comparisons.</summary>
    [Test, Long]
    public void FalseClaimsAreAsRareAsPromised()
    {
        ulong comparisons = Sizes.Of(80UL, full: 400UL);
        int wrong = 0;
        for (ulong comparison = 0; comparison < comparisons; comparison++) wrong += IsWrong(comparison) ? 1 : 0;
        Assert.That(wrong / (double)comparisons, Is.LessThan(0.05));
    }

    [Test]
    public void AStudyIsJudgedByTheMarginOfTheScenario()
    {
        Measurement[] runs = [.. Enumerable.Range(1, 40).SelectMany(i => (Measurement[])
        [
            Run("base", (ulong)i, 1.60 + 0.001 * (i % 5), i == 3 ? null : 0.2),
            Run("other", (ulong)i, 1.63 + 0.001 * (i % 7), -0.3),
        ])];
        PairedVerdict end = Of(runs, "epoch-end-error").Others[0];
        using (Assert.EnterMultipleScope())
        {
            Assert.That(ClaimOf(runs, null), Is.EqualTo(VerdictKind.Worse));
            Assert.That(ClaimOf(runs, new Margin(0.04, false)), Is.EqualTo(VerdictKind.Equivalent));
            Assert.That(ClaimOf(runs, new Margin(0.01, true)), Is.EqualTo(VerdictKind.Worse));
            Assert.That(end.Verdict, Is.EqualTo(VerdictKind.Incomplete), "a seed lacks it in the baseline");
            Assert.That(CompareTable.VerdictText(Of(runs, "epoch-end-error"), end),
                Is.EqualTo("unknown: 1 seed not measured in both"));
            // |−0.3| − |0.2|: distances from 0.
            Assert.That(end.Difference!.Value, Is.EqualTo(0.1).Within(1e-12));
            Assert.That(Of(runs, "block-rate").Others[0].Verdict, Is.EqualTo(VerdictKind.NotMeasured));
        }
    }

    /// <summary>What only one of two sets ever comes to is not "not measured": the other may never recover.</summary>
    [Test]
    public void AMetricThatOneSetHasNowhereIsIncomplete()
    {
        Measurement[] runs =
        [
            Run("base", 1, 1.60, null), Run("base", 2, 1.61, null),
            Run("other", 1, 1.63, 0.3), Run("other", 2, 1.64, 0.3),
        ];
        ComparedMetric end = Of(runs, "epoch-end-error");
        Assert.That(end.Others[0].Verdict, Is.EqualTo(VerdictKind.Incomplete));
        Assert.That(CompareTable.VerdictText(end, end.Others[0]),
            Is.EqualTo("unknown: 2 seeds not measured in both"));
    }

    internal static Measurement Run(string set, ulong seed, double finality, double? endError)
    {
        List<MetricValue> values = [new("finality-p50", finality)];
        if (endError is { } error) values.Add(new("epoch-end-error", error));
        return StudyTests.Run(set, seed, null) with { Values = values };
    }

    private static bool IsWrong(ulong comparison)
    {
        var differences = new List<double>[50];
        for (int metric = 0; metric < 50; metric++) differences[metric] = [];
        for (ulong seed = 0; seed < 40; seed++)
        {
            for (ulong metric = 0; metric < 50; metric++)
                differences[metric].Add(Normal("error rates", comparison, 50 * seed + metric));
            if (seed == 0) continue;
            PairedSample[] samples = [.. differences.Select(of => PairedSample.Of(of)!)];
            double[] adjusted = Holm.Adjust([.. samples.Select(sample => (SequentialTest.PValue(sample, 0), 1.0))]);
            if (adjusted.Any(p => p <= EquivalenceTest.Alpha)) return true;
        }

        return false;
    }

    private static double Normal(string purpose, ulong study, ulong i)
    {
        double p = ((new KeyedRandom(7).For(purpose).Draw(study, i, 0) >> 11) + 0.5) / (1UL << 53);
        return DeterministicMath.NormalQuantile(p);
    }

    private static VerdictKind ClaimOf(Measurement[] runs, Margin? margin) =>
        Of(runs, "finality-p50", margin).Others[0].Verdict;

    private static ComparedMetric Of(Measurement[] runs, string metric, Margin? margin = null)
    {
        Dictionary<string, Margin> margins = new(StringComparer.Ordinal);
        if (margin is { } own) margins.Add(metric, own);
        return StudyComparison.Of(runs, new Criteria([], margins)).Metrics
            .Single(judged => string.Equals(judged.Metric.Name, metric, StringComparison.Ordinal));
    }
}
