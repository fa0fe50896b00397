using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using System.Xml.Linq;

namespace FlowSim.Tests.Scenarios;

/// <summary>A check names what went wrong with its new seeds, and how to replay it.</summary>
[Long]
public sealed class NewSeedTests
{
    /// <summary>Its three seeds meet the expectation, and some others miss it.</summary>
    internal const string LateEpochs = """
        format: 2
        scenarios:
          - name: e
            question: Does an epoch end on time with 20% of nodes offline?
            profile: mainnet-2026
            nodes: { consensus: 20, collection: 0, execution: 0, verification: 0, access: 0 }
            epoch: { views: 300, target-view-time: 800ms }
            faults: [ { crash: { role: consensus, share: 20% }, during: 0s.. } ]
            seeds: 1..3
            duration: { epochs: 1 }
            expect: [ { metric: epoch-end-error, min: -2.5, max: 2.5 } ]
        """;

    [Test]
    public void Every_format_names_the_seeds_that_miss_and_the_check_passes()
    {
        using Tiny tiny = new(LateEpochs);
        string file = tiny.PathOf("it's late.yaml"), folder = Path.Combine(tiny.Results, "it's late");
        File.Move(tiny.Scenario, file);
        string[] check = ["check", file, "--out", tiny.Results, "--workers", "1"];
        Call([.. check, "--accept", "first", "--night", "2026-12-26"]);
        (int code, string output, string error) = Call([.. check, "--new-seeds", "10", "--night", "2026-12-27"]);
        Assert.That((code, error), Is.EqualTo((ExitCode.Ok, "")));

        File.WriteAllText(tiny.Scenario, LateEpochs.Replace("1..3", "20261227001..20261227010"));
        string[] late = [.. Regex.Matches(tiny.Run().Error, @"seed (\d+) is").Select(found => found.Groups[1].Value)];
        Assert.That(late, Has.Length.InRange(1, 9));
        Assert.That(output, Does.Contain("New seeds 20261227001..20261227010")
            .And.EndWith($"with new seeds, 2 had an outage that ended, {late.Length} missed an expectation\n"));
        JsonNode[] found = [.. Json(folder, "newSeeds").Where(run => run["finding"] is not null)];
        Assert.That(found.Select(run => run["seed"]!.ToString()), Is.EqualTo(late));
        var junit = XDocument.Load(Path.Combine(folder, "check.xml"));
        Assert.That(junit.Descendants("failure").Concat(junit.Descendants("error")), Is.Empty);
        string markdown = File.ReadAllText(Path.Combine(folder, "check.md"));
        foreach (string text in (string[])[output, markdown, junit.Descendants("system-out").Last().Value])
        {
            foreach (JsonNode run in found)
                Assert.That(text, Does.Contain((string)run["finding"]!).And.Contain(
                    ((string)run["replay"]!).Replace(" replay ", " explain ")));
        }

        Assert.That(Pasted((string)found[0]["replay"]!), Does.Contain($"seed {late[0]}"));
    }

    [Test]
    public void A_study_pools_divergence_for_each_strategy()
    {
        using Tiny tiny = new(RestoreStudy.Head
            + RestoreStudy.Scenario("study", "4m", "[1]", strategies: "hcu, protocol-version"));
        (int code, string output, _) =
            tiny.Call("check", "--workers", "1", "--accept", "first", "--new-seeds", "2", "--night", "2026-12-27");
        Assert.That(code, Is.EqualTo(ExitCode.Ok));
        string folder = Path.Combine(tiny.Results, "s");
        JsonNode[] rates = [.. Json(folder, "pooled").Where(rate => (string)rate["event"]! is "divergence")];
        Assert.That(rates.Select(rate => (int)rate["runs"]!), Is.EqualTo((int[])[2, 2]));
        Assert.That(rates.Select(rate => (int)rate["count"]! > 0), Is.EqualTo((bool[])[true, false]));
        Assert.That(output, Does.Match(@"set hcu\S+, seed 2026122700\d: \d nodes? diverged\n +flowsim explain "));
    }

    [Test]
    public void A_halt_that_the_scenario_allows_is_named_and_counted()
    {
        using Tiny tiny = new(Tiny.Text.Replace("    sets:", """
                may-halt: true
                faults: [ { crash: { role: consensus, count: 3 }, during: 10s.. } ]
                sets:
            """));
        (int code, string output, _) =
            tiny.Call("check", "--workers", "1", "--accept", "first", "--new-seeds", "2", "--night", "2026-12-27");
        Assert.That(code, Is.EqualTo(ExitCode.Ok));
        Assert.That(output, Does.Contain("tiny, set base, seed 20261227002: finalization halted")
            .And.Contain("set base: 2 of 2 runs halted: above 13% (anytime-valid 95% CI)"));
    }

    internal static JsonNode[] Json(string folder, string list) =>
        [.. JsonNode.Parse(File.ReadAllText(Path.Combine(folder, "check.json")))![list]!.AsArray().OfType<JsonNode>()];

    private static (int Code, string Output, string Error) Call(string[] words)
    {
        using StringWriter output = new();
        using StringWriter error = new();
        return (CommandLine.Run(words, output, error), output.ToString(), error.ToString());
    }

    /// <summary>What a command prints, split into words as a shell does.</summary>
    private static string Pasted(string command)
    {
        (int code, string output, string error) = Call([.. Regex.Matches(command, @"(?:'[^']*'|\\.|[^ '\\])+").Skip(1)
            .Select(word => Regex.Replace(word.Value, @"'([^']*)'|\\(.)", "$1$2"))]);
        Assert.That((code, error), Is.EqualTo((ExitCode.Ok, "")));
        return output;
    }
}
