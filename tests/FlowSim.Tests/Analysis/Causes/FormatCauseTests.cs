namespace FlowSim.Tests.Timeline;

/// <summary>A message format is the cause of the stalls that it causes, and of no others.</summary>
public sealed class FormatCauseTests
{
    private const string Consensus = "{ role: consensus }", Collection = "{ role: collection }";
    private const string Execution = "{ role: execution }", Verification = "{ role: verification }";
    private const string TwoVoters = "{ nodes: [consensus-001, consensus-002] }";
    private const string TwoCollectors = "{ nodes: [collection-001, collection-002] }";

    /// <param name="restarted">The nodes whose restart makes a stage depend on the messages; null for none.</param>
    [TestCase("proposal", TwoVoters, null, true)]
    [TestCase("proposal block-response", Consensus, null, false)]
    [TestCase("vote", TwoVoters, null, true)]
    [TestCase("timeout", TwoVoters, "{ nodes: [consensus-002, consensus-004] }", false)]
    [TestCase("sync-request", Verification, Verification, false)]
    [TestCase("sync-request", Collection, TwoCollectors, false)]
    [TestCase("sync-response", Consensus, Verification, false)]
    [TestCase("range-request", Execution, Execution, false)]
    [TestCase("block-response", Consensus, Execution, false)]
    [TestCase("cluster-proposal", TwoCollectors, null, true)]
    [TestCase("cluster-vote", TwoCollectors, null, true)]
    [TestCase("cluster-timeout", TwoCollectors, "{ nodes: [collection-002, collection-004] }", false)]
    [TestCase("cluster-proposal cluster-sync", TwoCollectors, null, true)]
    [TestCase("submission", "{ role: access }", null, false)]
    [TestCase("pledge", Collection, null, false)]
    [TestCase("collection-request", Execution, null, false)]
    [TestCase("collection-response", Collection, null, false)]
    [TestCase("receipt receipt-response", Execution, null, false)]
    [TestCase("approval", Verification, null, false)]
    [TestCase("approval-request", Consensus, Consensus, false)]
    [TestCase("chunk-data-request", Verification, null, false)]
    [TestCase("chunk-data-response", Execution, null, false)]
    public void A_format_that_stalls_a_stage_is_named(string kinds, string senders, string? restarted, bool isMutual)
    {
        string faults = restarted is null ? "" : $"faults: [ {{ crash: {restarted}, during: 20s..32s }} ]";
        Measurement run = StalledRun.Simulate(Images(kinds, senders, isMutual) + faults, 130, collectors: 4);

        // The restart itself stalls a stage for a while.
        Disruption[] stalls =
            [.. run.Disruptions!.Where(disruption => restarted is null || disruption.During.Until is null)];
        Assert.That(stalls.Select(disruption => disruption.Obstacle.Cause),
            Is.Not.Empty.And.All.EqualTo(StallCause.MessageFormat));
        Assert.That(stalls[0].Obstacle.Nodes.Select(node => node.How),
            Is.Not.Empty.And.All.EqualTo(NodeStallState.CannotDecode));
    }

    [TestCase("snapshot-request")]
    [TestCase("snapshot-response")]
    public void A_format_that_keeps_joiners_from_their_snapshot_is_named(string kind)
    {
        const string Joiners = "{ nodes: [execution-002, execution-003] }";
        Measurement run = StalledRun.Simulate(
            Images(kind, kind is "snapshot-request" ? Joiners : "{ role: access }", isMutual: false)
            + "epoch: { views: 120, target-view-time: 800ms }\nprotocol: { staking-views: 20, dkg-phase-views: 20, "
            + "safety-threshold: 15, extension-views: 100, join-poll-interval: 2s, members: [ "
            + $"{{ of: {Joiners}, joins: 1 }}, {{ of: {{ nodes: [execution-001] }}, leaves-after: 0 }} ] }}",
            200, executors: 4);

        Assert.That(RunStalls.HaltOf(run)!.Cause!.Cause, Is.EqualTo(StallCause.MessageFormat));
    }

