using System.Text.RegularExpressions;
using FlowSim.Tests.Scenarios;

namespace FlowSim.Tests.Shrinking;

/// <summary>A failing run becomes a few lines that fail in the same way, and for the same reason.</summary>
[Long]
public sealed class ShrinkTests
{
    private const string Text = """
        format: 2
        scenarios:
          - name: busy
            question: Does it live?
            profile: mainnet-2025
            nodes: { consensus: 7, collection: 1, execution: 3, verification: 3, access: 1 }
            pipeline: { clusters: 1, workload: { rate: 1 } }
            epoch: { views: 60, target-view-time: 800ms }
            faults:
              - { crash: { role: execution, count: 1 }, during: 10s..20s }
              - { FAULT }
              - { loss: 2%, from: { region: us-east-1 }, during: 10s..20s }
            seeds: 1..3
            duration: { epochs: 1 }
            decides: [finality-p50]
            sets: [ { name: shipped }, { name: other, flags: --hotstuff-min-timeout=2s } ]
            expect: [ { metric: lost-views, max: MOST } ]
          - name: calm
            question: And this?
            profile: mainnet-2024
            nodes: { consensus: 4, collection: 0, execution: 0, verification: 0, access: 0 }
            epoch: { views: 20, target-view-time: 800ms }
            seeds: 1
            duration: { epochs: 1 }
            sets: [ { name: shipped } ]
        """;

    [TestCase("crash: { role: consensus, count: 3 }, during: 20s..", 1000, """
        # To reproduce: flowsim run small.yaml
        # Warning: Finalization stopped in 1 of 1 run, at 1 s. [halt]
        format: 2
        scenarios:
          - name: busy
            question: Why does busy in s.yaml fail with set other and seed 2?
            profile: mainnet-2024
            nodes: { consensus: 4, collection: 0, execution: 0, verification: 0, access: 0 }
            epoch: { views: 20, target-view-time: 800ms }
            faults: [ { crash: { role: consensus, count: 2 }, during: 1s.. } ]
            seeds: [2]
            duration: { epochs: 1 }
            sets: [ { name: other } ]

        """, TestName = "A chain that stops")]
    [TestCase("crash: { role: consensus, count: 2 }, during: 0s..", 10, """
        # To reproduce: flowsim run small.yaml
        # expectation missed: lost-views of set other, seed 2 is 520.00; expected at most 10
        format: 2
        scenarios:
          - name: busy
            question: Why does busy in s.yaml fail with set other and seed 2?
            profile: mainnet-2024
            nodes: { consensus: 4, collection: 0, execution: 0, verification: 0, access: 0 }
            epoch: { views: 20, target-view-time: 800ms }
            faults: [ { crash: { role: consensus, count: 1 }, during: 0s.. } ]
            seeds: [2]
            duration: { epochs: 1 }
            sets: [ { name: other } ]
            expect: [ { metric: lost-views, max: 10 } ]

        """, TestName = "An expectation that is missed")]
    public void It_fails_in_the_same_way(string fault, int most, string small)
    {
        using Tiny tiny = Of(fault, most);
        (int code, _, string error) = Shrink(tiny, "busy", "other", "2");
        Assert.That(error, Is.Empty);
        Assert.That(code, Is.EqualTo(ExitCode.Ok));
        Assert.That(File.ReadAllText(tiny.PathOf("small.yaml")), Is.EqualTo(small));
    }

    /// <summary>In a small world two nodes that are away may stop the chain, though they are harmless in the large one.
    /// </summary>
    [Test]
    public void What_the_failure_does_not_need_goes_before_the_world_gets_small()
    {
        using Tiny tiny = Of("crash: { role: consensus, share: 29% }, during: 1s.. }\n      - { partition: "
            + "[ { role: consensus, count: 3 }, rest ], during: 20s..", 1000);
        Shrink(tiny, "busy", "other", "1");
        Assert.That(File.ReadAllText(tiny.PathOf("small.yaml")), Does.Contain("partition").And.Not.Contain("crash"));
    }

    [Test, Long]
    public void A_symptom_that_fails_no_command_is_shrunk_too()
    {
        using Tiny tiny = new("""
            format: 2
            scenarios:
              - name: stall
                question: Does it resume?
                profile: mainnet-2026
                nodes: { consensus: 7, collection: 0, execution: 0, verification: 0, access: 0 }
                epoch: { views: 5000, target-view-time: 800ms }
                faults: [ { crash: { count: 3 }, during: 20s..100s } ]
                seeds: [1]
                duration: 400s
            """);
        Assert.That(Shrink(tiny, "stall", "base", "1").Code, Is.Zero);
        Assert.That(File.ReadAllText(tiny.PathOf("small.yaml")), Does.Contain("metric: symptoms"));
    }

