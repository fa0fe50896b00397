using System.Text.Json;
using FlowSim.Tests.Exporting;
using FlowSim.Tests.Generated;
using FlowSim.Tests.Scenarios;
using static FlowSim.Tests.Periods.Disturbed;
using RunPeriod = FlowSim.Analysis.Measures.Period;

namespace FlowSim.Tests.Periods;

/// <summary>The periods that a run measures because its scenario names them, such as <c>block-rate:5m..</c>.</summary>
public sealed class RequestedPeriodTests
{
    /// <summary>The quorum is lost for 90 s.</summary>
    private static readonly string Outage = $"faults: [ {Crash("1m..150s", "count: 2")} ]";

    private const string Script = "upgrade: { images: [ { name: old, version: 0.42.0 }, "
        + "{ name: new, version: 0.42.1 } ], rollouts: [ { image: new, of: { role: access }, from: 30s } ], "
        + "operators: { downtime: 5s } }";

    [TestCase("block-rate:300s..", "block-rate:5m..")]
    [TestCase("Block Rate: 1m30s to 2h", "block-rate:90s..2h")]
    [TestCase("symptoms:0..10m", "symptoms:0s..10m")]
    [TestCase("tx-lost:During", "tx-lost:during")]
    public void A_period_has_one_spelling(string written, string name) =>
        Assert.That(MetricCatalogue.Named(AmountFormat.Metric.Parse(written)).Name, Is.EqualTo(name));

    [TestCase("block-rate:5m..", "block rate from 5 min on")]
    [TestCase("block-rate:90s..3m", "block rate from 90 s to 3 min")]
    [TestCase("block-rate:highest", "block rate in its highest two minutes")]
    [TestCase("longest-finality-gap:worst", "longest finalization stall over the whole run")]
    public void A_label_has_the_period(string metric, string label) =>
        Assert.That(MetricCatalogue.Named(metric).DisplayName, Is.EqualTo(label));

    [TestCase("block-rate:150s..", "begins too late")]
    [TestCase("block-rate:1m..3m", "ends too late")]
    [TestCase("tx-seal-p99:1m..140s", "needs 30s more")]
    [TestCase("epoch-end-error:1m..", "has no periods")]
    [TestCase("block-rate:2m..1m", "is empty")]
    [TestCase("block-rate:1500ms..", "whole seconds")]
    [TestCase("block-rate:1m", "is not a period")]
    [TestCase("tx-slow:lowest", "is not a period")]
    public void A_period_that_no_run_can_measure_is_refused_by_its_line(string metric, string reason)
    {
        foreach (string key in (string[])[$"decides: [{metric}]", Expect(metric), Expect(metric, key: "limits")])
        {
            Assert.That(() => LoadedNetwork.Planned(key), Throws.TypeOf<ScenarioException>()
                .With.Message.StartsWith("s.yaml:5:").And.Message.Contain(reason), key);
        }
    }

    [Test]
    public void Written_times_are_refused_under_time_compression() => Assert.That(
        () => LoadedNetwork.Planned(Expect("block-rate:1m.."), Script, "compressed: { by: 10 }"),
        Throws.TypeOf<ScenarioException>().With.Message.Contain("compresses time"));

    [TestCase(Script, "tx-seal-p99:1h..2h", 7_230)]
    [TestCase(Script, "block-rate:1h..", 3_720)]
    [TestCase("upgrade-study: { strategies: [hcu], rollout: { over: 1m } }", "block-rate:1h..2h", 7_200)]
    public void Without_a_duration_a_written_period_extends_the_run(string upgrade, string metric, int seconds)
    {
        IReadOnlyList<PlannedRun> runs =
            LoadedNetwork.Planned(upgrade, Expect(metric), "duration:", "epoch:", "pipeline:");
        Assert.That(runs[0].Spec.Stop.Open!.Earliest, Is.EqualTo(SimTime.FromSeconds(seconds)));
        Assert.That(ScriptLength.DescribeLength(runs), Does.Contain($"to judge {metric};"));
    }

    [Test]
    public void Only_a_period_on_request_changes_the_ID_of_a_run_and_none_its_trace()
    {
        Assert.That(IdWith($"{P99}:worst"), Is.EqualTo(IdWith("block-rate")));
        Assert.That(IdWith("block-rate:run"), Is.EqualTo(IdWith("block-rate")));
        Assert.That(IdWith("block-rate:1m.."), Is.Not.EqualTo(IdWith("block-rate")));
        Assert.That(Run(Expect("block-rate:1m..")).Digest, Is.EqualTo(Run(Expect("block-rate")).Digest));

        static string IdWith(string metric) => LoadedNetwork.Planned(Expect(metric))[0].Id;
    }

