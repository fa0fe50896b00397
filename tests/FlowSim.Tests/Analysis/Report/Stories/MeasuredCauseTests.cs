using FlowSim.Tests.Scenarios;

namespace FlowSim.Tests.Timeline;

/// <summary>A figure or cause is the measured one, and <c>explain</c> leads to it.</summary>
[Long]
public sealed class MeasuredCauseTests
{
    [TestCase("150s")]
    [TestCase("")]
    public void A_stall_that_began_first_is_no_result_of_a_later_one(string until)
    {
        Measurement run = StalledRun.Simulate($$"""
            faults:
              - { crash: { role: verification }, during: 20s..100s }
              - { crash: { role: consensus, count: 2 }, during: 50s..{{until}} }
            """, 200);

        RunStall sealing = RunStalls.LongestByStage(run).Single(stall => stall.Stage is StalledStage.Sealing);
        Assert.That(sealing.Cause!.Cause, Is.EqualTo(StallCause.UnavailableVerifiers));
        Assert.That(sealing.Length.Seconds.Value, Is.GreaterThan(120));
    }

    [Test]
    public void Leaving_collection_nodes_that_stop_too_soon_are_the_cause_of_the_stall_and_the_loss()
    {
        using Tiny tiny = Scenario("""
            nodes: { consensus: 4, collection: 4, execution: 2, verification: 3, access: 1 }
            epoch: { views: 400, target-view-time: 800ms }
            protocol:
              staking-views: 50
              dkg-phase-views: 70
              safety-threshold: 40
              extension-views: 200
              members: [ { of: { group: leavers, nodes: [collection-001, collection-002] }, leaves-after: 0 } ]
            faults: [ { crash: { group: leavers }, during: 326s.. } ]
            seeds: [2]
            duration: 900s
            """);
        tiny.Run();
        Measurement run = tiny.LastResult!.Samples[0].Runs[0];

        Blocker cause = RunStalls.Longest(run, isPlanned: false)!.Cause!;
        Assert.That(cause.Cause, Is.EqualTo(StallCause.UnavailableGuarantors));
        Assert.That(cause.Nodes.Select(node => node.Name), Is.EqualTo(["collection-001", "collection-002"]));
        Assert.That(run.Health!.Fates!.Losses.Select(loss => loss.Reason), Is.EqualTo([LossReason.LostClusterQuorum]));
    }

    [Test]
    public void An_epoch_that_ended_is_told_with_its_measured_error()
    {
        using Tiny tiny = Scenario("""
            nodes: { consensus: 4, collection: 0, execution: 0, verification: 0, access: 0 }
            epoch: { views: 600, target-view-time: 800ms }
            faults: [ { crash: { role: consensus, count: 2 }, during: 1m..2m } ]
            duration: { epochs: 1 }
            seeds: 1..2
            sets: [ { name: zero, KP: 0, KI: 0, KD: 0 } ]
            """);
        tiny.Run();
        string error = FormattedValue.Duration(
            tiny.LastResult!.Samples[0].Runs.Max(run => run["epoch-end-error"]!.Value))
            .Words.Text;

        Assert.That(tiny.LastResult.Answer, Does.Match($"ended (up to )?{error} late"));
        Assert.That(Wording.Flat(tiny.AsTyped("explain").Output), Does.Contain($"ended {error} late"));
    }

    [Test]
    public void Explain_takes_the_run_with_the_answers_loss_and_names_the_worst_by_another_outcome()
    {
        using Tiny tiny = Scenario("""
            nodes: { consensus: 4, collection: 1, execution: 3, verification: 3, access: 1 }
            seeds: 1..3
            duration: 100s
            sets:
              - { name: collector, faults: [ { crash: { role: collection }, during: 20s..25s } ] }
              - { name: executor, faults: [ { crash: { nodes: [execution-001] }, during: 10s..50s } ] }
            """);
        tiny.Run();
        Measurement[] runs = [.. tiny.LastResult!.Samples.SelectMany(sample => sample.Runs)];
        string story = Wording.Flat(tiny.AsTyped("explain").Output);

        RunKey slowest = runs.MaxBy(run => run["catch-up-time"])!.Key;
        Assert.That(story, Does.Contain(
            LossText.DescribeWorstRun([AffectedRun.Of(runs.MaxBy(run => run.Health!.Fates!.Failed)!)])));
        Assert.That(story, Does.Match($"In another run, a node caught up in .* --set executor --seed {slowest.Seed}"));
    }

