using System.Text.Json.Nodes;
using FlowSim.Tests.Scenarios;

namespace FlowSim.Tests.Timeline;

/// <summary>Stories and causes, as the commands print them.</summary>
public sealed class RunStoryTests
{
    private const string Healthy = """
        format: 2
        scenarios:
          - name: tiny
            question: Does it halt?
            profile: mainnet-2024
            nodes: { consensus: 5, collection: 0, execution: 0, verification: 0, access: 0 }
            epoch: { views: 100, target-view-time: 800ms }
            seeds: 1..2
            duration: { time: 60s }
            warmup-views: 5
            sets: [ { name: base }, { name: other, hotstuff-min-timeout: 3s } ]
        """;

    private const string Halting = Healthy
        + "\n    faults: [ { crash: { nodes: [consensus-002, consensus-005] }, during: 20s.. } ]";

    private const string Cause = "because consensus lost its quorum. consensus-002 and -005 are offline.";

    [Test, Long]
    public void Without_a_selection_it_tells_the_worst_run_whether_cached_or_not()
    {
        using Tiny tiny = new(Healthy.Replace("name: tiny", "name: fine")
            + Halting[Halting.IndexOf("\n  - name", StringComparison.Ordinal)..]);
        (int code, string story, string error) = tiny.Call("explain");

        Assert.That(code, Is.Zero, error);
        Assert.That(story, Does.Match(@"^tiny, set \w+, seed \d \(the worst of 8 runs\)\n").And.Contain(Cause));
        tiny.Run("--scenario", "fine");
        Assert.That(tiny.Call("explain").Output, Does.Contain("(the worst of 4 cached, out of 8 runs)"));
        tiny.Run();
        Assert.That(tiny.Call("explain"), Is.EqualTo((0, story, "")));
    }

    [Test]
    public void A_halt_warning_has_its_causes_and_a_run_to_explain()
    {
        using Tiny tiny = new(Halting);
        string output = tiny.Run().Output;
        JsonNode halt = JsonNode.Parse(File.ReadAllText(Path.Combine(tiny.Derived, "result.json")))!
            ["scenarios"]![0]!["findings"]!.AsArray().Last(json => (string?)json!["code"] is "halt")!;
        JsonNode cause = halt["causes"]!.AsArray().Single()!;

        Assert.That(output, Does.Match(@"Cause:\s+a\s+lost\s+quorum\.").And.Contain(
            $"(halt): flowsim explain {tiny.ScenarioWord} --scenario tiny --set base --seed 1"));
        Assert.That((string?)halt["example"]!["set"], Is.EqualTo("other"));
        Assert.That(((string)cause["cause"]!, (int)cause["runs"]!), Is.EqualTo(("lost-quorum", 2)));
        Assert.That(cause["nodes"]!.AsArray().Select(node => (string?)node!["name"]),
            Is.EqualTo((string[])["consensus-002", "consensus-005"]));
        Assert.That(tiny.Call("explain", "--set", "other", "--seed", "1").Output,
            Does.Contain($"before block {cause["block"]}, {Cause}"));
    }

    [Test, Long]
    public void A_check_that_fails_with_a_halt_tells_its_story()
    {
        using Tiny tiny = new(Healthy);
        tiny.Call("check", "--workers", "1", "--accept", "first");
        File.WriteAllText(tiny.Scenario, Halting);

        Assert.That(tiny.Call("check", "--workers", "1").Error, Does.Contain(Cause));
        Assert.That(Directory.GetFiles(tiny.Results, "check.*", SearchOption.AllDirectories).Select(File.ReadAllText),
            Has.Exactly(3).Contains(Cause));
    }

    [Test, Long]
    public void A_repaired_halt_is_told_from_the_plan_to_the_repair()
    {
        using Tiny tiny = new("""
            format: 2
            scenarios:
              - name: why-halted
                question: Why does sealing stop?
                profile: mainnet-2026
                nodes: { consensus: 4, collection: 1, execution: 5, access: 1 }
                pipeline: { workload: { rate: 0.5 }, switches: { required-construction-seal-approvals: 1 } }
                seeds: [1]
                upgrade-study:
                  strategies: [hcu]
                  change: { chunks-affected: 3%, release: patch }
                  verifier-restarts: { before: 5m, after: 5m }
                  recovery: { diagnosis: 10m }
            """);
        string story = tiny.Call("explain").Output;

        Assert.That(story.Count(letter => letter == '\n'), Is.AtMost(20));
        Assert.That(story, Does.Match(@"(?s)Plan: .*refused chunk 0 of block 282\..*verification-003,\s+-011\s+and\s+"
            + "-016.*1,160 s  Operators' diagnosis.*Repair: .*Sealing resumes"));
    }

    [TestCase("plain", "5", @"(?s)123 s  verification-\d+ and -\d+ restart.*Repair: [^\n]*verif[^\n]*old.*resumes")]
    [TestCase("max-version", "3", @"(?s)Sealing paused for 37 s at the\s+activation.*as planned")]
    [Long]
    public void A_story_tells_early_nodes_the_repair_that_worked_and_a_planned_pause(
        string set, string seed, string pattern)
    {
        using Tiny tiny = new(AnswerCases.Text("two-repairs"));
        Assert.That(tiny.Call("explain", "--set", set, "--seed", seed).Output, Does.Match(pattern));
    }

    [Test]
    public void The_worst_run_may_be_under_a_condition()
    {
        using Tiny tiny = new(Healthy + $"\n    conditions: [ {{ name: two, {Halting[Healthy.Length..].Trim()} }} ]");
        Assert.That(tiny.Call("explain", "--seed", "1").Output, Does.StartWith("tiny@two, set").And.Contain(Cause));
        Assert.That(tiny.Call("explain", "--set", "base", "--seed", "1").Output, Does.Contain("did not halt"));
    }

    [Test]
    public void A_long_story_keeps_its_cause_and_counts_what_it_omits()
    {
        RunStory story = new("Headline.", [.. Enumerable.Range(1, 40).Select(i => new StoryEvent(
            SimTime.FromSeconds(i), i == 39 ? StoryEventKind.Cause : StoryEventKind.Progress, "Event."))], View: null);

        Assert.That(story.Lines(4).Select(line => line.Trim()),
            Is.EqualTo((string[])["Headline.", "1 s  Event.", "39 s  Event.", "(38 more events omitted)"]));
    }

    [Test]
    public void Times_are_real_ones() =>
        Assert.That(StoryWords.Time(SimTime.FromSeconds(125), new RunClock(60, [])), Is.EqualTo("2:05:00 h"));
}
