using FlowSim.Tests.Scenarios;

namespace FlowSim.Tests.Answers;

/// <summary>Simulated runs with each harm, and similar runs without it.</summary>
public sealed class HarmCaseTests
{
    private const string Committee = "nodes: { consensus: 7, collection: 0, execution: 0, verification: 0, access: 0 }";
    private const string Roles = "nodes: { consensus: 4, collection: 2, execution: 2, verification: 3, access: 1 }";
    private const string Epoch = "epoch: { views: 300, target-view-time: 800ms }", Whole = "duration: { epochs: 1 }";
    private const string Early = "parameters: { cruise-ctl-max-view-duration: 500ms }";

    /// <summary>A saturated controller has no effect, so the whole epoch drifts as its views do.</summary>
    [TestCase(Early, "early")]
    [TestCase("parameters: { cruise-ctl-min-view-duration: 900ms }", "late")]
    [TestCase("parameters: { cruise-ctl-enabled: false }", "early")]
    [TestCase("parameters: { constants: { KP: 0, KI: 0, KD: 0 } }", "late")]
    public void The_drift_predicts_the_end_of_a_longer_epoch(string parameters, string side)
    {
        ScenarioResult result = Result(Text(Committee, Epoch, Whole, parameters));
        ScenarioResult longer =
            Result(Text(Committee, "epoch: { views: 1500, target-view-time: 800ms }", Whole, parameters));
        FindingEvidence found = Finding(result, "off-schedule")!;
        Assert.That((found.Cause, result.Status), Is.EqualTo((side, ResultStatus.Ok)));
        Assert.That(found.Value, Is.EqualTo(longer.Samples[0].Runs[0]["epoch-end-error"] / 1200).Within(0.015));
    }

    [TestCase(Epoch, "faults: [ { crash: { role: consensus, count: 3 }, during: 150s..240s } ]")]
    [TestCase(Epoch, "faults: [ { crash: { role: consensus, count: 3 }, during: 80s..170s } ]")]
    [TestCase("epoch: { views: 300, target-view-time: 800ms, behind-schedule: 220s }", "")]
    public void A_disturbance_that_the_epoch_cannot_make_up_is_no_drift(string epoch, string faults)
    {
        ScenarioResult result = Result(Text(Committee, epoch, Whole, faults));
        Assert.That(Math.Abs(result.Samples[0].Runs[0]["epoch-end-error"]!.Value), Is.GreaterThan(5));
        Assert.That(Harm.FindAll(result.Samples[0].Runs), Is.Empty);
        Assert.That(Finding(result, "off-schedule")?.Metric, Is.Null, "only an error against true time may be found");
    }

    [TestCase("{ crash: { role: consensus, count: 3 }, during: 60s..150s }")]
    [TestCase("{ crash: { role: consensus, count: 1 }, during: 0s..20m }")]
    public void A_temporary_fault_hides_no_drift(string fault) => Assert.That(Finding(Result(Text(Committee, Epoch,
        Whole, "parameters: { cruise-ctl-min-view-duration: 900ms }", $"faults: [ {fault} ]")), "off-schedule")?.Cause,
        Is.EqualTo("late"));

    [TestCase("{ OFFLINE, during: 40s..240h }")]
    [TestCase("{ OFFLINE, during: 0s.. }, { clock-skew: 1ms, of: { nodes: [consensus-001] }, during: 140s.. }")]
    [TestCase("{ OFFLINE, during: 0s..40s }, { OFFLINE, during: 55s..95s }, { OFFLINE, during: 110s..150s }")]
    public void A_long_or_recurring_fault_causes_a_drift(string faults) => Assert.That(Finding(Result(Text(Committee,
        "epoch: { views: 1000, target-view-time: 250ms }", "duration: 150s", $"faults: [ {faults} ]"
            .Replace("OFFLINE", "crash: { nodes: [consensus-007] }"))),
        "off-schedule")?.Cause, Is.EqualTo("late"));

    /// <summary>Near the limit, some short runs drift under either target.</summary>
    [TestCase("410ms", true)]
    [TestCase("450ms", false)]
    [Long]
    public void Pooled_short_runs_agree_with_a_long_epoch(string target, bool isLate)
    {
        string Of(int views) => Text(Committee, Whole, $"epoch: {{ views: {views}, target-view-time: {target} }}",
            "faults: [ { crash: { nodes: [consensus-007] }, during: 0s.. } ]");

        int length = Sizes.Of(5_000, full: 15_000);
        ScenarioResult result = Result(Of(500).Replace("[1]", "1..30"));
        Assert.That(Result(Of(length)).Samples[0].Runs[0]["epoch-end-error"] > length / 250.0, Is.EqualTo(isLate));
        Assert.That(result.Samples[0].Runs.Count(Harm.OffSchedule.IsIn), Is.InRange(1, 29));
        Assert.That(Finding(result, "off-schedule")?.Metric is not null, Is.EqualTo(isLate));
    }

