using System.Text.Json;

namespace FlowSim.Tests.Timeline;

/// <summary>A stall is explained by where the chain waits, and not by a bystander or by an obstacle that is gone.
/// </summary>
[Long]
public sealed class WaitingStageTests
{
    private const string Slow = "slow-link: { extra: 10m }, during: 20s..";

    private const string FaultyRelease = """
        processing: { load-state: 2m }
        upgrade:
          images: [ { name: v1, version: 0.42.0 }, { name: v2, version: 0.42.1, bugs: [ { name: bug, chance: 1 } ] } ]
          operators: { downtime: 5s, swap-delay: 1s }
          rollouts: [ { image: v2, from: 10s, of: { role: execution } } ]
          recovery:
            - when: no-seal
              for: 1m
              diagnosis: 10s
              steps: [ { act: install, image: v1 }, { act: roll-back }, { act: verify-again } ]

        """;

    [TestCase("collection", "execution", "not-executed")]
    [TestCase("execution", "consensus", "receipts-not-included")]
    [TestCase("execution", "verification", "not-verified")]
    [TestCase("verification", "consensus", "seal-not-included")]
    [TestCase("consensus", "consensus", "timed-out-views")]
    public void A_slow_link_names_the_stage_behind_it(string from, string to, string cause)
    {
        Blocker found = Longest(StalledRun.Simulate($$"""
            network: { broadcast: direct }
            faults:
              - { from: { role: {{from}} }, to: { role: {{to}} }, {{Slow}} }
              - { packet-loss: 1%, from: { role: access }, during: 0s.. }
            """, 90));

        Assert.That((Strings.NameOf(found.Cause), found.Faults), Is.EqualTo((cause, FaultKinds.SlowLinks)));
    }

    [Test]
    public void A_cluster_that_loses_all_disks_collects_again_but_lacks_its_old_collections()
    {
        Measurement run = StalledRun.Simulate("""
            faults:
              - { crash: { role: execution }, during: 20s..150s }
              - { crash: { role: collection }, loses: everything, during: 40s..45s }
            """, 330);

        Assert.That(RunStalls.HaltOf(run)?.Cause?.Cause, Is.EqualTo(StallCause.NotExecuted));
        Assert.That(RunStalls.FindAll(run).Where(stall => stall is { Stage: StalledStage.Collection, IsOpen: true }),
            Is.Empty);
    }

    [Test]
    public void Execution_lacks_a_result_while_sealing_lacks_the_chunk_data_of_an_earlier_block()
    {
        Measurement run = StalledRun.Simulate("""
            faults:
              - { crash: { role: verification }, during: 20s..60s }
              - { crash: { role: execution }, during: 55s..180s }
            """, 240);
        Blocker CauseOf(StalledStage stage) => RunStalls.FindAll(run).Single(stall => stall.Stage == stage).Cause!;

        Assert.That(CauseOf(StalledStage.Sealing).Row().Reason, Does.Contain("could supply chunk data"));
        Assert.That(CauseOf(StalledStage.Execution).Row().Reason, Does.Contain("could supply a result"));
        Assert.That(CauseOf(StalledStage.Execution).Height, Is.GreaterThan(CauseOf(StalledStage.Sealing).Height));
    }

    [Test]
    public void Packet_loss_is_named_and_stored()
    {
        Measurement run = StalledRun.Simulate(
            "network: { sizes: { proposal: 200kB } }\nfaults: [ { packet-loss: 30%, during: 20s.. } ]", 150);

        Blocker found = Stored(run).Disruptions!.Where(disruption => disruption.Stage is StalledStage.Finalization)
            .MaxBy(disruption => disruption.Held)!.Obstacle;
        Assert.That((found.Cause, found.Faults), Is.EqualTo((StallCause.TimedOutViews, FaultKinds.PacketLoss)));
    }

    [Test]
    public void A_restart_of_all_consensus_nodes_loses_their_approvals() => Assert.That(
        Longest(StalledRun.Simulate("faults: [ { crash: { role: consensus }, during: 30s..35s } ] # loses approvals",
            150, executors: 2)).Cause, Is.EqualTo(StallCause.LostApprovals));

