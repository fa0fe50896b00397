using FlowSim.Tests.Exporting;
using FlowSim.Tests.Scenarios;
using static FlowSim.Tests.Periods.Disturbed;

namespace FlowSim.Tests.Periods;

/// <summary>The metrics by period in scenario files, bounds, baselines and output files.</summary>
public sealed class PeriodFileTests
{
    [TestCase("wait-to-finality-p99:after")]
    [TestCase("Wait_To_Finality_P99: After")]
    [TestCase("wait-to-finality-p99-after")]
    public void A_period_is_read_as_people_type_it(string name) =>
        Assert.That(AmountFormat.Metric.Parse(name), Is.EqualTo($"{P99}:after"));

    [TestCase($"{P99}:later", "'later' is not a period")]
    [TestCase("epoch-end-error:after", "epoch-end-error has no periods")]
    [TestCase($"{P99}:during", "a disturbance that ends")]
    [TestCase($"{P99}:before", "undisturbed at its start")]
    [TestCase("tx-seal-p50:after", "requires a 'pipeline'")]
    public void A_period_that_cannot_be_measured_is_refused(string metric, string reason) => Assert.That(
        () => Result($"{Late}; decides: [{metric}]"), Throws.TypeOf<ScenarioException>().With.Message.Contain(reason));

    [TestCase("4m", ":after", "Met")]
    [TestCase("4m", ":recovery", "Missed")]
    [TestCase("2m", ":after", "Unknown")]
    [TestCase("2m", "", "Missed")]
    [TestCase("2m", ":run", "Missed")]
    public void A_bound_judges_the_period_that_it_names(string duration, string period, string verdict) => Assert.That(
        Result($"{Late}; duration: {duration}; expect: [ {{ metric: {P50}{period}, max: 2.95s }} ]")
            .Bounds.Single().Verdict.ToString(), Is.EqualTo(verdict));

    [Test, Long]
    public void Files_have_the_periods_and_a_baseline_keeps_a_named_one()
    {
        using Tiny study = new(Text($"name: tiny; {Late}; decides: [{P50}, {P99}:recovery]; "
            + $"sets: [ {{ name: a }}, {{ name: b, {LowGains} }} ]"));
        study.Run();
        study.Call("compare");
        foreach (string file in (string[])["estimates.csv", "compare.csv"])
        {
            IEnumerable<bool> isOfPeriod = CsvRow.Read(study.Derived, file).Select(row =>
                PeriodMetrics.All.Any(metric => row["metric"].StartsWith(metric.Name, StringComparison.Ordinal)));
            Assert.That(isOfPeriod, Has.Member(true).And.Member(false), file);
        }

        CsvRow run = CsvRow.Read(study.Derived, "all-runs.csv")[0];
        Assert.That(run.Number(P50), Is.InRange(run.Number($"{P50}:after"), run.Number($"{P50}:recovery")));
        study.AsTyped("check", "--accept", "first");
        Assert.That(File.ReadAllText(study.PathOf("s.baseline")), Does.Contain($"{P99}:recovery"));
        Assert.That(study.AsTyped("check").Code, Is.Zero);
    }

    [Test]
    public void The_plot_of_the_error_has_sets_recover_in_the_order_of_time()
    {
        var file = ScenarioFile.Of("s.yaml", Text($"{Late}; sets: [ {{ name: defaults }}, {{ name: fast, epoch: "
            + "{ target-view-time: 500ms }, flags: --cruise-ctl-max-view-duration=610ms } ]"));
        Measurement[] runs = ScenarioRuns.Simulate(file, file.Scenarios[0], new MemoryRuns(), default).Measured;
        OverlaidCondition? chart = OverlaidCondition.Of("", [.. runs.Select(run => (run, (RunSpec?)null))]);
        IEnumerable<double> back = chart!.Sets
            .Select(set => chart.PointsOf(set.Errors).Last(point => Math.Abs(point[1]) > Recovery.BandSeconds)[0]);
        Assert.That(back, Is.Ordered.Descending);
        Assert.That(back.First(), Is.EqualTo(runs[0]["recovery-time"]).Within(3));
    }
}
