using System.Text.Json;
using static FlowSim.Analysis.Comparison.SymptomKind;

namespace FlowSim.Tests.Analysis;

/// <summary>Simulated networks that fail in one way each, and healthy ones that come close.</summary>
[Long]
public sealed class SymptomCaseTests
{
    private const string Small = "nodes: { consensus: 4, collection: 1, execution: 3, verification: 3, access: 1 }";
    private const string TwoAccess = "nodes: { consensus: 4, collection: 3, execution: 2, verification: 3, access: 2 }";
    private const string Load = "pipeline: { clusters: 1, workload: { rate: 0.5 } }";
    private const string Epoch = "epoch: { views: 5000, target-view-time: 800ms }";
    private const string Faster = "sets: [ { name: shipped }, { name: fast, epoch: { target-view-time: 400ms } } ]";
    private const string Harmless = "strategies: [protocol-version], change: { chunks-affected: 0% }";

    [Test]
    public void Slow_executors_leave_transactions_unsealed()
    {
        SharedSymptom[] all = [.. Own(Result(Small, Load, "duration: 300s",
            "faults: [ { slow-node: { factor: 100 }, of: { role: execution }, during: 70s.. } ]"))];
        Assert.That(all.Select(symptom => symptom.Kind), Is.EqualTo([UnsealedTransactions, SymptomKind.Overload]));
        Assert.That(all[0].Worst.Size!.Value.Value, Is.InRange(0.55, 0.7));
        Assert.That(all.Select(symptom => symptom.Worst.Cause?.Cause), Has.All.EqualTo(StallCause.SlowExecution));
    }

    [TestCase(SymptomKind.Overload, Faster, "processing: { execute-block: 600ms }")]
    [TestCase(NodesBehind, Faster, "processing: { execute-block: 200ms }",
        "faults: [ { slow-node: { factor: 3 }, of: { nodes: [execution-001] }, during: 0s.. } ]")]
    [TestCase(UnverifiedSeals, "processing: { verify-chunk: 2s }", "sets: [ { name: shipped }, "
        + "{ name: fast, pipeline: { switches: { required-construction-seal-approvals: 0 } } } ]")]
    public void A_faster_set_has_a_symptom_that_its_rival_lacks(object kind, params string[] keys)
    {
        ScenarioResult result = Result([Small, Load, Epoch, "duration: 240s", .. keys]);
        Assert.That(result.SymptomsOf("shipped"), Is.Empty);
        Assert.That(Own(result, sample: 1).Select(symptom => symptom.Kind), Is.EqualTo([kind]));
    }

    [TestCase("150s")]
    [TestCase("300s")]
    public void The_share_of_unsealed_transactions_does_not_depend_on_the_length(string duration) => Assert.That(
        Result(Small, Load, Epoch, $"duration: {duration}", "faults: [ { crash: { role: access }, during: 0s.. } ]")
            .Samples[0].Runs[0].Health!.UnsealedShare, Is.EqualTo(1));

    [TestCase(NodesBehind, "processing: { execute-block: 200ms }", "faults: [ { slow-node: { factor: 30 }, "
        + "of: { nodes: [execution-001] }, during: 0s.. }, { loss: 1%, during: 280s..295s } ]")]
    [TestCase(StuckNodes, "outages: { of: { role: access }, every: 8000h, for: 5m }",
        "protocol: { staking-views: 3000, dkg-phase-views: 40, safety-threshold: 30, extension-views: 200 }",
        "faults: [ { crash: { nodes: [consensus-003] }, loses: keys, during: 30s..40s }, "
            + "{ pause: { nodes: [consensus-003] }, during: 299s..301s } ]")]
    public void An_unrelated_fault_excuses_no_node(object kind, params string[] keys) => Assert.That(
        Own(Result([Small, Load, Epoch, "duration: 300s", .. keys])).Select(symptom => symptom.Kind),
        Does.Contain(kind));

    /// <summary>The only collection node restarts with a collection that no execution node has fetched yet.</summary>
    [Test]
    public void Execution_waits_for_a_collection_node_in_real_time() => Assert.That(
        Result(Small, "upgrade-study: { strategies: [protocol-version], change: { chunks-affected: 1% }, "
                + "rollout: { waves: 1, over: 4h, max-offline: 100% }, operators: { downtime: 10m, swap-delay: 20s } }")
            .Samples[0].Symptoms.Single(symptom => symptom.Kind is SymptomKind.ExecutionStall).Worst.Size!.Value.Value,
        Is.InRange(590, 620));

