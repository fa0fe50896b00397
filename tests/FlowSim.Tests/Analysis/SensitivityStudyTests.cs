namespace FlowSim.Tests.Analysis;

/// <summary>Which assumption moves an answer most, and what all of them do together.</summary>
public sealed class SensitivityStudyTests
{
    private static readonly Criteria Decides = Criteria.Usual with { Decides = ["finality-p50"] };

    [Test]
    public void What_moves_the_answer_most_comes_first() => Assert.That(
        Sentence(World("near", "yes", 1.1), World("load", "high", 1.4), World("load", "low", 0.9)),
        Is.EqualTo("The answer hangs most on load: between +0.900 and +1.400 s; no assumption turns it."));

    [Test]
    public void A_small_move_is_none() => Assert.That(Sentence(World("near", "yes", 1.01)), Is.EqualTo(
        "The answer hangs on no single assumption: none is shown to move it by more than 0.02 s; "
            + "no assumption turns it."));

    [Test]
    public void A_verdict_that_turns_or_gets_lost_is_told()
    {
        Assert.That(Sentence(World("load", "high", -0.5)),
            Does.EndWith("; mostly worse turns to mostly better with load=high."));
        Assert.That(Sentence(World("load", "high", 0.5, noise: 2)),
            Does.EndWith("; no assumption is shown to turn it, but it is not shown with load=high."));
        Assert.That(Sentence(World("load", "low", 0.01)),
            Does.EndWith("; no assumption is shown to turn it, but it is within the margin of 0.02 s with load=low."));
    }

    [Test]
    public void A_world_where_it_looks_the_other_way_is_no_all_clear()
    {
        OtherRuns open = World("load", "high", -0.5, noise: 2);
        OtherRuns missing = World("load", "low", 1);
        missing = missing with { Runs = [.. missing.Runs.SkipLast(1), missing.Runs[^1] with { Values = [] }] };
        const string Turn = "mostly worse may turn with load=high (-0.500 s so far), load=low (incomplete)";
        Assert.That(Sentence(open, missing), Does.EndWith($"; {Turn}."));
        Assert.That(SensitivityText.Turns("s", Study(open, missing).Answers),
            Is.EqualTo(new[] { $"s: other − base: {Turn}" }));
        Assert.That(SensitivityText.Turns("s", Study(World("load", "high", 0.5, noise: 2)).Answers), Is.Empty);
        JudgedStudy judged = JudgedStudy.Of(World("", "", 1).Runs, Decides) with { Challenged = Study(open).Answers };
        Assert.That(Answer.Of(judged).Against, Does.Contain("load=high"));
    }

    [Test]
    public void A_rare_run_that_outweighs_the_others_may_turn_the_verdict()
    {
        OtherRuns rare = World("load", "high", 0.5);
        rare = rare with { Runs = [.. rare.Runs.SkipLast(1), JudgementTests.Run("other", 9, -20, null)] };
        Assert.That(Sentence(rare),
            Does.EndWith("; mostly worse may turn with load=high (typically +0.500 s so far, in the mean -1.751 s)."));
    }

    [Test]
    public void All_together_reach_as_far_as_any_alone() => Assert.That(
        Sentence(World("a", "up", 1.5), World("b", "down", 0.8), World(VariedAnswer.Together, "highest", 1.9)),
        Does.Contain(" a: between +1.000 and +1.500 s, with all together between +0.800 and +1.900 s;"));

    [Test]
    public void The_ends_of_all_together_are_what_moves_furthest_either_way()
    {
        VariedAnswer answer = Study(World("a", "up", 1.5), World("a", "more", 1.7), World("b", "up", 1.2),
            World("b", "down", 0.8), World("c", "none", 1)).Answers[0];
        (string end, IReadOnlyList<AnswerThere> worlds) = answer.Extremes.Single();
        Assert.That(end, Is.EqualTo("highest"), "one assumption alone gives the lowest");
        Assert.That(worlds.Select(world => world.Name), Is.EqualTo(new[] { "a=more", "b=up" }));
    }

    [Test]
    public void Of_one_set_the_figure_itself_is_the_answer()
    {
        Measurement[] alone = Set("one", 2, 0);
        var study = SensitivityStudy.Of(alone, [new OtherRuns("load", "high", Set("one", 3, 0))], Decides);
        Assert.That(SensitivityText.Of(study), Is.EqualTo(
            new[] { "The answer hangs most on load: between 2.005 and 3.005 s." }));
    }

    private static string Sentence(params OtherRuns[] worlds) => SensitivityText.Of(Study(worlds)).Single();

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