    [Test]
    public void A_list_of_nodes_becomes_a_number()
    {
        using Tiny tiny = new("""
            format: 2
            scenarios:
              - name: listed
                question: Does it live?
                profile: mainnet-2024
                nodes: nodes.csv
                epoch: { views: 50, target-view-time: 800ms }
                faults: [ { crash: { nodes: [ana, ben, cleo] }, during: 20s.. } ]
                seeds: 1..2
                duration: { epochs: 1 }
                sets: [ { name: shipped } ]
            """);
        string[] names = ["ana", "ben", "cleo", "dora", "emil", "fay", "gus"];
        File.WriteAllText(tiny.PathOf("nodes.csv"), "id,role,weight,region,operator\n"
            + string.Concat(names.Select(name => $"{name},consensus,100,us-east-1,{name}\n")));
        Assert.That(Shrink(tiny, "listed", "shipped", "2").Code, Is.EqualTo(ExitCode.Ok));
        Assert.That(File.ReadAllText(tiny.PathOf("small.yaml")), Does.Contain(
            "nodes: { consensus: 4, collection: 0, execution: 0, verification: 0, access: 0 }"));
    }

    [Test]
    public void A_matrix_that_the_failure_needs_is_found_from_another_folder()
    {
        using Tiny tiny = new("""
            format: 2
            scenarios:
              - name: far
                question: Does it live?
                profile: mainnet-2024
                nodes: { consensus: 5, collection: 0, execution: 0, verification: 0, access: 0 }
                network: { rtt: far.csv, placement: { here: 1, moon: 1 } }
                epoch: { views: 50, target-view-time: 800ms }
                seeds: 1
                duration: { time: 40s }
                sets: [ { name: shipped } ]
            """);
        File.WriteAllText(tiny.PathOf("far.csv"), "from\\to_rtt_ms,here,moon\nhere,5,60000\nmoon,60000,5\n");
        Directory.CreateDirectory(tiny.PathOf("small"));
        (int code, _, string error) = Shrink(tiny, "far", "shipped", "1", "small/small.yaml");
        Assert.That(error, Is.Empty);
        Assert.That(code, Is.EqualTo(ExitCode.Ok));
        string small = tiny.PathOf("small/small.yaml");
        Assert.That(File.ReadAllText(small), Does.Contain($"rtt: {Path.Combine("..", "far.csv")}"));
        Assert.That(Plan.Of(ScenarioFile.Load(small)), Has.Count.EqualTo(1));
    }

    [Test]
    public void It_counts_messages_as_a_run_does()
    {
        using Tiny tiny = Of("crash: { role: consensus, count: 2 }, during: 0s..", 10);
        string sizes = Shrink(tiny, "busy", "other", "2").Output;
        using Tiny small = new(File.ReadAllText(tiny.PathOf("small.yaml")));
        string messages = Regex.Match(small.Run().Output, "([0-9,]+) messages in ").Groups[1].Value;
        Assert.That(sizes, Does.Match($@"\| messages +\| [0-9,]+ +\| {messages} +\|"));
    }

    [Test]
    public void A_run_that_does_not_fail_is_a_mistake()
    {
        using Tiny tiny = Of("loss: 1%, during: 0s..", 1000);
        (int code, _, string error) = Shrink(tiny, "calm", "shipped", "1");
        Assert.That(code, Is.EqualTo(ExitCode.BadInput));
        Assert.That(error, Is.EqualTo("calm, set shipped, seed 1 does not fail, so there is nothing to shrink: "
            + "the chain stays live, and all expectations are met\n"));
        Assert.That(tiny.PathOf("small.yaml"), Does.Not.Exist);
    }

    [Test]
    public void No_file_is_lost()
    {
        using Tiny tiny = Of("loss: 1%, during: 0s..", 1000);
        File.WriteAllText(tiny.PathOf("small.yaml"), "mine");
        (int code, _, string error) = Shrink(tiny, "calm", "shipped", "1");
        Assert.That(code, Is.EqualTo(ExitCode.BadInput));
        Assert.That(error, Does.EndWith("small.yaml already exists; choose another file name\n"));
        Assert.That(File.ReadAllText(tiny.PathOf("small.yaml")), Is.EqualTo("mine"));
    }

    private static Tiny Of(string fault, int most) => new(Text
        .Replace("FAULT", fault, StringComparison.Ordinal)
        .Replace("MOST", $"{most}", StringComparison.Ordinal));

    private static (int Code, string Output, string Error) Shrink(
        Tiny tiny, string scenario, string set, string seed, string to = "small.yaml")
    {
        using StringWriter output = new();
        using StringWriter error = new();
        int code = CommandLine.Run(
            ["shrink", tiny.Scenario, "--scenario", scenario, "--set", set, "--seed", seed, "--to",
                tiny.PathOf(to)], output, error);
        return (code, output.ToString(), error.ToString());
    }
}
