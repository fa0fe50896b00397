using FlowSim.Tests.Scenarios;
using static System.FormattableString;
using static FlowSim.Tests.Generated.LoadedNetwork;
using RunPeriod = FlowSim.Analysis.Measures.Period;

namespace FlowSim.Tests.Generated;

/// <summary>Healthy time meets no bound, and wins no comparison.</summary>
public sealed class WorstPeriodTests
{
    private const string Consensus = "nodes: { consensus: 7, collection: 0, execution: 0, verification: 0, access: 0 }";
    private const string Spare = "nodes: { consensus: 4, collection: 4, execution: 3, verification: 4, access: 2 }";
    private const string Quick = "processing: { execute-transaction: 1ms }";
    private const string Stall = "faults: [ { crash: { role: consensus, count: 3 }, during: 60s..80s } ]";

    private static IEnumerable<int> Seeds => Enumerable.Range(0, Sizes.Of(8, full: 60));

    [TestCase("wait-to-finality-p99", "10s", "4m", "missed", "worst")]
    [TestCase("wait-to-finality-p99", "10s", "40m", "missed", "worst")]
    [TestCase("wait-to-finality-p99:run", "10s", "40m", "met", null)]
    [TestCase("wait-to-finality-p99", "30s", "100s", "met", "after")]
    [TestCase("wait-over-10s", "5%", "40m", "missed", "worst")]
    [TestCase("wait-over-10s:run", "5%", "40m", "met", null)]
    [TestCase("wait-over-10s:after", "0", "40m", "met", null)]
    public void A_stall_misses_a_bound_in_a_run_of_any_length(
        string metric, string max, string duration, string verdict, string? period)
    {
        BoundResult bound = OfConsensus(Stall, $"duration: {duration}", Expect(metric, max)).Bounds.Single();
        Assert.That((Strings.NameOf(bound.Verdict), bound.Period is { } known ? Strings.NameOf(known) : null),
            Is.EqualTo((verdict, period)));
    }

    /// <remarks>The first run ends 50 s after the change.</remarks>
    [TestCase("1000s"), TestCase("25m")]
    public void A_lasting_change_is_judged_only_after_it_also_if_the_run_does_not_settle(string duration)
    {
        const string Slow = "cruise-ctl-fallback-proposal-duration: 1400ms";
        const string Change = "set-config: [ { at: 950s, values: { cruise-ctl-fallback-proposal-duration: ";
        Assert.That(Judge(Slow.Replace("1400", "500"), $"{Change}1400ms }} }} ]"), Is.EqualTo(BoundVerdict.Missed));
        Assert.That(Judge(Slow, $"{Change}500ms }} }} ]"), Is.EqualTo(BoundVerdict.Met));

        BoundVerdict Judge(string first, string change) => OfConsensus($"duration: {duration}", change,
            $"sets: [ {{ name: own, cruise-ctl-enabled: false, {first} }} ]", Expect("wait-to-finality-p50", "4s"))
            .Bounds.Single().Verdict;
    }

    [TestCase("3m"), TestCase("20m")]
    public void A_change_that_is_undone_misses_a_bound_in_a_run_of_any_length(string duration)
    {
        ScenarioResult result = OfConsensus($"duration: {duration}", Expect("wait-to-finality-p99", "4.5s"),
            "set-config: [ { at: 60s, values: { cruise-ctl-enabled: false, "
            + "cruise-ctl-fallback-proposal-duration: 1400ms } }, "
            + "{ at: 110s, values: { cruise-ctl-fallback-proposal-duration: 500ms } } ]");
        Assert.That(result.Bounds.Single().Verdict, Is.EqualTo(BoundVerdict.Missed));
    }

    [Test]
    public void A_late_harmless_fault_hides_no_earlier_random_outage()
    {
        ScenarioResult result = OfConsensus(
            "nodes: { consensus: 4, collection: 0, execution: 0, verification: 0, access: 0 }", "duration: 20m",
            "outages: { of: { role: consensus }, every: 15m, for: 90s }", "seeds: [4]",
            Expect("wait-to-finality-p99", "12s"), "sets: [ { name: plain }, { name: added, faults: "
            + "[ { clock-skew: 1ms, of: { role: consensus, count: 1 }, during: 1100s..1101s } ] } ]");
        Assert.That(result.Bounds.Select(bound => bound.Verdict), Is.All.EqualTo(BoundVerdict.Missed));
    }

    [Test]
    public void Refusals_in_the_last_seconds_miss_a_bound_whose_message_names_the_period()
    {
        using Tiny tiny = new(Text(Quick, "duration: 4m", Expect("tx-unfinished", "5%"),
            "faults: [ { crash: { role: collection }, during: 210s..230s } ]"));
        (int code, _, string error) = tiny.AsTyped("run");
        Assert.That(code, Is.EqualTo(ExitCode.ExpectationMissed));
        Assert.That(error, Does.Contain("in the worst two minutes; expected at most 0.05"));
    }

