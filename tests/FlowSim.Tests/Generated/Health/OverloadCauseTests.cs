using System.Text.Json;
using System.Text.RegularExpressions;
using FlowSim.Tests.Scenarios;
using static FlowSim.Tests.Generated.LoadedNetwork;

namespace FlowSim.Tests.Generated;

/// <summary>An overload names its stage, cause and capacity, and the backlog after a stall is none.</summary>
[Long]
public sealed class OverloadCauseTests
{
    private const string Fast = "processing: { execute-transaction: 1ms }";

    /// <summary>At the usual size, the roles take turns with the two faults.</summary>
    private static IEnumerable<TestCaseData> Outages =>
        from role in GeneratedScenario.Roles.Index()
        from fault in ((string[])["crash", "pause"]).Index()
        where Sizes.AreFull || role.Index % 2 == fault.Index
        select new TestCaseData(role.Item, fault.Item);

    [Test]
    public void The_verifiers_capacity_is_their_workers_divided_by_the_time_for_a_chunk_and_its_copies()
    {
        const string Few = $"chunk-workers: 2, {Scenarios.Written.ApprovalRequired}";
        Overload overload = Measured(Load("rate: 10", Few), Fast).Health!.Overloads.Single();
        Assert.That((overload.Stage, overload.Cause),
            Is.EqualTo((LoadedStage.Verification, StallCause.ChunkRequestTick)));
        Assert.That(overload.PerChunk.Total, Is.EqualTo(1).Within(0.01), "one request interval");
        Assert.That(overload.Capacity, Is.EqualTo(5 * 2 / (3 * 1.0)).Within(5).Percent);
        Assert.That(
            Symptoms.Detect(Measured(Load("rate: 10", $"{Few}, chunk-request-interval: 100ms"), Fast)),
            Is.Empty);
    }

    [TestCase("builder-max-collection-size: 1", StallCause.CollectionSizeLimit, 4)]
    [TestCase("builder-max-collection-byte-size: 1500", StallCause.CollectionByteLimit, 4)]
    [TestCase("builder-max-collection-total-gas: 1500", StallCause.CollectionGasLimit, 4)]
    [TestCase($"{Limiter}min-sealing-lag: 0, {Limiter}max-sealing-lag: 1, {Limiter}min-collection-size: 1",
        StallCause.Throttle, 4)]
    [TestCase("max-guarantee-per-block: 1", StallCause.GuaranteeLimit, 1.25)]
    public void A_limit_is_named_with_the_capacity_that_it_leaves(string switches, object cause, double capacity)
    {
        Overload overload =
            Measured(Load("rate: 6, size: 1kB", switches), Fast, "duration: 60s").Health!.Overloads.Single();
        Assert.That(overload.Cause, Is.EqualTo(cause));
        Assert.That(overload.Capacity, Is.EqualTo(capacity).Within(5).Percent);
    }

    [Test]
    public void More_than_200_execution_nodes_overload_the_blocks_with_receipts()
    {
        ScenarioResult result = Simulated(Load("rate: 0"), "duration: 30s",
            "nodes: { consensus: 4, collection: 1, execution: 300, verification: 3, access: 1 }");
        Assert.That(result.Samples[0].Runs[0].Health!.Overloads.Single().LoadFactor, Is.EqualTo(1.5).Within(0.05));
        Assert.That(ResultText.Of(result).Answer, Does.Contain("a block holds at most 200 receipts"));
    }

    [Test]
    public void The_throttle_is_the_cause_of_empty_collections()
    {
        Measurement run = Measured(Load("rate: 5", $"{Limiter}min-sealing-lag: 40, {Limiter}max-sealing-lag: 40"),
            "processing: { execute-transaction: 600ms }");
        Assert.That(Symptoms.Detect(run).Select(symptom => (symptom.Kind, symptom.Cause?.Cause)),
            Does.Contain((SymptomKind.CollectionStall, StallCause.Throttle))
                .And.Contain((SymptomKind.Overload, StallCause.SlowExecution)));
    }

    [TestCase("rate: 0, steps: [ { rate: 300, during: 20s..21s } ]", "100ms", StallCause.SlowExecution)]
    [TestCase("rate: 5", "10s", StallCause.SlowVerification)]
    public void Work_is_the_cause_if_nothing_waits(string workload, string verifying, object cause) => Assert.That(
        Measured(Load(workload, Scenarios.Written.ApprovalRequired),
                $"processing: {{ execute-transaction: 100ms, verify-chunk: {verifying} }}")
            .Health!.Overloads.Select(overload => overload.Cause), Is.EqualTo([cause]));