    [TestCase("0", true)]
    [TestCase("1", false)]
    public void An_incorrect_seal_needs_no_upgrade(string approvals, bool isSealed)
    {
        using Tiny tiny = new(Text(Roles, "duration: 40s",
            "pipeline: { behaviours: [ { name: bad, of: { role: execution }, sensitivity: 1 } ], "
            + $"switches: {{ required-construction-seal-approvals: {approvals} }} }}"));
        Assert.That(tiny.Run().Output.Contains("[incorrect-seal]"), Is.EqualTo(isSealed));
        Assert.That(tiny.Call("explain").Output,
            Does.Contain(isSealed ? "An incorrect result was sealed for block 1." : "refused chunk 0 of block 1"));
    }

    [Test, Long]
    public void Half_second_views_are_faster_but_off_schedule()
    {
        ScenarioResult result = Result(AnswerCases.Text("off-schedule"));
        Assert.That(result.Decision!.Ranking.Select(set => (set.Set, set.Harms.SingleOrDefault())),
            Is.EqualTo(new (string, string?)[] { ("half-second", "off-schedule"), ("shipped", null) }));
        Assert.That(result.Answer, Does.StartWith("half-second leads, but has a problem")
            .And.Match("The epoch (ran|ended) .* with half-second").And.Not.Contain("is best"));
        Assert.That(Finding(result, "off-schedule")!.Value, Is.InRange(16 / 250.0, 70 / 250.0));
    }

    [TestCase(1, "60s..105s", null)]
    [TestCase(1, "60s..150s", "resumed")]
    [TestCase(2, "60s..", "to-the-end")]
    public void A_cluster_without_a_quorum_for_a_minute_is_an_outage(int clusters, string during, string? cause)
    {
        FindingEvidence? found = Finding(Result(Text(Roles, "duration: 200s",
            FormattableString.Invariant($"pipeline: {{ clusters: {clusters}, workload: {{ rate: 1 }} }}"),
            $"faults: [ {{ crash: {{ role: collection, count: 1 }}, during: {during} }} ]")), "collection-outage");
        Assert.That(found?.Cause, Is.EqualTo(cause));
        Assert.That(found?.FirstSeconds, cause is null ? Is.Null : Is.EqualTo(60).Within(5));
    }

    [Test]
    public void Collections_that_reach_no_block_are_an_outage() => Assert.That(Finding(Result(Text(Roles,
        "duration: 130s", "faults: [ { partition: [{ role: collection }, { role: consensus }], during: 40s.. } ]")),
        "collection-outage")?.FirstSeconds, Is.EqualTo(40).Within(10));

    [TestCase("pipeline: { workload: { rate: 0.01 } }")]
    [TestCase("faults: [ { crash: { role: consensus }, during: 60s..200s } ]")]
    [TestCase("faults: [ { crash: { role: verification }, during: 20s.. } ]")]
    [Long]
    public void A_healthy_cluster_has_no_outage(string trouble) =>
        Assert.That(Result(Text(Roles, "duration: 10m", trouble)).Samples[0].Runs[0]["collection-outage"], Is.Zero);

    [TestCase("collection-stops", 200)]
    [TestCase("dead-cluster", 250)]
    [Long]
    public void A_network_that_collects_nothing_is_not_healthy(string file, int since)
    {
        foreach (ScenarioResult result in Simulate.Yaml(AnswerCases.Text(file)).Scenarios)
        {
            FindingEvidence found = Finding(result, "collection-outage")!;
            Assert.That((found.Runs, result.Status), Is.EqualTo((found.OfRuns, ResultStatus.Ok)));
            Assert.That(found.FirstSeconds, Is.EqualTo(since).Within(5));
            Assert.That(result.Answer, Does.StartWith("Collection stalled"));
        }
    }

