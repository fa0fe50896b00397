using static FlowSim.Tests.Generated.LoadedNetwork;

namespace FlowSim.Tests.Generated;

/// <summary>Load steps, the throttle's keys, and what a run with a burst reports.</summary>
public sealed class LoadStepTests
{
    private const string Burst = "rate: 1, arrivals: constant, steps: [ { rate: 20, during: 20s..80s } ]";

    [TestCase("constant", 0)]
    [TestCase("poisson", 200)]
    [TestCase("bursts, burst: 4", 400)]
    public void A_step_has_its_rate_even_without_a_base_load(string arrivals, int tolerance)
    {
        (double At, ulong Id)[] calls =
            Calls($"rate: 0, arrivals: {arrivals}, steps: [ {{ rate: 100, during: 20s..60s }} ]");
        Assert.That(calls, Has.Length.EqualTo(4_000).Within(tolerance));
        Assert.That(calls.Select(call => call.At), Has.All.InRange(20, 60));
    }

    [Test]
    public void The_rate_of_a_step_changes_no_call_outside_it()
    {
        (double At, ulong Id)[] burst = Calls("rate: 2, steps: [ { rate: 50, during: 20s..60s } ]");
        Assert.That(burst.Where(call => call.At is < 20 or > 60),
            Is.Not.Empty.And.EqualTo(Calls("rate: 2, steps: [ { rate: 0, during: 20s..60s } ]")));
        Assert.That(burst.Select(call => call.Id), Is.Unique);
        Assert.That(Calls("rate: 2, steps: [ { rate: 2, during: 20s..60s } ]"), Is.EqualTo(Calls("rate: 2")));
    }

    [TestCase("rate: 1, steps: [ { rate: 2, during: 9s..20s }, { rate: 3, during: 5s..10s } ]", "", "overlap")]
    [TestCase("rate: 1", $"{Limiter}max-sealing-lag: 100", "min-sealing-lag (300) must not exceed")]
    [TestCase("rate: 1", $"{Limiter}min-collection-size: 101", "must not exceed builder-max-collection-size")]
    public void Contradictions_are_refused(string workload, string switches, string words) =>
        Assert.That(() => Planned(Load(workload, switches)),
            Throws.InstanceOf<ScenarioException>().With.Message.Contain(words));

    [Test]
    public void The_throttle_has_no_flags()
    {
        IReadOnlyList<PlannedRun> runs = Planned($"sets: [ {{ name: a, flags: --{Limiter}min-sealing-lag=30 }} ]");
        Assert.That(runs[0].Spec.Pipeline!.Clusters.Throttle, Is.EqualTo(SealingThrottle.FlowGo));
        Assert.That(PlanNotes.Describe(runs), Has.One.Contain("flow-go has no such flag"));
    }

    [Test]
    public void A_set_can_drop_the_steps() => Assert.That(
        Planned(Load(Burst), "sets: [ { name: a }, { name: b, pipeline: { workload: { steps: [] } } } ]")
            .Select(run => run.Spec.Pipeline!.Workload.Steps.Count), Is.EqualTo([1, 0]));

    [Test]
    public void The_warm_up_ends_before_the_first_step() => Assert.That(
        Planned(Load(Burst), "duration: 1000s")[0].Scenario.WarmupViews * 0.8, Is.AtMost(20));

    [Test, Long]
    public void Recovery_takes_the_backlog_divided_by_the_spare_capacity()
    {
        const double Blocks = 0.1 / 0.8, Backlog = 60 * (Blocks + 20 * 0.1 - 1), Spare = 1 - Blocks - 0.1;
        ScenarioResult result = Simulated(Load(Burst), "duration: 220s");
        Measurement run = result.Samples[0].Runs[0];
        Assert.That(run["load-recovery"], Is.EqualTo(Backlog / Spare).Within(8), "within one time to seal");
        Assert.That((run.Find("load-recovery")?.Censoring, run["tx-expired"]), Is.EqualTo((CensoringKind.None, 0)));
        Assert.That(result.Charts().SealingLag!.Conditions[0].Lines[0].Points.Max(point => point[1]),
            Is.EqualTo(run["sealing-lag-max"]));
        Assert.That(result.Screen().RowOf("burst-recovery").Cells[0].Value!.Value, Is.EqualTo(run["load-recovery"]));

        Overload overload = run.Health!.Overloads.Single();
        Assert.That((overload.Stage, overload.Unit), Is.EqualTo((LoadedStage.Execution, WorkUnit.Transactions)));
        Assert.That(overload.Capacity, Is.EqualTo((1 - Blocks) / 0.1).Within(2).Percent);
        Assert.That(overload.BacklogSeconds, Is.EqualTo(Backlog).Within(5).Percent);
    }