    [Test]
    public void A_slow_node_never_catches_up()
    {
        SharedSymptom only = Own(Result(Small, Load, Epoch, "duration: 600s",
            "faults: [ { crash: { nodes: [execution-001] }, during: 60s..360s }, "
            + "{ slow-node: { factor: 10 }, of: { nodes: [execution-001] }, during: 0s.. } ]")).Single();
        Assert.That(only.Kind, Is.EqualTo(NodesBehind));
        Assert.That(only.Worst.Nodes, Is.EqualTo(["execution-001"]));
    }

    [TestCase("crash: { nodes: [execution-001] }, during: 30s..")]
    [TestCase("pause: { nodes: [verification-001] }, during: 30s..")]
    [TestCase("crash: { nodes: [execution-001] }, during: 30s..225s")]
    public void A_node_that_a_fault_holds_offline_or_that_catches_up_is_not_behind(string fault) =>
        Assert.That(Own(Result(Small, Load, Epoch, "duration: 240s", $"faults: [ {{ {fault} }} ]")), Is.Empty);

    [Test]
    public void A_joiner_that_has_just_begun_to_catch_up_is_not_behind() => Assert.That(Own(Result(
        "nodes: { consensus: 4, collection: 6, execution: 3, verification: 3, access: 1 }",
        "pipeline: { clusters: 2, workload: { rate: 2 }, switches: { ledger: in-process } }",
        "epoch: { views: 750, target-view-time: 800ms }", "duration: { views: 850 }",
        "protocol: { staking-views: 60, dkg-phase-views: 150, safety-threshold: 100, extension-views: 600, members: "
            + "[ { of: { role: execution, count: 1 }, joins: 1 }, "
            + "{ of: { role: collection, count: 1 }, leaves-after: 0 } ] }")), Is.Empty);

    [TestCase("duration: 8s")]
    [TestCase("duration: 45s")]
    [TestCase("duration: 90s", "processing: { verify-chunk: 1s }")]
    public void A_short_run_has_no_symptom(params string[] keys) =>
        Assert.That(Result([Small, Load, Epoch, .. keys]).Samples.Single().Symptoms, Is.Empty);

    [Test]
    public void A_clock_jump_leaves_the_epoch_early()
    {
        SharedSymptom only = Own(Result(
            "nodes: { consensus: 7, collection: 0, execution: 0, verification: 0, access: 0 }", Epoch, "duration: 600s",
            "faults: [ { clock-skew: 10m, of: { role: consensus }, during: 100s..200s } ]")).Single();
        Assert.That(only.Kind, Is.EqualTo(OffSchedule));
        Assert.That(only.Worst.Size!.Value.Value, Is.LessThan(-0.3));
    }

    [Test]
    public void Fallback_mode_is_a_symptom_without_an_upgrade()
    {
        ScenarioResult result = Result(TwoAccess, "epoch: { views: 300, target-view-time: 800ms }", "duration: 400s",
            "protocol: { staking-views: 100, dkg-phase-views: 40, safety-threshold: 30, extension-views: 200 }",
            "faults: [ { crash: { role: access }, during: 90s..215s } ]");
        Assert.That(Own(result).Single(symptom => symptom.Kind is EpochFallback).Worst.Cause!.Cause,
            Is.EqualTo(StallCause.FailedDkg));
    }

    [TestCase(Small)]
    [TestCase(TwoAccess)]
    public void Clients_without_an_access_node_have_a_collection_outage(string nodes)
    {
        ScenarioResult result =
            Result(nodes, Load, Epoch, "duration: 240s", "faults: [ { crash: { role: access }, during: 60s.. } ]");
        Assert.That(result.Samples[0].Symptoms.Select(symptom => (symptom.Kind, symptom.IsConsequence)),
            Is.EqualTo([(CollectionStall, false), (UnsealedTransactions, true)]));
        Assert.That(result.Samples[0].Runs[0]["collection-outage"], Is.InRange(165, 180));
    }

    [TestCase("{ role: access }, during: 100s..400s")]
    [TestCase("{ nodes: [access-001] }, during: 0s..")]
    public void Clients_wait_for_a_paused_access_node_as_for_a_crashed_one(string outage)
    {
        Measurement crash = RunOf("crash"), pause = RunOf("pause");
        Assert.That(pause["tx-unfinished"], Is.GreaterThan(0.3).And.EqualTo(crash["tx-unfinished"]).Within(0.05));
        Assert.That(pause["tx-seal-p50"], Is.EqualTo(crash["tx-seal-p50"]).Within(20).Percent);

        Measurement RunOf(string fault) =>
            Result(TwoAccess, Load, Epoch, "duration: 450s", $"faults: [ {{ {fault}: {outage} }} ]").Samples[0].Runs[0];
    }