    [Test]
    public void The_sentence_on_a_broken_limit_names_the_period()
    {
        ScenarioResult result = OfConsensus(Stall, "duration: 5m", "seeds: 1..5",
            Expect("wait-to-finality-p99", "10s").Replace("expect", "limits"));
        Assert.That(LimitText.Sentence(result, result.JudgedBounds.Breaches.Single()).Text,
            Does.Contain("in the worst two minutes:"));
    }

    [Test]
    public void The_details_recommend_the_worst_period_for_comparing_plans()
    {
        using Tiny tiny = new(Text(Consensus, "pipeline: ~", "processing: ~", "duration: 5m", "seeds: 1..3",
            // With cruise control, the sets would differ most in their return to the epoch's schedule.
            "parameters: { cruise-ctl-enabled: false }",
            "sets: [ { name: mild, faults: [ { slow-link: { extra: 10ms }, during: 1m..3m } ] }, "
            + "{ name: slow, faults: [ { slow-link: { extra: 350ms }, during: 1m..3m } ] } ]"));
        Assert.That(tiny.Run().Output, Does.Match(@"decides: \[[\w-]+:worst\]"));
    }

    [Test]
    public void A_brief_restart_meets_a_generous_bound(
        [Values("consensus", "collection", "execution", "verification", "access")] string role,
        [Values(1, 15)] int downtime)
    {
        ScenarioResult result = Simulated(Spare, Quick, "duration: 3m", "seeds: 1..2",
            "upgrade: { images: [ { name: old, version: 0.42.0 }, { name: new, version: 0.42.1 } ], "
            + Invariant($"operators: {{ downtime: {downtime}s }}, ")
            + $"rollouts: [ {{ image: new, of: {{ role: {role}, count: 1 }}, from: 60s }} ] }}",
            "expect: [ { metric: tx-seal-p50, max: 60s }, { metric: tx-seal-p99, max: 100s }, "
            + "{ metric: finality-p99, max: 60s }, { metric: wait-to-seal-p99, max: 100s } ]");
        Assert.That(result.Bounds.Select(bound => bound.Verdict), Is.All.EqualTo(BoundVerdict.Met));
    }

    [Test, Long]
    public void A_late_operator_who_delays_no_transaction_is_not_best()
    {
        ScenarioResult result = Simulate.Yaml("""
            format: 2
            scenarios:
              - name: late
                question: Does a late operator make an HCU slower for clients?
                profile: mainnet-2026
                nodes: { consensus: 4, collection: 1, execution: 4, verification: 3, access: 1 }
                pipeline: { workload: { rate: 0.5 } }
                seeds: 1..10
                decides: [tx-seal-p50:during]
                upgrade-study: { strategies: [hcu], rollout: { over: 1m, roles: execution-and-verification } }
                sets:
                  - { name: a }
                  - { name: b, upgrade-study: { rollout: { late: { of: { role: execution, count: 1 }, by: 5m } } } }
                expect:
                  - { metric: tx-seal-p90, max: 15s }
                  - { metric: tx-seal-p50:during, min: -5%, max: 5%, than: a }
            """).Scenarios.Single();

        Assert.That(result.RankingMetrics, Is.EqualTo(["tx-seal-p50:worst"]));
        Assert.That(result.Decision!.Gains, Is.Empty);
        Assert.That(result.Bounds.Select(bound => bound.Verdict),
            Is.EqualTo([BoundVerdict.Missed, BoundVerdict.Missed, BoundVerdict.Met]));
        Assert.That(result.Bounds.Select(bound => bound.Period), Is.All.EqualTo(RunPeriod.Worst));
        Assert.That(ResultText.WithAnswer(result).Answer, Does.Contain("worst two minutes are compared"));
    }

    [Test]
    public void A_third_set_with_a_longer_fault_leaves_the_others_their_verdict()
    {
        const string Two = "{ name: a }, { name: b, hotstuff-min-timeout: 3s }";
        const string Fault = "faults: [ { crash: { role: consensus, count: 1 }, during: 1m..2m } ]";
        string longer = $"{{ name: c, {Fault.Replace("2m", "3m")} }}";
        string[] keys = [Fault, "duration: 4m", "seeds: 1..12", "decides: [wait-to-finality-p99:during]"];
        ScenarioResult two = OfConsensus([$"sets: [ {Two} ]", .. keys]);
        ScenarioResult three = OfConsensus([$"sets: [ {Two}, {longer} ]", .. keys]);

        Assert.That(During(three, "b")!.Difference!.Value, Is.EqualTo(During(two, "b")!.Difference!.Value));
        Assert.That(During(three, "c"), Is.Null);
        Assert.That(three.RankingMetrics, Is.EqualTo(["wait-to-finality-p99:during", "wait-to-finality-p99:worst"]));

        static Contrast? During(ScenarioResult result, string set) =>
            result.Find("wait-to-finality-p99:during", set, VariantComparison.BaseCase)!.VersusBaseline;
    }

