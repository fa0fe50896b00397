using FlowSim.Tests.Pipeline;
using FlowSim.Tests.Scenarios;

namespace FlowSim.Tests.Access;

/// <summary>An access node has flow-go's limits and defaults, whatever collection nodes accept.</summary>
public sealed class AccessLimitTests
{
    [TestCase(1_500_000, 9_999, 570, true)]
    [TestCase(1_500_001, 1, 0, false)]
    [TestCase(1, 10_000, 0, false)]
    [TestCase(1, 0, 0, false)]
    [TestCase(1, 1, 571, false)]
    public void A_transaction_beyond_a_limit_is_refused_at_once(long bytes, long gas, int age, bool isForwarded)
    {
        var node = new AccessNode();
        for (int i = 0; i < age; i++) node.Finalize(0);
        var call = new ClientCall(7, false, bytes, gas);
        node.Do((engine, into) => engine.OnCall(default, call, into));
        node.Do((engine, into) => engine.Done(default, new Job.Serve(call), into));
        object?[] effects = [.. node.Asked().Select(effect => effect.Payload)];

        Assert.That(effects.OfType<Message.Pipeline.Submission>().Any(), Is.EqualTo(isForwarded));
        Assert.That(effects.Contains(new Notice.StatusChanged(new(7), TransactionStatus.Refused, default)),
            Is.EqualTo(!isForwarded));
    }

    [Test]
    public void A_flag_of_collection_nodes_does_not_admit_larger_transactions()
    {
        Measurement run = ContentWorkTests.Measured(Planned(
            "flags: --ingest-max-tx-byte-size=2500000, pipeline: { workload: { size: 2000000B, rate: 0.3 } }"));

        Assert.That(run["tx-refused"], Is.Positive);
        Assert.That(run["messages-submission"], Is.Null.Or.Zero);
        Assert.That(run.Disruptions!.Single().Obstacle.Cause, Is.EqualTo(StallCause.AccessSizeLimit));
    }

    [Test]
    public void The_default_timeout_of_flow_go_is_no_change() =>
        Assert.That(Planned("flags: --execution-client-timeout=3s").InputHash, Is.EqualTo(Planned("").InputHash));

    /// <summary>The ids are from a baseline that 0.5.0 wrote, whose default was 5 s.</summary>
    [TestCase("", "0b390867fe3a", true)]
    [TestCase("flags: --execution-client-timeout=3s", "7253092c0c26", false)]
    [TestCase("flags: --execution-client-timeout=4s", "ee9edd365023", true)]
    [TestCase("flags: --execution-client-timeout=5s", "0b390867fe3a", false)]
    public void Released_run_ids_are_recognized(string keys, string released, bool isCurrent)
    {
        PlannedRun run = StoredReading.ReadAs("", () => Planned(keys), new Version(0, 13, 0));

        Assert.That(run.InputHashesOfAllReleases.Select(Build.ShortOf), Does.Contain(released));
        Assert.That(Build.ShortOf(run.InputHash) == released, Is.EqualTo(isCurrent));
    }

    private static PlannedRun Planned(string keys) => Plan.Of(Written.Load($$"""
        format: 2
        scenarios:
          - name: flags
            question: Do these flags act as in flow-go?
            profile: mainnet-2026
            nodes: { consensus: 4, collection: 1, execution: 2, verification: 3, access: 1 }
            seeds: [1]
            duration: { time: 60s }
            warmup-views: 10
            sets: [ { name: only, {{keys}} } ]
        """)).Single();
}
