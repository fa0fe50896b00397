using FlowSim.Tests.Architecture;

namespace FlowSim.Tests.Documentation;

/// <summary>The program to copy out of ARCHITECTURE.md: what it uses is promised.</summary>
public sealed class OwnProgramTests
{
    private const string Source = "tests/FlowSim.Tests/Documentation/OwnProgramTests.cs";

    [Test]
    public void It_simulates_and_reads_a_figure()
    {
        string scenario = Path.GetTempFileName();
        File.WriteAllText(scenario, """
            format: 2
            scenarios:
              - name: calm
                question: How soon is a block final?
                profile: mainnet-2024
                nodes: { consensus: 4, collection: 0, execution: 0, verification: 0, access: 0 }
                epoch: { views: 400, target-view-time: 800ms }
                duration: { views: 100 }
                seeds: 1..2
                sets: [ { name: base } ]
            """);
        List<(int Blocks, double? Wait)> seen = [];

        foreach (PlannedRun run in Plan.Of(ScenarioFile.Load(scenario)))
        {
            var metrics = new RunObserver(run.Key, run.Spec, run.Scenario.WarmupViews);
            var blocks = new FinalBlocks();
            RunResult result = Simulation.Run(run.Spec, [metrics, blocks]);
            Measurement measured = metrics.Measure(result);
            seen.Add((blocks.Count, measured["finality-p50"]));
        }

        File.Delete(scenario);
        Assert.That(seen, Has.Count.EqualTo(2).And.All.Matches<(int Blocks, double? Wait)>(run =>
            run is { Blocks: > 90, Wait: > 1 and < 3 }));
    }

    [Test]
    public void The_manual_shows_what_is_tested()
    {
        string page = Repository.Text("ARCHITECTURE.md");
        string shown = page[page.IndexOf("foreach (PlannedRun", StringComparison.Ordinal)..];
        string tested = Repository.Text(Source);
        string[] lines = [.. shown[..shown.IndexOf("```", StringComparison.Ordinal)].Split('\n')
            .Select(line => line.Trim())
            .Where(line => line.Length > 1 && !line.StartsWith("Console", StringComparison.Ordinal))];
        Assert.That(lines.Where(line => !tested.Contains(line.Replace("\"scenario.yaml\"", "scenario"))), Is.Empty);
        Assert.That(lines, Has.Length.GreaterThan(6));
    }

    private sealed class FinalBlocks : IProbe
    {
        public int Count { get; private set; }

        public void On(in TraceEvent entry) => Count += entry is { Node.Index: 0, Notice: Notice.Finalized } ? 1 : 0;
    }
}
