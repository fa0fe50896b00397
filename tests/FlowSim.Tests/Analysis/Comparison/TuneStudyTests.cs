namespace FlowSim.Tests.Analysis;

/// <summary>What a search advises, with flags alone and with a release.</summary>
public sealed class TuneStudyTests
{
    private const string Wait = "wait-to-finality-p50";
    private const string Timeouts = "local-timeouts";
    private const string EpochEnd = "epoch-end-error";

    private static readonly Bound Limit = new(new Limit(MetricCatalogue.Named(Timeouts), null, 400), null, []);
    private static readonly ChangedParameter Flag =
        new("hotstuff-min-timeout", "900ms", "1045ms", NeedsRelease: false);
    private static readonly ChangedParameter Constant = new("KI", "0.06", "0.6", NeedsRelease: true);

    [Test]
    public void Flags_that_need_the_release_are_not_offered_alone()
    {
        ScenarioResult result = Result(Study(10, ("today", 3, 75), ("flags", 2.8, 569), ("release", 2, 70)));
        TuneResult tune = result.Tune!;
        Assert.That((tune.Overall.Advice, tune.Overall.Set), Is.EqualTo((TuneAdvice.Change, "release")));
        Assert.That((tune.FlagsOnly!.Advice, tune.FlagsOnly.Set), Is.EqualTo((TuneAdvice.Keep, (string?)null)));
        Assert.That(tune.Find("release").Flags, Is.Null);
        Assert.That(ComposedAnswerWriter.Markdown(ResultText.Of(result)), Does.Not.Contain($"--{Flag.Name}"));
    }

    [Test]
    public void Each_track_has_its_own_recommendation()
    {
        TuneResult tune = Result(Study(10, ("today", 3, 75), ("flags", 2.6, 75), ("release", 2, 75))).Tune!;
        Assert.That(tune.Chosen.Select(set => (set.Set, set.Flags)),
            Is.EqualTo(new (string, string?)[] { ("release", null), ("flags", "--hotstuff-min-timeout=900ms") }));
        Assert.That(tune.FlagsOnly!.Advice, Is.EqualTo(TuneAdvice.Change));
    }

    [Test]
    public void Flags_that_multiply_timeouts_are_no_stopgap_until_the_release()
    {
        ScenarioResult result = Result(Study(10, ("today", 3, 75), ("flags", 2.6, 390), ("release", 2, 75)));
        Assert.That(result.Tune!.FlagsOnly!.Advice, Is.EqualTo(TuneAdvice.TradeOff));
        Assert.That(ComposedAnswerWriter.Markdown(ResultText.Of(result)), Does.Not.Contain($"--{Flag.Name}"));
    }

    [Test]
    public void A_tie_names_the_winners_of_a_comparison_and_asks_for_no_release()
    {
        StudyComparison judged = Study(10, ("today", 3, 75), ("flags", 2.01, 75), ("release", 2, 75));
        TuneChoice choice = Result(judged).Tune!.Overall;
        Assert.That(choice.Decision.Winners, Is.EqualTo(Decision.Of(judged).Winners).And.Exactly(2).Items);
        Assert.That(choice.Set, Is.EqualTo("flags"));
    }

    [TestCase(10, 3.0, 75, 3.4, 75, TuneAdvice.Keep)]
    [TestCase(10, 3.0, 75, 3.01, 75, TuneAdvice.Keep)]
    [TestCase(10, 3.0, 500, 3.4, 75, TuneAdvice.Change, Description = "today's set is ruled out")]
    [TestCase(10, 3.0, 500, 2.0, 500, TuneAdvice.NoneEligible)]
    [TestCase(3, 3.0, 75, 2.0, 75, TuneAdvice.Inconclusive)]
    [TestCase(5, 3.0, 75, 2.0, 75, TuneAdvice.Inconclusive)]
    public void A_change_needs_a_win_over_todays_set_unless_that_is_ruled_out(
        int seeds, double today, double todayTimeouts, double wait, double timeouts, TuneAdvice advice)
    {
        StudyComparison judged = Study(seeds, ("today", today, todayTimeouts), ("release", wait, timeouts));
        Assert.That(Result(judged).Tune!.Overall.Advice, Is.EqualTo(advice));
    }

    [Test]
    public void A_gain_that_costs_in_another_primary_metric_is_no_recommendation()
    {
        (string, double, double)[] sets = [("today", 3, 200), ("release", 2, 300)];
        Assert.That(Result(Study(10, [Wait, Timeouts], sets)).Tune!.Overall.Advice, Is.EqualTo(TuneAdvice.TradeOff));
        sets = [("today", 3, 200), ("flags", 2.5, 50), ("release", 2, 150)];
        Assert.That(Result(Study(20, [Wait, Timeouts], sets)).Tune!.Overall.Advice,
            Is.EqualTo(TuneAdvice.NoSingleWinner));
    }

    [Test]
    public void Of_tied_winners_one_that_never_breaks_a_limit_is_taken() => Assert.That(
        Result(Study(10, ("today", 3, 10), ("risky", 2, 10), ("steady", 2.01, 10))).Tune!.Overall.Set,
        Is.EqualTo("steady"));

    [Test]
    public void Epochs_that_end_early_are_a_drawback_in_the_conclusion()
    {
        ScenarioResult result = Result(Study(10, ("today", 3, 75), ("early", 2, 75)));
        Assert.That(result.Drawbacks.Select(one => (one.Contrast.Set, one.Contrast.Metric)),
            Is.EqualTo(new[] { ("early", EpochEnd) }));
        Assert.That(result.Answer, Does.Contain(Constant.Value).And.Contain("49.0 s early"));
    }

    private static ScenarioResult Result(StudyComparison judged)
    {
        ScenarioResult result = ResultText.WithAnswer(TuneEvaluation.AddTo(SetEvaluation.Evaluate(judged), judged,
            TuneEvaluation.Evaluate(judged, [.. judged.Study.Sets.Skip(1).Select(set =>
                new ProposedSet(set, set is "flags" ? [Flag] : [Flag, Constant]))], searchedFlags: true)));
        return result;
    }

    private static StudyComparison Study(int seeds, params (string Set, double Wait, double Timeouts)[] sets) =>
        Study(seeds, [Wait], sets);

    private static StudyComparison Study(int seeds, string[] decides, (string Set, double Wait, double Timeouts)[] sets)
    {
        Criteria criteria = Criteria.Default with { Decides = decides };
        Measurement[] runs =
        [
            .. from set in sets
               from seed in Enumerable.Range(0, seeds)
               let isBroken = set.Set is "risky" && seed == 7
               select StudyTests.Run(set.Set, (ulong)seed, null) with
               {
                   Values = [new MetricValue(Wait, set.Wait + 0.001 * seed),
                       new MetricValue(Timeouts, isBroken ? 900 : set.Timeouts + 0.002 * seed),
                       new MetricValue(EpochEnd, set.Set is "early" ? -49 - 0.01 * seed : 0.3)],
               },
        ];
        return StudyComparison.Of(runs, criteria) with
        {
            Shortlist = Shortlist.Of([Limit], [new VariantRuns(VariantComparison.BaseCase, runs)]),
        };
    }
}
