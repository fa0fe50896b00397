namespace FlowSim.Tests.Scenarios;

public sealed class TagTests
{
    private static readonly string Text =
        "format: 2\nscenarios:\n" + Entry("one", "[main]", 4) + Entry("two", "[]", 5) + Entry("three", "[b, main]", 6);

    [Test]
    public void A_tag_selects_its_scenarios()
    {
        using Tiny tiny = new(Text);
        Assert.That(tiny.Run("--tag", "main").Code, Is.EqualTo(ExitCode.Ok));
        Assert.That(Directory.GetDirectories(Path.Combine(tiny.Results, "s")).Select(Path.GetFileName),
            Is.EquivalentTo((string[])["one", "three"]));
    }

    [Test]
    public void Tags_change_no_run() => Assert.That(Plan.Of(ScenarioFile.Of("s.yaml", Text)).Select(run => run.Id),
        Is.EqualTo(Plan.Of(ScenarioFile.Of("s.yaml", Text.Replace("main]", "x]")))
            .Select(run => run.Id)));

    [TestCase("{ strategies: [hcu] }")]
    [TestCase("{ strategies: [hcu], orderings: all }")]
    public void A_study_keeps_its_tags(string study) => Assert.That(ScenarioFile.Of("s.yaml", "format: 2\nscenarios: "
            + $"[ {{ name: a, question: q, tags: [x], profile: mainnet-2026, seeds: [1], upgrade-study: {study} }} ]")
        .Scenarios[0].Tags, Is.EqualTo(["x"]));

    [TestCase("--tag mian", "did you mean 'main'")]
    [TestCase("--tag main --scenario two", "scenario two does not have this tag")]
    public void A_tag_without_a_match_is_refused(string options, string cause)
    {
        using Tiny tiny = new(Text);
        (int code, _, string error) = tiny.Run(options.Split(' '));
        Assert.That(code, Is.EqualTo(2));
        Assert.That(error, Does.Contain(cause));
    }

    [Test, Long]
    public void Accepting_a_tag_leaves_the_other_baselines()
    {
        using Tiny tiny = new(Text);
        tiny.Call("check", "--accept", "first");
        File.WriteAllText(tiny.Scenario, Text.Replace("consensus: 4", "consensus: 7"));
        Assert.That(tiny.Call("check", "--tag", "b").Code, Is.EqualTo(ExitCode.Ok));
        Assert.That(tiny.Call("check", "--tag", "main").Code, Is.Not.EqualTo(ExitCode.Ok));
        tiny.Call("check", "--tag", "main", "--accept", "second");
        Assert.That(tiny.Call("check").Code, Is.EqualTo(ExitCode.Ok));
    }

    [Test]
    public void Every_command_that_takes_a_scenario_takes_a_tag()
    {
        string[] commands = [.. CommandLine.Verbs.Subcommands.Where(verb => !verb.Hidden)
            .Select(new Help(TextWriter.Null, columns: null).TextOf).Where(help => help.Contains("--scenario VALUE"))];
        Assert.That(commands, Has.Length.GreaterThan(10).And.All.Contains("--tag VALUE"));
    }

    private static string Entry(string name, string tags, int nodes) => FormattableString.Invariant($$"""
          - name: {{name}}
            question: Does it run?
            tags: {{tags}}
            profile: mainnet-2024
            nodes: { consensus: {{nodes}}, collection: 0, execution: 0, verification: 0, access: 0 }
            seeds: [1]
            duration: { views: 30 }

        """);
}