    [Test]
    public void A_run_has_no_value_in_a_period_that_it_did_not_measure()
    {
        Measurement run = Run(Expect("block-rate"));
        foreach (string metric in (string[])["block-rate:1m..", "block-rate:worst", $"{P99}:1m..", "symptoms:1m.."])
            Assert.That(run[metric] is null && CensoredValues.Find(run, metric) is null, metric);
        Assert.That(run["block-rate:after"], Is.EqualTo(run["block-rate"]));
    }

    [TestCase("symptoms", "max: 0", "Missed")]
    [TestCase("symptoms:4m..", "max: 0", "Met")]
    [TestCase("symptoms:2m..", "max: 0", "Missed")]
    [TestCase("symptoms:0s..1m", "max: 0", "Met")]
    [TestCase("symptoms:before", "max: 0", "Met")]
    [TestCase("symptoms:during", "max: 0", "Missed")]
    [TestCase("symptoms:after", "max: 0", "Met")]
    [TestCase("longest-finality-gap:during", "min: 89s, max: 90s", "Met")]
    [TestCase("longest-finality-gap:worst", "min: 90.5s, max: 92s", "Met")]
    [TestCase("longest-finality-gap:after", "max: 3s", "Met")]
    [TestCase("block-rate:before", "min: 1.2, max: 1.3", "Met")]
    [TestCase("block-rate:during", "max: 0.05", "Met")]
    [TestCase("block-rate:recovery", "min: 1.3", "Met")]
    [TestCase("wait-over-10s:before", "max: 0", "Met")]
    [TestCase("wait-over-10s:during", "min: 80%", "Met")]
    [TestCase("mean-view-time:70s..140s", "min: 90s, max: 95s", "Met")]
    [TestCase("mean-view-time:55s..65s", "max: 5s", "Missed")]
    [TestCase("mean-view-time:before", "max: 1s", "Met")]
    [TestCase("finality-p99:70s..140s", "max: 1000s", "Unknown")]
    public void A_bound_judges_what_lies_in_its_period(string metric, string range, string verdict)
    {
        BoundResult bound = Result($"duration: 25m; {Outage}; {Expect(metric, range)}").Bounds.Single();
        Assert.That(bound.Verdict.ToString(), Is.EqualTo(verdict), $"{bound.Value}");
    }

    [TestCase("10s..50s", "Met")]
    [TestCase("10s..70s", "Unknown")]
    [TestCase("70s..80s", "Unknown")]
    public void A_view_that_outlasts_the_run_meets_no_cap_on_a_period_that_ends_in_it(string period, string verdict)
    {
        ScenarioResult result = Result(
            $"faults: [ {Crash("1m..", "count: 2")} ]; {Expect($"mean-view-time:{period}", "max: 1000s")}");
        Assert.That(result.Bounds.Single().Verdict.ToString(), Is.EqualTo(verdict));
    }

    [Test]
    public void A_growing_backlog_leaves_only_lower_bounds_in_periods_that_last_as_long_as_the_run()
    {
        string[] growing = ["tx-seal-p99:1m..", "sealing-lag:1m..", "sealing-lag:worst"];
        string[] metrics = [.. growing, "tx-seal-p99:20s..40s", "tx-finality-p99:1m.."];
        Measurement run =
            LoadedNetwork.Measured(LoadedNetwork.Load("rate: 12"), $"decides: [{string.Join(", ", metrics)}]");
        Assert.That(metrics.Where(metric => run.Find(metric)!.Value.Censoring is CensoringKind.AtLeast),
            Is.EqualTo(growing));
    }

