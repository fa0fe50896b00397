using static FlowSim.Tests.Answers.DecisionTests;

namespace FlowSim.Tests.Answers;

/// <summary>The Answer beside its table, on made-up runs.</summary>
public sealed class ReadoutTests
{
    private const string P50 = "wait-to-finality-p50", P99 = "wait-to-finality-p99", Timeouts = "local-timeouts";

    private static readonly Measurement[][] TradeOff =
        [Exact("today", (P50, 4), (P99, 8)), Exact("a", (P50, 1), (P99, 7)), Exact("b", (P50, 2), (P99, 6))];

    [Test]
    public void Each_metric_has_a_line_and_a_block_in_the_written_order([Values] bool isReversed)
    {
        AnswerParts parts = PartsOf(Judged(InOrder(P50, P99), TradeOff));

        Assert.That(parts.Answer.Skip(1).Take(2), Is.EquivalentTo([
            "For a: median finality latency 1.00 s, vs 4.00 s with today.",
            "For b: p99 finality latency 6.00 s, vs 8.00 s with today."]));
        Assert.That(parts.Table!.Metrics(), Is.EqualTo(InOrder(P50, P99)));

        string[] InOrder(string first, string second) => isReversed ? [second, first] : [first, second];
    }

    [Test]
    public void Results_gives_each_change_with_its_verdict()
    {
        Row row = PartsOf(Judged([P50, P99], TradeOff)).Table!.Rows[0];

        Assert.That(row.Cells.Select(cell => cell.RelativeChange?.Narrow.Text ?? "").Zip(row.Verdicts()),
            Is.EqualTo([("", ""), ("-75%", "better"), ("-50%", "better")]));
    }

    [Test]
    public void A_set_that_beats_only_the_baseline_is_not_best()
    {
        AnswerParts parts =
            PartsOf(Judged([P50], Exact("today", (P50, 3)), Exact("a", (P50, 2)), Exact("b", (P50, 2.01))));

        Assert.That(parts.Answer[0], Is.EqualTo("a beats today; it is not shown to be better than b."));
    }

    [Test]
    public void Too_few_seeds_are_told_once()
    {
        AnswerParts parts = PartsOf(Judged([P50, P99], [.. TradeOff.Select(runs => runs[..3])]));

        Assert.That(parts.Answer, Has.One.Contains("seeds").And.None.StartsWith("For "));
        Assert.That(parts.Answer.Take(2),
            Is.EqualTo(["No set is shown to beat today.", "3 seeds cannot separate the sets."]));
    }

    [Test]
    public void A_set_that_breaks_a_limit_does_not_lead()
    {
        Measurement[] runs =
        [
            .. Exact("today", (P50, 3), (Timeouts, 5)), .. Exact("a", (P50, 2), (Timeouts, 5)),
            .. Exact("fast", (P50, 1), (Timeouts, 90)),
        ];
        Bound limit = new(new Limit(MetricCatalogue.Named(Timeouts), null, 30), null, []);
        StudyComparison comparison =
            Judged([P50], runs) with { Shortlist = Shortlist.Of([limit], [new VariantRuns("calm", runs)]) };
        AnswerParts parts = PartsOf(comparison);
        ScenarioResult result = SetEvaluation.Evaluate(comparison) with
        {
            JudgedBounds = JudgedBounds.Of(comparison.Shortlist, areListed: true),
        };

        Assert.That(parts.Answer[0], Does.StartWith("a is best among the sets that qualify"));
        Assert.That(parts.Answer[^1], Is.EqualTo("Ruled out: fast (limit on local timeouts)"));
        Assert.That(result.Screen().RowOf("limits:0").Texts().Select(text => text.Split(", ")[^1]),
            Is.EqualTo(["met", "met", "missed"]));
    }

    [TestCase(30, "Only today qualifies.", "a")]
    [TestCase(1, "No set qualifies.", "every set")]
    public void Limits_that_leave_one_set_or_none_come_first(double most, string expected, string ruledOut)
    {
        Measurement[] runs = [.. Exact("today", (P50, 3), (Timeouts, 5)), .. Exact("a", (P50, 1), (Timeouts, 90))];
        Bound limit = new(new Limit(MetricCatalogue.Named(Timeouts), null, most), null, []);
        AnswerParts parts = PartsOf(Judged([P50], runs) with
        {
            Shortlist = Shortlist.Of([limit], [new VariantRuns("calm", runs)]),
        });

        Assert.That(parts.Answer[0], Is.EqualTo(expected));
        Assert.That(parts.Answer.Where(line => line.Contains("limit")),
            Is.EqualTo([$"Ruled out: {ruledOut} (limit on local timeouts)"]));
        Assert.That(parts.Answer, Has.None.StartsWith("For "));
    }

    [TestCase(1)]
    [TestCase(9, "For today: median finality latency (slow) 5.00 s, vs 9.00 s with a.")]
    public void A_condition_adds_a_line_only_if_it_has_another_leader(double slow, params string[] added)
    {
        StudyComparison comparison = Judged([P50], Exact("today", (P50, 3)), Exact("a", (P50, 2))) with
        {
            Conditions = [new("slow", Judged([P50], Exact("today", (P50, 5)), Exact("a", (P50, slow))))],
        };

        Assert.That(PartsOf(comparison).Answer.Where(line => line.StartsWith("For ", StringComparison.Ordinal)),
            Is.EquivalentTo(added.Append("For a: median finality latency (base case) 2.00 s, vs 3.00 s with today.")));
    }

    [Test]
    public void A_cost_gets_a_line_and_a_mechanism_stays_in_the_details()
    {
        const string PerBlock = "finality-p50";
        ComposedAnswer said = ResultText.Of(SetEvaluation.Evaluate(Judged([P50],
            Exact("today", (P50, 3), (Timeouts, 100), (PerBlock, 1)),
            Exact("a", (P50, 2), (Timeouts, 300), (PerBlock, 2)))));

        Assert.That(said.Parts.Answer[^1],
            Is.EqualTo("Against a: local timeouts 300 per 1000, vs 100 per 1000 with today."));
        Cell cost = said.DetailParts.Table!.RowOf(Timeouts).Cells[1];
        Assert.That((cost.Text, cost.Change!.Narrow.Text, cost.Verdict),
            Is.EqualTo(("300", "+200", CellVerdict.Worse)));
        Assert.That(said.Drawbacks, Has.One.Contains("block finalization time"));
    }

    [Test]
    public void A_set_that_flow_go_lacks_is_marked_once([Values(5, 20)] int seeds)
    {
        ScenarioResult result =
            SetEvaluation.Evaluate(Judged([P50, P99], [.. TradeOff[..2].Select(runs => runs[..seeds])]));

        string answer = ResultText.Of(result with { SetsNotInFlowGo = ["a"] }).Conclusion;

        Assert.That(answer.Split("a (not in flow-go)"), Has.Length.EqualTo(2));
    }

    private static Measurement[] Exact(string set, params (string, double)[] values) => Runs(set, 20, _ => values);

    private static AnswerParts PartsOf(StudyComparison comparison) =>
        ResultText.Of(SetEvaluation.Evaluate(comparison)).Parts;
}
