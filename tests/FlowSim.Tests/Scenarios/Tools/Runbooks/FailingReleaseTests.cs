using static System.FormattableString;

namespace FlowSim.Tests.Scenarios;

/// <summary>The real check-node.sh stops a release whose nodes reject chunks or do not vote, and no sound one.
/// </summary>
[Platform("Linux,MacOsX")]
public sealed class FailingReleaseTests
{
    private const string Rejecting = "bugs: [ { name: bug, chance: 0.02, of: { role: verification } } ]";
    private const string Deaf = "messages: [ { kind: proposal, sends: 2, reads: [2, 2] } ]";

    private static IEnumerable<int> Seeds => Enumerable.Range(1, Sizes.Of(1, full: 3));

    /// <summary>Three such verifiers can halt sealing.</summary>
    [TestCaseSource(nameof(Seeds)), Long]
    public void A_verifier_that_rejects_a_chunk_stops_the_rollout(int seed)
    {
        List<CheckingOperators.Reading> readings = Stopped(Rollout(Rejecting, "verification", 4, 5, seed));
        Assert.That(readings.Where(reading => reading.HasRejected && reading.IsHealthy), Is.Empty);
        Assert.That(readings.First(reading => reading.HadRejected).Stops, Is.True);
        Assert.That(readings.Where(reading => reading.Stops && !reading.HasRejected), Is.Empty);
    }

    /// <summary>Such a verifier has the same counters as one that has rejected a chunk, and never prints HEALTHY.
    /// </summary>
    [Test, Long]
    public void A_verifier_that_is_always_busy_stops_no_rollout()
    {
        PlannedRun run = Rollout("bugs: []", "verification", 4, 3, 1);
        using CheckingOperators operators = new(run.Spec, busyWith: 1);
        operators.Follow(run);
        Assert.That((operators.HaveStopped, operators.Passes > 1), Is.EqualTo((false, true)));
        Assert.That(operators.Readings.Where(reading => reading.IsHealthy && !reading.AsksForLog), Is.Empty);
    }

    /// <summary>The nodes follow by synchronization. Three of them would halt finalization.</summary>
    [TestCaseSource(nameof(Seeds)), Long]
    public void A_consensus_node_that_cannot_read_proposals_stops_the_rollout(int seed) => Assert.That(
        Stopped(Rollout(Deaf, "consensus", 7, 3, seed)).Single().Answer, Does.Contain(ScriptWords.NotVotingPhrase));

    private static List<CheckingOperators.Reading> Stopped(PlannedRun run)
    {
        using CheckingOperators operators = new(run.Spec) { Pause = SimDuration.FromSeconds(120) };
        Measurement measured = operators.Follow(run);
        TestContext.Out.WriteLine(Invariant($"{operators.Restarts} restarts\n{string.Join('\n', operators.Readings)}"));
        Assert.That((operators.HaveStopped, Harm.EndsHalted(measured)), Is.EqualTo((true, false)));
        Assert.That(operators.Restarts, Is.LessThan(3));
        return operators.Readings;
    }

    private static PlannedRun Rollout(string release, string role, int consensus, int verifiers, int seed) =>
        Plan.Of(ScenarioFile.Of("s.yaml", Invariant($$"""
            format: 2
            scenarios:
              - name: failing
                question: Do operators stop the rollout?
                profile: mainnet-2026
                nodes: { consensus: {{consensus}}, collection: 1, execution: 2, verification: {{verifiers}}, access: 1 }
                seeds: [{{seed}}]
                may-halt: true
                duration: {{Sizes.Of(5, full: 12)}}m
                upgrade:
                  images: [ { name: old, version: 0.49.0 }, { name: new, version: 0.50.0, {{release}} } ]
                  rollouts:
                    - { image: new, of: { role: {{role}} }, from: 30s, max-offline: 20%, wait-for: caught-up }
                  operators: { downtime: 10s }
            """)))[0];
}