    [TestCase("80s..90s", "upgrade: { images: [ { name: old, version: 0.42.0 }, "
        + "{ name: new, version: 0.42.1, fails-to-start: true } ], operators: { downtime: 5s }, "
        + "rollouts: [ { image: new, of: { nodes: [verification-001] }, from: 60s } ] }")]
    [TestCase("80s..90s", "nodes: { consensus: 7, collection: 1, execution: 2, verification: 5, access: 1 }",
        "protocol: { staking-views: 3000, dkg-phase-views: 40, safety-threshold: 30, extension-views: 200 }",
        "faults: [ { crash: { nodes: [consensus-003] }, loses: keys, during: 60s..65s } ]")]
    [TestCase("3m..4m", "nodes: { consensus: 4, collection: 1, execution: 3, verification: 5, access: 1 }",
        "duration: 5m", "faults: [ { slow-node: { factor: 100 }, of: { nodes: [execution-001] }, during: 60s.. } ]")]
    public void A_node_that_is_stuck_or_behind_counts_from_then_on(string later, params string[] keys)
    {
        ScenarioResult result = LoadedNetwork.Simulated(
        [
            .. keys, LoadedNetwork.Load("rate: 1", "required-construction-seal-approvals: 1"),
            $"expect: [ {{ metric: symptoms:0s..50s, max: 0 }}, {{ metric: symptoms:{later}, max: 0 }} ]",
        ]);
        Assert.That(result.Bounds.Select(bound => bound.Verdict), Is.EqualTo([BoundVerdict.Met, BoundVerdict.Missed]));
    }

    [Test]
    public void The_worst_rate_is_a_surge_for_a_cap_and_a_dip_for_a_floor()
    {
        ScenarioResult result = Result($"duration: 10m; {Outage}; expect: [ {{ metric: block-rate:worst, max: 1.3 }}, "
            + "{ metric: block-rate:worst, min: 1 }, { metric: block-rate:worst, min: 0.1, max: 1.3 }, "
            + "{ metric: block-rate:worst, min: 1, max: 9 }, { metric: block-rate:worst, min: 0.1, max: 9 } ]");

        Assert.That(result.Bounds.Select(bound => bound.Verdict is BoundVerdict.Missed),
            Is.EqualTo([true, true, true, true, false]));
        Assert.That(result.Bounds.Take(4).Select(bound => (bound.Metric, bound.Period)), Is.EqualTo(
            ((string, RunPeriod?)[])[("block-rate:highest", null), ("block-rate:lowest", null),
                ("block-rate:worst", RunPeriod.Highest), ("block-rate:worst", RunPeriod.Lowest)]));
    }

    [Test, Long]
    public void A_surge_without_a_disturbance_misses_a_cap_on_the_worst_rate()
    {
        ScenarioResult result = LoadedNetwork.Simulated("duration: 20m",
            "epoch: { views: 400, target-view-time: 800ms }",
            "state: { view: 1000, final-view: 1300, phase: fallback }",
            "protocol: { staking-views: 50, dkg-phase-views: 60, safety-threshold: 50, extension-views: 200, "
            + "governance: [ { at: 4m, recover: { keeps-schedule: true } } ] }",
            "expect: [ { metric: block-rate:worst, max: 1.9 }, { metric: block-rate, max: 1.9 } ]");
        Assert.That(result.Bounds.Select(bound => bound.Verdict), Is.EqualTo([BoundVerdict.Missed, BoundVerdict.Met]));
    }

    [Test]
    public void A_halt_outside_the_period_fails_the_job_and_counts_as_a_symptom()
    {
        using Tiny tiny = new(Text($"name: tiny; duration: 6m; faults: [ {Crash("3m..", "count: 2")} ]; "
            + Expect("block-rate:10s..1m", "min: 1")));
        Assert.That(tiny.Run().Code, Is.EqualTo(ExitCode.ExpectationMissed));
        Assert.That(tiny.LastResult!.Bounds.Single().Verdict, Is.EqualTo(BoundVerdict.Met));
        Assert.That(Run($"duration: 6m; faults: [ {Crash("3m..", "count: 2")} ]; {Expect("symptoms:10s..1m")}")
            ["symptoms:10s..1m"], Is.EqualTo(1));
    }

    [Test]
    public void An_incorrect_seal_outside_the_period_fails_the_job()
    {
        using Tiny tiny = new(LoadedNetwork.Text("may-halt:", Expect("block-rate:2m..", "min: 1"),
            "pipeline: { clusters: 1, workload: { rate: 1 }, behaviours: [ "
            + "{ name: other, of: { role: execution }, sensitivity: 0.03 }, "
            + "{ name: other, of: { role: verification }, sensitivity: 0.03 } ] }"));
        Assert.That(tiny.Run().Code, Is.EqualTo(ExitCode.ExpectationMissed));
        Assert.That(tiny.LastResult!.Bounds.Single().Verdict, Is.EqualTo(BoundVerdict.Met));
    }

    [Test]
    public void A_period_without_transactions_has_no_count_of_them() => Assert.That(
        LoadedNetwork.Simulated(Expect("tx-slow:1m.."),
            LoadedNetwork.Load("rate: 1, steps: [ { rate: 0, during: 30s.. } ]"))
            .Bounds.Single().Cause, Is.EqualTo(UnknownCause.NotMeasured));

