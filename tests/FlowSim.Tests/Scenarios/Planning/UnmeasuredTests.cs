using FlowSim.Tests.Metamorphic;

namespace FlowSim.Tests.Scenarios;

/// <summary>What is asked for can be measured, or nothing runs.</summary>
public sealed class UnmeasuredTests
{
    private const string World = """
        format: 2
        scenarios:
          - name: world
            question: Which is better?
            profile: mainnet-2025
            nodes: { consensus: 4, collection: 1, execution: 3, verification: 3, access: 1 }
            pipeline: { clusters: 1, workload: { rate: 0.5 } }
            epoch: { views: 60, target-view-time: 800ms }
            seeds: 1..2
            duration: { views: 70 }
            faults: [ { crash: { role: consensus, count: 1 }, during: 10s..20s } ]
            sets: [ { name: base }, { name: other } ]
            decides:
              - mean-view-time
              - METRIC
        """;

    [TestCase("tx-finality-p50", "rate: 0.5", "rate: 0",
        "transactions: a 'rate' above 0 under 'workload'")]
    [TestCase("epoch-end-error", "duration: { views: 70 }", "duration: { views: 50 }",
        "a run that completes an epoch")]
    [TestCase("recovery-time", "10s..20s", "10s..",
        "a fault that ends before the run does, a 'behind-schedule' of 2s or more, or a live change or restart of "
            + "consensus nodes")]
    [TestCase("exposed-restarts", "", "", "an 'upgrade'")]
    [TestCase("epoch-switchovers", "", "", "a 'protocol'")]
    [TestCase("tx-finality-p50", "", "", null)]
    [TestCase("epoch-end-error", "", "", null)]
    [TestCase("recovery-time", "", "", null)]
    public void Its_line_is_told_before_anything_runs(string metric, string from, string to, string? takes)
    {
        string text = World.Replace("METRIC", metric, StringComparison.Ordinal);
        if (from.Length > 0) text = text.Replace(from, to, StringComparison.Ordinal);
        ScenarioFile file = Written.Load(text);
        if (takes is null) Assert.That(Plan.Of(file), Has.Count.EqualTo(4));
        else Assert.That(() => Plan.Of(file), Throws.TypeOf<ScenarioException>().With.Message.EndsWith(
            $"s.yaml:15:9: {metric} cannot be measured here, as it requires {takes}; name another metric"));
    }

    /// <summary>Only the condition has a fault that ends.</summary>
    private const string Outage = """
        format: 2
        scenarios:
          - name: tiny
            question: Which set should run?
            profile: testnet-2024
            nodes: { consensus: 4 }
            epoch: { views: 60, target-view-time: 800ms }
            seeds: 1..5
            duration: { epochs: 1 }
            conditions:
              - { name: outage, faults: [ { crash: { role: consensus, count: 1 }, during: 10s..15s } ] }
              - { name: late, epoch: { behind-schedule: 1s } }

        """;

    private const string Sweep = "    sweep: { hotstuff-min-timeout: [1s, 2s] }\n";

    [TestCase("recovery-time", "min: 0.001", false)]
    [TestCase("recovery-time", "max: 1", true)]
    [TestCase("unrecovered", "max: 1", false)]
    [TestCase("unrecovered", "min: 1.5", true)]
    public void A_limit_needs_its_metric_only_where_it_holds(string metric, string bound, bool isBroken)
    {
        using Tiny tiny = new($"{Outage}{Sweep}    limits: [ {{ metric: {metric}, {bound}, in: [outage] }} ]\n");
        (int code, _, string error) = tiny.Run();
        Assert.That(code, Is.EqualTo(ExitCode.Ok));
        Assert.That(error.Split('\n').Where(line => !line.Contains("cannot fail", StringComparison.Ordinal)),
            Has.All.Empty);
        IReadOnlyList<PlannedRun> plan = Plan.Of(ScenarioFile.Load(tiny.Scenario));
        var store = RecordStore.In(tiny.Results, Assert.Fail);
        Scenario[] variants = [.. plan.Select(run => run.Scenario).Distinct()];
        var all = ScenarioRuns.LoadWithVariants(variants[0], variants[1..], plan, store.Find, [], requested: null);
        Assert.That(all.Comparison.Shortlist!.Sets.Select(set => (set.MeetsAllLimits, set.IsRuledOut)),
            Is.EqualTo(new[] { (!isBroken, isBroken), (!isBroken, isBroken) }));
    }

    [Test, Long]
    public void A_search_runs_with_a_limit_in_a_condition()
    {
        using Tiny tiny = new(Outage + """
                tune: { runs: 800, ranges: { KI: 0.01..1 } }
                limits: [ { metric: recovery-time, max: 100, in: [outage] } ]
                decides: [wait-to-finality-p99]
            """);
        (int code, _, string error) = tiny.Run();
        Assert.That((code, error), Is.EqualTo((ExitCode.Ok, "")));
        Assert.That(Path.Combine(tiny.Results, "s", "tiny-proposals.yaml"), Does.Exist);
    }