    [Test]
    public void The_execution_capacity_is_the_sustainable_rate_at_any_load([Values(10, 40)] int rate) => Assert.That(
        Measured(Load($"rate: 0, steps: [ {{ rate: {rate}, during: 60s.. }} ]"), "duration: 130s",
            "processing: { execute-block: 500ms, execute-transaction: 100ms }").Health!.Overloads.Single().Capacity,
        Is.EqualTo((1 - 0.5 / 0.8) / 0.1).Within(5).Percent, "once the block rate has settled");

    [Test]
    public void One_full_cluster_in_three_is_an_overload()
    {
        Measurement run = Measured(Fast, "duration: 60s",
            "nodes: { consensus: 4, collection: 3, execution: 2, verification: 8, access: 1 }",
            "pipeline: { clusters: 3, workload: { rate: 2, steps: [ { rate: 36, during: 10s..25s } ] }, node-switches: "
                + "[ { of: { nodes: [collection-001] }, switches: { builder-max-collection-size: 1 } } ] }");
        Assert.That(run.Health!.Overloads.Single().Capacity, Is.EqualTo(3 * 4).Within(5).Percent);
        Assert.That(run["load-recovery"], Is.GreaterThan(20));
    }

    [TestCase("verification", "20s..60s")]
    [TestCase("consensus", "70s..85s")]
    public void A_stall_excuses_no_earlier_stage_or_growth(string role, string during) => Assert.That(
        Measured("processing: { execute-block: 1s }", "duration: 100s",
                $"faults: [ {{ crash: {{ role: {role} }}, during: {during} }} ]")
            .Health!.Overloads.Select(overload => (overload.Stage, overload.Unit)),
        Is.EqualTo([(LoadedStage.Execution, WorkUnit.Blocks)]));

    [Test]
    public void Exits_on_a_full_seal_pool_are_a_crash_loop_without_a_halt()
    {
        Measurement run = Measured(Fast,
            "pipeline: { clusters: 1, workload: { rate: 2 }, "
                + "node-switches: [ { of: { count: 1 }, switches: { seal-limit: 1 } } ] }",
            "upgrade: { images: [ { name: old, version: 0.41.0 }, { name: new, version: 0.42.0, schema: 0 } ], "
                + "rollouts: [ { image: new, from: 5s, window: 20s, of: { role: access } } ], "
                + "operators: { downtime: 1s } }");
        Assert.That(Symptoms.Detect(run).Select(symptom => symptom.Kind), Does.Contain(SymptomKind.CrashLoop));
    }

    /// <summary>Execution and verification both run at about 70% of their capacity.</summary>
    [TestCaseSource(nameof(Outages))]
    public void Catching_up_is_no_overload(string role, string fault) => Assert.That(
        Measured(Load("rate: 6", "chunk-workers: 4, ledger: service"), "duration: 200s",
            $"faults: [ {{ {fault}: {{ role: {role} }}, during: 30s..100s }} ]").Health!.Overloads, Is.Empty);

    [Test]
    public void Every_command_tells_the_same_overload()
    {
        using Tiny tiny = new(Text(Load("rate: 1, steps: [ { rate: 20, during: 10s..30s } ]"), "duration: 90s",
            "expect: [ { metric: symptoms, max: 0 } ]"));
        (int code, string answer, _) = tiny.Run();
        Match told = Regex.Match(Flat(answer), @"\([^()]*capacity is (8\.\d)\)");
        Assert.That((code, told.Success), Is.EqualTo((1, true)), answer);
        Assert.That(tiny.PartsShown().Answer, Has.Some.Contain($"capacity {told.Groups[1]} "));
        Assert.That(Flat(tiny.AsTyped("explain").Output), Does.Contain($"Execution was overloaded {told}"));

        using var cached = JsonDocument.Parse(tiny.Call("run", "--json").Output);
        JsonElement stored = cached.RootElement.All("scenarios").Single().All("health").Single();
        Assert.That(stored.All("overloads").Select(json => (json.Text("stage"), json.Text("cause"))),
            Is.EqualTo([("execution", "slow-execution")]));

        static string Flat(string text) => Regex.Replace(text, @"\s+", " ");
    }
}
