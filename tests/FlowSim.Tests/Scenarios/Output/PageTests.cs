namespace FlowSim.Tests.Scenarios;

/// <summary>The page that a scenario file comes to.</summary>
public sealed class PageTests
{
    private const string Two = Tiny.Text + "\n" + """
          - name: other
            question: Does this run too?
            profile: mainnet-2024
            nodes: { consensus: 5, collection: 0, execution: 0, verification: 0, access: 0 }
            seeds: 1..1
            duration: { views: 20 }
            sets: [ { name: base } ]
        """;

    [Test]
    public void It_lies_beside_the_reports_and_is_made_again_from_records()
    {
        using Tiny tiny = new();
        Assert.That(tiny.Run().Output, Does.Contain($"Report: {PageOf(tiny)}\n"));
        string first = File.ReadAllText(PageOf(tiny));
        File.Delete(PageOf(tiny));
        Assert.That(tiny.Run().Output, Does.Contain("0 runs simulated"));
        Assert.That(File.ReadAllText(PageOf(tiny)), Is.EqualTo(first));
    }

    [Test]
    public void It_keeps_the_scenarios_that_a_call_does_not_ask_for()
    {
        using Tiny tiny = new(Two);
        tiny.Run();
        Assert.That(ScenariosOf(tiny), Is.EqualTo(new[] { "tiny", "other" }));
        tiny.Run("--scenario", "other");
        Assert.That(ScenariosOf(tiny), Is.EqualTo(new[] { "tiny", "other" }));
        File.WriteAllText(tiny.Scenario, Two.Replace("Does it run?", "Does it still?", StringComparison.Ordinal));
        tiny.Run("--scenario", "other");
        Assert.That(ScenariosOf(tiny), Is.EqualTo(new[] { "other" }), "the page shows no answer to an old question");
    }

    [Test]
    public void It_has_no_text_of_a_scenario_as_markup()
    {
        using Tiny tiny = new(Tiny.Text.Replace("Does it run?", "'</script><img src=x onerror=alert(1)>?'",
            StringComparison.Ordinal));
        Assert.That(tiny.Run().Code, Is.EqualTo(ExitCode.Ok));
        Assert.That(File.ReadAllText(PageOf(tiny)), Does.Not.Contain("<img"));
    }

    private static string PageOf(Tiny tiny) => Path.Combine(tiny.Results, "s.html");

    private static string[] ScenariosOf(Tiny tiny) =>
        [.. PageBlock.ExtractFrom(File.ReadAllText(PageOf(tiny))).Select(block => block.Scenario)];
}
