namespace FlowSim.Tests.Restarting;

/// <summary>What a restart of one node, or all nodes, of a role costs the clients.</summary>
public sealed class RestartMatrixTests
{
    [Test]
    public void No_transaction_is_unfinished(
        [Values("consensus, count: 1", "collection, count: 1", "execution, count: 1", "verification, count: 1",
            "access, count: 1", "execution", "verification", "access")] string nodes,
        [Values(2, 40)] int seconds)
    {
        Measurement run = Restart(nodes, seconds).Metrics;
        Assert.That(run["tx-unfinished"], Is.Zero);
        Assert.That(run["tx-seal-p99"], Is.LessThan((2 * seconds) + 30), "a doubling backoff can double an outage");
    }

    [TestCase("consensus", false)]
    [TestCase("collection", true)]
    public void A_restart_of_all_nodes_with_a_pool_loses_transactions(string role, bool isRefusing)
    {
        Measurement run = Restart(role, 2).Metrics;
        Assert.That(run["tx-unfinished"], Is.Positive);
        Assert.That(run["tx-refused"] > 0, Is.EqualTo(isRefusing));
    }

    [TestCase("crash: { role: collection, count: 1 }", false)]
    [TestCase("partition: [{ role: collection, count: 1 }, { role: access }]", false)]
    [TestCase("pause: { role: collection, count: 1 }", true)]
    public void Only_a_silent_collection_node_costs_a_submission_its_timeout(string fault, bool waits)
    {
        RestartedNetwork run = new(RestartedNetwork.Usual, "seeds: [1], duration: 90s",
            $"faults: [{{ {fault}, during: 1s..80s }}]");
        Assert.That(run.Metrics["tx-submission-p90"], waits ? Is.GreaterThan(2) : Is.LessThan(1));
    }

    private static RestartedNetwork Restart(string nodes, int seconds) => new(RestartedNetwork.Usual,
        $"seeds: [1], warmup-views: 0, duration: {seconds + 80}s",
        $"faults: [{{ crash: {{ role: {nodes} }}, during: 20s..{20 + seconds}s }}]");
}
