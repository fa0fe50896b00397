using FlowSim.Tests.Scenarios;

namespace FlowSim.Tests.Answers;

/// <summary>A cap on a harm also counts it after the divergence window, while the metric keeps its value.</summary>
[Long]
public sealed class LateHaltTests
{
    private Tiny tiny = null!;
    private int code;
    private Measurement run = null!;

    [OneTimeSetUp]
    public void Simulate()
    {
        tiny = new(AnswerCases.Text("late-halt"));
        List<ScenarioResult> results = [];
        code = CommandLine.Run(["run", tiny.Scenario, "--out", tiny.Results, "--workers", "1"], TextWriter.Null,
            TextWriter.Null, null, null, results.Add);
        run = results.Single().Samples[0].Runs[0];
    }

    [OneTimeTearDown]
    public void Delete() => tiny.Dispose();

    [Test]
    public void The_expectation_is_missed_and_the_limit_is_broken()
    {
        Assert.That((code, run["halted"]), Is.EqualTo((ExitCode.ExpectationMissed, 0)));
        Assert.That(tiny.Result().All("expectations").Single().GetProperty("missed").GetInt32(), Is.EqualTo(2));
        Assert.That(tiny.Result().All("limits").Select(limit => limit.Text("state")),
            Is.EqualTo(["broken", "broken"]));
    }

    [Test]
    public void A_check_records_the_miss()
    {
        tiny.Call("check", "--workers", "1", "--accept", "first");
        Assert.That(CheckSnapshots.RunsOf(Baseline.PathOf(tiny.Scenario))
            .Select(line => line.HasFailure("missed:halted≤0")),
            Is.EqualTo([true, true]));
    }

    [Test]
    public void Shrinking_keeps_the_halt() => Assert.That(
        FlowSim.Scenarios.Shrinking.FailureSignature.Of(ScenarioFile.Load(tiny.Scenario).Scenarios[0], run),
        Is.EqualTo(new FlowSim.Scenarios.Shrinking.FailureSignature.SealingHalted(HadBegun: true)));

    [TestCase("halted", null, 0.0, 0)]
    [TestCase("halted", 1.0, null, 0, Description = "a floor asks for a halt in the window")]
    [TestCase("halted", 1.0, 1.0, 0)]
    [TestCase("incorrect-seal", null, 0.0, 1)]
    public void A_map_counts_the_runs_that_meet_its_outcome(string metric, double? min, double? max, int met) =>
        Assert.That(MapCell.Of("x", "y", new Limit(MetricCatalogue.Named(metric), min, max), [run]).Met,
            Is.EqualTo(met));
}
