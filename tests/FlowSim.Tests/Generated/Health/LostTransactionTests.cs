using static FlowSim.Tests.Generated.LoadedNetwork;

namespace FlowSim.Tests.Generated;

/// <summary>Expired and dropped transactions are counted without load steps, and a drop names its limit.</summary>
[Long]
public sealed class LostTransactionTests
{
    private const string Fast = "processing: { execute-transaction: 1ms }";

    [Test]
    public void Each_set_names_only_its_own_full_pool()
    {
        ScenarioResult result = Simulated(Fast, Load("rate: 20"), "duration: 80s", "warmup-views: 5", "seeds: 1..3",
            "sets: [ { name: usual }, { name: tx, pipeline: { switches: { tx-limit: 2 } } }, "
            + "{ name: guarantees, pipeline: { switches: { guarantee-limit: 1 } } }, "
            + "{ name: slow, pipeline: { switches: { builder-max-collection-size: 1 } } } ]");
        string[] pools = ["tx full-transaction-pool", "guarantees full-guarantee-pool"];
        Assert.That(Causes(DropFindings.Code), Is.EqualTo(pools));
        Assert.That(Causes("unsealed-transactions"), Is.EqualTo(pools));
        Assert.That(Causes("overload"), Has.Member("slow collection-size-limit"));
        Assert.That(result.Sets.Where(set => result.LosesMore(set)), Is.EqualTo(["tx", "guarantees"]));

        IEnumerable<string> Causes(string code) => result.Findings.Where(finding => finding.Code == code)
            .Select(finding => $"{finding.Scope.Set} {finding.Causes!.Single().Cause}");
    }

    [TestCase("tx-limit: 20, builder-max-collection-size: 2")]
    [TestCase("guarantee-limit: 1")]
    public void The_drops_are_the_transactions_that_clients_never_see_sealed(string switches)
    {
        ScenarioResult result = Simulated(Fast, "duration: 70s", "warmup-views: 0",
            Load("rate: 0, arrivals: constant, steps: [ { rate: 20, during: 10s..20s } ]", switches));
        Measurement run = result.Samples[0].Runs[0];
        Assert.That(run["tx-dropped"], Is.Positive.And.EqualTo(200 * run["tx-unfinished"]).Within(1e-6));
        Assert.That(result.Answer, Does.Match($@"{run["tx-dropped"]} of 200 transactions were lost, as .* full"));
    }

    [Test]
    public void A_transaction_that_another_pool_holds_is_not_dropped() => Assert.That(
        Measured(Fast, "duration: 40s",
            "nodes: { consensus: 4, collection: 2, execution: 2, verification: 5, access: 1 }",
            "pipeline: { clusters: 1, workload: { rate: 20 }, switches: { builder-max-collection-size: 1 }, "
            + "node-switches: [ { of: { nodes: [collection-001] }, switches: { tx-limit: 10 } } ] }")["tx-dropped"],
        Is.Zero);

    [Test]
    public void A_stall_expires_only_transactions_that_refer_to_a_sealed_block()
    {
        ScenarioResult result = Simulated("epoch: { views: 10000, target-view-time: 400ms }", "duration: 300s",
            "faults: [ { crash: { role: execution }, during: 10s.. } ]", "decides: [tx-expired]",
            "sets: [ { name: sealed }, { name: finalized, pipeline: { switches: { reference-block: finalized } } } ]");
        Assert.That(result.Samples.Select(scope => Math.Sign(scope.Runs[0]["tx-expired"]!.Value)), Is.EqualTo([1, 0]));
    }

    [Test]
    public void Without_clients_the_transactions_of_governance_are_no_symptom()
    {
        ScenarioResult result = Simulated(Load("rate: 0", Scenarios.Written.ApprovalRequired),
            "epoch: { views: 800, target-view-time: 800ms }",
            "protocol: { staking-views: 20, dkg-phase-views: 100, safety-threshold: 100, "
            + "governance: [ { at: 30s, freeze-period: 10 } ] }", "duration: 200s",
            "warmup-views: 0", "faults: [ { crash: { role: verification }, during: 25s.. } ]");
        Assert.That(result.Samples[0].Runs[0]["tx-unfinished"], Is.EqualTo(1));
        Assert.That(result.Findings.Select(finding => finding.Code),
            Does.Contain("halt").And.Not.Contain("unsealed-transactions"));
    }
}
