namespace FlowSim.Tests.Analysis;

/// <summary>Which assumption moves an answer most, and what all of them do together.</summary>
public sealed class SensitivityStudyTests
{
    private static readonly Criteria Decides = Criteria.Default with { Decides = ["finality-p50"] };

    [Test]
    public void What_moves_the_answer_most_comes_first()
    {
        SensitivityAnswer answer = Of(World("near", "yes", 1.1), World("load", "high", 1.4), World("load", "low", 0.9));
        Assert.That(answer.MostInfluential, Is.EqualTo("load"));
        Assert.That(answer.Variants.Select(one => (one.Name, Math.Round(one.Shift!.Value, 3), one.Reverses)),
            Is.EqualTo(new[] { ("load=high", 0.4, false), ("load=low", -0.1, false), ("near=yes", 0.1, false) }));
    }

    [Test]
    public void A_small_move_is_none() => Assert.That(Of(World("near", "yes", 1.01)).MostInfluential, Is.Null);

    [TestCase(-0.5, 0, VerdictKind.Better, true, false)]
    [TestCase(0.5, 2, VerdictKind.Undecided, false, false)]
    [TestCase(0.01, 0, VerdictKind.Undecided, false, false)]
    [TestCase(-0.5, 2, VerdictKind.Undecided, false, true)]
    public void A_verdict_is_reversed_or_may_be(double slower, double noise,
        VerdictKind verdict, bool reverses, bool may)
    {
        OtherRuns world = World("load", "high", slower, noise);
        VariantEffect variant = Of(world).Variants.Single();
        Assert.That((variant.Verdict, variant.Reverses, variant.MayReverse), Is.EqualTo((verdict, reverses, may)));
        Assert.That(SensitivityText.ListReversals("s", Study(world).Answers).Count(),
            Is.EqualTo(reverses || may ? 1 : 0));
    }

    [Test]
    public void A_variant_that_lacks_values_is_no_all_clear()
    {
        OtherRuns open = World("load", "high", -0.5, noise: 2);
        OtherRuns missing = World("load", "low", 1);
        missing = missing with { Runs = [.. missing.Runs.SkipLast(1), missing.Runs[^1] with { Values = [] }] };
        Assert.That(Of(open, missing).Variants.Select(one => one.MayReverse), Is.All.True);
        Assert.That(ReversalKey.Format("s", Study(open, missing).Answers[0]), Is.EqualTo(
                "s: other − base: mostly worse may turn with load=high (-0.500 s so far), load=low (incomplete)"),
            "released baselines hold this line");
    }

    [Test]
    public void A_rare_run_that_outweighs_the_others_may_reverse_the_verdict()
    {
        OtherRuns rare = World("load", "high", 0.5);
        rare = rare with { Runs = [.. rare.Runs.SkipLast(1), JudgementTests.Run("other", 9, -20, null)] };
        VariantEffect variant = Of(rare).Variants.Single();
        Assert.That((variant.MayReverse, Math.Round(variant.Estimate!.Value, 3),
            Math.Round(variant.MeanDifference!.Value, 3)), Is.EqualTo((true, 0.5, -1.751)));
    }

    [Test]
    public void All_together_are_not_an_assumption() => Assert.That(
        Of(World("a", "up", 1.5), World("b", "down", 0.8), World(VariedAnswer.AllTogether, "highest", 1.9))
            .MostInfluential, Is.EqualTo("a"));

    [Test]
    public void The_ends_of_all_together_are_what_moves_furthest_either_way()
    {
        VariedAnswer answer = Study(World("a", "up", 1.5), World("a", "more", 1.7), World("b", "up", 1.2),
            World("b", "down", 0.8), World("c", "none", 1)).Answers[0];
        (string end, IReadOnlyList<VariantAnswer> worlds) = answer.Extremes.Single();
        Assert.That(end, Is.EqualTo("highest"), "one assumption alone gives the lowest");
        Assert.That(worlds.Select(world => world.Name), Is.EqualTo(new[] { "a=more", "b=up" }));
    }

    [Test]
    public void Of_one_set_the_figure_itself_is_the_answer()
    {
        Measurement[] alone = Set("one", 2, 0);
        var study = SensitivityStudy.Of(alone, [new OtherRuns("load", "high", Set("one", 3, 0))], Decides);
        SensitivityAnswer answer = SensitivityResult.Of(study).Answers.Single();
        Assert.That((answer.Reference, answer.MostInfluential), Is.EqualTo(((string?)null, "load")));
        Assert.That(answer.Variants.Single().Estimate!.Value, Is.EqualTo(3.0045).Within(1e-9));
    }

    private static SensitivityAnswer Of(params OtherRuns[] worlds) =>
        SensitivityResult.Of(Study(worlds)).Answers.Single();

    private static SensitivityStudy Study(params OtherRuns[] worlds) =>
        SensitivityStudy.Of(World("", "", 1).Runs, worlds, Decides);

    /// <summary>A world in which the second set is slower than the first by so much.</summary>
    private static OtherRuns World(string assumption, string instead, double slower, double noise = 0) =>
        new(assumption, instead, [.. Set("base", 2, 0), .. Set("other", 2 + slower, noise)]);

    private static Measurement[] Set(string set, double finality, double noise) =>
    [
        .. Enumerable.Range(0, 10).Select(seed => JudgementTests.Run(
            set, (ulong)seed, finality + 0.001 * seed + (seed % 2 == 0 ? noise : -noise), null)),
    ];
}