    [Test]
    public void Under_time_compression_only_the_quiet_periods_are_measured()
    {
        Measurement run = LoadedNetwork.Measured(Script, "compressed: { by: 10 }", "duration: 5m",
            "decides: [block-rate:worst, block-rate:during, block-rate:after, tx-slow:after]");
        Assert.That(run.Periods!.Values.Select(value => value.Name).Where(RequestedPeriods.Contains),
            Is.EqualTo(["block-rate:after"]));
    }

    [Test]
    public void A_period_decides_between_sets()
    {
        ScenarioResult result = Result("seeds: 1..10; duration: 2m; decides: [finality-p99:1m..]; "
            + $"sets: [ {{ name: late, {Delay("1m..90s")} }}, {{ name: early, {Delay("10s..40s")} }} ]");
        Assert.That(result.Decision!.Winners, Is.EqualTo(["early"]));

        static string Delay(string during) => $"faults: [ {{ slow-link: {{ extra: 400ms }}, during: {during} }} ]";
    }

    [Test]
    public void Two_periods_of_one_metric_have_rows_of_their_own()
    {
        string[] metrics = ["block-rate:0s..2m", "block-rate:2m..", "finality-p99:0s..1m", "finality-p99:2m.."];
        ScenarioResult result = Result($"decides: [{string.Join(", ", metrics)}]; "
            + $"sets: [ {{ name: a }}, {{ name: b, faults: [ {Crash("2m..130s")} ] }} ]");
        Assert.That(result.Screen().Metrics(), Is.SupersetOf(metrics));
        Assert.That(result.Screen().MetricRows().Select(row => row.Label), Is.Unique);
    }

    [Test]
    public void Each_level_of_an_undisturbed_sweep_compares_the_written_period()
    {
        const string Metric = "finality-p99:1m..70s";
        ScenarioResult result = Result($"seeds: 1..3; duration: 2m; decides: [{Metric}]; "
            + "sweep: { network.jitter: [5%, 10%] }; "
            + "sets: [ { name: a }, { name: b, epoch: { target-view-time: 700ms } } ]");
        Measurement[][] level =
            [.. result.Curve!.Levels[0].Sets.Select(set => result.SamplesOf(set).Single().Runs.ToArray())];

        Assert.That(result.Change(Metric, level[1][0].Key.Set).Difference!.Value, Is.EqualTo(
            level[1].Zip(level[0], (run, other) => run[Metric] - other[Metric]).Order().ElementAt(1)).Within(1e-3));
    }

    [Test, Long]
    public void The_cache_shards_files_and_baselines_keep_a_written_period()
    {
        const string Metric = "longest-finality-gap:2m..";
        string text = Text($"name: tiny; duration: 6m; {Outage}; {Expect("longest-finality-gap", "max: 200s")}");
        using Tiny tiny = new(text);
        tiny.Run();
        Assert.That(tiny.Call("compare", "--metrics", Metric).Error, Does.Contain("does not measure"));
        File.WriteAllText(tiny.Scenario, text.Replace("longest-finality-gap", Metric));

        Assert.That(tiny.Run().Code, Is.Zero);
        double gap = tiny.LastResult!.Bounds.Single().Value!.Value;
        Assert.That(gap, Is.InRange(30, 45));
        Assert.That(CsvRow.Read(tiny.Derived, "all-runs.csv")[0].Number(Metric), Is.EqualTo(gap).Within(1e-3));
        RunPeriods periods = tiny.LastResult.Samples[0].Runs[0].Periods!;
        using JsonDocument packed = JsonDocument.Parse(PeriodJson.ToJson(periods, hasCurves: false)!.ToJsonString());
        Assert.That(PeriodJson.Read(packed.RootElement)!.Values, Is.EqualTo(periods.Values));

        tiny.AsTyped("check", "--accept", "first");
        Assert.That(File.ReadAllText(tiny.PathOf("s.baseline")), Does.Contain(Metric));
        Assert.That(tiny.AsTyped("check").Code, Is.Zero);
        File.WriteAllText(tiny.Scenario, text.Replace("longest-finality-gap", Metric).Replace("150s", "200s"));
        Assert.That(tiny.AsTyped("check").Output, Does.Contain(Metric));
    }

    private static string Expect(string metric, string range = "max: 1", string key = "expect") =>
        $"{key}: [ {{ metric: {metric}, {range} }} ]";
}
