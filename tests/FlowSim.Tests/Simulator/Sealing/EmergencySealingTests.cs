namespace FlowSim.Tests.Scenarios;

/// <summary>Operators of consensus nodes switch emergency sealing on one by one, and answers about sealing hang on it.
/// </summary>
public sealed class EmergencySealingTests
{
    /// <summary>From 5 s on nobody verifies, so that nothing is approved any more.</summary>
    private const string Text = """
        format: 2
        scenarios:
          - name: tiny
            question: Is anything sealed without verification nodes?
            profile: testnet-2026
            pipeline: { switches: { ledger: service, emergency-sealing: WHO } }
            epoch: { views: 1000, target-view-time: 500ms }
            faults: [ { crash: { role: verification }, during: 5s.. } ]
            seeds: 1..1
            duration: { time: 100s }
            sets: [ { name: base } ]
        """;

    [TestCase("false", false)]
    [TestCase("true", true)]
    [TestCase("{ nodes: [consensus-002] }", true)]
    [TestCase("{ share: 30% }", true)]
    public void Old_results_are_sealed_where_a_leader_has_it_on(string who, bool isSealed)
    {
        using Tiny tiny = new(Text.Replace("WHO", who, StringComparison.Ordinal));
        string output = tiny.Run().Output;
        string[][] lines = [.. File.ReadLines(Path.Combine(tiny.Derived, "runs.csv")).Select(line => line.Split(','))];
        double seals = double.Parse(
            lines[1][Array.IndexOf(lines[0], "emergency-seals [blocks]")], CultureInfo.InvariantCulture);
        Assert.That(seals > 0, Is.EqualTo(isSealed));
        Assert.That(output.Contains("emergency sealing was off", StringComparison.Ordinal), Is.EqualTo(!isSealed));
    }

    [Test]
    public void The_plan_names_it_and_sensitivity_varies_it()
    {
        using Tiny tiny = new(Text.Replace("WHO", "false", StringComparison.Ordinal));
        using StringWriter plan = new();
        CommandLine.Run(["plan", tiny.Scenario], plan, TextWriter.Null);
        Assert.That(plan.ToString(), Does.Contain("emergency sealing: off, as flow-go has it by default"));
        Assert.That(Plan.Of(ScenarioFile.Load(tiny.Scenario))[0].Scenario.Assumed.Select(one => one.Name.Text),
            Does.Contain("emergency-sealing"));
    }

    [TestCase("false", true)]
    [TestCase("true", false)]
    [TestCase("{ share: 30% }", false)]
    public void The_plan_tells_when_nothing_will_be_sealed(string who, bool isTold)
    {
        using Tiny tiny = new(Text.Replace("WHO", who, StringComparison.Ordinal));
        using StringWriter plan = new();
        CommandLine.Run(["plan", tiny.Scenario], plan, TextWriter.Null);
        Assert.That(plan.ToString().Contains("sealing halts", StringComparison.Ordinal), Is.EqualTo(isTold));
    }

    [Test]
    public void Only_consensus_nodes_have_the_switch() => Assert.That(
        () => Written.Load(Text.Replace("WHO", "{ role: verification }", StringComparison.Ordinal)),
        Throws.TypeOf<ScenarioException>().With.Message.Contains("consensus"));
}
