using static FlowSim.Tests.Answers.DecisionTests;

namespace FlowSim.Tests.Answers;

/// <summary>The Answer to a sweep of one numeric parameter, on made-up runs. Each level is its value, followed by
/// <c>!</c> if it breaks the limit, or by <c>?</c> if that is not confirmed.</summary>
public sealed class ThresholdTests
{
    private const string P50 = "wait-to-finality-p50", Lost = "lost-views", Timeouts = "local-timeouts";

    private const string Limit = "The limit on views without a finalized block is ";

    [TestCase("9 8 7 6! 5!", "met for KP from 9 down to 7, but not at 6.")]
    [TestCase("8 5! 9 6 7", "met for KP from 9 down to 6, but not at 5.")]
    [TestCase("1 2 3!", "met for KP from 1 up to 2, but not at 3.")]
    [TestCase("3 1! 2 4!", "met for KP from 2 up to 3, but not at 1 or 4.")]
    [TestCase("9 8 7? 6!", "met for KP from 9 down to 8, but not at 6.")]
    [TestCase("9 8 7! 6", "met for KP at 6 and from 8 up to 9, but not at 7.")]
    [TestCase("2 1!", "met for KP at 2, but not at 1.")]
    [TestCase("1! 2!", "not met at any level, for KP from 1 up to 2.")]
    [TestCase("1 2 3", "met at every level, for KP from 1 up to 3.")]
    public void The_answer_opens_with_the_range_that_meets_the_limit(string levels, string line) =>
        Assert.That(Parts(levels).Answer[0], Is.EqualTo(Limit + line));

    [Test]
    public void Values_that_are_not_confirmed_are_named() => Assert.That(
        Parts("9 8 7? 6!").Answer[1], Is.EqualTo("It is not confirmed at 7 (the CI includes the limit)."));

    [Test]
    public void A_cost_that_is_only_likely_is_named() => Assert.That(
        Parts("9 8 7 6!", seeds: 6).Answer, Has.One.Match(@"^Against KP=7: local timeouts 300\b.* \(likely worse\)"));

    [Test]
    public void The_costs_are_named_also_if_no_level_breaks_the_limit() =>
        Assert.That(Parts("9 8 7").Answer, Has.One.StartsWith("Against KP=7"));

    [Test]
    public void A_metric_that_only_a_limit_names_has_the_limits_verdict() => Assert.That(
        Parts("9 7? 6!").Table!.RowOf("limits:0").Texts().Select(text => text.Split(", ")[^1]),
        Is.EqualTo(["met", "unknown", "missed"]));

    [TestCase("9 8 7 6!"), TestCase("6! 7 8 9"), TestCase("7 8 9 6!")]
    public void The_costs_are_those_of_the_last_value_that_meets_the_limit(string levels)
    {
        string[] answer = [.. Parts(levels).Answer];

        Assert.That(answer[1], Does.StartWith("7 is best"));
        Assert.That(answer, Has.One.Match(@"^Against KP=7: local timeouts 300\b.*, vs 100\b.* with 9\.$"));
    }

    [TestCase("3 2 1", true), TestCase("3 2 1!", false)]
    public void A_best_value_at_an_end_of_the_range_is_pointed_out(string levels, bool isAtEnd) => Assert.That(
        Parts(levels).Answer.Contains("The leading value, 1, is at the end of the range: no lower one was tried."),
        Is.EqualTo(isAtEnd));

    [Test]
    public void Results_names_the_key_once_and_keeps_its_verdicts()
    {
        Table table = Parts("2 1 3").Table!;

        Assert.That((table.Axis, table.Baseline), Is.EqualTo(("KP", "2")));
        Assert.That(table.Places().Zip(table.Rows[0].Verdicts()),
            Is.EquivalentTo([("2", ""), ("1", "better"), ("3", "worse")]));
    }

    /// <summary>A lower value has a lower latency and more timeouts.</summary>
    private static AnswerParts Parts(string levels, int seeds = 10)
    {
        string[] written = levels.Split(' ');
        Measurement[] runs = [.. written.SelectMany(level => Runs(level[..1], seeds, seed =>
        [
            (P50, ValueOf(level)), (Lost, LostViews(level, seed)),
            (Timeouts, 1000 - 100 * ValueOf(level) + 0.001 * seed * ValueOf(level)),
        ]))];
        Bound limit = new(new Limit(MetricCatalogue.Named(Lost), null, 30), null, []);
        StudyComparison comparison = Judged([P50], runs) with
        {
            Shortlist = Shortlist.Of([limit], [new VariantRuns("calm", runs)]),
        };
        ScenarioResult result = SetEvaluation.Evaluate(comparison) with
        {
            JudgedBounds = JudgedBounds.Of(comparison.Shortlist, areListed: true),
            Levels = [.. written.Select(level =>
                (level[..1], new FactorLevel("KP", level[..1], ValueOf(level)) { Number = ValueOf(level) }))],
        };
        return ResultText.Of(ParameterSweep.AddTo(result, comparison)).Parts;

        static double ValueOf(string level) => level[0] - '0';

        static double LostViews(string level, int seed) => level[^1] switch
        {
            '!' => 90,
            '?' => seed % 2 == 0 ? 10 : 50,
            _ => 0,
        };
    }
}
