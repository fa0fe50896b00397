using static FlowSim.Tests.Scenarios.Inputs.SomeInputs;

namespace FlowSim.Tests.Answers;

/// <summary>Runs that are too short for a p99 say so, and confirm no limit near it.</summary>
public sealed class ShortTailTests
{
    private const string P50 = "wait-to-finality-p50", P99 = "wait-to-finality-p99";

    private const string Asked = $"seeds: 1..5, duration: 2m, decides: [{P50}, {P99}], "
        + "nodes: { consensus: 10, collection: 0, execution: 0, verification: 0, access: 0 }";

    private const string Offline = "faults: [{ crash: { role: consensus, count: 1 }, during: 0s.. }]";

    [TestCase(90, 100, 1000, "Unknown")]
    [TestCase(110, 100, 13, "Unknown")]
    [TestCase(110, 100, 15, "Met")]
    [TestCase(490, 100, 8, "Unknown")]
    [TestCase(510, 100, 8, "Met")]
    [TestCase(90, 10, 8, "Met")]
    [TestCase(90, 100, 6, "Missed")]
    public void A_limit_needs_enough_waits_beyond_its_quantile(int seconds, int lostViews, int most, string verdict)
    {
        Bound limit = new(new Limit(ArrivalObserver.FinalP99, null, most), null, []);
        SetCheck check = BoundJudge.ForLimits.Judge(limit, "a", new VariantRuns("calm", Sample(seconds, lostViews)));
        Assert.That(check.Verdict.ToString(), Is.EqualTo(verdict));
    }

    [Test]
    public void A_stall_leaves_no_duration_to_suggest()
    {
        Measurement[] runs = Sample(200, 100);
        Assert.That(ShortTail.Of(P99, runs)!.NeededSeconds, Is.EqualTo(1000).Within(1));
        runs[0] = runs[0] with { Halted = new Halt(SimTime.FromSeconds(100), null) };
        Assert.That(ShortTail.Of(P99, runs)!.NeededSeconds, Is.Null);
    }

    [Test, Long]
    public void The_suggested_duration_confirms_the_limit_and_removes_the_note()
    {
        const string Bounds = $"limits: [{{ metric: {P99}, max: 11s }}], expect: [{{ metric: {P99}, max: 1m }}]";
        ScenarioResult result = Run(Offline, Bounds);
        Assert.That(result.Bounds.Select(bound => (bound.Key, bound.Cause)), Is.EquivalentTo(
            ((BoundKey, UnknownCause?)[])[(BoundKey.Expect, null), (BoundKey.Limits, UnknownCause.ShortTail)]));
        Assert.That(Noted(result), Is.EqualTo([P99]));

        string advice = NextSteps.Hints(result, ResultText.Of(result)).First();
        ScenarioResult longer = Run(Offline, Bounds, advice.Split('\'')[1]);
        Assert.That(longer.Bounds.Select(bound => bound.Verdict), Is.All.EqualTo(BoundVerdict.Met));
        Assert.That(Noted(longer), Is.Empty);
    }

    [TestCase("duration: 1m")]
    [TestCase("faults: [{ crash: { role: consensus, count: 2 }, during: 30s..80s }]")]
    public void A_network_that_does_not_keep_losing_views_gets_no_note(string keys) =>
        Assert.That(Noted(Run(keys)), Is.Empty);

    [TestCase(1, "0s..", "", true), TestCase(1, "10s..70s", "", false), Long]
    [TestCase(5, "0s..", "", true), TestCase(5, "10s..70s", "", false)]
    [TestCase(1, "0s..", ", { crash: { role: verification, count: 1 }, during: 30s..31s }", true)]
    public void A_cluster_that_keeps_losing_views_confirms_no_limit_on_its_transactions(
        int clusters, string during, string otherFault, bool isShort)
    {
        const string OfClients = "tx-finality-p99";
        // Between the short runs' p99 and twice that, where longer runs could break it.
        string limit = clusters == 1 ? "17s" : "30s";
        ScenarioResult result = Run(
            "nodes: { consensus: 4, collection: 20, execution: 2, verification: 3, access: 1 }",
            $"pipeline: {{ clusters: {clusters} }}",
            $"faults: [{{ crash: {{ role: collection, count: 1 }}, during: {during} }}{otherFault}]",
            $"decides: [{P99}, {OfClients}], limits: [{{ metric: {OfClients}, max: {limit} }}]");
        Assert.That(result.Bounds.Single().Cause is UnknownCause.ShortTail, Is.EqualTo(isShort));
        Assert.That(Noted(result), isShort ? Is.Not.Empty.And.All.StartsWith(OfClients) : Is.Empty);
    }

    /// <summary>Runs with a p99 of 7 s and a scale of 1 s, so that 100 s hold one wait beyond it.</summary>
    private static Measurement[] Sample(int seconds, int lostViews) =>
    [
        .. DecisionTests.Set("a", (P50, 7 - Math.Log(50)), (P99, 7), ("lost-views", lostViews))
            .Select(run => run with { Periods = new([], SimTime.FromSeconds(seconds), Settling.Settled, []) }),
    ];

    private static IEnumerable<string> Noted(ScenarioResult result) => result.Whole().MetricRows()
        .Where(row => row.Cells.Any(cell => cell.Remark is "runs too short")).Select(row => row.Code);

    private static ScenarioResult Run(params string[] keys) => Simulate.Yaml(Text([Asked, .. keys])).Scenarios[0];
}
