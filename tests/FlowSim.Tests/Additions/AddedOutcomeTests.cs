namespace FlowSim.Tests.Additions;

/// <summary>An outcome of upgrades is added by the steps that CONTRIBUTING.md gives: a file, and a line in the
/// catalogue.</summary>
[Long]
public sealed class AddedOutcomeTests
{
    /// <summary>Each of twelve nodes gets the new image once.</summary>
    private const string World = """
            question: How many nodes get the new image?
            profile: mainnet-2025
            nodes: { consensus: 4, collection: 1, execution: 3, verification: 3, access: 1 }
            pipeline: { clusters: 1, workload: { rate: 0.5 }, switches: { ledger: service } }
            epoch: { views: 1000, target-view-time: 800ms }
            protocol: { staking-views: 800, dkg-phase-views: 20, safety-threshold: 20, extension-views: 100 }
            upgrade:
              images: [ { name: old, version: 0.41.0 }, { name: new, version: 0.42.0 } ]
              rollouts: [ { image: new, from: 2s, window: 5s } ]
              operators: { downtime: 2s }
            seeds: 1
            duration: { time: 20s }
            sets: [ { name: base } ]
        """;

    private const string Text = $$"""
        format: 2
        scenarios:
          - name: alone
        {{World}}
            expect:
              - { metric: installations, min: 12, max: 12 }
          - name: cells
        {{World}}
            grid:
              sensitivities: [1]
              strategies: [ { name: rolling } ]
              cases: [ { name: calm } ]
              scoreboard:
                - { name: all-changed, all: [ { case: calm, metric: installations, min: 12, max: 12 } ] }
        """;

    /// <summary>Takes the steps.</summary>
    public static void AddTo(ChangedSources sources)
    {
        sources.AddSample("Analysis/Divergence/Installation.cs");
        sources.Extend("Analysis/Divergence/OutcomeCatalogue.cs", "NoticedIncident.Kind,", " Installation.Kind,");
    }

    [Test]
    public void It_is_counted_alone_and_in_a_grid()
    {
        ChangedSources sources = AdditionsBuild.Sources;
        sources.Add("outcome.yaml", Text);
        (int code, string output) = sources.Run("run", "outcome.yaml", "--workers", "1");
        Assert.That(code, Is.Zero, output);
        Assert.That(output, Does.Match(@"\n  all-changed +1/1 met\n"));
    }
}