    [TestCase("limits: [ { metric: recovery-time, max: 100 } ]", "in the base case ('calm')", "list under 'in'")]
    [TestCase("limits: [ { metric: recovery-time, max: 9, in: [outage, late] } ]", "under 'late'", "list under 'in'")]
    [TestCase("decides: [recovery-time]\n    challenge: [jitter=high]\n    assumed: [{ name: jitter, because: unknown, "
        + "instead: [{ name: high, network: { jitter: 30% } }] }]", "in the base case ('calm')", "'challenge' tests")]
    public void A_refusal_names_the_condition_that_lacks_the_metric(string line, string where, string fix) =>
        Assert.That(() => Plan.Of(Written.Load($"{Outage}{Sweep}    {line}\n")), Throws.TypeOf<ScenarioException>()
            .With.Message.Contains($"recovery-time cannot be measured {where}, ").And.Message.Contains($"; {fix}"));

    [TestCase("limits: [ { metric: tx-finality-p50, max: 100, in: [calm] } ]")]
    [TestCase("expect: [ { metric: tx-finality-p50, max: 100 } ]")]
    public void A_condition_may_lack_what_only_the_base_case_is_checked_for(string line)
    {
        string text = World.Replace("METRIC", "lost-views", StringComparison.Ordinal)
            + $"\n    conditions: [ {{ name: idle, pipeline: {{ workload: {{ rate: 0 }} }} }} ]\n    {line}\n";
        Assert.That(Plan.Of(Written.Load(text)), Has.Count.EqualTo(8));
    }

    /// <summary>Nobody is refused a metric that the run would have had.</summary>
    [TestCase("rate: 0.5", "rate: 0")]
    [TestCase("duration: { views: 70 }", "duration: { views: 50 }")]
    public void What_a_plan_lacks_is_not_measured(string from, string to)
    {
        string text = World.Replace("METRIC", "block-rate", StringComparison.Ordinal)
            .Replace(from, to, StringComparison.Ordinal);
        RunSpec spec = Plan.Of(Written.Load(text))[0].Spec;
        MetricDefinition[] lacking = [.. MetricCatalogue.All
            .Where(metric => MetricCatalogue.UnmetRequirement(metric, spec) is not null)];
        Measurement run = MeasuredRuns.Of(text)[0];
        Assert.That(lacking, Is.Not.Empty);
        Assert.That(lacking.Where(metric => run[metric.Name] is not null).Select(metric => metric.Name), Is.Empty);
    }

    /// <summary>Without transactions only consensus works.</summary>
    [Test]
    public void A_time_to_seal_takes_a_pipeline()
    {
        ScenarioFile file = Written.Load(Tiny.Text + "\n    decides: [wait-to-seal-p50]\n");
        Assert.That(() => Plan.Of(file), Throws.TypeOf<ScenarioException>().With.Message.EndsWith(
            "wait-to-seal-p50 cannot be measured here, as it requires a 'pipeline'; name another metric"));
    }

    [Test]
    public void Expectations_maps_and_scoreboards_ask_for_what_can_be_measured()
    {
        const string Faults = "recovery-time cannot be measured here, as it requires a fault that ends before the run";
        AssertRefused(Tiny.Text + "\n      - { metric: wait-to-seal-p50, max: 9 }\n", "s.yaml:17:9: wait-to-seal-p50 ");
        AssertRefused(MapTests.Edited("worst-epoch-end-error, within: 30s", "recovery-time, max: 9"),
            $"s.yaml:18:16: {Faults}");
        // Another case has such a fault.
        AssertRefused(GridFormatTests.Text.Replace("upgraded-early-exposed", "recovery-time", StringComparison.Ordinal),
            $"s.yaml:38:40: {Faults}");
        string other = GridFormatTests.Text.Replace("case: early, metric: upgraded-early-exposed",
            "case: away, metric: recovery-time", StringComparison.Ordinal);
        Assert.That(() => Plan.Of(Written.Load(other)), Throws.Nothing);

        static void AssertRefused(string text, string message) => Assert.That(() => Plan.Of(Written.Load(text)),
            Throws.TypeOf<ScenarioException>().With.Message.Contains(message));
    }

    [Test]
    public void A_cell_that_cannot_have_the_metric_says_nothing()
    {
        using Tiny tiny = new(MapTests.Edited("worst-epoch-end-error, within: 30s", "recovery-time, max: 9")
            .Replace("during: 0s..", "during: 5s..6s", StringComparison.Ordinal));
        tiny.Run();
        Assert.That(tiny.Result().GetProperty("map").All("cells").Take(2).Select(cell =>
                (cell.GetProperty("met").GetProperty("total").GetInt32(), cell.GetProperty("leftOut").GetInt32())),
            Is.EqualTo(new[] { (0, 2), (2, 0) }));
    }
}
