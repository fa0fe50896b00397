namespace FlowSim.Tests.Analysis;

/// <summary>What the end of a run cut short is a bound, and stays one through every report.</summary>
public sealed class BoundTests
{
    private const string Lost = "execution-lost";

    [Test]
    public void AFigureOfUnfinishedWorkSaysSo()
    {
        SummaryTable table = SummaryTable.Of(Study.Of(Runs("base", [140, 150, 160], Bound.AtLeast)));
        Assert.That(table.Rows.Single(row => row[0] is Lost)[2],
            Does.StartWith("≥ 150.0 (n=3, no interval), censored in 3"));
    }

    /// <summary>Where neither of two outages was over, the difference may be anything.</summary>
    [TestCase(Bound.AtLeast, Bound.InPart)]
    [TestCase(Bound.None, Bound.AtLeast)]
    public void ADifferenceOfBoundsIsUnknown(Bound ofOther, Bound ofDifference)
    {
        Bounded difference = new Bounded(150, Bound.AtLeast).Less(new Bounded(100, ofOther));
        Assert.That(Estimate.OfMean([difference], "s")!.Bound, Is.EqualTo(ofDifference));
    }

    [Test]
    public void RunsCsvMarksABoundSoThatNobodyTakesItsMean()
    {
        var text = new StringWriter();
        RunsCsv.Write(text, Runs("base", [147.5], Bound.AtLeast));
        Assert.That(text.ToString(), Does.Contain(",>=147.5,"));
    }

    /// <summary>A clearly longer outage is worse although nobody saw its end; a shorter one may turn out longer.
    /// </summary>
    [TestCase(10, Bound.None, 150, Bound.AtLeast, Claim.Worse)]
    [TestCase(150, Bound.AtLeast, 10, Bound.None, Claim.Better)]
    [TestCase(150, Bound.None, 10, Bound.AtLeast, Claim.Incomplete)]
    [TestCase(150, Bound.None, 150, Bound.AtLeast, Claim.Incomplete)]
    [TestCase(10, Bound.AtLeast, 150, Bound.AtLeast, Claim.Incomplete)]
    [TestCase(150, Bound.None, 10, Bound.InPart, Claim.Incomplete)]
    [TestCase(10, Bound.None, 150, Bound.None, Claim.Worse)]
    public void AVerdictHoldsWhereverTheTruthLies(
        double first, Bound ofFirst, double second, Bound ofSecond, Claim claim)
    {
        double[] seeds = [1, 2, 3, 4, 5, 6, 7, 8];
        Measurement[] runs =
        [
            .. Runs("base", [.. seeds.Select(seed => first + seed)], ofFirst),
            .. Runs("other", [.. seeds.Select(seed => second + seed * seed / 9)], ofSecond),
        ];
        var judged = JudgedStudy.Of(runs, Criteria.Usual);
        Assert.That(judged.Metrics.Single(metric => metric.Metric.Name is Lost).Others[0].Claim, Is.EqualTo(claim));
    }

    [TestCase(0.9, Bound.AtLeast, null, 1.0, false)]
    [TestCase(0.9, Bound.AtLeast, 0.8, null, true)]
    [TestCase(0.9, Bound.AtMost, null, 1.0, true)]
    [TestCase(0.9, Bound.AtMost, 0.8, null, false)]
    [TestCase(0.9, Bound.InPart, 0.0, null, false)]
    [TestCase(0.9, Bound.None, 0.8, 1.0, true)]
    public void AnExpectationThatDependsOnWhatIsUnknownIsNotMet(
        double value, Bound bound, double? min, double? max, bool isMet)
    {
        Assert.That(new Limit(MetricCatalogue.Named(Lost), min, max).IsMet(new Bounded(value, bound)),
            Is.EqualTo(isMet));
    }

    [Test]
    public void AMedianIsExactUnlessItFallsAmongTheUnfinished()
    {
        Bounded[] most = [1, 2, 3, new(4, Bound.AtLeast), new(5, Bound.AtLeast)];
        Bounded[] few = [1, 2, new(3, Bound.AtLeast), new(4, Bound.AtLeast), new(5, Bound.AtLeast)];
        Assert.That((Median.Of(most, "s")!.Value, Median.Of(most, "s")!.Bound), Is.EqualTo((3, Bound.None)));
        Assert.That((Median.Of(few, "s")!.Value, Median.Of(few, "s")!.Bound), Is.EqualTo((3, Bound.AtLeast)));
    }

    [TestCase(-5, Bound.AtLeast, 0, Bound.AtLeast)]
    [TestCase(5, Bound.AtLeast, 5, Bound.AtLeast)]
    [TestCase(-5, Bound.AtMost, 5, Bound.AtLeast)]
    [TestCase(5, Bound.AtMost, 0, Bound.AtLeast)]
    public void TheDistanceFromZeroOfABoundIsOne(double value, Bound bound, double distance, Bound known) =>
        Assert.That(new Bounded(value, bound).Magnitude, Is.EqualTo(new Bounded(distance, known)));

    private static Measurement[] Runs(string set, double[] lost, Bound bound) =>
        [.. lost.Select((value, i) => StudyTests.Run(set, (ulong)i, null) with
        {
            Values = [new MetricValue(Lost, value, bound)],
        })];
}
