namespace FlowSim.Tests.Rules;

/// <summary>Whom leader rules exclude, and how <c>block-share-min</c> shows it.</summary>
public sealed class ChainQualityTests
{
    private const string Share = "block-share-min";

    [Test, Long]
    public void A_mute_leader_cannot_escape_by_voting_unless_votes_forgive()
    {
        ScenarioResult result = Run("""
            seeds: 1
            liars:
              - { selective-sender: { nodes: [consensus-001] }, to: { nodes: [consensus-001] } }
              - { selective-sender: { nodes: [consensus-011] }, to: { nodes: [consensus-011] } }
            sets:
              - { name: forgiving, rules: { leaders: reputation } }
              - { name: strict, rules: { leaders: { name: reputation, forgive-on-vote: false } } }
            """);
        Assert.That(result.Find("lost-views", "forgiving")!.Estimate!.Value, Is.GreaterThan(120));
        Assert.That(result.Find("lost-views", "strict")!.Estimate!.Value, Is.AtMost(25));
        Assert.That(result.Find(Share, "strict")!.Estimate!.Value, Is.EqualTo(1), "Byzantine nodes do not count");
    }

    [Test, Long]
    public void Excluding_slow_honest_nodes_is_a_drawback()
    {
        ScenarioResult result = Run("""
            seeds: 1..8
            faults: [ { slow-link: { extra: 400ms }, from: { nodes: [consensus-001, consensus-011] }, during: 0s.. } ]
            sets:
              - name: shipped
              - { name: all, rules: { broadcast-qc: true, finalize-on-qc: true, leaders: reputation } }
            """);
        Assert.That(result.Find(Share, "shipped")!.Estimate!.Value, Is.EqualTo(1));
        Assert.That(result.Find(Share, "all")!.Estimate!.Value, Is.LessThan(0.2));
        Assert.That(result.Drawbacks.Select(drawback => (drawback.Contrast.Set, drawback.Contrast.Metric)),
            Does.Contain(("all", Share)));
    }

    [Test]
    public void Chance_and_offline_nodes_are_no_shortfall([Range(1, 5)] int seed)
    {
        RunSpec spec = Some.World(20, views: 160).Without(18, 19) with { Seed = (ulong)seed };
        int[] blocks =
            [.. spec.Trace().FinalizedBy(0).CountBy(entry => entry.Block.Proposer).Select(pair => pair.Value)];
        Assert.That(blocks.Min() / blocks.Average(), Is.LessThan(0.7));
        Assert.That(spec.Measure()[Share], Is.EqualTo(1));
    }

    [Test]
    public void A_run_too_short_to_show_a_shortfall_claims_none() =>
        Assert.That(Some.World(20, views: 60).Measure()[Share], Is.Null);

    /// <summary>Of four equal nodes, the last leads one view in <paramref name="period"/>.</summary>
    [TestCase(4, 1)]
    [TestCase(10, 0.4)]
    public void A_rule_that_ignores_the_lottery_is_compared_with_the_weights(int period, double share) => Assert.That(
        Some.World(4, views: 600).Under(new ConsensusRules { Leaders = new("turns", "", () => new Turns(period)) })
            .Measure()[Share], Is.EqualTo(share).Within(0.02));

    [TestCase(0, new[] { 0, 1, 2, 3, 4 })]
    [TestCase(1, new[] { 1, 2, 3, 4, 5 })]
    public void If_all_have_failed_only_the_silent_and_the_latest_third_are_skipped(int silent, int[] eligible)
    {
        CommittedEpoch epoch = new NodeDirectory(Some.World(7, views: 200)).Epochs.All[0];
        FailedLeaders failed = new(default, [.. Enumerable.Range(0, 7).Select(member =>
            (epoch.Committee.Members[member], new LeaderFailures(1, (ulong)member + 1, member >= silent)))]);
        var rule = new LeaderReputation(500, outlastsVotes: true);
        Assert.That(Enumerable.Range(10, 150)
            .Select(view => rule.Leader(new LeaderInput(new View((ulong)view), epoch, failed))).Distinct(),
            Is.EquivalentTo(eligible));
    }

    [Test]
    public void Nodes_that_differ_in_forgiving_may_dispute_leaders() => Assert.That((Some.World() with
    {
        ImageParameters = [Some.World().Under("reputation").Parameters, Some.World().Under("unforgiving").Parameters],
    }).MayDisputeLeaders);

    private static ScenarioResult Run(string keys) => Simulate.Yaml($$"""
        format: 2
        scenarios:
          - name: shares
            question: Who proposes?
            profile: mainnet-2026
            nodes: { consensus: 20, collection: 0, execution: 0, verification: 0, access: 0 }
            epoch: { views: 400, target-view-time: 800ms }
            duration: { epochs: 1 }
            warmup-views: 100
            decides: [wait-to-finality-p50]
            {{keys.ReplaceLineEndings("\n    ")}}
        """).Scenarios.Single();

    private sealed class Turns(int period) : ILeaderRule
    {
        public int Leader(LeaderInput input) => (int)input.View % period is var turn and > 0 ? turn % 3 : 3;
    }
}
