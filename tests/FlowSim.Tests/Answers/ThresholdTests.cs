using static FlowSim.Tests.Answers.DecisionTests;

namespace FlowSim.Tests.Answers;

/// <summary>The Answer to a sweep of one numeric parameter, on made-up runs. Each level is its value, followed by
/// <c>!</c> if it breaks the limit, or by <c>?</c> if that is not confirmed.</summary>
public sealed class ThresholdTests
{
    private const string P50 = "wait-to-finality-p50", Lost = "lost-views", Timeouts = "local-timeouts";

    [TestCase("9 8 7 6! 5!", "KP meets the limit from 9 down to 7, but not at 6.")]
    [TestCase("8 5! 9 6 7", "KP meets the limit from 9 down to 6, but not at 5.")]
    [TestCase("1 2 3!", "KP meets the limit from 1 up to 2, but not at 3.")]
    [TestCase("3 1! 2 4!", "KP meets the limit from 2 up to 3, but not at 1 or 4.")]
    [TestCase("9 8 7? 6!", "KP meets the limit from 9 down to 8, but not at 6.")]
    [TestCase("1! 2 3", "KP meets the limit from 3 down to 2, but not at 1.")]
    [TestCase("2 1!", "KP meets the limit at 2, but not at 1.")]
    [TestCase("1! 2!", "No set qualifies.")]
    [TestCase("1 2 3", "1 is best.")]
    public void The_answer_opens_with_the_range_that_meets_the_limit(string levels, string line) =>
        Assert.That(Parts(levels).Answer[0], Is.EqualTo(line));

    [Test]
    public void Values_beyond_a_broken_one_are_named() =>
        Assert.That(Parts("9 8 7! 6").Answer[1], Is.EqualTo("It also meets the limit at 6."));

    [TestCase("9 8 7 6!"), TestCase("6! 7 8 9"), TestCase("7 8 9 6!")]
    public void The_costs_are_those_of_the_last_value_that_meets_the_limit(string levels)
    {
        string[] answer = [.. Parts(levels).Answer];

        Assert.That(answer[1], Is.EqualTo("Against 7:"));
        Assert.That(answer[2], Does.Match(@"local timeouts: 300\b.*, vs 100\b.* with 9$"));
        Assert.That(answer[3], Does.StartWith("7 is best"));
    }

    [TestCase("3 2 1", true), TestCase("3 2 1!", false)]
    public void A_best_value_at_an_end_of_the_range_is_pointed_out(string levels, bool isAtEnd) => Assert.That(
        Parts(levels).Answer.Contains("The leading value, 1, is at the end of the range: no lower one was tried."),
        Is.EqualTo(isAtEnd));

    [Test]
    public void Results_names_the_key_once_and_keeps_its_verdicts()
    {
        KeyTable results = Parts("2 1 3").Results!;

        Assert.That(results.Caption, Is.EqualTo("10 runs per set, by KP, vs 2"));
        Assert.That(results.Blocks[0].Rows.Select(row => (row.Label, row.Verdict)),
            Is.EqualTo([("2", ""), ("1", "better"), ("3", "worse")]));
    }

    /// <summary>A lower value has a lower latency and more timeouts.</summary>
    private static AnswerParts Parts(string levels)
    {
        string[] written = levels.Split(' ');
        Measurement[] runs = [.. written.SelectMany(level => Runs(level[..1], 10, seed =>
        [
            (P50, ValueOf(level)), (Lost, LostViews(level, seed)),
            (Timeouts, 1000 - 100 * ValueOf(level) + 0.001 * seed * ValueOf(level)),
        ]))];
        SetLimit limit = new(new Limit(MetricCatalogue.Named(Lost), null, 30), null, []);
        JudgedStudy judged = Judged([P50], runs) with
        {
            Shortlist = Shortlist.Of([limit], [new RunsThere("calm", runs)], Criteria.Usual.Deciding),
        };
        ScenarioResult result = SetEvaluation.Of(judged) with
        {
            Levels = [.. written.Select(level =>
                (level[..1], new FactorLevel("KP", level[..1], ValueOf(level)) { Number = ValueOf(level) }))],
        };
        return ResultText.Of(ParameterSweep.AddedTo(result, judged)).Parts;

        static double ValueOf(string level) => level[0] - '0';

        static double LostViews(string level, int seed) => level[^1] switch
        {
            '!' => 90,
            '?' => seed % 2 == 0 ? 10 : 50,
            _ => 0,
        };
    }
}
