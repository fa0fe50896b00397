namespace FlowSim.Tests.Additions;

/// <summary>An upgrade strategy is added by the steps that CONTRIBUTING.md gives: a file, and an entry in the format.
/// </summary>
[Long]
public sealed class AddedStrategyTests
{
    /// <summary>All nodes change one after the other, long before the height.</summary>
    private const string World = """
            question: Does anybody diverge?
            profile: mainnet-2025
            nodes: { consensus: 4, collection: 1, execution: 3, verification: 3, access: 1 }
            pipeline: { clusters: 1, workload: { rate: 0.5 }, switches: { ledger: service } }
            epoch: { views: 1000, target-view-time: 800ms }
            protocol: { staking-views: 800, dkg-phase-views: 20, safety-threshold: 20, extension-views: 100 }
            upgrade:
              images:
                - { name: old, version: 0.41.0 }
                - { name: new, version: 0.42.0, behaviours: [ { name: metering, sensitivity: 1 } ] }
              strategy: { name: by-own-height }
              rollouts: [ { image: new, from: 5s, window: 15s } ]
              operators: { downtime: 2s }
            seeds: 1
            duration: { time: 60s }
            sets: [ { name: base } ]
        """;

    private const string Text = $$"""
        format: 2
        scenarios:
          - name: alone
        {{World}}
            expect:
              - { metric: exposed-restarts, max: 0 }
              - { metric: upgrades-passed, min: 1 }
          - name: cells
        {{World}}
            grid:
              sensitivities: [0.5]
              strategies: [ { name: it } ]
              cases: [ { name: calm } ]
              scoreboard:
                - { name: right, all: [ { case: calm, metric: exposed-restarts, max: 0 } ] }
                - { name: over, all: [ { case: calm, metric: upgrades-passed, min: 1 } ] }
        """;

    /// <summary>Takes the steps.</summary>
    public static void AddTo(ChangedSources sources)
    {
        sources.AddSample("Simulator/Upgrades/FromOwnHeight.cs");
        sources.Extend("Scenarios/Product/Format/Keys/Upgrades/StrategyFormat.cs", "\n        Rolling,",
            "new(\"by-own-height\", \"images change at a known height\", new FromOwnHeight(new Height(40))),");
    }

    [Test]
    public void Nobody_diverges_alone_and_in_a_grid()
    {
        ChangedSources sources = AdditionsBuild.Sources;
        sources.Add("strategy.yaml", Text);
        (int code, string output) = sources.Run("run", "strategy.yaml", "--workers", "1");
        Assert.That(code, Is.Zero, output);
        Assert.That(output, Does.Match(@"\n  right +1/1 met\n"));
        Assert.That(output, Does.Match(@"\n  over +1/1 met\n"));
    }
}
