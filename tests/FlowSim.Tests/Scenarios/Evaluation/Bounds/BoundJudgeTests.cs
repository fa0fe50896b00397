namespace FlowSim.Tests.Bounds;

/// <summary>Verdicts on made-up values. In a sample, <c>-</c> is unmeasured, <c>!</c> a violation and <c>3+</c>
/// censored.</summary>
public sealed class BoundJudgeTests
{
    private const string Latency = "wait-to-finality-p50", Count = "chunk-faults";
    private static readonly BoundJudge OfExpect = new(IsExpectation: true);

    [TestCase("1 2 3", "Met")]
    [TestCase("1 2 4", "Missed")]
    [TestCase("1 2 4+", "Missed")]
    [TestCase("1 - 4", "Missed")]
    [TestCase("1 2 2+", "Unknown Censored")]
    [TestCase("1 2 -", "Unknown NotMeasured")]
    [TestCase("1 - !", "Unknown Violation")]
    public void An_expectation_needs_every_run(string values, string expected) =>
        Assert.That(Told(OfExpect.Judge(Cap(Latency, 3), "b", Runs(Latency, "", values))), Is.EqualTo(expected));

    [TestCase(Latency, 3, "1 1 1 1 1", "Met")]
    [TestCase(Latency, 3, "1 1 1 1", "Unknown FewSeeds")]
    [TestCase(Latency, 3, "1 1 1 1 4", "Unknown WideInterval")]
    [TestCase(Latency, 3, "1 1 1 1 1 - - - - -", "Unknown NotMeasured")]
    [TestCase(Latency, 3, "4 4 4 4 4 - - - - -", "Unknown NotMeasured")]
    [TestCase(Latency, 3, "1 1 1 1 1 1 1 1 1 -", "Met")]
    [TestCase(Latency, 3, "4 4 4 4 4 4 4 4 4 -", "Missed")]
    [TestCase(Latency, 3, "1 1 1 1 1 1 1 1 1 !", "Unknown Violation")]
    [TestCase(Latency, 3, "1 1 1 1 1+", "Unknown WideInterval")]
    [TestCase(Latency, 3, "1 1 1+ 1+ 1+", "Unknown Censored")]
    [TestCase(Count, 0, "0 0 0 0 0", "Met")]
    [TestCase(Count, 0, "0 0 0 0 0 0 0 0 0 -", "Unknown NotMeasured")]
    [TestCase(Count, 0, "1 1 1 1 1 - - - - -", "Missed")]
    public void A_limit_allows_for_the_runs_without_a_value(string metric, int max, string values, string expected) =>
        Assert.That(Told(BoundJudge.ForLimits.Judge(Cap(metric, max), "b", Runs(metric, "", values))),
            Is.EqualTo(expected));

    [TestCase("100 200 400", "104 230 404", "Met", 0.04)]
    [TestCase("100 200 400", "106 230 404", "Missed", 0.06)]
    [TestCase("100 200 400", "104 200+ 404", "Met", 0.01)]
    [TestCase("100 200 400", "104+ 200+ 404", "Unknown Censored", 0.01)]
    [TestCase("100+ 200+ 400+", "104 200 404", "Met", 0.01)]
    [TestCase("100+ 200+ 400+", "150 300 600", "Unknown Censored", 0.5)]
    [TestCase("100 200 400", "104 - -", "Unknown NotMeasured", null)]
    [TestCase("100 200 !", "100 200 400", "Unknown Violation", null)]
    [TestCase("0 0 0", "1 1 1", "Unknown ZeroReference", null)]
    [TestCase("", "1 1 1", "Unknown NoReference", null)]
    public void A_percentage_bounds_the_median_of_the_pairs(string first, string own, string expected, double? change)
    {
        Bound bound = Cap(Latency, 0.05) with { Than = "a", IsRelative = true };
        SetCheck check = OfExpect.Judge(bound, "b", Runs(Latency, first, own));
        Assert.That(Told(check), Is.EqualTo(expected));
        Assert.That(check.Estimate?.Value, Is.EqualTo(change));
    }

    [TestCase(false, "0 0 0 0 0", "0 0 0 0 3", "Missed")]
    [TestCase(false, "0 0 0 3 0", "0 0 0 0 3", "Met")]
    [TestCase(true, "0 0 0 2 0", "0 0 0 0 3", "Missed")]
    [TestCase(true, "0 0 0 0 0", "0 0 0 0 0", "Met")]
    [TestCase(true, "0 0 0 0 0", "0 0 0 0 3", "Missed")]
    public void A_rare_failure_does_not_hide_in_the_median(bool isRelative, string first, string own, string expected)
    {
        Bound bound = Cap(Count, 0.05) with { Than = "a", IsRelative = isRelative };
        Assert.That(Told(OfExpect.Judge(bound, "b", Runs(Count, first, own))), Is.EqualTo(expected));
    }

    [TestCase(0, "Unknown NoCase")]
    [TestCase(1, "Met")]
    public void A_rate_needs_a_case_in_some_run(int cases, string expected)
    {
        const string Rate = "diverged-per-rejoin";
        VariantRuns variant = new(VariantComparison.BaseCase, [.. Runs(Rate, "", "0 0").Runs.Select((run, i) => run with
        {
            Counts = new Dictionary<string, RateCount>() { [Rate] = new(0, i * cases, 0) },
        })]);
        Assert.That(Told(OfExpect.Judge(Cap(Rate, 0), "b", variant)), Is.EqualTo(expected));
    }

    [Test]
    public void The_sizes_of_symptoms_are_metrics() => Assert.That(
        SymptomKinds.All.SelectMany(row => row.SizeMetrics).Distinct(),
        Is.SubsetOf(MetricCatalogue.Nameable.Select(metric => metric.Name)));

    private static Bound Cap(string metric, double max) =>
        new(new(MetricCatalogue.Named(metric), null, max), null, []);

    private static string Told(SetCheck check) => $"{check.Verdict} {check.Cause}".Trim();

    private static VariantRuns Runs(string metric, string first, string second)
    {
        (RunKey Key, string Word)[] all = [.. Words("a", first), .. Words("b", second)];
        return new VariantRuns(VariantComparison.BaseCase, [.. all.Where(entry => entry.Word is not "!").Select(entry =>
            new Measurement(entry.Key, Values(entry.Word), new DurationHistogram(), new ViewSeries(1, [])))])
        { Violations = [.. all.Where(entry => entry.Word is "!").Select(entry => entry.Key)] };

        static IEnumerable<(RunKey, string)> Words(string set, string text) => text
            .Split(' ', StringSplitOptions.RemoveEmptyEntries)
            .Select((word, i) => (new RunKey("s", set, (ulong)i), word));

        MetricValue[] Values(string word) => word is "-" ? [] : [new MetricValue(metric,
            double.Parse(word.TrimEnd('+'), CultureInfo.InvariantCulture),
            word[^1] is '+' ? CensoringKind.AtLeast : CensoringKind.None)];
    }
}
