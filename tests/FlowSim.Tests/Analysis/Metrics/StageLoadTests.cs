namespace FlowSim.Tests.Analysis;

/// <summary>A stage is overloaded if its backlog keeps growing, and not if it drains after each outage.</summary>
public sealed class StageLoadTests
{
    [TestCase(0, 0.5, 1)]
    [TestCase(0, 1.25, 1.25)]
    [TestCase(200, 1.25, 1.25)]
    [TestCase(70, 25, 25, Description = "only 13 items finish after the slowdown")]
    [TestCase(380, 3, 1, Description = "too recent to tell from a burst")]
    public void The_load_is_the_service_time_of_an_item_per_second(int from, double service, double load) =>
        Assert.That(Load((item, _) => item < from ? 0.5 : service), Is.EqualTo(load).Within(0.01 * load));

    [TestCase(150, 340)]
    [TestCase(170, 370, Description = "the run ends before the second backlog has drained")]
    [TestCase(-1, 280)]
    public void Outages_are_no_overload(int first, int second) =>
        Assert.That(Load((item, _) => item == first || item == second ? 25 : 0.5), Is.EqualTo(1));

    [Test]
    public void A_slowdown_that_ended_is_no_overload() =>
        Assert.That(Load((_, time) => time is > 100 and < 250 ? 3 : 0.5), Is.EqualTo(1));

    [Long]
    [TestCase("false-overload", false)]
    [TestCase("slow-executors", true)]
    public void A_run_is_overloaded_only_if_execution_cannot_keep_up(string name, bool isOverloaded)
    {
        ScenarioResult result = Simulate.Yaml(AnswerCases.Text(name)).Scenarios.Single();
        Assert.That(result.Problems.Any(problem => problem.Kind is ProblemKind.Overload), Is.EqualTo(isOverloaded));
        foreach (Measurement run in result.Samples[0].Runs)
        {
            Assert.That(run["execution-load"], isOverloaded ? Is.GreaterThan(5) : Is.EqualTo(1));
            Assert.That(run.Find("tx-seal-p50")?.Censoring,
                Is.EqualTo(isOverloaded ? CensoringKind.AtLeast : CensoringKind.None));
        }
    }

    /// <summary>The load of a queue at which an item arrives every second for 400 s.</summary>
    /// <param name="service">The service time, by item and by the time at which service begins.</param>
    private static double? Load(Func<int, double, double> service)
    {
        StageLoad load = new();
        double done = 0;
        for (int item = 0; item < 400; item++)
        {
            double begin = Math.Max(done, item);
            done = begin + service(item, begin);
            if (done <= 400) load.Add(SimTime.FromSeconds(item), new SimTime((long)(done * 1e9)));
        }

        return load.Load;
    }
}
