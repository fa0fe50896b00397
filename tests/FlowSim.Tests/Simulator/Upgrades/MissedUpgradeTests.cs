using FlowSim.Tests.Divergence;
using FlowSim.Tests.Scenarios;

namespace FlowSim.Tests.Upgrades;

/// <summary>A node that misses the upgrades at heights 50 and 75 keeps the image that is staged for the first.
/// </summary>
public sealed class MissedUpgradeTests
{
    private const string Stage = "{ act: stage, image: v2, of: { group: away }, at: 141s }";

    [TestCase("execution", "verifiers: like-execution")]
    [TestCase("access", "verifiers: like-execution, also-stop: { access: 5 }")]
    [TestCase("verification", "verifiers: like-execution")]
    [Long]
    public void The_node_runs_each_version_in_turn(string role, string stops)
    {
        List<TraceEvent> run = StrategyWorld.Run(Plan.Of(Written.Load(Text(role, stops, Stage)))[0].Spec);
        int node = run.First(entry => entry.Notice is Notice.Stopped).Node.Index;
        Assert.That(run.At<Notice.Runs>(node).Select(runs => runs.Image), Is.EqualTo((int[])[0, 0, 1, 2]));
        Assert.That(run.Who<Notice.Diverged>(), Is.Empty);
        Assert.That(run.Who<Notice.Skipped>(), Is.Empty, "the newest release was only put off");
    }

    [Test, Long]
    public void Diverged_nodes_are_counted_per_run()
    {
        using Tiny tiny = new(Text("execution", "verifiers: like-execution", Stage.Replace("v2", "v3")));
        Assert.That(Answered.Of(tiny).Result.Answer, Does.Contain("(1.0 of 3 execution nodes on average;"));
        Assert.That(File.ReadAllText(Path.Combine(tiny.Derived, "summary.md")), Does.Not.Contain("per upgrade"));
    }

    [TestCase("0.42.0", 50UL, 0UL, "0.43.0")]
    [TestCase("0.42.0", 100UL, 0UL, "0.44.0", Description = "it started after the first boundary had left the beacon")]
    [TestCase("0.42.0", 110UL, 60UL, "0.43.0", Description = "it stops beyond the next boundary")]
    [TestCase("0.42.0", 55UL, 0UL, "0.43.0", Description = "a verifier's flag after the boundary")]
    [TestCase("0.44.0", 145UL, 0UL, "0.45.0", Description = "a verifier's flag before the boundary")]
    [TestCase("0.45.0", 150UL, 0UL, null)]
    public void A_stop_requires_the_version_of_its_boundary(string own, ulong stop, ulong beyond, string? required)
    {
        SealedBeacon[] known = [Beacon(50, "0.43.0"), Beacon(100, "0.44.0"), Beacon(150, "0.45.0")];
        Image image = new("own", SemanticVersion.Parse(own), default, []);
        Assert.That(SealedBeacons.RequiredAtStop(known, image, new Height(stop), beyond), Is.EqualTo(required));

        static SealedBeacon Beacon(ulong height, string version) => new(
            new ServiceEvent.VersionBeacon(Boundaries: [new(new Height(height), version)], Sequence: height),
            new Height(height));
    }

    private static string Text(string role, string stops, string act) => $$"""
        format: 2
        scenarios:
          - name: tiny
            question: Is a node that missed two upgrades safe if it takes them in turn?
            profile: mainnet-2026
            nodes: { consensus: 3, collection: 1, execution: 3, verification: 4, access: 2 }
            pipeline: { clusters: 1, workload: { rate: 0.5 }, switches: { ledger: service } }
            seeds: 1..2
            duration: 5m
            faults: [ { crash: { group: away, role: {{role}}, count: 1 }, during: 30s..140s } ]
            protocol:
              governance:
                - { at: 0s, freeze-period: 10 }
                - { at: 5s, version-boundary: { height: 50, version: 0.43.0 } }
                - { at: 10s, version-boundary: { height: 75, version: 0.44.0 } }
            upgrade:
              strategy: { name: hcu, {{stops}} }
              images:
                - { name: v1, version: 0.42.0 }
                - { name: v2, version: 0.43.0, behaviours: [ { name: fees, sensitivity: 50% } ] }
                - { name: v3, version: 0.44.0, behaviours: [ { name: storage, sensitivity: 50% } ] }
              operators: { downtime: 2s, swap-delay: 2s }
              releases: [ { at: 10s, image: v2 }, { at: 58s, image: v3 } ]
              mistakes: [ {{act}} ]
        """;
}
