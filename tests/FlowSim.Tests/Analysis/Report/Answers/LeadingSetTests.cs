using static FlowSim.Tests.Answers.DecisionTests;

namespace FlowSim.Tests.Answers;

/// <summary>What a comparison says of its leading sets: how little they differ, and what they cost.</summary>
public sealed class LeadingSetTests
{
    private const string P50 = "wait-to-finality-p50", View = "mean-view-time", Rate = "block-rate";

    [TestCase(0.02, 0.01, "inconclusive")]
    [TestCase(0.02, 0.9, "inconclusive")]
    [TestCase(0.6, 0.01, "worse")]
    public void A_change_is_small_only_if_its_interval_is_within_the_margin(double gap, double noise, string verdict) =>
        Assert.That(VerdictOnRival(seed => 2 + gap + (seed % 2 == 0 ? noise : -noise)), Is.EqualTo(verdict));

    [Test]
    public void A_rare_loss_is_no_small_difference() =>
        Assert.That(VerdictOnRival(seed => seed == 0 ? 5 : 2.02), Is.EqualTo("inconclusive"));

    [TestCase(800, 0.5, "mean-view-time LargeChange")]
    [TestCase(500, 0.5, "block-rate MoreBlocks")]
    [TestCase(1200, 1.2, "")]
    [TestCase(850, 1.2, "block-rate Worse, mean-view-time LargeChange")]
    public void Only_what_a_set_did_not_ask_for_is_a_drawback(int targetMilliseconds, double view, string expected)
    {
        Criteria criteria = Criteria.Default with
        {
            Decides = [P50],
            Timings = new Dictionary<string, SetTiming>()
            {
                ["today"] = new(new SimDuration(800_000_000), Parameters.Shipped),
                ["new"] = new(new SimDuration(targetMilliseconds * 1_000_000L), Parameters.Shipped),
            },
        };
        Measurement[] today = Set("today", (P50, 3), (View, 0.8), (Rate, 1.25));
        var comparison =
            StudyComparison.Of([.. today, .. Set("new", (P50, 2), (View, view), (Rate, 1 / view))], criteria);
        IEnumerable<string> found =
            SetEvaluation.Evaluate(comparison).Drawbacks.Select(
                drawback => $"{drawback.Contrast.Metric} {drawback.Kind}");
        Assert.That(string.Join(", ", found), Is.EqualTo(expected));
    }

    [Test]
    public void A_marker_means_one_thing_in_all_charts()
    {
        StudyComparison calm = Judged([P50], Set("today", (P50, 3)), Set("a", (P50, 2)));
        StudyComparison comparison = calm with { Conditions = [new VariantComparison("offline", calm)] };
        (string Name, int Colour)[] all = [.. SetEvaluation.Evaluate(comparison).Page().Pages
            .SelectMany(page => page.Charts).OfType<Intervals>().SelectMany(chart => chart.Facets)
            .SelectMany(facet => facet.Rows).SelectMany(row => row.Marks, (row, mark) => (row.Label, mark.Colour))
            .Distinct()];
        Assert.That(all, Is.EquivalentTo([("today", 0), ("a", 1)]));
    }

    [Test, Long]
    public void Two_sets_with_shorter_views_share_the_gain_and_its_cost()
    {
        ScenarioResult result = Simulate.Yaml("""
            format: 2
            scenarios:
              - name: cruise
                question: Which parameter set should we adopt?
                profile: mainnet-2026
                nodes: { consensus: 7, collection: 0, execution: 0, verification: 0, access: 0 }
                epoch: { views: 10000, target-view-time: 800ms }
                seeds: 1..10
                duration: { time: 200s }
                decides: [wait-to-finality-p50]
                sets:
                  - name: today
                  - { name: 600ms, epoch: { target-view-time: 600ms } }
                  - name: low-timeout
                    epoch: { target-view-time: 600ms }
                    flags: --hotstuff-min-timeout=845ms --cruise-ctl-max-view-duration=710ms
            """).Scenarios[0];
        ComposedAnswer answer = ResultText.Of(result);
        Assert.That(answer.Conclusion, Does.Contain("also beats today").And.Contain(" s with today"));
        Assert.That(answer.Drawbacks, Has.One.Contain("33% more blocks to execute"));
        foreach (Section section in (Section[])[Section.Drawbacks, Section.Evidence])
            Assert.That(answer.ListSentences(section), Has.One.Match(@"(of|Against) \S+ and \S+: 33% more blocks"));
        Assert.That(result.Drawbacks.Select(drawback => drawback.Kind), Has.None.EqualTo(DrawbackKind.LargeChange));
    }

    private static string VerdictOnRival(Func<int, double> latency) =>
        SetEvaluation.Evaluate(Judged([P50], Set("a", (P50, 2)), Runs("b", 10, seed => [(P50, latency(seed))])))
            .Screen().Rows[0].Verdicts()[1];
}