    [TestCase("")]
    [TestCase("sweep: { faults.crash.count: [1, 2] }")]
    public void A_set_that_no_limit_applies_to_is_not_said_to_meet_one(string sweep)
    {
        using Tiny tiny = Scenario($$"""
            nodes: { consensus: 7, collection: 0, execution: 0, verification: 0, access: 0 }
            faults: [ { crash: { role: consensus, count: 1 }, during: 0s.. } ]
            duration: 3m
            seeds: 1..8
            decides: [wait-to-finality-p50]
            sets: [ { name: today }, { name: slow, hotstuff-min-timeout: 4s } ]
            limits: [ { metric: wait-to-finality-p50, max: 1s, set: today } ]
            {{sweep}}
            """);
        tiny.Run();

        Assert.That(tiny.LastResult!.Answer, Does.Contain("nly slow remains, but no limit applies to it"));
    }

    [Test]
    public void A_limit_that_is_met_beside_a_symptom_names_that()
    {
        using Tiny tiny = Scenario("""
            nodes: { consensus: 4, collection: 1, execution: 3, verification: 3, access: 1 }
            pipeline:
              clusters: 1
              switches: { required-construction-seal-approvals: 0 }
              behaviours: [ { name: odd, of: { role: execution }, sensitivity: 0 } ]
            duration: 90s
            seeds: 1..6
            sweep: { pipeline.behaviours.sensitivity: [0, 0.5] }
            limits: [ { metric: tx-seal-p50, max: 20s } ]
            """);
        tiny.Run();

        Assert.That(tiny.LastResult!.Answer, Does.Match(@"(?s) met .*incorrect result was sealed.*0\.5"));
    }

    [Test]
    public void A_stall_of_all_clusters_is_one_stall_that_counts_them()
    {
        using Tiny tiny = Scenario("""
            nodes: { consensus: 4, collection: 2, execution: 3, verification: 3, access: 1 }
            pipeline: { clusters: 2, workload: { rate: 2 } }
            faults: [ { crash: { role: collection }, during: 20s..90s } ]
            duration: 130s
            seeds: 1..2
            """);
        tiny.Run();

        Assert.That(tiny.LastResult!.Answer, Does.Contain("2 clusters lost their quorum").And.Not.Contain("more than"));
    }

    [Test]
    public void One_sets_refusals_hide_no_other_sets_wait()
    {
        using Tiny tiny = Scenario("""
            nodes: { consensus: 4, collection: 1, execution: 2, verification: 3, access: 4 }
            seeds: 1..2
            duration: 220s
            sets:
              - { name: access-down, faults: [ { crash: { nodes: [access-001] }, during: 30s..140s } ] }
              - { name: collector-down, faults: [ { crash: { role: collection }, during: 60s..68s } ] }
            """);
        tiny.Run();

        Assert.That(tiny.LastResult!.Answer,
            Does.Match(@"Time to seal of the sealed transactions reached (1\d\d s|2\S* min) with access-down"));
    }

    [Test]
    public void A_named_metric_is_printed_although_it_is_zero_by_construction()
    {
        using Tiny tiny = Scenario("""
            nodes: { consensus: 4, collection: 1, execution: 4, verification: 3, access: 1 }
            seeds: 1..2
            decides: [diverged-per-rejoin, diverged-per-node-upgrade]
            upgrade-study:
              strategies: [hcu]
              verifiers: like-execution
              rollout: { over: 1m }
              restarts: { every: upgrade, for: 30s, of: { role: execution, count: 1 }, returns-with: new-image }
            """);
        tiny.Run();

        Assert.That(tiny.LastResult!.Screen().Metrics(), Has.Member("diverged-per-node-upgrade"));
    }

    [Test]
    public void A_threshold_has_its_metrics_values_and_nothing_on_a_latency_that_nobody_asked_for()
    {
        using Tiny tiny = Scenario("""
            nodes: { consensus: 4, collection: 1, execution: 3, verification: 3, access: 1 }
            protocol:
              governance:
                - { at: 0s, freeze-period: 10 }
                - { at: 5s, version-boundary: { height: 50, version: 0.43.0 } }
            upgrade:
              strategy: { name: hcu }
              images: [ { name: v1, version: 0.42.0 }, { name: v2, version: 0.43.0 } ]
              operators: { downtime: 10s, swap-delay: 10s }
              releases: [ { at: 10s, image: v2 } ]
            sweep: { upgrade.operators.swap-delay: [10s, 60s] }
            limits: [ { metric: sealing-lost, max: 30s } ]
            duration: 150s
            seeds: 1..6
            """);
        tiny.Run();

        Table table = ResultText.Of(tiny.LastResult!).Parts.Table!;
        Assert.That(table.Places(), Is.EqualTo(["10s", "60s"]));
        Assert.That(table.Rows.Single(row => row.Kind is RowKind.MissedBound).Texts(),
            Is.All.Match(@"^[\d.]+ s, (met|missed)$"));
        Assert.That(tiny.LastResult!.Answer, Does.Contain("sealing downtime").And.Not.Match("latency|margin"));
    }