    [Test]
    public void A_compressed_downtime_stalls_for_its_real_length()
    {
        ScenarioResult result = Result(Small, $"upgrade-study: {{ {Harmless}, "
            + "rollout: { waves: 1, over: 4h, max-offline: 100% }, operators: { downtime: 10m } }");
        Assert.That(Own(result).Single(symptom => symptom.Kind is CollectionStall).Worst.Size!.Value.Value,
            Is.GreaterThanOrEqualTo(600));
        Assert.That(result.Samples[0].Runs[0]["collection-outage"], Is.Zero, "in simulated time");
    }

    [Test]
    public void Late_operators_stall_execution_for_their_real_delay_and_back_off_is_understated()
    {
        ScenarioResult result = Result(Small, $"upgrade-study: {{ {Harmless}, "
            + "rollout: { waves: 1, over: 2h, never: 50% }, operators: { swap-delay: 20m } }");
        Assert.That(Own(result).Select(symptom => (symptom.Kind, symptom.Worst.IsUnderstated)),
            Is.EqualTo([(SymptomKind.ExecutionStall, true), (CollectionStall, true)]));
        Assert.That(Own(result).Select(symptom => symptom.Worst.Size!.Value.Value), Is.All.InRange(1_200, 1_220));
    }

    [Test]
    public void A_day_without_a_quorum_lasts_a_day()
    {
        ScenarioResult result = Result(
            "nodes: { consensus: 12, collection: 1, execution: 3, verification: 3, access: 1 }",
            "pipeline: { workload: { rate: 0.1 } }", "network: { broadcast: direct }",
            $"upgrade-study: {{ {Harmless}, rollout: {{ over: 2d, across: epoch-switchover, never: 25% }}, "
            + "operators: { swap-delay: 1d } }");
        using var json = JsonDocument.Parse(ResultJson.Of(new FileResult("s.yaml", "", [result])));
        JsonElement first = json.RootElement.All("scenarios")[0].All("health")[0].All("symptoms")[0];
        Assert.That((first.Text("kind"), first.Text("bound"), first.Text("cause")),
            Is.EqualTo(("finalization-stall", "none", "lost-quorum")));
        Assert.That(first.GetProperty("size").GetDouble(), Is.InRange(86_400, 86_500));
        Measurement run = result.Samples[0].Runs[0];
        Assert.That(RealLengths.Compute(run,
            run.Disruptions!.First(disruption => disruption.Obstacle.Cause is StallCause.LostQuorum))
            .Seconds.Value, Is.InRange(86_400, 86_500));
    }

    [TestCase("over: 1m", "150s", 150)]
    [TestCase("over: 4h", "1h", 3_600)]
    public void The_swap_of_an_hcu_is_a_planned_pause(string rollout, string delay, double seconds)
    {
        ScenarioResult result = Result(Small, "pipeline: { workload: { rate: 0.5 } }",
            "upgrade-study: { strategies: [hcu], verifiers: like-execution, change: { chunks-affected: 0% }, "
            + $"rollout: {{ waves: 1, {rollout} }}, operators: {{ swap-delay: {delay} }} }}");
        Assert.That(result.Samples[0].Symptoms, Is.Empty);
        Assert.That(Symptoms.PlannedPause(result.Samples[0].Runs[0]), Is.InRange(seconds, seconds + 60));
    }

    /// <summary>A sample's symptoms that are no consequences.</summary>
    private static SharedSymptom[] Own(ScenarioResult result, int sample = 0) =>
        [.. result.Samples[sample].Symptoms.Where(symptom => !symptom.IsConsequence)];

    /// <summary>Simulates one seed, and checks that the metric and the findings agree with the symptoms.</summary>
    private static ScenarioResult Result(params string[] keys)
    {
        ScenarioResult result = Simulate.Yaml("format: 2\nscenarios:\n  - name: case\n    question: What happens?\n"
            + string.Concat(keys.Append("profile: mainnet-2026").Append("seeds: [1]").Select(key => $"    {key}\n")))
            .Scenarios[0];
        foreach (ScopedRuns sample in result.Samples)
            Assert.That(sample.Runs.Single()["symptoms"], Is.EqualTo(sample.Symptoms.Count));
        Assert.That(result.Samples.SelectMany(sample => sample.Symptoms).Where(symptom => !symptom.IsConsequence)
                .Select(symptom => symptom.Kind.Row().Code).Distinct(),
            Is.SubsetOf(ResultText.FindingsOf(result).Select(finding => finding.Code)));
        return result;
    }
}
