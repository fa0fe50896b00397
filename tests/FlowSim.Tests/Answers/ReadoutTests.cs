using static FlowSim.Tests.Answers.DecisionTests;

namespace FlowSim.Tests.Answers;

/// <summary>The Answer reads out Results, on made-up runs.</summary>
public sealed class ReadoutTests
{
    private const string P50 = "wait-to-finality-p50", P99 = "wait-to-finality-p99", Timeouts = "local-timeouts";

    private static readonly Measurement[][] TradeOff =
        [Exact("today", (P50, 4), (P99, 8)), Exact("a", (P50, 1), (P99, 7)), Exact("b", (P50, 2), (P99, 6))];

    [Test]
    public void Each_metric_has_a_sentence_and_a_column_in_the_written_order([Values] bool isReversed)
    {
        AnswerParts parts = PartsOf(Judged(InOrder(P50, P99), TradeOff));

        Assert.That(parts.Answer, Is.EqualTo([string.Join(' ', InOrder(
            "a has the lowest median finality latency: 1.00 s, vs 4.00 s with today.",
            "b has the lowest p99 finality latency: 6.00 s, vs 8.00 s with today."))]));
        Assert.That(parts.Results!.Columns.Select(column => column.Metric), Is.EqualTo(InOrder(P50, P99)));

        string[] InOrder(string first, string second) => isReversed ? [second, first] : [first, second];
    }

    [Test]
    public void Results_gives_the_changes_and_marks_the_best_cell_of_each_metric()
    {
        KeyTable results = PartsOf(Judged([P50, P99], TradeOff)).Results!;

        Assert.That(results.Columns[0].Cells.Select(cell => cell.Change), Is.EqualTo(["", "-75%", "-50%"]));
        Assert.That(results.Columns.SelectMany(column => column.Cells, (_, cell) => cell.IsBest),
            Is.EqualTo([false, true, false, false, false, true]));
    }

    [Test]
    public void A_set_that_beats_only_the_baseline_has_no_mark()
    {
        AnswerParts parts =
            PartsOf(Judged([P50], Exact("today", (P50, 3)), Exact("a", (P50, 2)), Exact("b", (P50, 2.01))));

        Assert.That(parts.Results!.Columns[0].Cells.Select(cell => cell.IsBest), Has.All.False);
        Assert.That(parts.Answer, Has.None.Contains("lowest"));
    }

    [Test]
    public void Too_few_seeds_are_told_once()
    {
        AnswerParts parts = PartsOf(Judged([P50, P99], [.. TradeOff.Select(runs => runs[..3])]));

        Assert.That(parts.Answer.Single().Split("seeds"), Has.Length.EqualTo(2));
        Assert.That(parts.Answer[0], Does.EndWith("3 seeds cannot separate the sets.").And.Not.Contain("lowest"));
    }

    [Test]
    public void A_set_that_breaks_a_limit_does_not_lead()
    {
        Measurement[] runs =
        [
            .. Exact("today", (P50, 3), (Timeouts, 5)), .. Exact("a", (P50, 2), (Timeouts, 5)),
            .. Exact("fast", (P50, 1), (Timeouts, 90)),
        ];
        SetLimit limit = new(new Limit(MetricCatalogue.Named(Timeouts), null, 30), null, []);
        AnswerParts parts = PartsOf(Judged([P50], runs) with
        {
            Shortlist = Shortlist.Of([limit], [new RunsThere("calm", runs)], Criteria.Usual.Deciding),
        });

        Assert.That(parts.Answer[0], Does.StartWith("Of the eligible sets, a has the lowest")
            .And.EndWith("fast breaks the limit on local timeouts."));
        Assert.That(parts.Results!.Columns[0].Cells.Select(cell => cell.IsBest), Is.EqualTo([false, true, false]));
    }

    [TestCase(30, "Only today is eligible. Median finality latency is 3.00 s with today, vs 1.00 s with a (not elig")]
    [TestCase(1, "No set meets the limit on local timeouts. a has the lowest")]
    public void Limits_that_leave_one_set_or_none_come_first(double most, string expected)
    {
        Measurement[] runs = [.. Exact("today", (P50, 3), (Timeouts, 5)), .. Exact("a", (P50, 1), (Timeouts, 90))];
        SetLimit limit = new(new Limit(MetricCatalogue.Named(Timeouts), null, most), null, []);
        AnswerParts parts = PartsOf(Judged([P50], runs) with
        {
            Shortlist = Shortlist.Of([limit], [new RunsThere("calm", runs)], Criteria.Usual.Deciding),
        });

        Assert.That(parts.Answer[0], Does.StartWith(expected));
        Assert.That(parts.Answer[0].Split("the limit"), Has.Length.EqualTo(2));
        Assert.That(parts.Results!.Columns[0].Cells.Select(cell => cell.IsBest), Has.All.False);
    }

    [TestCase(1, "a has the lowest median finality latency under every condition: 2.00 s in the base case, vs 3.00")]
    [TestCase(9, "today has the lowest median finality latency under condition 'slow': 5.00 s, vs 9.00 s with a.")]
    public void Conditions_share_a_sentence_only_if_they_share_the_leader(double slow, string expected)
    {
        JudgedStudy judged = Judged([P50], Exact("today", (P50, 3)), Exact("a", (P50, 2))) with
        {
            Conditions = [new("slow", Judged([P50], Exact("today", (P50, 5)), Exact("a", (P50, slow))))],
        };

        Assert.That(PartsOf(judged).Answer.Single(), Does.Contain(expected));
    }

    [Test]
    public void A_cost_gets_a_column_and_a_mechanism_stays_in_the_details()
    {
        const string PerBlock = "finality-p50";
        Statement said = ResultText.Of(SetEvaluation.Of(Judged([P50],
            Exact("today", (P50, 3), (Timeouts, 100), (PerBlock, 1)),
            Exact("a", (P50, 2), (Timeouts, 300), (PerBlock, 2)))));

        Assert.That(said.Parts.Answer[^1],
            Is.EqualTo("Drawback of a: local timeouts 300 per 1000, vs 100 per 1000 with today."));
        Assert.That(said.Parts.Results!.Columns[^1].Cells[1].Text, Is.EqualTo("300 +200%"));
        Assert.That(said.Drawbacks, Has.One.Contains("block finalization time"));
    }

    [Test]
    public void A_set_that_flow_go_lacks_is_marked_once([Values(3, 20)] int seeds)
    {
        ScenarioResult result = SetEvaluation.Of(Judged([P50, P99], [.. TradeOff[..2].Select(runs => runs[..seeds])]));

        string answer = ResultText.Of(result with { SetsWithRules = ["a"] }).Conclusion;

        Assert.That(answer.Split("a (not in flow-go)"), Has.Length.EqualTo(2));
    }

    private static Measurement[] Exact(string set, params (string, double)[] values) => Runs(set, 20, _ => values);

    private static AnswerParts PartsOf(JudgedStudy judged) => ResultText.Of(SetEvaluation.Of(judged)).Parts;
}