    [TestCase("sync-request", TwoVoters, $"crash: {TwoVoters}", "lost-quorum")]
    [TestCase("sync-request", Execution, $"crash: {Verification}", "unavailable-verifiers")]
    [TestCase("sync-request", Verification, $"slow-link: {{ extra: 30m }}, from: {Execution}, to: {Verification}",
        "not-verified")]
    [TestCase("collection-request", "{ role: access }", $"crash: {Execution}", "too-few-execution-nodes")]
    [TestCase("collection-request", "{ role: access }", $"crash: {TwoCollectors}", "lost-cluster-quorum")]
    [TestCase("receipt", Execution, $"slow-link: {{ extra: 30m }}, from: {Consensus}, to: {Consensus}",
        "timed-out-views")]
    public void A_harmless_format_is_not_blamed_for_a_fault(string kind, string senders, string fault, string cause)
    {
        Measurement run = StalledRun.Simulate(
            $"{Images(kind, senders, isMutual: false)}faults: [ {{ {fault}, during: 30s.. }} ]", 130, collectors: 4);

        Assert.That(run["unreadable-messages"], Is.Positive);
        StallCause[] causes = [.. run.Disruptions!.Select(disruption => disruption.Obstacle.Cause)];
        Assert.That(causes.Select(stallCause => Strings.NameOf(stallCause)), Does.Contain(cause));
        Assert.That(causes, Has.None.EqualTo(StallCause.MessageFormat));
    }

    /// <remarks>No fault begins after the first drop, so their order does not clear the format.</remarks>
    [TestCase("approval-request", Consensus,
        $"slow-link: {{ extra: 30m }}, from: {Execution}, to: {Verification}, during: 0s..")]
    [TestCase("receipt-request", Consensus,
        $"slow-link: {{ extra: 30m }}, from: {Collection}, to: {Execution}, during: 0s..")]
    [TestCase("sync-request", Verification,
        $"slow-link: {{ extra: 30m }}, from: {Execution}, to: {Verification}, during: 0s..")]
    [TestCase("sync-request", Verification,
        $"slow-link: {{ extra: 30m }}, from: {Verification}, to: {Consensus}, during: 0s..")]
    public void A_format_that_only_another_stage_needs_is_not_blamed(string kind, string senders, string fault)
    {
        Measurement run = StalledRun.Simulate(
            $"{Images(kind, senders, isMutual: false)}faults: [ {{ {fault} }} ]", 130, collectors: 4);

        Assert.That(run["unreadable-messages"], Is.Positive);
        Assert.That(run.Disruptions!.Select(disruption => disruption.Obstacle.Cause),
            Is.Not.Empty.And.None.EqualTo(StallCause.MessageFormat));
    }

    [Test]
    public void Unreadable_offers_are_not_blamed_for_a_clusters_restart()
    {
        const string Restart = "faults: [ { crash: { nodes: [collection-003, collection-004] }, during: 45s..55s } ]";
        Measurement run =
            StalledRun.Simulate(Images("offer", TwoCollectors, isMutual: false) + Restart, 130, collectors: 4);

        Assert.That(run["unreadable-messages"], Is.Positive);
        Assert.That((run.Disruptions ?? []).Select(disruption => disruption.Obstacle.Cause),
            Has.None.EqualTo(StallCause.MessageFormat));
    }

    /// <param name="isMutual">Whether the new image cannot read the old format either.</param>
    private static string Images(string kinds, string senders, bool isMutual)
    {
        IEnumerable<string> formats =
            kinds.Split(' ').Select(kind => $"{{ kind: {kind}, sends: 2{(isMutual ? ", reads: [2, 2]" : "")} }}");
        return $"upgrade: {{ initial: [ {{ image: new, of: {senders} }} ], images: [ {{ name: old, version: 0.42.0 }}, "
            + $"{{ name: new, version: 0.42.0, messages: [ {string.Join(", ", formats)} ] }} ] }}\n";
    }
}
