using System.Text.Json;
using System.Text.RegularExpressions;
using FlowSim.Tests.Scenarios;

namespace FlowSim.Tests.Divergence;

/// <summary>An overload is a problem in the JSON and in the closing summary, and leaves the exit code alone.</summary>
public sealed class OverloadTests
{
    private const string Text = """
        format: 2
        scenarios:
          - name: slower
            question: Does the release keep up?
            profile: mainnet-2026
            nodes: { consensus: 4, collection: 1, execution: 2, verification: 3, access: 1 }
            pipeline: { workload: { rate: 0.5 } }
            seeds: 1
            upgrade-study: { strategies: [hcu], change: { chunks-affected: 0%, processing: { execute-block: 1s } } }
          - name: grid
            question: Does the network keep up?
            profile: mainnet-2026
            nodes: { consensus: 4, collection: 1, execution: 2, verification: 3, access: 1 }
            pipeline: { clusters: 1, workload: { rate: 0.1 } }
            processing: { execute-block: 1s }
            upgrade: { images: [ { name: old, version: 0.41.0 } ] }
            grid: { strategies: [ { name: rolling, upgrade: { strategy: { name: rolling } } } ] }
            seeds: 1
            duration: { time: 60s }
        """;

    [Test, Long]
    public void A_study_and_a_grid_report_it_once()
    {
        using Tiny tiny = new(Text);
        (int code, string json, string error) = tiny.Call("run", "--workers", "1", "--json");
        Assert.That(code, Is.Zero, error);
        Assert.That(JsonDocument.Parse(json).RootElement.All("scenarios").Select(scenario => string.Join(' ',
                scenario.All("problems").Select(element => $"{element.Text("kind")}:{element.Text("metric")}"))),
            Is.EqualTo((string[])["overload:", "overload:execution-load"]));
        string output = tiny.AsTyped("run").Output;
        Assert.That(Regex.Count(output, @"^  Execution was overloaded \(", RegexOptions.Multiline), Is.EqualTo(2));
        string details = tiny.Run().Output;
        Assert.That(Regex.Count(details, @"\[overload\] +yes$", RegexOptions.Multiline), Is.EqualTo(2));
        string[] summary = details.Split("\nSummary\n")[1].Split('\n');
        Assert.That(summary[0], Does.Match("^slower +overload; nodes-behind; "));
        Assert.That(summary[1], Does.Match("^grid +overload; "));
    }
}
