using FlowSim.Tests.Restarting;
using static System.FormattableString;
using static System.StringComparison;

namespace FlowSim.Tests.Networks;

/// <summary>Nodes join and leave at a switchover, which comes after about 129 s.</summary>
public sealed class TurnoverTests
{
    private const string Leavers = "{ nodes: [execution-001, execution-002] }";

    private const string NewExecutors =
        $"{{ of: {Leavers}, leaves-after: 0 }}, {{ of: {{ nodes: [execution-004, execution-005] }}, joins: 1 }}";

    private const string Spork = "upgrade: { images: [{ name: old, version: 0.42.0 }, { name: new, version: 0.43.0 }], "
        + "operators: { downtime: 10s, swap-delay: 10s }, "
        + "strategy: { name: spork, image: new, at: 50s, preparation: 10s } }";

    private static IEnumerable<int> Seeds => Enumerable.Range(1, Sizes.Of(4, full: 100));

    [Test]
    public void Leavers_that_miss_the_switchover_get_no_collections_and_sealing_halts()
    {
        RestartedNetwork run = Run(NewExecutors, $"faults: [{{ crash: {Leavers}, during: 113s..138s }}]", 240);

        Blocker cause = RunStalls.HaltOf(run.Metrics)!.Cause!;
        Assert.That(cause.Row().Name, Is.EqualTo("leaving execution nodes"));
        Assert.That(cause.Nodes.Select(node => node.Name), Is.EqualTo(["execution-001", "execution-002"]));
    }

    [Test]
    public void Consensus_nodes_request_the_receipts_that_they_missed_from_leavers()
    {
        RestartedNetwork run = Run(NewExecutors,
            $"faults: [{{ slow-node: {{ factor: 20 }}, of: {Leavers}, during: 118s..132s }}, "
            + "{ crash: { role: consensus }, during: 129s..143s }]", 260);

        Assert.That(LastSeal(run).Result.State!.EpochCounter, Is.Positive);
    }

    [Test]
    public void New_collection_nodes_refuse_a_reference_block_of_the_old_epoch()
    {
        RestartedNetwork run = Run("{ of: { nodes: [collection-001] }, leaves-after: 0 }, "
            + "{ of: { nodes: [collection-002] }, joins: 1 }", "", 160);

        ulong first = run.Heard<Notice.Finalized>().First(entry => entry.Notice.Block.State!.EpochCounter == 1)
            .Notice.Block.Height.Value;
        TransactionId[] refused = [.. run.Heard<Notice.StatusChanged>()
            .Where(entry => entry.Notice.Status is TransactionStatus.Refused)
            .Select(entry => entry.Notice.TransactionId)];
        Assert.That(run.Heard<Notice.Submitted>().Select(entry => entry.Notice.Transaction)
            .Where(transaction => refused.Contains(transaction.Id))
            .Select(transaction => transaction.ReferenceHeight.Value),
            Is.Not.Empty.And.All.InRange(first - 15, first - 1));
    }

    [Test]
    public void An_execution_node_that_has_left_is_not_stuck_and_holds_up_no_rollout()
    {
        RestartedNetwork run = Run("{ of: { nodes: [execution-001] }, leaves-after: 0 }",
            "upgrade: { images: [{ name: old, version: 0.42.0 }, { name: new, version: 0.42.1 }], "
            + "operators: { downtime: 2s }, rollouts: [{ image: new, of: { role: execution }, from: 140s, "
            + "window: 10s, max-offline: 20%, wait-for: caught-up }] }", 280);

        Assert.That(run.Heard<Notice.Installed>().DistinctBy(entry => entry.Node).Count(), Is.EqualTo(5));
        Assert.That(run.Metrics.Divergence!.Cases.Where(nodeCase => nodeCase.IsStuck), Is.Empty);
        Assert.That(run.Metrics["executors-not-back"], Is.Zero);
    }

    [Test]
    public void A_leaving_access_node_still_gets_collections_for_its_clients()
    {
        RestartedNetwork run = Run("{ of: { nodes: [access-001] }, leaves-after: 0 }", "", 170);

        Assert.That(run.Heard<Notice.StatusChanged>().Where(entry => entry is { At: > 160, Node: "access-001" })
            .Select(entry => entry.Notice.Status), Does.Contain(TransactionStatus.Sealed));
    }

    [Test]
    public void A_joiner_that_first_starts_in_its_epoch_needs_its_key_or_the_flag([Values] bool isRequired)
    {
        RestartedNetwork run = Run("{ of: { nodes: [consensus-005] }, joins: 1 }",
            "faults: [{ crash: { nodes: [consensus-005] }, during: 0s..139s }]", 160,
            protocol: $"require-beacon-key: {(isRequired ? "true" : "false")}, ");

        Assert.That(run.Heard<Notice.BeaconKeyMissing>().Any(), Is.EqualTo(isRequired));
        Assert.That(run.Heard<Notice.Voted>().Any(entry => entry.Node is "consensus-005"), Is.EqualTo(!isRequired));
    }

    [Test]
    public void Verifiers_that_first_start_in_their_epoch_verify_the_results_in_their_snapshot()
    {
        const string Joiners = "{ nodes: [verification-004, verification-005, verification-006] }";
        RestartedNetwork run = Run(
            "{ of: { nodes: [verification-001, verification-002, verification-003] }, leaves-after: 0 }, "
            + $"{{ of: {Joiners}, joins: 1 }}", $"faults: [{{ crash: {Joiners}, during: 0s..145s }}]", 190,
            "consensus: 4, collection: 2, execution: 2, verification: 6, access: 1");

        Assert.That(LastSeal(run).Result.State!.EpochCounter, Is.Positive);
    }

