using FlowSim.Tests.Generated;

namespace FlowSim.Tests.Timeline;

/// <summary>The causes of fallback mode, stuck nodes and overloads are those that the run recorded.</summary>
public sealed class RecordedCauseTests
{
    private static readonly string[] Epochs =
    [
        "epoch: { views: 200, target-view-time: 500ms }",
        "protocol: { staking-views: 10, dkg-phase-views: 40, safety-threshold: 10, extension-views: 50 }",
    ];

    [TestCase("crash: { cluster: 2, count: 2 }, during: 2s..", "MissingRootQc")]
    [TestCase("partition: [ { role: access }, rest ], during: 2s..", "FailedDkg")]
    public void Fallback_mode_has_what_the_next_epoch_lacked(string fault, string cause)
    {
        Measurement run = LoadedNetwork.Measured([.. Epochs, "profile: testnet-2026", "duration: 120s",
            "nodes: { consensus: 4, collection: 8, verification: 3, access: 1 }", "pipeline: { workload: { rate: 0 } }",
            "processing: {}", $"faults: [ {{ {fault} }} ]"]);

        Assert.That(run.Disruptions!.Single(found => found.Stage is StalledStage.Epochs).Obstacle.Cause.ToString(),
            Is.EqualTo(cause));
    }

    [Test]
    public void A_node_that_cannot_start_after_a_rollback_is_stuck_on_the_old_image()
    {
        ScenarioResult result = LoadedNetwork.Simulated("duration: 70s", """
            upgrade: { images: [ { name: old, version: 0.42.0 }, { name: new, version: 0.43.0, schema: 1 } ],
                  operators: { downtime: 2s },
                  rollouts: [ { image: new, of: { nodes: [consensus-001] }, from: 5s },
                              { image: old, of: { nodes: [consensus-001] }, from: 20s } ] }
            """);

        Assert.That(result.Samples[0].Runs[0].Health!.StuckCauses,
            Is.EqualTo([new StuckNode("consensus-001", StuckCause.SchemaTooNew, CaseKind.Upgrade, "old")]));
        Assert.That(CausesOf(result, "stuck-nodes"), Is.EqualTo(["schema-too-new"]));
    }

    [Test]
    public void A_lost_key_is_the_cause_of_both_its_findings()
    {
        ScenarioResult result = LoadedNetwork.Simulated([.. Epochs, "duration: 60s",
            "faults: [ { crash: { nodes: [consensus-001] }, during: 5s..8s, loses: keys } ]"]);

        Assert.That(CausesOf(result, "stuck-nodes"), Is.EqualTo(["no-beacon-key"]));
        Assert.That(CausesOf(result, "missing-beacon-keys"), Is.EqualTo(["lost-keys"]));
    }

    [Test, Long]
    public void What_the_throttle_releases_is_no_overload()
    {
        const string Limiter = LoadedNetwork.Limiter;
        Measurement run = LoadedNetwork.Measured("profile: testnet-2026", "duration: 7m",
            "epoch: { views: 10000, target-view-time: 500ms }", "nodes: { consensus: 4, collection: 4, access: 1 }",
            $"pipeline: {{ workload: {{ rate: 10 }}, switches: {{ {Limiter}min-sealing-lag: 60, "
            + $"{Limiter}max-sealing-lag: 120, {Limiter}halving-interval: 20 }} }}",
            "processing: { verify-chunk: 6s }");

        Assert.That(run.Health!.Overloads.Select(overload => overload.Stage), Is.EqualTo([LoadedStage.Verification]));
    }

    private static IEnumerable<string> CausesOf(ScenarioResult result, string code) =>
        result.Findings.Single(finding => finding.Code == code).Causes!.Select(cause => cause.Cause);
}