    [TestCase("{ partition: [ { nodes: [execution-001] }, { role: collection } ], during: 20s..90s }",
        "missing-collection")]
    [TestCase("{ partition: [ { role: execution }, { role: collection } ], during: 20s.. }, "
        + "{ crash: { role: execution }, during: 140s.. }", "missing-collection")]
    [TestCase("{ crash: { role: execution }, during: 20s..110s }, { crash: { role: verification }, during: 110s.. }",
        "unavailable-verifiers")]
    [TestCase("{ crash: { role: execution }, during: 20s..70s }, { crash: { role: verification }, during: 19s..24s }, "
        + "{ crash: { nodes: [verification-001] }, during: 25s.. }", "too-few-execution-nodes")]
    public void A_stall_of_sealing_has_the_cause_that_sustains_it(string faults, string cause) => Assert.That(
        Strings.NameOf(Longest(StalledRun.Simulate($"faults: [ {faults} ]", 150, executors: 2)).Cause),
        Is.EqualTo(cause));

    [TestCase(200, "", "refused-chunk")]
    [TestCase(330, "", "refused-chunk")]
    [TestCase(300, "faults: [ { crash: { role: verification }, during: 150s.. } ]", "unavailable-verifiers")]
    public void A_repair_replaces_the_cause_only_if_another_outlasts_it(int seconds, string fault, string cause) =>
        Assert.That(Strings.NameOf(Longest(StalledRun.Simulate(FaultyRelease + fault, seconds)).Cause),
            Is.EqualTo(cause));

    [Test]
    public void A_stall_of_execution_is_not_blamed_on_a_later_stage()
    {
        Measurement run = StalledRun.Simulate("faults: [ { crash: { role: verification }, during: 10s.. }, "
            + "{ crash: { role: execution }, during: 30s..100s } ]", 130);

        Assert.That(RunStalls.FindAll(Stored(run)).Select(stall => (stall.Stage, stall.Cause!.Cause)), Is.EqualTo(
        [
            (StalledStage.Sealing, StallCause.UnavailableVerifiers),
            (StalledStage.Execution, StallCause.TooFewExecutionNodes),
        ]));
    }

    /// <remarks>The collection's block is long sealed by the time that sealing needs the node that lacks it.</remarks>
    [Test]
    public void Guarantors_that_have_left_are_named()
    {
        Blocker found = Longest(StalledRun.Simulate("""
            epoch: { views: 200, target-view-time: 800ms }
            protocol:
              staking-views: 20
              dkg-phase-views: 30
              safety-threshold: 20
              members:
                - { of: { nodes: [collection-001] }, leaves-after: 0 }
                - { of: { nodes: [collection-002] }, joins: 1 }
            faults:
              - { partition: [ { nodes: [execution-003] }, { role: collection } ], during: 130s..220s }
              - { crash: { nodes: [execution-001] }, during: 230s.. }
            """, 300, collectors: 2));

        Assert.That(found.Nodes, Is.EqualTo([new InvolvedNode("collection-001", NodeStallState.Departed, null)]));
        Assert.That(CauseText.Because(found), Does.Contain("had left the network"));
    }

    [TestCase("consensus", "consensus", "lost-quorum")]
    [TestCase("execution", "verification", "unavailable-verifiers")]
    public void A_fault_that_has_ended_does_not_explain_a_halt(string from, string to, string cause)
    {
        Blocker found = Longest(StalledRun.Simulate($$"""
            network: { broadcast: direct }
            faults:
              - { from: { role: {{from}} }, to: { role: {{to}} }, {{Slow}}110s }
              - { crash: { role: {{to}}, count: 3 }, during: 100s.. }
            """, 150));

        Assert.That(StallResult.NameOf(found.Cause), Is.EqualTo(cause));
    }

    [Test]
    public void Sealing_takes_the_cause_of_a_longer_stall_of_finalization()
    {
        Measurement run = StalledRun.Simulate("""
            network: { broadcast: direct }
            faults:
              - { from: { role: verification }, to: { role: consensus }, slow-link: { extra: 2m }, during: 20s..40s }
              - { pause: { role: consensus, count: 2 }, during: 40s..135s }
            """, 200);

        Assert.That(RunStalls.FindAll(run).First(stall => stall.Stage is StalledStage.Sealing).Cause!.Cause,
            Is.EqualTo(StallCause.LostQuorum));
    }

    private static Measurement Stored(Measurement run)
    {
        using var json = JsonDocument.Parse(DisruptionJson.ToJson(run.Disruptions)!.ToJsonString());
        return run with { Disruptions = DisruptionJson.Read(json.RootElement) };
    }

    private static Blocker Longest(Measurement run) => run.Disruptions!.Where(disruption => disruption.IsStall)
        .MaxBy(disruption => (disruption.During.Until ?? SimTime.Never) - disruption.During.From)!.Obstacle;
}
