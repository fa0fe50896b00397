namespace FlowSim.Tests.Analysis;

/// <summary>The one sentence that puts more than two sets in order.</summary>
public sealed class RankingTests
{
    private const string Decides = "finality-p50";

    [Test]
    public void SetsStandInTheOrderThatIsShown()
    {
        Measurement[][] sets = [Runs("base", 2.0), Runs("slower", 3.0), Runs("faster", 1.0)];
        Assert.That(Groups(sets), Is.EqualTo(new[] { "faster", "base", "slower" }));
        Assert.That(Sentence(sets), Does.StartWith("faster "));
    }

    /// <summary>Both are worse than the baseline, but neither is shown to be worse than the other.</summary>
    [Test]
    public void WhatIsNotShownIsNoOrder()
    {
        Measurement[] noisy = [.. Runs("noisy", 3).Select((run, i) => With(run, i % 2 == 0 ? 2.8 : 3.3))];
        Assert.That(Groups(Runs("base", 2), Runs("b", 3), noisy), Is.EqualTo(new[] { "base", "b noisy" }));
    }

    [Test]
    public void AChainThatStoppedHasNoPlaceHoweverFastItWas()
    {
        Measurement[] halting = [.. Runs("halting", 0.1)
            .Select((run, i) => i < 3 ? run with { Halted = new Halt(SimTime.FromSeconds(9), null) } : run)];
        Assert.That(Groups(Runs("base", 2), halting, Runs("lucky", 0.1)[..7]), Is.EqualTo(new[] { "base" }));
    }

    [Test]
    public void TwoSetsOrNoGoodDirectionNeedNone()
    {
        Assert.That(Sentence(Runs("base", 2), Runs("slower", 3)), Is.Null);
        JudgedStudy judged = Judged("target-view-duration", Runs("a", 1), Runs("b", 2), Runs("c", 3));
        Assert.That(RankingText.Of(judged, judged.Metrics[0]), Is.Null);
    }

    [Test]
    public void AMetricThatDoesNotDecideIsOrderedAgainstTheBaselineOnly()
    {
        JudgedStudy judged = Judged("lost-views", Runs("a", 1), Runs("b", 2), Runs("c", 3));
        JudgedMetric other = judged.Metrics.First(one => one.Metric.Name is Decides);
        Assert.That((other.Lead(1, 2), other.Lead(2, 1)), Is.EqualTo((0, 0)));
        Assert.That(Ranking.Of(judged, other)!.Groups[^1].Claims, Has.Member(Claim.Undecided));
    }

    /// <summary>Figures per view flatter a set that stood still, whether it is the baseline or not.</summary>
    [TestCase("base", 1.0, 2.0)]
    [TestCase("other", 2.0, 1.0)]
    public void WhoStoodStillForLongerIsNotBetterByViews(string still, double ofBase, double ofOther)
    {
        Measurement[] runs = [.. Runs("base", ofBase).Concat(Runs("other", ofOther)).Select(run => run with
        {
            Values = [.. run.Values, new MetricValue("wait-over-10s",
                run.Key.Set.Equals(still, StringComparison.Ordinal) ? 0.2 : 0)],
        })];
        Assert.That(Judged(Decides, runs).Metrics[0].Others[0].Claim, Is.EqualTo(Claim.Differs));
    }

    private static string? Sentence(params Measurement[][] sets)
    {
        JudgedStudy judged = Judged(Decides, sets);
        string? sentence = RankingText.Of(judged, judged.Metrics[0]);
        if (sentence is not null) Assert.That(Answer.Of(judged).Sentences[0], Is.EqualTo(sentence));
        return sentence;
    }

    private static IEnumerable<string> Groups(params Measurement[][] sets)
    {
        JudgedStudy judged = Judged(Decides, sets);
        return Ranking.Of(judged, judged.Metrics[0])!.Groups
            .Select(group => string.Join(' ', group.Sets.Select(set => set.Set)));
    }

    private static JudgedStudy Judged(string decides, params Measurement[][] sets) =>
        JudgedStudy.Of([.. sets.SelectMany(set => set)], new Criteria([decides], Criteria.Usual.Margins));

    /// <summary>Ten runs about a figure.</summary>
    private static Measurement[] Runs(string set, double figure) =>
        [.. Enumerable.Range(0, 10).Select(i => JudgementTests.Run(set, (ulong)i, figure + 0.002 * i, null))];

    private static Measurement With(Measurement run, double figure) =>
        run with { Values = [new MetricValue(Decides, figure)] };
}
