namespace FlowSim.Tests.Scenarios.Rules;

/// <summary>Plans whose images should carry a height, and do not.</summary>
public sealed class HeightInImageTests
{
    private const string Text = """
        format: 2
        scenarios:
          - name: first
            question: Why?
            profile: mainnet-2025
            nodes: { consensus: 4, collection: 4, execution: 4, verification: 6, access: 2 }
            pipeline: { clusters: 1, workload: { rate: 0.5 } }
            upgrade:
              strategy: { name: compiled-height }
              images:
                - { name: old, version: 0.41.0 }
                - { name: new, version: 0.42.0, behaviours: [ { name: metering, sensitivity: 1, from-height: 80 } ] }
              rollouts: [ { image: new, from: 10s, window: 20s } ]
            seeds: 1
            duration: { time: 100s }
            sets: [ { name: one } ]
        """;

    [TestCase(", from-height: 80", "", "s.yaml:9:17: the newest image has no behaviour with 'from-height', so there is "
        + "no activation height; add one, or use the strategy 'rolling'")]
    [TestCase("from-height: 80", "from-height: 800", "s.yaml:9:17: the run is planned to last 125 views, so the height "
        + "in the newest image must not be greater; reduce it, or write a longer 'duration'")]
    public void Is_refused(string from, string to, string message) =>
        Contradictory.AssertRefused(Text, from, to, message);

    /// <summary>The newest image says what is meant, and who has the one before was right up to there.</summary>
    [Test]
    public void A_height_that_was_moved_is_meant_as_the_newest_image_has_it()
    {
        PlannedRun run = Contradictory.Planned(Text, "      rollouts:", "        - { name: moved, version: 0.42.1, "
            + "behaviours: [ { name: metering, sensitivity: 1, from-height: 90 } ] }\n      rollouts:")[0];
        UpgradeSpec upgrade = run.Spec.Upgrade!;
        Assert.That(upgrade.Strategy.Changes(upgrade.Images, []),
            Is.EqualTo(new[] { new SpecifiedChange.FromHeight(new Height(90), 2) }));
    }
}
