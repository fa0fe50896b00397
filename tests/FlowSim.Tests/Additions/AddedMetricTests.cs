using FlowSim.Tests.Scenarios;

namespace FlowSim.Tests.Additions;

/// <summary>A metric is added by the steps that CONTRIBUTING.md gives: a file, and a line in the catalogue.</summary>
[Long]
public sealed class AddedMetricTests
{
    private const string Grid = """

          - name: cells
            question: Does it run?
            profile: mainnet-2025
            nodes: { consensus: 4, collection: 1, execution: 3, verification: 3, access: 1 }
            pipeline: { clusters: 1, workload: { rate: 0.5 }, switches: { ledger: service } }
            epoch: { views: 1000, target-view-time: 800ms }
            protocol: { staking-views: 800, dkg-phase-views: 20, safety-threshold: 20, extension-views: 100 }
            upgrade: { images: [ { name: old, version: 0.41.0 } ], operators: { downtime: 5s } }
            seeds: 1..2
            duration: { time: 20s }
            sets: [ { name: base } ]
            grid:
              sensitivities: [1]
              strategies: [ { name: rolling } ]
              cases: [ { name: calm } ]
              scoreboard:
                - { name: early, all: [ { case: calm, metric: first-block, min: 0.5, max: 10 } ] }
        """;

    /// <summary>Takes the steps.</summary>
    public static void AddTo(ChangedSources sources)
    {
        sources.AddSample("Analysis/Metrics/FirstBlock.cs");
        sources.Extend("Analysis/Metrics/MetricTable.cs", "(LossObserver.Kind, MetricTopic.Load),",
            "\n(FirstBlock.Kind, MetricTopic.Consensus),");
    }

    [Test]
    public void It_is_measured_alone_in_a_comparison_and_in_a_grid()
    {
        ChangedSources sources = AdditionsBuild.Sources;
        sources.Add("metric.yaml", Tiny.Text + Grid);
        using (Assert.EnterMultipleScope())
        {
            Assert.That(sources.Run("run", "metric.yaml", "--scenario", "tiny", "--workers", "1").Code, Is.Zero);
            Assert.That(File.ReadAllText(sources.PathOf("results/metric/tiny/summary.md")),
                Does.Match(@"\| first-block +\| s +\| \d\.\d{3} "));
            Assert.That(sources.Run("compare", "metric.yaml", "--scenario", "tiny", "--metrics", "first-block").Output,
                Does.Match(@"\| first-block +\| s +\| ±0.25 s +\| lower is better \|\n.*\n.*\| - +\|\n"));
            Assert.That(sources.Run("run", "metric.yaml", "--scenario", "cells", "--workers", "1").Output,
                Does.Match(@"\n  early +2/2 met\n"));
        }
    }
}
