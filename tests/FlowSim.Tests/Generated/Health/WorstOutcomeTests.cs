using FlowSim.Tests.Scenarios;
using static FlowSim.Tests.Generated.LoadedNetwork;

namespace FlowSim.Tests.Generated;

/// <summary>No metric counts the worst outcome as no harm.</summary>
public sealed class WorstOutcomeTests
{
    private const string FourCollectors =
        "nodes: { consensus: 4, collection: 4, execution: 2, verification: 3, access: 1 }";

    private const string Quick = "processing: ~";

    [Test]
    public void A_refused_transaction_is_slow()
    {
        ScenarioResult result = Simulated(FourCollectors, Quick, "expect: [ { metric: tx-slow, max: 15 } ]",
            "sets: [ { name: two, faults: [ { crash: { role: collection, count: 2 }, during: 20s..80s } ] }, "
            + "{ name: all, faults: [ { crash: { role: collection }, during: 20s..80s } ] } ]");
        Measurement allDown = result.Samples[1].Runs[0];

        Assert.That(result.Bounds.Select(bound => bound.Verdict), Is.All.EqualTo(BoundVerdict.Missed));
        Assert.That(allDown["tx-slow"], Is.AtLeast(allDown.Health!.Fates!.Failed).And.GreaterThan(40));
    }

    [Test]
    public void A_node_that_stays_cut_off_meets_no_cap_on_the_time_to_catch_up() => Assert.That(
        Simulated(FourCollectors, Quick, "expect: [ { metric: catch-up-time, max: 60 } ]",
            "faults: [ { crash: { nodes: [verification-001] }, during: 20s..30s }, "
            + "{ partition: [ { nodes: [verification-002] }, rest ], during: 20s.. } ]").Bounds.Single().Verdict,
        Is.EqualTo(BoundVerdict.Unknown));

    [Test]
    public void The_longest_time_to_seal_never_ends_if_a_transaction_is_refused()
    {
        SampleOutcomes sample = Simulated(FourCollectors, Quick,
            "faults: [ { crash: { role: collection }, during: 20s..80s } ]").Outcomes[0];
        SampleValue longest = sample[OutcomeValue.LongestTimeToSeal]!;

        Assert.That(longest.Bound, Is.EqualTo(CensoringKind.AtLeast));
        Assert.That(longest.Never?.Refused, Is.EqualTo(sample[OutcomeValue.RefusedTransactions]!.Value).And.Positive);
        Assert.That(sample.WaitCauses.Single().Loss, Is.EqualTo("not-accepted"));
    }

    /// <remarks>The access node asks the offline node for a collection, and so reports its seal a minute late.
    /// </remarks>
    [Test]
    public void The_longest_time_to_seal_is_the_peak_of_the_chart_and_no_percentile_exceeds_it()
    {
        ScenarioResult result = Simulated(
            "nodes: { consensus: 4, collection: 4, execution: 3, verification: 4, access: 1 }", "processing:",
            "pipeline:", "epoch:", "duration: 3m", "seeds: 1..2",
            "faults: [ { crash: { role: collection, count: 1 }, during: 40s..100s } ]");
        IReadOnlyList<Measurement> runs = result.Samples[0].Runs;
        double longest = result.Outcomes[0][OutcomeValue.LongestTimeToSeal]!.Value;

        Assert.That(longest, Is.AtLeast(runs.Max(run => run["tx-seal-p99:during"]!.Value) - 0.001).And.GreaterThan(60));
        Assert.That(LatencyTimeline.Of("tx-seal-p99").Combine(runs)!.Value.Points.Max(point => point.Value),
            Is.EqualTo(longest).Within(0.1));
        Assert.That(result.Outcomes[0][OutcomeValue.SlowTransactions]!.Value, Is.Positive);
    }

    [Test]
    public void Slow_transactions_have_the_cause_of_the_stall_that_held_them_up()
    {
        WaitCause cause = Simulated(Quick, "seeds: 1..2", NoQuorum("20s..80s")).Outcomes[0].WaitCauses.Single();
        Assert.That((cause.Cause, cause.Runs), Is.EqualTo(("lost-quorum", 2)));
    }

    [Test, Long]
    public void A_set_that_refuses_transactions_does_not_beat_one_that_delays_them()
    {
        ScenarioResult result = Simulated(FourCollectors, Quick, "duration: 4m", "seeds: 1..8",
            "decides: [tx-seal-p99:worst, tx-slow]", $"sets: [ {Set("delayed", "30s")}, {Set("cut-off", "10m")} ]");
        Assert.That(result.Decision!.Best, Has.None.EqualTo("cut-off"));

        static string Set(string name, string extra) => $"{{ name: {name}, faults: [ "
            + $"{{ slow-link: {{ extra: {extra} }}, to: {{ role: collection }}, during: 0s..90s }} ] }}";
    }

    [TestCase("0s..60s"), TestCase("2s..62s")]
    public void Whole_run_metrics_include_an_outage_at_the_start(string during)
    {
        Measurement run = Measured(Quick, NoQuorum(during));
        Assert.That(run["tx-seal-p99"], Is.GreaterThan(55));
        Assert.That(run["tx-throughput"], Is.EqualTo(run.Health!.Fates!.Sealed / 150.0).Within(15).Percent);
    }

