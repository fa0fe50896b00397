namespace FlowSim.Tests.Scenarios;

public sealed class CpuEstimateTests
{
    [Test]
    public void The_estimate_is_close_to_each_recorded_time()
    {
        string folder = Path.Combine(SchemaTests.Repository(), "tests", "run-costs");
        Dictionary<string, double> measured = File.ReadLines(Path.Combine(folder, "measured.csv")).Skip(1)
            .Select(line => line.Split(','))
            .ToDictionary(row => row[0], row => double.Parse(row[1], CultureInfo.InvariantCulture));
        var scenarios = Plan.Of(ScenarioFile.Load(Path.Combine(folder, "scenarios.yaml")))
            .ToLookup(run => run.Scenario.Name);

        Assert.That(scenarios.Select(runs => runs.Key), Is.EquivalentTo(measured.Keys));
        foreach (var runs in scenarios)
        {
            double ratio = LikelyTime.Seconds(runs) / measured[runs.Key];
            TestContext.Out.WriteLine(FormattableString.Invariant($"{runs.Key}: {ratio:F2}"));
            Assert.That(ratio, Is.InRange(1 / 1.5, 1.5), runs.Key);
        }
    }
}