    [Test]
    public void A_longer_harm_has_more_slow_transactions()
    {
        double[] slow = [.. ((int[])[10, 60, 100]).Select(seconds => Measured(Quick, "duration: 6m",
            Load("rate: 1", Scenarios.Written.ApprovalRequired),
            Invariant($"faults: [ {{ crash: {{ role: verification }}, during: 60s..{60 + seconds}s }} ]"))["tx-slow"]!
            .Value)];
        Assert.That(slow[0], Is.Zero);
        // One transaction arrives per second.
        Assert.That(slow[2] - slow[1], Is.EqualTo(40).Within(20));
    }

    [TestCaseSource(nameof(Seeds)), Long]
    public void No_longer_run_warm_up_metric_condition_or_set_turns_a_missed_bound_green(int seed)
    {
        string[] keys = [Spare, Quick, DrawHarm(seed), Invariant($"seeds: [{seed + 1}]"), "sets: [ { name: own } ]"];
        string[] metrics =
            ["wait-to-finality-p99", "wait-to-seal-p50", "tx-seal-p90", "wait-over-10s", "tx-lost", "tx-unfinished"];
        Measurement first = Simulated(["duration: 6m", .. keys]).Samples[0].Runs[0];
        // Each bound is only just missed.
        string[] bounds = [.. metrics.Select(metric => (metric, Worst: first[$"{metric}:worst"]))
            .Append((metric: "symptoms", Worst: first["symptoms"])).Where(value => value.Worst > 0)
            .Select(value => Invariant($"{{ metric: {value.metric}, max: {0.95 * value.Worst:F6}, set: own }}"))];
        string[] edits =
        [
            "duration: 6m", "duration: 25m", "warmup-views: 300", "decides: [tx-seal-p99]",
            "conditions: [ { name: slow, hotstuff-min-timeout: 2s } ]",
            "sets: [ { name: other, hotstuff-min-timeout: 2s }, { name: own } ]",
        ];

        Assert.That(bounds, Has.Length.AtLeast(3));
        foreach (string edit in edits)
        {
            string[] edited = [edit, "duration: 6m", $"expect: [ {string.Join(", ", bounds)} ]", .. keys];
            Assert.That(Simulated(edited).Bounds.Where(bound => bound.Condition is VariantComparison.BaseCase)
                .Select(bound => bound.Verdict), Is.All.EqualTo(BoundVerdict.Missed), Text(edited));
        }
    }

    /// <remarks>The added fault is between two nodes that never exchange a message.</remarks>
    [TestCaseSource(nameof(Seeds)), Long]
    public void A_fault_that_delays_no_transaction_makes_no_set_better(int seed)
    {
        Random random = new(seed);
        int length = random.Next(20, 50), from = random.Next(20, 140), idle = seed % 2 == 0 ? 2 : random.Next(30, 150);
        string harm = Invariant($"{{ crash: {{ role: verification }}, during: 60s..{60 + length}s }}");
        string harmless = "{ partition: [ { role: access }, { role: verification } ], "
            + Invariant($"during: {from}s..{from + idle}s }}");
        string metric = ((string[])["tx-seal-p50:during", "tx-seal-p90:recovery", "tx-seal-p90:worst"])[seed % 3];
        ScenarioResult result = Simulated(Quick, "duration: 8m", "seeds: 1..6", $"decides: [{metric}]",
            "network: { broadcast: direct }",
            $"sets: [ {{ name: own, faults: [ {harm} ] }}, {{ name: added, faults: [ {harm}, {harmless} ] }} ]",
            $"expect: [ {{ metric: {metric}, min: 0, max: 1000s, than: own }} ]");

        Assert.That(result.Samples.Select(sample => sample.Runs.Select(run => run["tx-seal-p99"]).ToArray()),
            Is.All.EqualTo(result.Samples[0].Runs.Select(run => run["tx-seal-p99"])));
        Assert.That(result.Bounds.Single().Verdict, Is.EqualTo(BoundVerdict.Met));
        Assert.That(
            result.RankingMetrics.Select(name => result.Find(name, "added", VariantComparison.BaseCase)!.VersusBaseline!
            .Lower), Is.All.Zero);
    }

    private static string DrawHarm(int seed)
    {
        Random random = new(seed);
        int from = random.Next(5, 100), length = random.Next(15, 150);
        string nodes = ((string[])["consensus, count: 2", "collection", "execution", "access, count: 1"])[seed / 2 % 4];
        if (seed % 2 == 0)
            return Invariant($"faults: [ {{ crash: {{ role: {nodes} }}, during: {from}s..{from + length}s }} ]");
        return "upgrade: { images: [ { name: old, version: 0.42.0 }, { name: new, version: 0.42.1 } ], "
            + Invariant($"operators: {{ downtime: {length}s }}, ")
            + Invariant($"rollouts: [ {{ image: new, of: {{ role: {nodes} }}, from: {from}s }} ] }}");
    }

    private static string Expect(string metric, string max) => $"expect: [ {{ metric: {metric}, max: {max} }} ]";

    private static ScenarioResult OfConsensus(params string[] keys) =>
        Simulated([.. keys, Consensus, "pipeline: ~", "processing: ~"]);
}