    [Test, Long]
    public void A_run_that_ends_first_gives_bounds()
    {
        Measurement run = Measured(Load(Burst), "duration: 110s");
        Assert.That(LoadObserver.AlwaysReported.Select(metric => run.Find(metric)?.Censoring),
            Has.All.EqualTo(CensoringKind.AtLeast));
        Assert.That(run["load-recovery"], Is.EqualTo(30).Within(1));
    }

    [Test, Long]
    public void Waiting_transactions_delay_the_recovery_without_a_sealing_lag()
    {
        Measurement run = Measured(Load(Burst, "builder-max-collection-size: 2"), "duration: 260s");
        double capacity = run.Health!.Overloads.Single().Capacity;
        Assert.That(run["sealing-lag-max"], Is.LessThan(15));
        Assert.That(run["load-recovery"], Is.EqualTo(60 * (20 - capacity) / (capacity - 1)).Within(5));
    }

    [Test, Long]
    public void A_set_that_recovers_by_losing_transactions_is_not_called_best()
    {
        const string Early = $"{Limiter}min-sealing-lag: 20, {Limiter}max-sealing-lag: 20";
        ScenarioResult result = Simulated(
            Load("rate: 0, steps: [ { rate: 10, during: 20s..80s } ]", "builder-max-collection-size: 3"),
            "processing: { execute-transaction: 1s }", "epoch: { views: 10000, target-view-time: 400ms }",
            "duration: 480s", "seeds: 1..3", "decides: [load-recovery]",
            $"sets: [ {{ name: usual }}, {{ name: early, pipeline: {{ switches: {{ {Early} }} }} }} ]");
        Assert.That(result.Samples.Select(scope => scope.Runs[0]["tx-expired"] > 0), Is.EqualTo([false, true]));
        Assert.That((result.LosesMore("usual"), result.LosesMore("early")), Is.EqualTo((false, true)));
        Assert.That(result.Screen().RowOf("lost-transactions:outcome").Cells.Select(cell => cell.Severity > 0),
            Is.EqualTo([false, true]));
    }

    [Test, Long]
    public void A_step_at_the_base_rate_does_not_prolong_a_burst()
    {
        Assert.That(Recovery(", { rate: 1, during: 20s.. }"), Is.GreaterThan(10).And.EqualTo(Recovery("")));

        static double? Recovery(string tail) => Measured("duration: 70s",
            Load($"rate: 1, steps: [ {{ rate: 25, during: 10s..20s }}{tail} ]"))["load-recovery"];
    }

    [Test, Long]
    public void A_finalization_stall_is_no_recovery() => Assert.That(
        Measured(Load("rate: 1, steps: [ { rate: 2, during: 10s..20s } ]"), "duration: 100s",
            "faults: [ { crash: { role: consensus }, during: 18s..60s } ]")["load-recovery"], Is.AtLeast(40));

    [Test, Long]
    public void A_high_ordinary_lag_is_no_backlog()
    {
        Measurement run = Measured("duration: 80s", Load("rate: 2, steps: [ { rate: 2.1, during: 20s..30s } ]",
            "chunk-request-interval: 15s, chunk-workers: 100"));
        Assert.That((run.Find("load-recovery")?.Censoring, run["load-recovery"]), Is.EqualTo((CensoringKind.None, 0)));
    }

    [Test, Long]
    public void Dropped_transactions_are_lost_before_they_expire()
    {
        ScenarioResult result = Simulated("duration: 70s", "seeds: 1..3",
            Load("rate: 1, steps: [ { rate: 40, during: 10s..20s } ]", "builder-max-collection-size: 1"),
            "sets: [ { name: keep }, { name: drop, pipeline: { switches: { tx-limit: 20 } } } ]");
        Assert.That((result.LosesMore("keep"), result.LosesMore("drop")), Is.EqualTo((false, true)));
    }

    [Test, Long]
    public void The_threshold_of_a_burst_has_the_affected_runs()
    {
        ScenarioResult result = Simulated("duration: 60s", "seeds: 1..4", $"sets: [ {Set(2)}, {Set(19)} ]");
        Assert.That(ResultText.Of(result).Conclusion,
            Does.Match("^Execution was overloaded.* in [1-3] of 4 runs with [^,]*19"));

        static string Set(int rate) =>
            $"{{ name: at-{rate}, {Load($"rate: 1, steps: [ {{ rate: {rate}, during: 10s..20s }} ]")} }}";
    }

    private static (double At, ulong Id)[] Calls(string workload)
    {
        RunSpec spec = Planned(Load(workload))[0].Spec;
        EventScheduler scheduler = new(new TimingWheel());
        Arrivals clients = new(scheduler, spec.Pipeline!.Workload, spec.Nodes, new KeyedRandom(spec.Seed));
        clients.Begin();
        List<(double At, ulong Id)> calls = [];
        while (scheduler.TryPop(spec.Stop.Time, out Event due))
        {
            var call = (ClientCall)due.Payload!;
            clients.OnCallArrived(call);
            calls.Add((scheduler.Now.TotalSeconds, call.Id));
        }

        return [.. calls];
    }
}
