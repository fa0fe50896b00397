using static FlowSim.Tests.Answers.DecisionTests;

namespace FlowSim.Tests.Answers;

/// <summary>A significant direction without a verdict, and the advice on seeds, on made-up runs.</summary>
public sealed class DirectionTests
{
    /// <summary>Its margin is 0.05 s.</summary>
    private const string P50 = "wait-to-finality-p50", P99 = "wait-to-finality-p99";

    [TestCase(-0.05, "ahead"), TestCase(0.05, "behind")]
    public void A_change_at_the_margin_is_inconclusive_and_has_its_direction_in_the_data(double change, string word)
    {
        StudyComparison comparison = Study(change, spread: 0.02);
        ScenarioResult result = SetEvaluation.Evaluate(comparison);
        using StringWriter csv = new();
        CompareCsv.Write(csv, comparison);
        string[] lines = csv.ToString().Split('\n');

        Assert.That(result.Find(P50, "a")!.VersusBaseline!.Verdict, Is.EqualTo(VerdictKind.Undecided));
        Assert.That(result.Decision!.Outcome, Is.EqualTo(DecisionOutcome.Inconclusive));
        Assert.That(Words(result, comparison), Has.All.StartWith("inconclusive"));
        Assert.That(lines[2].Split(',')[lines[0].Split(',').IndexOf("direction")], Is.EqualTo(word));
    }

    [Test]
    public void Results_and_charts_have_one_word_for_a_likely_change()
    {
        StudyComparison comparison = Study(0.5, spread: 0.02, seeds: 7);
        Assert.That(Words(SetEvaluation.Evaluate(comparison), comparison), Has.All.StartWith("likely worse"));
    }

    [Test]
    public void The_table_has_the_interval_and_the_margin_of_a_change()
    {
        Row row = Parts(Study(-0.05, spread: 0.02)).Table!.Rows[0];

        Assert.That((row.Cells[1].Text, row.Margin), Is.EqualTo(("1.95 s", 0.05)));
        Assert.That(row.Cells[1].RelativeChange!.Wide.Text, Is.EqualTo("-2.5% (-2.9 to -2.1)"));
    }

    [Test]
    public void A_change_at_the_margin_opens_the_answer_and_asks_for_no_seeds([Values(10, 200)] int seeds)
    {
        StudyComparison comparison = Study(-0.051, spread: 0.04, seeds);
        AnswerParts parts = Parts(comparison);

        Assert.That(parts.Answer[0],
            Is.EqualTo("Inconclusive: a has a gain over today, but the gain may be negligible."));
        Assert.That(parts.Next.Single().Text, Does.EndWith(" --details"));
        Assert.That(SetEvaluation.Evaluate(comparison).InDetails(), Has.Some.EndsWith("about as large as the margin."));
        Assert.That(comparison.NextSeeds(500), Is.Null);
        Assert.That(Decision.Of(comparison).Forecast.SeedsUntilDecided, Is.Null);
    }

    [TestCase(-0.2, 0.8, "--until-decided"), TestCase(-0.09, 0.11, "--seeds")]
    public void Next_asks_for_the_seeds_of_the_forecast(double change, double spread, string option)
    {
        StudyComparison comparison = Study(change, spread);
        int seeds = comparison.Metrics[0].Others[0].SeedsNeeded!.Value;
        Assert.That(Parts(comparison).Next.Single().Text, Does.Contain($"{option} {seeds}"));
    }

    [Test]
    public void Next_asks_for_no_seeds_if_the_forecast_is_too_large()
    {
        ComposedAnswer answer = ResultText.Of(SetEvaluation.Evaluate(Study(-0.1, spread: 3)));
        Assert.That(answer.Parts.Next.Single().Text, Does.EndWith(" --details"));
        Assert.That(answer.InDetails(), Has.Some.EndsWith("would take over 500."));
    }

    [Test]
    public void The_direction_orders_sets_whose_medians_say_otherwise()
    {
        // Two runs move the median of p99 against b, which is no significant loss.
        StudyComparison comparison = Judged([P50, P99],
            Runs("today", 20, seed => [(P50, 2), (P99, seed < 11 ? 5 : 9)]),
            Runs("b", 20, seed => [(P50, 1.99), (P99, seed < 9 ? 5 : 9)]));
        Assert.That(Decision.Of(comparison).Ranking.Select(placedSet => placedSet.Set), Is.EqualTo(["b", "today"]));
    }

    [Test]
    public void A_gain_with_a_significant_loss_is_not_ahead()
    {
        AnswerParts parts = Parts(Judged([P50, P99], Runs("today", 10, _ => [(P50, 2), (P99, 5)]),
            Runs("a", 10, _ => [(P50, 1.97), (P99, 5.05)])));
        Assert.That(parts.Answer.Take(2), Is.EqualTo(
            ["No set is shown to beat today.",
                "a gains in median finality latency, but loses in p99 finality latency."]));
    }

    [TestCase(0, true), TestCase(200, false)]
    public void A_set_that_stalls_longer_is_not_ahead_per_block(double longWaits, bool isAhead)
    {
        const string PerBlock = "finality-p50";
        StudyComparison comparison = Judged([PerBlock], Set("today", (PerBlock, 3), (StallGuard.Metric.Name, 0)),
            Set("a", (PerBlock, 2.999), (StallGuard.Metric.Name, longWaits)));
        Assert.That(comparison.Metrics[0].Others[0].Direction, Is.EqualTo(isAhead ? PairedDirection.Ahead : null));
    }

    [TestCase(0, true), TestCase(4, false)]
    public void Censored_runs_count_against_a_direction(int censored, bool isAhead)
    {
        Measurement[] runs = [.. Set("a", (P50, 1.99)).Select((run, i) =>
            i < censored ? run with { Values = [run.Values[0] with { Censoring = CensoringKind.AtLeast }] } : run)];
        Assert.That(Judged([P50], Set("today", (P50, 2)), runs).Metrics[0].Others[0].Direction,
            Is.EqualTo(isAhead ? PairedDirection.Ahead : null));
    }

    [Test]
    public void Rare_slow_runs_keep_a_set_from_being_ahead()
    {
        StudyComparison comparison = Judged([P50], Runs("today", 200, _ => [(P50, 2)]),
            Runs("a", 200, seed => [(P50, seed % 5 == 0 ? 2.3 : 1.99)]));
        Assert.That(comparison.Metrics[0].Others[0].Direction, Is.Null);
    }

    [Test]
    public void A_mean_that_few_runs_make_gives_no_direction_however_many_seeds_there_are()
    {
        StudyComparison comparison = Judged([P50], Runs("today", 200, _ => [(P50, 2)]),
            Runs("a", 200, seed => [(P50, seed % 3 == 0 ? 1.85 : 2)]));
        Assert.That(comparison.Metrics[0].Others[0].Direction, Is.Null);
    }

    /// <summary>The paired differences lie evenly about a change.</summary>
    private static StudyComparison Study(double change, double spread, int seeds = 10) => Judged([P50],
        Runs("today", seeds, _ => [(P50, 2)]),
        Runs("a", seeds, seed => [(P50, 2 + change + spread * (seed / (seeds - 1.0) - 0.5))]));

    private static AnswerParts Parts(StudyComparison comparison) =>
        ResultText.Of(SetEvaluation.Evaluate(comparison)).Parts;

    private static string[] Words(ScenarioResult result, StudyComparison comparison) =>
    [
        result.Screen().Rows[0].Verdicts()[1],
        CompareTable.VerdictText(comparison.Metrics[0], comparison.Metrics[0].Others[0]),
    ];
}