    [Test]
    public void A_recovery_without_any_collection_node_that_stays_is_rejected()
    {
        RestartedNetwork run = Run(
            "{ of: { nodes: [collection-001] }, leaves-after: 0 }, { of: { nodes: [collection-002] }, joins: 1 }",
            "faults: [{ crash: { role: consensus, count: 3 }, during: 70s..73s }]", 190,
            protocol: "governance: [{ at: 160s, recover: {} }], ");

        Assert.That(run.Heard<Notice.ServiceEventEmitted>().Select(entry => entry.Notice.Event),
            Has.Some.InstanceOf<ServiceEvent.EpochRecover>());
        Assert.That(((KeyValueSnapshot)LastSeal(run).Result.State!).Epochs.Phase, Is.EqualTo(EpochPhase.Fallback));
    }

    [TestCase("too few verification nodes", "{ at: 5s, eject: { nodes: [verification-001] } }")]
    [TestCase("a recovery in the staking phase", "{ at: 1s, recover: {} }")]
    public void The_reason_for_the_consensus_nodes_exit_is_the_cause_of_the_halt(string cause, string act)
    {
        string protocol = $"governance: [{act}], ";
        RestartedNetwork run = Run("", "", 120, protocol: protocol);
        // A restart before the stall's first sample must not hide the reason.
        int exit = (int)run.Heard<Notice.Stopped>().Last(entry => entry.Node.StartsWith("consensus", Ordinal)).At;
        string restart = Invariant($"faults: [{{ crash: {{ role: consensus }}, during: {exit + 1}s..{exit + 2}s }}]");

        Assert.That(RunStalls.HaltOf(run.Metrics)!.Cause!.Row().Name, Is.EqualTo(cause));
        Assert.That(RunStalls.HaltOf(Run("", restart, 120, protocol: protocol).Metrics)!.Cause!.Row().Name,
            Is.EqualTo(cause));
    }

    [TestCase("{ at: 5s, eject: { nodes: [verification-001] } }")]
    [TestCase("{ at: 1s, recover: {} }")]
    public void After_a_spork_nodes_that_stay_offline_are_only_offline(string act)
    {
        const string Crash = "faults: [{ crash: { role: consensus, count: 3 }, during: 45s.. }]";
        RestartedNetwork run = Run("", $"{Spork}, {Crash}", 160, protocol: $"governance: [{act}], ");

        Assert.That(RunStalls.HaltOf(run.Metrics)!.Cause!.Row().Name, Is.EqualTo("a lost quorum"));
    }

    [Test]
    public void Execution_nodes_that_restart_for_a_spork_are_not_blamed_for_a_lost_quorum()
    {
        RestartedNetwork run = Run("", $"{Spork}, faults: [{{ crash: {{ role: consensus }}, during: 20s..50s }}, "
            + "{ crash: { role: consensus }, during: 81s.. }]", 200);

        Assert.That(run.Metrics.Disruptions!.Select(disruption => disruption.Obstacle.Cause),
            Has.Some.EqualTo(StallCause.LostQuorum).And.None.EqualTo(StallCause.TooFewExecutionNodes));
    }

    /// <remarks>An invariant violation throws.</remarks>
    [TestCaseSource(nameof(Seeds))]
    [Long]
    public void Without_faults_no_turnover_halts_the_chain_or_fails_a_script(int seed)
    {
        Random random = new(seed);
        List<string> counts = [], members = [];
        foreach ((string role, int least) in (ReadOnlySpan<(string, int)>)
            [("consensus", 2), ("collection", 2), ("execution", 2), ("verification", 3), ("access", 2)])
        {
            (int staying, int changing) = (least + random.Next(3), random.Next(5));
            counts.Add(Invariant($"{role}: {staying + changing}"));
            for (int node = 1; node <= changing; node++)
            {
                string[] terms =
                    ["joins: 1", "joins: 2", "leaves-after: 0", "leaves-after: 1", "joins: 1, leaves-after: 1"];
                members.Add(Invariant($"{{ of: {{ nodes: [{role}-{node:000}] }}, {terms[random.Next(5)]} }}"));
            }
        }

        RestartedNetwork run = Run(string.Join(", ", members), "", 340, string.Join(", ", counts), seed: seed,
            pipeline: Invariant($"clusters: {random.Next(1, 3)}, workload: {{ rate: 3, scripts: 0.3 }}"));
        TestContext.Out.WriteLine(run.Yaml);

        Assert.That(RunStalls.HaltOf(run.Metrics), Is.Null);
        Assert.That(LastSeal(run).Result.State!.EpochCounter, Is.EqualTo(2));
        Assert.That(run.Heard<Notice.Stopped>(), Is.Empty);
        Assert.That(run.Metrics["scripts-refused"], Is.Zero);
    }

    private static Seal LastSeal(RestartedNetwork run) => run.Heard<Notice.Finalized>()
        .Select(entry => ((Payload.Main)entry.Notice.Block.Payload!).LastSeal).MaxBy(seal => seal.Height)!;

    private static RestartedNetwork Run(string members, string faults, int seconds,
        string nodes = "consensus: 5, collection: 2, execution: 5, verification: 3, access: 2", string protocol = "",
        int seed = 1, string pipeline = "clusters: 1, workload: { rate: 2 }") => new(
        Invariant($"nodes: {{ {nodes} }}, pipeline: {{ {pipeline} }}, seeds: [{seed}], duration: {seconds}s"),
        "epoch: { views: 160, target-view-time: 800ms }",
        "protocol: { staking-views: 60, dkg-phase-views: 20, safety-threshold: 15, extension-views: 150, "
        + $"join-poll-interval: 2s, {protocol}members: [{members}] }}" + (faults is "" ? "" : $", {faults}"));
}