    [Test]
    public void A_node_that_returns_without_a_key_is_said_to_have_caught_up()
    {
        using Tiny tiny = Scenario("""
            nodes: { consensus: 7, collection: 1, execution: 2, verification: 3, access: 1 }
            epoch: { views: 120, target-view-time: 800ms }
            protocol: { staking-views: 10, dkg-phase-views: 20, safety-threshold: 10, extension-views: 50 }
            faults: [ { crash: { nodes: [consensus-003] }, during: 5s..130s } ]
            duration: 170s
            seeds: 1..2
            """);
        string output = Wording.Flat(tiny.Run().Output);

        Assert.That(output, Does.Match(@"Node consensus-003 was back at 130 s and caught up (in|within) \d+ s")
            .And.Contain("after missing the DKG").And.Not.Contain("cannot start"));
        Assert.That(Wording.Flat(tiny.AsTyped("explain").Output),
            Does.Contain("consensus-003 has no beacon key for epoch").And.Contain("130 s consensus-003 is back"));
    }

    [Test]
    public void Nodes_that_diverge_at_one_block_have_their_own_times()
    {
        using Tiny tiny = Scenario("""
            nodes: { consensus: 4, collection: 2, verification: 4, access: 2 }
            pipeline: { workload: { rate: 1.6 }, switches: { required-construction-seal-approvals: 1 } }
            seeds: [3]
            upgrade-study:
              change: { chunks-affected: 0.5% }
              rollout: { over: 2m }
              verifiers: by-operator
              drain: { window: 10s }
              observe: 90s
              strategies: [hcu]
            sets:
              - name: hcu
                upgrade-study:
                  restarts: { every: upgrade, for: 2m, of: { role: execution, count: 1 }, returns-with: image-on-disk }
              - { name: rolling, upgrade-study: { strategies: [rolling] } }
            """);

        Assert.That(Wording.Flat(tiny.AsTyped("explain", "--set", "rolling").Output),
            Does.Match(@"93 s execution-004 diverges at block 101, [^.]*execution-001 at 116 s\)")
                .And.Not.Contain("Activation"));
    }

    [Test]
    public void Explain_has_the_longest_wait_the_lost_views_and_each_nodes_return()
    {
        using Tiny tiny = Scenario("""
            nodes: { consensus: 7, collection: 1, execution: 2, verification: 3, access: 2 }
            faults:
              - { crash: { nodes: [access-001] }, during: 20s..60s }
              - { crash: { nodes: [consensus-001] }, during: 20s..90s }
            seeds: 1..2
            duration: 130s
            """);
        tiny.Run();
        ScopedRuns sample = tiny.LastResult!.Samples[0];
        FormattedValue longest = tiny.LastResult.Outcomes[0][OutcomeValue.LongestTimeToSeal]!.Format().WithoutUpTo();
        string story = Wording.Flat(tiny.AsTyped("explain").Output);

        Assert.That(story, Does.Contain($"time to seal reached {longest}")
            .And.Contain(
                $"{sample.Runs.Max(run => run[TransactionHarm.Slow.Name])} transactions were not sealed within 30 s")
            .And.Contain($"{sample.Runs.Max(run => run["lost-views"]) / 10:0}% of views were lost")
            .And.Contain("60 s access-001 is back").And.Contain("90 s consensus-001 is back"));
    }

    [Test]
    public void Many_nodes_with_one_fate_have_their_own_times()
    {
        IEnumerable<string> faults = Enumerable.Range(1, 5)
            .Select(node => $"{{ crash: {{ nodes: [consensus-00{node}] }}, during: {node}0s..{node}5s }}");
        using Tiny tiny = Scenario($$"""
            nodes: { consensus: 7, collection: 0, execution: 0, verification: 0, access: 0 }
            faults: [ {{string.Join(", ", faults)}} ]
            seeds: [1]
            duration: 90s
            """);

        Assert.That(Wording.Flat(tiny.AsTyped("explain").Output),
            Does.Contain("15 s consensus-001 is back (then consensus-002 at 25 s,").And.Contain("-005 at 55 s)"));
    }

    private static Tiny Scenario(string keys) => new($"""
        format: 2
        scenarios:
          - name: tiny
            question: What happens?
            profile: mainnet-2026
            {keys.ReplaceLineEndings("\n    ")}
        """);
}
