using FlowSim.Tests.Scenarios;

namespace FlowSim.Tests.Answers;

/// <summary>A set's description appears in every format, and changes no run.</summary>
public sealed class SetDescriptionTests
{
    private const string Head = "format: 2\nscenarios:\n  - name: tiny\n    question: Why?\n"
        + "    profile: mainnet-2026\n    seeds: [1]\n    ";

    [Test, Long]
    public void Every_format_shows_it_from_the_cached_runs()
    {
        using Tiny tiny = new();
        tiny.Run();
        File.WriteAllText(tiny.Scenario, Tiny.Text.Replace("name: slow", "name: slow\n        description: <b> 3 s"));
        Assert.That(tiny.Run("--figures").Output,
            Does.Contain("slow: <b> 3 s").And.Contain("\n0 runs simulated"));
        Assert.That(new[] { tiny.Result(), tiny.Html() }.Select(json => json.GetProperty("descriptions").Text("slow")),
            Has.All.EqualTo("<b> 3 s"));
        Assert.That(File.ReadAllText(Path.Combine(tiny.Derived, "summary.md")),
            Does.Contain(Quote.Markdown("slow: <b> 3 s")));
        Assert.That(File.ReadAllText(Path.Combine(tiny.Derived, "finality.svg")), Does.Contain("slow: &lt;b&gt; 3 s"));
    }

    [TestCase("strategies: [hcu]", "", "hcu+all+0.01")]
    [TestCase("strategies: [hcu]", ", { name: b }", "a")]
    [TestCase("strategies: [hcu], orderings: all", "", "a")]
    public void A_study_keeps_its_runs(string study, string others, string arm)
    {
        ScenarioFile described = Load(", description: 'so, far'");
        Assert.That(described.Scenarios[0].Notes.Descriptions![arm], Is.EqualTo("so, far"));
        Assert.That(Plan.Of(described)[0].Id, Is.EqualTo(Plan.Of(Load(""))[0].Id));
        Assert.That(() => Load(", description: so, far"), Throws.Exception.Message.Contains("put the text in quotes"));

        ScenarioFile Load(string more) =>
            Written.Load(Head + $"upgrade-study: {{ {study} }}\n    sets: [ {{ name: a{more} }}{others} ]");
    }
}
