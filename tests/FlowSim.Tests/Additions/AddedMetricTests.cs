using System.Text.RegularExpressions;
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

    private const string Disturbed = """
        format: 2
        scenarios:
          - name: kept
            question: Are shorter views faster?
            profile: mainnet-2024
            nodes: { consensus: 4, collection: 0, execution: 0, verification: 0, access: 0 }
            faults: [ { slow-node: { factor: 2 }, of: { role: consensus, count: 1 }, during: 40s..60s } ]
            seeds: 1..8
            duration: 3m
            sets: [ { name: base }, { name: fast, target-view-time: 600ms, processing.persist: 20ms } ]
        """;

    /// <summary>Takes the steps.</summary>
    public static void AddTo(ChangedSources sources)
    {
        sources.AddSample("Analysis/Metrics/FirstBlock.cs");
        AddEntry(sources, "FirstBlock.Kind, MetricTopic.Consensus");
    }

    /// <summary>Ends the table of metrics with an entry of a later release.</summary>
    public static void AddEntry(ChangedSources sources, string entry)
    {
        const string Table = "Analysis/Metrics/MetricTable.cs";
        string last = File.ReadLines(sources.PathOf(Table)).Select(line => line.Trim())
            .Last(line => line.StartsWith("new(\"", StringComparison.Ordinal));
        sources.Extend(Table, last, $"\nnew(\"99.0.0\", {entry}),");
    }

    [Test]
    public void It_moves_no_column_and_changes_no_p_value()
    {
        ChangedSources sources = AdditionsBuild.Sources;
        sources.Add("kept.yaml", Disturbed);
        foreach (string verb in (string[])["run", "compare"])
        {
            string[] command = [verb, sources.PathOf("kept.yaml"), "--workers", "1", "--out"];
            Assert.That(sources.Run([.. command, "with"]).Code, Is.Zero);
            Assert.That(CommandLine.Run([.. command, sources.PathOf("without")], TextWriter.Null, TextWriter.Null),
                Is.Zero);
        }

        Assert.That(Lines("with", "runs.csv")[0], Does.StartWith(Lines("without", "runs.csv")[0] + ",first-block"));
        Assert.That(Lines("with", "all-runs.csv")[0], Is.EqualTo(Lines("without", "all-runs.csv")[0] + ",first-block"));
        // Other rows depend on the build's planted change. These have the smallest p-values of their groups.
        string[] verdicts = Array.FindAll(Lines("without", "compare.csv"),
            line => Regex.IsMatch(line, "^kept,wait-to-finality-p50(:after)?,.*mostly better"));
        Assert.That(verdicts, Has.Length.EqualTo(2));
        Assert.That(verdicts, Is.SubsetOf(Lines("with", "compare.csv")));

        string[] Lines(string folder, string file) =>
            [.. File.ReadLines(sources.PathOf($"{folder}/kept/kept/{file}"))
                .Select(line => Regex.Replace(line, @"kept\.yaml,[^,]*", ""))];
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
                Does.Match(@"\| first-block +\| s +\| ±0.25 s +\| lower is better \|\n.*\n.*\| identical +\|"));
            Assert.That(sources.Run("run", "metric.yaml", "--scenario", "cells", "--workers", "1").Output,
                Does.Match(@"\n  early +2/2 met\n"));
        }
    }
}