    [TestCase("longest-finality-gap", "consensus, count: 2", 55)]
    [TestCase("controller-error-max", "consensus, count: 2", 55)]
    [TestCase("finality-lag-max", "consensus, count: 1", 4)]
    [TestCase("sealing-lag-max", "execution", 40)]
    public void No_maximum_omits_the_warm_up(string metric, string nodes, double least)
    {
        string fault = $"faults: [ {{ crash: {{ role: {nodes} }}, during: 2s..62s }} ]";
        double? Measure(string warmUp) => Measured(Quick, "duration: 4m", warmUp, fault)[metric];
        Assert.That(Measure("warmup-views: 150"), Is.EqualTo(Measure("warmup-views: 0")).And.AtLeast(least));
    }

    /// <remarks>The shorter run ends before the epoch that the node joins.</remarks>
    [TestCase("5m", BoundVerdict.Missed), TestCase("200s", BoundVerdict.Unknown)]
    public void A_joiner_that_never_catches_up_meets_no_cap_on_late_joiners(string duration, object verdict)
    {
        ScenarioResult result = Simulated(Quick, Load("rate: 0"), $"duration: {duration}",
            "epoch: { views: 300, target-view-time: 800ms }", "expect: [ { metric: joiners-late, max: 0 } ]",
            "protocol: { staking-views: 30, dkg-phase-views: 45, safety-threshold: 40, extension-views: 600, "
            + "members: [ { of: { nodes: [verification-002, verification-003] }, joins: 1 } ] }",
            "faults: [ { crash: { nodes: [verification-003] }, during: 0s.. } ]");
        Assert.That(result.Bounds.Single().Verdict, Is.EqualTo(verdict));
    }

    [TestCase("expect"), TestCase("limits")]
    public void A_cap_on_symptoms_is_unknown_where_compression_hides_the_clients(string key)
    {
        BoundResult bound = Simulated(Compressed(key, "rate: 0.2")).Bounds.Single();
        Assert.That((bound.Verdict, bound.Cause), Is.EqualTo((BoundVerdict.Unknown, UnknownCause.Compression)));
        Assert.That(BoundText.Evidence(bound), Does.Contain("'time-compression: 1'").And.Contain("halted"));
    }

    [Test]
    public void The_job_fails_and_says_what_to_write()
    {
        using Tiny tiny = new(Text(Compressed("expect", "rate: 0.2")));
        (int code, _, string error) = tiny.AsTyped("run");
        Assert.That(code, Is.EqualTo(ExitCode.ExpectationMissed));
        Assert.That(error, Does.Contain("hides what clients suffer").And.Contain("'time-compression: 1'"));
    }

    [Test]
    public void Without_clients_a_compressed_study_meets_a_cap_on_symptoms() => Assert.That(
        Simulated(Compressed("expect", "rate: 0")).Bounds.Single().Verdict, Is.EqualTo(BoundVerdict.Met));

    /// <remarks>Some runs stall, so that one pair differs by several times the baseline's median.</remarks>
    [Test]
    public void No_latency_falls_by_more_than_all_of_it()
    {
        ScenarioResult result = Simulated(
            "nodes: { consensus: 10, collection: 0, execution: 0, verification: 0, access: 0 }", "pipeline: ~", Quick,
            "epoch:", "duration: 6m", "seeds: 1..8", "decides: [wait-to-finality-p50, wait-to-finality-p99]",
            "faults: [ { crash: { role: consensus, share: 20% }, during: 0s.. } ]",
            "sets: [ { name: own }, { name: fast, epoch: { target-view-time: 600ms }, "
            + "flags: --cruise-ctl-max-view-duration=710ms --hotstuff-min-timeout=845ms } ]");
        Contrast[] changes = [.. result.Contrasts.Where(change => change.Set is "fast")];

        Assert.That(changes.Min(change => change.Difference!.Low / change.ReferenceValue), Is.LessThan(-1));
        Assert.That(changes.Concat(changes.Select(change => change.Reversed)).Select(PairedChange.FormatRelative),
            Has.All.Matches<FormattedValue>(shown => -1 < shown!.Low && shown.Low <= shown.Value
                && shown.Value <= shown.High));
    }

    private static string NoQuorum(string during) =>
        $"faults: [ {{ crash: {{ role: consensus, count: 2 }}, during: {during} }} ]";

    private static string[] Compressed(string key, string workload) =>
    [
        "nodes: { consensus: 4, collection: 1, execution: 2, verification: 3, access: 2 }", Quick, Load(workload),
        "epoch:", "duration:", "may-halt:", $"{key}: [ {{ metric: symptoms, max: 0 }} ]",
        "upgrade-study: { strategies: [rolling], change: { chunks-affected: 0% }, operators: { downtime: 5m }, "
        + "rollout: { roles: [access], over: 6h, waves: 2 } }",
    ];
}