    [TestCase("off-schedule", Early, "runs off schedule rose")]
    [TestCase("collection-outage", "faults: [ { crash: { role: collection, count: 1 }, during: 20s.. } ]",
        "outage rose")]
    [Long]
    public void Expect_check_and_shrink_see_the_harm(string metric, string cause, string change)
    {
        string expect = $"expect: [ {{ metric: {metric}, max: 0 }} ]";
        using Tiny tiny = new(Text(Roles, "duration: 100s", expect));
        Assert.That(tiny.Call("check", "--workers", "1", "--accept", "first").Code, Is.Zero);
        File.WriteAllText(tiny.Scenario, Text(Roles, "duration: 100s", expect, cause));
        Assert.That(tiny.Run().Code, Is.EqualTo(1));
        File.WriteAllText(tiny.Scenario, Text(Roles, "duration: 100s", cause));
        Assert.That(tiny.Run().Code, Is.Zero);
        (int code, _, string error) = tiny.Call("check", "--workers", "1");
        Assert.That(code, Is.EqualTo(1));
        Assert.That(error, Does.Contain(change));
        Assert.That(FirstShrunk(tiny, _ => true), Does.Contain($"metric: {metric}"));
    }

    [Test, Long]
    public void A_set_that_always_seals_incorrectly_is_ruled_out()
    {
        ScenarioResult result = Result(AnswerCases.Text("wrong-seals-best"));
        Assert.That(result.Decision!.PlaceOf("four").Place, Is.EqualTo(SetPlace.SealsIncorrectly));
        Assert.That(result.Answer, Does.Match(@"halted.* in \d+ of 8 runs with two|two: .*halted in \d+ of 8 runs"));
        Assert.That(result.Decision.Best, Has.None.EqualTo("four"));
    }

    [Test, Long]
    public void A_repaired_halt_counts_in_a_rollout_and_in_shrink()
    {
        using Tiny tiny = new(AnswerCases.Text("repaired-halt-can-ship"));
        ScenarioResult result = Result(AnswerCases.Text("repaired-halt-can-ship"));
        Assert.That(result.RuleRollouts!.Single(rollout => rollout.IsNodeByNode).RunsWithHalt, Is.EqualTo(3));
        Assert.That(result.Answer, Does.Contain("not shown to be safe"));
        RunKey halted = result.Samples.SelectMany(sample => sample.Runs).First(Harm.Halt.IsIn).Key;
        Assert.That(FirstShrunk(tiny, run => run.Key == halted), Does.Contain("metric: recovered-outages"));
    }

    [TestCase("operators: { swap-delay: 4m }, recovery: runbook", "")]
    [TestCase("recovery: { for: 1m, diagnosis: 3m }",
        "faults: [ { partition: [{ role: execution }, rest], during: 200s..600s } ]")]
    [Long]
    public void A_stall_that_needs_no_repair_is_no_halt(string study, string faults)
    {
        ScenarioResult result = Result(Text(Roles, faults,
            $"upgrade-study: {{ strategies: [hcu], change: {{ chunks-affected: 0% }}, {study} }}"));
        Assert.That(result.Health[0].Stalls.Where(stall => stall.Stage is StalledStage.Sealing)
            .Max(stall => stall.Seconds), Is.GreaterThan(200));
        Assert.That(result.Findings.Any(finding => finding.Code is "outage"),
            Is.EqualTo(faults.Length > 0), "unless planned");
        Assert.That(Harm.FindAll(result.Samples[0].Runs), Is.Empty);
    }

    /// <summary>The scenario that <c>shrink</c> writes before its first reduction.</summary>
    private static string FirstShrunk(Tiny tiny, Func<PlannedRun, bool> isMeant)
    {
        using CancellingWriter output = new();
        new ShrinkCommand(tiny.Scenario, Plan.Of(ScenarioFile.Load(tiny.Scenario)).First(isMeant),
            tiny.PathOf("small.yaml"), output, isTerminal: false).Run(output.Source.Token);
        return File.ReadAllText(tiny.PathOf("small.yaml"));
    }

    private static string Text(params string[] keys) =>
        "format: 2\nscenarios:\n  - name: tiny\n    question: Is there harm?\n    profile: mainnet-2026\n"
        + string.Concat(keys.Append("seeds: [1]").Select(key => $"    {key}\n"));

    private static ScenarioResult Result(string text) => Simulate.Yaml(text).Scenarios.Single();

    private static FindingEvidence? Finding(ScenarioResult result, string code) =>
        result.Findings.SingleOrDefault(finding => finding.Code == code)?.Evidence;

    private sealed class CancellingWriter() : StringWriter(CultureInfo.InvariantCulture)
    {
        public System.Threading.CancellationTokenSource Source { get; } = new();

        public override void Write(string? value) => Source.Cancel();
    }
}
