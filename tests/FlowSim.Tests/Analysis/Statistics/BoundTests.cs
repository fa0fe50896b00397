namespace FlowSim.Tests.Analysis;

/// <summary>What the end of a run cut short is a bound, and stays one through every report.</summary>
public sealed class BoundTests
{
    private const string Lost = "execution-lost";

    [Test]
    public void AFigureOfUnfinishedWorkSaysSo()
    {
        SummaryTable table = SummaryTable.Of(Study.Of(Runs("base", [140, 150, 160], CensoringKind.AtLeast)));
        Assert.That(table.Rows.Single(row => row[0] is Lost)[2],
            Does.StartWith("≥ 150.0 (n=3, no interval), censored in 3"));
    }

    /// <summary>Where neither of two outages was over, the difference may be anything.</summary>
    [TestCase(CensoringKind.AtLeast, CensoringKind.InPart)]
    [TestCase(CensoringKind.None, CensoringKind.AtLeast)]
    public void ADifferenceOfBoundsIsUnknown(CensoringKind ofOther, CensoringKind ofDifference)
    {
        CensoredValue difference = new CensoredValue(150, CensoringKind.AtLeast).Minus(new CensoredValue(100, ofOther));
        Assert.That(Estimate.OfMean([difference], "s")!.Censoring, Is.EqualTo(ofDifference));
    }

    [Test]
    public void RunsCsvMarksABoundSoThatNobodyTakesItsMean()
    {
        var text = new StringWriter();
        RunsCsv.Write(text, Runs("base", [147.5], CensoringKind.AtLeast));
        Assert.That(text.ToString(), Does.Contain(",>=147.5,"));
    }

    /// <summary>A clearly longer outage is worse although nobody saw its end; a shorter one may turn out longer.
    /// </summary>
    [TestCase(10, CensoringKind.None, 150, CensoringKind.AtLeast, VerdictKind.Worse)]
    [TestCase(150, CensoringKind.AtLeast, 10, CensoringKind.None, VerdictKind.Better)]
    [TestCase(150, CensoringKind.None, 10, CensoringKind.AtLeast, VerdictKind.Incomplete)]
    [TestCase(150, CensoringKind.None, 150, CensoringKind.AtLeast, VerdictKind.Incomplete)]
    [TestCase(10, CensoringKind.AtLeast, 150, CensoringKind.AtLeast, VerdictKind.Incomplete)]
    [TestCase(150, CensoringKind.None, 10, CensoringKind.InPart, VerdictKind.Incomplete)]
    [TestCase(10, CensoringKind.None, 150, CensoringKind.None, VerdictKind.Worse)]
    public void AVerdictHoldsWhereverTheTruthLies(
        double first, CensoringKind ofFirst, double second, CensoringKind ofSecond, VerdictKind claim)
    {
        double[] seeds = [1, 2, 3, 4, 5, 6, 7, 8];
        Measurement[] runs =
        [
            .. Runs("base", [.. seeds.Select(seed => first + seed)], ofFirst),
            .. Runs("other", [.. seeds.Select(seed => second + seed * seed / 9)], ofSecond),
        ];
        var judged = StudyComparison.Of(runs, Criteria.Default);
        Assert.That(judged.Metrics.Single(metric => metric.Metric.Name is Lost).Others[0].Verdict, Is.EqualTo(claim));
    }

    [TestCase(0.9, CensoringKind.AtLeast, null, 1.0, false)]
    [TestCase(0.9, CensoringKind.AtLeast, 0.8, null, true)]
    [TestCase(0.9, CensoringKind.AtMost, null, 1.0, true)]
    [TestCase(0.9, CensoringKind.AtMost, 0.8, null, false)]
    [TestCase(0.9, CensoringKind.InPart, 0.0, null, false)]
    [TestCase(0.9, CensoringKind.None, 0.8, 1.0, true)]
    public void AnExpectationThatDependsOnWhatIsUnknownIsNotMet(
        double value, CensoringKind bound, double? min, double? max, bool isMet)
    {
        Assert.That(new Limit(MetricCatalogue.Named(Lost), min, max).IsMet(new CensoredValue(value, bound)),
            Is.EqualTo(isMet));
    }

    [Test]
    public void AMedianIsExactUnlessItFallsAmongTheUnfinished()
    {
        CensoredValue[] most = [1, 2, 3, new(4, CensoringKind.AtLeast), new(5, CensoringKind.AtLeast)];
        CensoredValue[] few = [1, 2, new(3, CensoringKind.AtLeast), new(4, CensoringKind.AtLeast),
            new(5, CensoringKind.AtLeast)];
        Assert.That((Median.Compute(most, "s")!.Value, Median.Compute(most, "s")!.Censoring),
            Is.EqualTo((3, CensoringKind.None)));
        Assert.That((Median.Compute(few, "s")!.Value, Median.Compute(few, "s")!.Censoring),
            Is.EqualTo((3, CensoringKind.AtLeast)));
    }

    [TestCase(-5, CensoringKind.AtLeast, 0, CensoringKind.AtLeast)]
    [TestCase(5, CensoringKind.AtLeast, 5, CensoringKind.AtLeast)]
    [TestCase(-5, CensoringKind.AtMost, 5, CensoringKind.AtLeast)]
    [TestCase(5, CensoringKind.AtMost, 0, CensoringKind.AtLeast)]
    public void TheDistanceFromZeroOfABoundIsOne(double value, CensoringKind bound,
        double distance, CensoringKind known) =>
        Assert.That(new CensoredValue(value, bound).Magnitude, Is.EqualTo(new CensoredValue(distance, known)));

    private static Measurement[] Runs(string set, double[] lost, CensoringKind bound) =>
        [.. lost.Select((value, i) => StudyTests.Run(set, (ulong)i, null) with
        {
            Values = [new MetricValue(Lost, value, bound)],
        })];
}
